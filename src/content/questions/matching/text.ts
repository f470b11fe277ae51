/** A person's text as words with their places in it, so that whatever is found can be shown as it was written. */

import { readLeadingNumber } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { stemmer } from 'stemmer';

export interface WordToken {
  /** places in the text, `to` is behind the last character */
  readonly from: number;
  readonly to: number;
  /** lower case, without accents, possessives and invisible characters; `not` for every "n't" */
  readonly normalized: string;
  readonly stem: string;
  /** what a number may mean; undefined for words */
  readonly values?: readonly number[];
  /** what stands before it: nothing, a comma or the like, the end of a sentence */
  readonly precededBy: 'word' | 'comma' | 'sentence';
}

const WORD = /[\p{L}\p{M}\p{N}](?:[\p{L}\p{M}\p{N}\u00AD\u200B-\u200D\uFEFF]|['’][\p{L}])*/gu;
const NUMBER =
  /^[\d.,\s]*\d(?:(?:\s*[x×*·]\s*10)?(?:\^\d+|[⁰¹²³⁴-⁹]+))?(?:m\b|\s*(?:k|hundred|thousand|million|billion|bn|mio)\b)*/i;
const SPELT =
  /^(?:one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty(?:[ -](?:one|two|three|four|five|six|seven|eight|nine))?)(?:\s+(?:hundred|thousand|million|billion))*(?!\p{L})/iu;
/** cheaper than reading every word as a number */
const MAY_COUNT = /^(?:\d|one|tw|th[ir]|fo|fi|si|se|ei|ni|te|el)/i;
const INVISIBLE = /[\u00AD\u200B-\u200D\uFEFF]/g;
/** `isn't`, `isnt`, `cannot` */
const DENIED =
  /^(?:(?:is|are|was|were|do|does|did|has|have|had|ca|wo|would|should|could|must|need|might)n'?t|cannot|aint|musnt)$/;
const ABBREVIATED = new Set(['g', 'e', 'vs', 'etc', 'approx', 'ca', 'dr', 'mr', 'incl', 'esp']);

/** A stranger's words are without end, the language's are not. */
const stems = new LRUCache<string, string>({ max: 20_000 });

/** Porter's stem, but the same for a thing and who does it; each word's once. */
export function getWordStem(plain: string): string {
  let stem = stems.get(plain);
  if (stem === undefined) {
    // Porter makes "on" of "one".
    stem = plain.length > 3 ? stemmer(plain) : plain;
    stems.set(plain, stem);
  }
  return stem;
}

export function normalizeWord(written: string): string {
  if (/^[a-z]+$/.test(written) && !written.endsWith('t')) return written;
  const plain = written
    .replace(INVISIBLE, '')
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .toLowerCase()
    .replace(/’/g, "'");
  return DENIED.test(plain) ? 'not' : plain.replace(/'\p{L}+$/u, '');
}

/** The words of a text in order. */
export function tokenizeWords(text: string): WordToken[] {
  const words: WordToken[] = [];
  let end = 0;
  WORD.lastIndex = 0;
  for (let found = WORD.exec(text); found; found = WORD.exec(text)) {
    const from = found.index;
    const precededBy = gap(text.slice(end, from), words.at(-1)?.normalized);
    const number = MAY_COUNT.test(found[0]) ? numberAt(text, from) : undefined;
    const to = number?.to ?? from + found[0].length;
    const written = text.slice(from, Math.min(to, from + found[0].length));
    const normalized = isPerSecond(written, text[from - 1]) ? 'second' : normalizeWord(written);
    words.push({
      from,
      to,
      normalized,
      stem: getWordStem(normalized),
      precededBy,
      ...(number && { values: number.values }),
    });
    WORD.lastIndex = to;
    end = to;
  }
  return words;
}

/** `400/s`, `12k qps` */
const isPerSecond = (written: string, before: string | undefined): boolean =>
  (before === '/' ? /^s(?:ec)?$/ : /^[qrt]ps$/i).test(written);

function gap(between: string, last: string | undefined): WordToken['precededBy'] {
  if (last === undefined || /\n\s*(?:[-*•\d]|\n)|\n/.test(between)) return 'sentence';
  if (/[.!?…]["'”’)\]*_]*\s/.test(between) && !ABBREVIATED.has(last)) return 'sentence';
  return /[,;:()–—"“”/|]|\s-\s|\.\.|…/.test(between) ? 'comma' : 'word';
}

/** `40,000`, `4k`, `3 million`, `5M`, `2×10⁹`: one number */
function numberAt(text: string, from: number): { to: number; values: readonly number[] } | undefined {
  const rest = text.slice(from, from + 40);
  const written = (/^\d/.test(rest) ? NUMBER : SPELT).exec(rest)?.[0].trimEnd();
  if (written === undefined) return undefined;
  const read = readLeadingNumber(written);
  return read && { to: from + written.length - read.rest.length, values: read.values };
}
