/** Splits the text of a quantity into numerals, words and symbols. */

import { requireDefined } from '../invariants.ts';
import { EXPANSIONS, TRANSLATIONS } from './vocabulary.ts';

export interface Token {
  /** In lowercase, without accents, and in English. */
  readonly word: string;
  /** As typed, because only capitals tell `Gb` from `GB`. */
  readonly source: string;
  /** Where it starts and ends in the normalized text. */
  readonly from: number;
  readonly to: number;
  /** No space comes before it. */
  readonly isAttached: boolean;
  /** It is from a language that writes a decimal comma. */
  readonly isForeign: boolean;
}

/** Rewrites other scripts' digits, `½`, `10²`, dashes and special spaces in their plain forms. */
export const normalizeQuantityText = (text: string): string =>
  text
    .replace(/[\u00AD\u200B-\u200F\u2060\uFEFF]/g, '')
    .replace(/[⁺⁻⁰¹²³⁴-⁹]+/g, (superscript) => `^${superscript.normalize('NFKC')}`)
    .replace(/(?<=\d)(?=[¼-¾⅐-⅞])/g, ' ')
    .normalize('NFKC')
    .replace(/[−‐–—]/g, '-')
    .replace(/[’٬]/g, "'")
    .replace(/[∼〜]/g, '~')
    .replaceAll('٫', '.')
    .replace(/(?!\d)\p{Nd}/gu, toAsciiDigit);

/** Unicode encodes each script's ten digits consecutively and in order. */
function toAsciiDigit(char: string): string {
  const code = requireDefined(char.codePointAt(0), 'a code point');
  let zero = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
  return String((code - zero) % 10);
}

const TOKEN = new RegExp(
  [
    // The `9s` of `four 9s` and `4 9's`.
    String.raw`(?<nines>(?<=(?:^|[^\d.,])\d[ -]|(?:two|three|four|five|six|seven|eleven)[ -])9'?s(?!\p{L}))`,
    String.raw`(?:\d{1,3}(?: \d{3})+(?!\d)(?:[.,]\d+)?|\d+(?:[.,_']\d+)*|(?<![\p{L}\d.])\.\d+)(?:e[-+]?\d+)?`,
    String.raw`(?:r|us)\$|p\.a\b|\bp(?:50|9[059])\b(?!\.\d)|d'|[千万萬만億亿억]`,
    String.raw`(?:(?:kilo|mega|giga|tera|peta|milli|micro|nano)[ -](?=bit|byte|sec))?\p{L}+(?:'[sd]\b)?`,
    String.raw`\*\*|\.{2,}|[^\s()]`,
  ].join('|'),
  'giu',
);

/** @param text It has been through `normalizeQuantityText`. */
export function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  for (const { 0: source, index: from, groups } of text.matchAll(TOKEN)) {
    const before = text[from - 1] ?? ' ';
    // The period of an abbreviation, as in `approx.` or `Mio.`
    if (source === '.' && /\p{L}/u.test(before)) continue;
    const plain = groups?.nines ? 'nines' : toPlainWord(source);
    // The French `deux cents` is no price.
    const isHundred = /^cents?$/.test(plain) && tokens.at(-1)?.isForeign;
    const translation = isHundred ? 'hundred' : TRANSLATIONS.get(plain);
    const place = { source, from, to: from + source.length, isAttached: /\S/.test(before) };
    const meaning = translation ?? EXPANSIONS.get(plain);
    for (const word of meaning?.split(' ') ?? [plain])
      tokens.push({ word, ...place, isForeign: translation !== undefined });
  }
  return tokens;
}

const toPlainWord = (source: string): string =>
  /^\p{L}/u.test(source)
    ? source
        .toLowerCase()
        .normalize('NFD')
        .replace(/[\u0300-\u036F .-]/g, '')
        .normalize('NFC')
    : source.toLowerCase();

export const isNumeral = (token: Token | undefined): boolean => /^\.?\d/.test(token?.word ?? '');

/** Returns the position after the longest of the phrases that starts at `at`, if one does. */
export function skipPhrase(
  tokens: readonly Token[],
  at: number,
  phrases: readonly string[],
): number | undefined {
  const first = tokens[at]?.word;
  if (first === undefined) return undefined;
  let longest = 0;
  for (const phrase of phrases) {
    if (!phrase.startsWith(first)) continue;
    const words = phrase.split(' ');
    if (words.every((word, i) => tokens[at + i]?.word === word)) longest = Math.max(longest, words.length);
  }
  return longest > 0 ? at + longest : undefined;
}
