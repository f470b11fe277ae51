/**
 * Detects surface features of an option that someone without subject knowledge could use to guess. Most are
 * known test-wiseness cues (Millman, Bishop and Ebel 1965; Haladyna, Downing and Rodriguez 2002, guidelines
 * 24 and 28). An option's letter is not a cue, because options are shuffled every time.
 */

import { getElementOrThrow } from '@quorum/util';
import { stemmer } from 'stemmer';
import type { Question } from '../../src/content/questions/question.ts';

/** The visible parts of a question with options, together with its answer key. */
export interface MultipleChoiceItem {
  /** Items with the same ID share a cross-validation fold, so one is never used to predict another. */
  readonly id: string;
  readonly kind: 'choice' | 'multi';
  readonly prompt: string;
  /** The preset and mutant names of the question's run, or an empty string if it has no run. */
  readonly run: string;
  readonly options: readonly { readonly text: string; readonly isCorrect: boolean }[];
}

export const toMultipleChoiceItems = (questions: readonly Question[]): MultipleChoiceItem[] =>
  questions.flatMap((question) => {
    if (!('options' in question)) return [];
    const { id, kind, prompt, options, run: runReference } = question;
    const run = `${runReference?.preset ?? ''} ${runReference?.mutant ?? ''}`.trim();
    return [{ id, kind, prompt, run, options: options.map(({ text, isCorrect }) => ({ text, isCorrect })) }];
  });

const CUE_PATTERNS: Readonly<Record<string, RegExp>> = {
  'gives a reason (because, since, so that)': /\b(?:because|since|so that|therefore)\b|, (?:as|for) /i,
  'draws a conclusion (so, which)': /, (?:so|which) /i,
  'hedges (may, can, some)': /\b(?:may|might|can|could|some|usually|often|likely|about|roughly)\b/i,
  'is absolute (all, never, only)':
    /\b(?:all|always|never|only|every|any|must|exactly|nothing|none|nobody)\b/i,
  denies: /\b(?:no|not|cannot|neither|without)\b/i,
  'has a condition': /\b(?:if|unless|until|when|while)\b/i,
  'has a contrast': /\b(?:but|although|instead|rather|yet)\b/i,
  'has "and"': /\band\b/i,
  'has "or"': /\bor\b/i,
  'has a colon': /:/,
  'has a semicolon': /;/,
  'has a comma': /, /,
  'has parentheses': /\(/,
  'has code or emphasis': /[`*"]/,
  'has a number': /\d/,
};

const tokenize = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
const collectStems = (text: string) =>
  new Set(tokenize(text).flatMap((w) => (w.length > 3 ? [stemmer(w)] : [])));

/** Returns the fraction of the text's word stems that also appear in `other`. */
function measureWordOverlap(text: string, other: string): number {
  const [textStems, otherStems] = [collectStems(text), collectStems(other)];
  return [...textStems].filter((stem) => otherStems.has(stem)).length / (textStems.size || 1);
}

/** Returns the names of each option's cues, in option order. */
export function findOptionCues({ options, prompt, run }: MultipleChoiceItem): string[][] {
  const texts = options.map(({ text }) => text);
  const cues = texts.map((text) => [
    ...Object.entries(CUE_PATTERNS).flatMap(([name, pattern]) => (pattern.test(text) ? [name] : [])),
    `begins with "${tokenize(text)[0] ?? ''}"`,
    ...(measureWordOverlap(text, run) > 0 ? ['shares a word with the run’s name'] : []),
  ]);
  const markExtremes = (highestCue: string, lowestCue: string, measure: (text: string) => number) => {
    const sizes = texts.map(measure);
    for (const [i, size] of sizes.entries()) {
      if (sizes.every((other, j) => j === i || other < size)) getElementOrThrow(cues, i).push(highestCue);
      if (sizes.every((other, j) => j === i || other > size)) getElementOrThrow(cues, i).push(lowestCue);
    }
  };
  markExtremes('is the longest', 'is the shortest', (text) => text.length);
  markExtremes('has the most clauses', 'has the fewest clauses', (text) => text.split(/[,;:.] /).length);
  markExtremes('echoes the prompt most', 'echoes the prompt least', (text) =>
    measureWordOverlap(text, prompt),
  );
  markExtremes('is most like the others', 'is least like the others', (text) =>
    measureWordOverlap(text, texts.filter((other) => other !== text).join(' ')),
  );
  const mean = texts.join('').length / texts.length;
  for (const [i, { length }] of texts.entries()) {
    if (length > mean * 1.15) getElementOrThrow(cues, i).push('is much longer than the mean');
    if (length < mean * 0.85) getElementOrThrow(cues, i).push('is much shorter than the mean');
  }
  return cues;
}
