/** Splits a candidate's message into sentences that can be quoted. */

import { findSentenceRanges } from './idle.ts';
import { tokenizeWords } from './text.ts';

const OPENING_PUNCTUATION = /[("“‘'`*_[$~/]/;
const LIST_NUMBER = /^\d{1,2}\. $/;

export const countWords = (text: string): number => text.split(/\s+/).filter(Boolean).length;

/** Returns each sentence as it was written, without its bullet. Every line break also ends a sentence. */
export function splitSentences(message: string): string[] {
  const words = tokenizeWords(message);
  const findStart = (wordIndex: number) => {
    let start = words[wordIndex]?.from;
    while (start && OPENING_PUNCTUATION.test(message.charAt(start - 1))) start--;
    return start;
  };
  return findSentenceRanges(words).flatMap(([from, to]) => {
    const [line = ''] = message.slice(findStart(from), findStart(to)).split('\n');
    return LIST_NUMBER.test(line) ? [] : line.trim();
  });
}
