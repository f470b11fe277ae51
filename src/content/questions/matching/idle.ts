/** Words that claim nothing: lists of terms, the question given back, questions, what others are said to think. */

import { getElementOrThrow } from '@quorum/util';
import type { WordToken } from './text.ts';

/** words that hold a statement together; a list of terms has none of them, and no figures */
const JOINTS = new Set(
  `i you he she it we they this that these those who which what there a an the is are was were be been being am do does
  did has have had will would shall should can could may might must need let gets got make makes use using to if when
  while because since than not never just my your his her its our their`.split(/\s+/),
);
/** a part no longer than this without a joint is a term; so many in a row, so short on average, are a list */
const TERM = 5;
const LIST = 4;
const MEAN = 3.2;
/** nobody says this many words with fewer joints than one in ten */
const BREATH = 12;

/** For each word whether it belongs to something that claims nothing. */
export function flagWordsThatMakeNoClaim(
  text: string,
  words: readonly WordToken[],
  asked: ReadonlySet<string>,
): Uint8Array {
  const idles = new Uint8Array(words.length);
  strikeLists(words, idles);
  for (const [from, to] of findSentenceRanges(words))
    if (
      isQuestion(text, getElementOrThrow(words, to - 1), words[to]) ||
      isEcho(words.slice(from, to), asked) ||
      isHearsay(words, from, to)
    )
      idles.fill(1, from, to);
  return idles;
}

/** Pairs of word to word, for each sentence. */
export function findSentenceRanges(words: readonly WordToken[]): [number, number][] {
  const found: [number, number][] = [];
  let from = 0;
  for (let i = 1; i <= words.length; i++)
    if (i === words.length || getElementOrThrow(words, i).precededBy === 'sentence') {
      found.push([from, i]);
      from = i;
    }
  return words.length === 0 ? [] : found;
}

function strikeLists(words: readonly WordToken[], idles: Uint8Array): void {
  let run: number[] = [];
  let from = 0;
  const close = (end: number) => {
    const [first] = run;
    if (first !== undefined && run.length >= LIST && (end - first) / run.length <= MEAN) {
      // "I would use" a, b, c, d, e: the first of them stands in the part before
      let start = first;
      while (start > 0 && first - start < TERM && getElementOrThrow(words, start).precededBy === 'comma')
        start--;
      while (start > 0 && first - start < TERM + 1 && getElementOrThrow(words, start).precededBy === 'word')
        start--;
      idles.fill(1, start, end);
    }
    run = [];
  };
  for (let i = 1; i <= words.length; i++) {
    if (
      i < words.length &&
      getElementOrThrow(words, i).precededBy === 'word' &&
      getElementOrThrow(words, i).normalized !== 'and'
    )
      continue;
    const part = words.slice(from, i).filter(({ normalized }) => normalized !== 'and');
    const joints = part.filter(({ normalized }) => JOINTS.has(normalized) || /^\d/.test(normalized)).length;
    if (part.length >= BREATH && joints < part.length / 10) idles.fill(1, from, i);
    if (joints > 0 || part.length > TERM) close(from);
    else run.push(from);
    from = i;
  }
  close(words.length);
}

const isQuestion = (text: string, last: WordToken, next: WordToken | undefined) =>
  /^[^\p{L}\p{N}]*\?/u.test(text.slice(last.to, next?.from ?? last.to + 5));

/** Pairs of neighbours as the question has them: somebody's own words share few of them. */
export const toStemBigrams = (words: readonly WordToken[]): string[] =>
  words.slice(1).map((word, i) => `${getElementOrThrow(words, i).stem} ${word.stem}`);

function isEcho(sentence: readonly WordToken[], asked: ReadonlySet<string>): boolean {
  const own = toStemBigrams(sentence);
  return own.length >= 5 && own.filter((pair) => asked.has(pair)).length >= own.length * 0.5;
}

/** "People will tell you to …", "your colleague says …" */
function isHearsay(words: readonly WordToken[], from: number, to: number): boolean {
  const start = words.slice(from, Math.min(to, from + 7)).map(({ normalized }) => normalized);
  return (
    start.some((plain) => /^(?:people|some|many|others|colleague|interviewer)$/.test(plain)) &&
    start.some((plain) =>
      /^(?:say|says|tell|think|thinks|claim|claims|suggest|believe|argue|asks)$/.test(plain),
    )
  );
}
