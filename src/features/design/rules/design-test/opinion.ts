import { getElementOrThrow } from '@quorum/util';
import { createQuoteFinder } from '../../../../lib/quotes.ts';
import type { OpinionPoint } from '../../api.ts';
import { formatQuotedWords } from '../untested.ts';
import { MAX_OPINION_POINTS, type OpinionReply } from './replies.ts';
import { type DesignWords, listSentences } from './words.ts';

/** Keeps the points that quote the member or name what is missing. One that misquotes them is about another design. */
export function checkOpinion({ points }: OpinionReply, words: DesignWords): OpinionPoint[] {
  const texts = listSentences(words).map(({ text }) => text);
  const find = createQuoteFinder(texts);
  return points
    .filter(({ text }) => text !== '')
    .flatMap(({ kind, quote, missing, text }): OpinionPoint | [] => {
      if (!quote?.trim()) return missing ? { kind: 'gap', missing, text } : [];
      const stated = find(quote).map((i) => getElementOrThrow(texts, i));
      return stated.length > 0 ? { kind, words: formatQuotedWords(stated, quote), text } : [];
    })
    .slice(0, MAX_OPINION_POINTS);
}
