/**
 * Does a text make a point, and with which words? The matcher for free-text questions uses rules and a glossary,
 * no model, so that the same words always get the same answer.
 *
 * Read on in this order: wording.ts (what is looked for) · text.ts, terms.ts (words and what they stand for) · denial.ts
 * ("we do not need …") · idle.ts (what claims nothing) · glossary.ts.
 */

import { getElementOrThrow } from '@quorum/util';
import { classifyWordNegation } from './denial.ts';
import { findSentenceRanges, flagWordsThatMakeNoClaim, toStemBigrams } from './idle.ts';
import { createTypoCorrector, type TypoCorrector } from './mend.ts';
import { indexTermPositions } from './terms.ts';
import { tokenizeWords } from './text.ts';
import { type AnalyzedText, findPhraseMatch, type PhrasePattern, parsePhrasePattern } from './wording.ts';

interface MatchedQuote {
  /** which message */
  readonly message: number;
  /** whole sentences of it: from a character to the one behind the last */
  readonly from: number;
  readonly to: number;
}

type PointMatchResult =
  | { readonly isMatch: true; readonly quote: MatchedQuote; readonly reason: string }
  | { readonly isMatch: false };

/** What is looked for in people's messages. */
export interface RubricPhraseMatcher {
  /** A message, read once for all points. */
  read(message: string): AnalyzedText;
  /** Returns whether the point at this position is made, and the first words that make it. */
  matchPoint(point: number, messages: readonly AnalyzedText[]): PointMatchResult;
}

/**
 * `points` holds for each point how people say it (wording.ts); `asked` is the question: who only gives it back has made no
 * point.
 */
export function createRubricPhraseMatcher(
  points: readonly (readonly string[])[],
  asked: string,
): RubricPhraseMatcher {
  const wordings: PhrasePattern[][] = points.map((point) => point.map(parsePhrasePattern));
  const question = new Set(toStemBigrams(tokenizeWords(asked)));
  const mend: TypoCorrector = createTypoCorrector([asked, ...points.flat()]);
  return {
    read(message) {
      const words = tokenizeWords(message);
      const stems = mend(words);
      const rangesByTerm = indexTermPositions(stems);
      rangesByTerm.set(
        '#',
        words.flatMap(({ normalized, values }, from) =>
          /^\d/.test(normalized) || (values && normalized !== 'one') ? { from, to: from + 1 } : [],
        ),
      );
      let at = 0;
      return {
        words,
        stems,
        distances: words.map(
          ({ precededBy }) => (at += precededBy === 'word' ? 1 : precededBy === 'comma' ? 2 : 6),
        ),
        rangesByTerm,
        negated: classifyWordNegation(words),
        makesNoClaim: flagWordsThatMakeNoClaim(message, words, question),
      };
    },
    matchPoint(point, messages) {
      for (const [message, text] of messages.entries())
        for (const one of getElementOrThrow(wordings, point)) {
          const hit = findPhraseMatch(one, text);
          if (!hit || hit.negated) continue;
          const quote = { message, ...whole(text, hit.from, hit.to) };
          return { isMatch: true, quote, reason: one.text };
        }
      return { isMatch: false };
    },
  };
}

/** The sentences that hold these words: half a sentence can say the opposite of the whole. */
function whole({ words }: AnalyzedText, from: number, to: number): { from: number; to: number } {
  const around = findSentenceRanges(words).filter(([start, end]) => start < to && end > from);
  const [start] = getElementOrThrow(around, 0);
  const [, end] = getElementOrThrow(around, -1);
  return { from: getElementOrThrow(words, start).from, to: getElementOrThrow(words, end - 1).to };
}
