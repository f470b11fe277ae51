/**
 * Reads the number in a quantity: `0,5`, `1.234,5`, `10 000`, `1,00,000`, `10k`, `2½`, `3 x 10^6`, `1.2 crore` or
 * `two and a half million`.
 */

import { isNumeral, normalizeQuantityText, skipPhrase, type Token, tokenize } from './tokens.ts';

/** One way to read the tokens before `next` as a number. */
export interface NumberReading {
  readonly value: number;
  readonly next: number;
  /** Set where a separator before three digits, or a word, means one thing in English and another elsewhere. */
  readonly convention?: 'english' | 'continental';
  /** The abbreviation that it ends with, as in `5m`, which may be a unit instead. */
  readonly letter?: Token;
}

const SMALL_NUMBERS = [
  ...'zero one two three four five six seven eight nine'.split(' '),
  ...'ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'.split(' '),
];
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const DENOMINATORS = new Map(Object.entries({ half: 2, third: 3, quarter: 4, fifth: 5, tenth: 10 }));

const SCALES = new Map<string, number>(
  (
    [
      [12, 'dozen'],
      [1e2, 'hundred'],
      [1e3, 'thousand k grand 千'],
      [1e4, '万 萬 만'],
      [1e5, 'lakh lac l'],
      [1e6, 'million m mm mn mln mill mil'],
      [1e7, 'crore cr'],
      [1e8, '億 亿 억'],
      [1e9, 'billion b bn bln bil'],
      [1e12, 'trillion t tn trn'],
      [1e15, 'quadrillion'],
    ] as const
  ).flatMap(([scale, words]) => words.split(' ').map((word) => [word, scale] as const)),
);

/** `mil` is slang for a million, and a thousand in Portuguese and Spanish. A German or French billion is 10^12. */
const CONTINENTAL_SCALES = new Map(Object.entries({ mil: 1e3, billion: 1e12 }));

/** Only a whole word has a plural, since `ms` is not two millions. */
const toSingular = (word = ''): string => (word.length > 3 ? word.replace(/s$/, '') : word);

export const isNumberWord = (word: string): boolean =>
  SMALL_NUMBERS.includes(word) ||
  TENS.includes(word) ||
  DENOMINATORS.has(toSingular(word)) ||
  SCALES.has(toSingular(word));

const SPELLED_NUMBER = new RegExp(
  `\\b(?:(?:${TENS.join('|')})(?:[ -](?:${SMALL_NUMBERS.slice(1, 10).join('|')}))?|${SMALL_NUMBERS.join('|')})\\b`,
  'gi',
);

/** Rewrites a text's digits and its number words up to ninety-nine in ASCII digits, for the grammars of dates and times. */
export const normalizeNumerals = (text: string): string =>
  normalizeQuantityText(text).replace(SPELLED_NUMBER, (words) =>
    String(listSpelled(tokenize(words), 0)[0]?.value),
  );

/** Lists every number that starts at `at`. `5m` gives both 5 and 5 million, and what follows decides. */
export function listNumbers(tokens: readonly Token[], at: number): NumberReading[] {
  // `million users` has no number before its scale.
  const first = tokens[at]?.word ?? '';
  const isImplied = first.length > 4 && SCALES.has(first);
  const starts = isImplied ? [{ value: 1, next: at }] : listUnscaled(tokens, at);
  return starts
    .flatMap((start) => listScaled(tokens, start, [{ value: start.value, scale: 1 }]))
    .filter(({ next }) => next > at);
}

/** A number's terms so far, as `two million`, `three hundred` and `five`, with falling scales. */
type Terms = readonly { readonly value: number; readonly scale: number }[];

const sumTerms = (terms: Terms): number => terms.reduce((total, { value }) => total + value, 0);

function listScaled(tokens: readonly Token[], reading: NumberReading, terms: Terms): NumberReading[] {
  const { next, letter } = reading;
  const readings = [{ ...reading, value: sumTerms(terms) }];
  if (letter) return readings;
  const at = tokens[next]?.word === '-' && tokens[next]?.isAttached ? next + 1 : next;
  const word = toSingular(tokens[at]?.word);
  const scales = [{ scale: SCALES.get(word), convention: reading.convention }];
  const continentalScale = CONTINENTAL_SCALES.get(word);
  if (continentalScale && (word === 'mil' || tokens.some(({ isForeign }) => isForeign)))
    scales.splice(
      0,
      1,
      { scale: SCALES.get(word), convention: 'english' },
      { scale: continentalScale, convention: 'continental' },
    );
  for (const { scale, convention } of scales) {
    if (scale === undefined || (reading.convention && convention !== reading.convention)) continue;
    const larger = terms.filter((term) => term.scale >= scale);
    const value = sumTerms(terms.slice(larger.length)) * scale;
    if (larger.length === terms.length || value >= (larger.at(-1)?.scale ?? Infinity)) continue;
    const scaled = {
      value,
      next: at + 1,
      convention,
      letter: /^(?:[a-z]|mn)$/.test(word) ? tokens[at] : undefined,
    };
    readings.push(...listScaled(tokens, scaled, [...larger, { value, scale }]));
  }
  const lastScale = terms.at(-1)?.scale ?? 1;
  if (lastScale === 1) return readings;
  const afterHalf = skipPhrase(tokens, next, ['and a half', 'and half']);
  if (afterHalf)
    return [...readings, { ...reading, value: sumTerms(terms) + lastScale / 2, next: afterHalf }];
  const start = skipPhrase(tokens, next, ['and']) ?? next;
  for (const term of listUnscaled(tokens, start)) {
    if (!(Number.isInteger(term.value) && term.value > 0 && term.value < lastScale)) continue;
    const longer = listScaled(tokens, { ...reading, next: term.next }, [
      ...terms,
      { value: term.value, scale: 1 },
    ]);
    // `2 million 5` may be meant as 2.5 million, and the `a` of `a million a day` is no number.
    const needsScale = isNumeral(tokens[start]) || /^an?$/.test(tokens[start]?.word ?? '');
    readings.push(...longer.slice(Number(needsScale)));
  }
  return readings;
}

function listUnscaled(tokens: readonly Token[], at: number): NumberReading[] {
  const readings = isNumeral(tokens[at]) ? listNumerals(tokens, at) : listSpelled(tokens, at);
  return readings.flatMap((reading) => {
    const afterHalf = skipPhrase(tokens, reading.next, ['and a half', 'and one half', 'and half']);
    return afterHalf ? [{ ...reading, value: reading.value + 0.5, next: afterHalf }] : [reading];
  });
}

function listSpelled(tokens: readonly Token[], at: number): NumberReading[] {
  const getWord = (index: number) => tokens[index]?.word ?? '';
  const skipHyphen = (index: number) => index + Number(getWord(index) === '-');
  const getDigit = (index: number) => SMALL_NUMBERS.slice(0, 10).indexOf(getWord(index));
  const isArticle = /^an?$/.test(getWord(at));
  let value = isArticle ? 1 : SMALL_NUMBERS.indexOf(getWord(at));
  let next = at + Number(value >= 0);
  if (TENS.includes(getWord(at))) {
    const ones = getDigit(skipHyphen(at + 1));
    value = (TENS.indexOf(getWord(at)) + 2) * 10 + Math.max(0, ones);
    next = ones > 0 ? skipHyphen(at + 1) + 1 : at + 1;
  }
  const denominator = DENOMINATORS.get(toSingular(getWord(skipHyphen(next))));
  if (denominator) {
    const end = skipHyphen(skipHyphen(next) + 1);
    const afterArticle = skipPhrase(tokens, end, ['of a', 'of an', 'a', 'an']) ?? end;
    return [{ value: (value < 0 ? 1 : value) / denominator, next: afterArticle }];
  }
  if (!isArticle && getWord(next) === 'point' && getDigit(next + 1) >= 0) {
    let decimals = '';
    for (next++; getDigit(next) >= 0; next++) decimals += getDigit(next);
    return [{ value: Number(`${Math.max(0, value)}.${decimals}`), next }];
  }
  return value < 0 ? [] : [{ value, next }];
}

function listNumerals(tokens: readonly Token[], at: number): NumberReading[] {
  const [digits = '', exponent = '0'] = (tokens[at]?.word ?? '').split('e');
  const decimals = interpretSeparators(digits).map(({ text, convention }) => ({
    value: Number(`${text}e${exponent}`),
    next: at + 1,
    convention,
  }));
  const power = readPower(tokens, at);
  if (power) return [power];
  const factor = /^[x×*·⋅]$/.test(tokens[at + 1]?.word ?? '') ? readPower(tokens, at + 2) : undefined;
  if (factor) return decimals.map((one) => ({ ...one, value: one.value * factor.value, next: factor.next }));
  const fraction = readFraction(tokens, at);
  const part = /^\d+$/.test(digits) ? readFraction(tokens, at + 1) : undefined;
  if (part && part.value < 1) return [{ value: Number(digits) + part.value, next: part.next }];
  // `80/20` and `24/7` are no numbers. `1/2 s` is half a second, but `5/10s` may be a rate.
  if (!fraction || (fraction.value >= 1 && digits.length > 1)) return decimals;
  return /^[234]$/.test(tokens[at + 2]?.word ?? '') ? [fraction] : [fraction, ...decimals];
}

const toInteger = (token: Token | undefined): number =>
  /^\d+$/.test(token?.word ?? '') ? Number(token?.word) : Number.NaN;

function readFraction(tokens: readonly Token[], at: number): NumberReading | undefined {
  const value = toInteger(tokens[at]) / toInteger(tokens[at + 2]);
  return /^[/⁄]$/.test(tokens[at + 1]?.word ?? '') && Number.isFinite(value)
    ? { value, next: at + 3 }
    : undefined;
}

function readPower(tokens: readonly Token[], at: number): NumberReading | undefined {
  const signAt = skipPhrase(tokens, at + 1, ['^', '**']);
  if (signAt === undefined) return undefined;
  const exponentAt = skipPhrase(tokens, signAt, ['-', '+']) ?? signAt;
  const exponent = toInteger(tokens[exponentAt]) * (tokens[signAt]?.word === '-' ? -1 : 1);
  const value = toInteger(tokens[at]) ** exponent;
  return Number.isNaN(value + exponent) ? undefined : { value, next: exponentAt + 1 };
}

/** Matches groups of three digits, or the Indian system with groups of two before the last three. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}([., _'])\d{3}(?:\1\d{3})*$|^[1-9]\d?(?:,\d\d)*,\d{3}$/;

/** Returns what the digits can mean, with the English reading first. The list is empty if their grouping is invalid. */
function interpretSeparators(digits: string): { text: string; convention?: NumberReading['convention'] }[] {
  const [, whole = '', separator, decimals = ''] = /^(.*?)(?:([.,])(\d+))?$/.exec(digits) ?? [];
  const strip = (grouped: string) => grouped.replace(/\D/g, '');
  const isWhole = (part: string) => /^\d*$/.test(part) || GROUPED_DIGITS.test(part);
  // The last period or comma starts the decimals, unless the same character also separates thousands.
  const decimal =
    separator !== undefined && !whole.includes(separator) && isWhole(whole)
      ? [`${strip(whole)}.${decimals}`]
      : [];
  const integer = isWhole(digits) ? [strip(digits)] : [];
  // Nobody writes fifteen as 15,000.
  if (integer.length > 0 && separator === ',' && decimals === '000') return [{ text: strip(digits) }];
  const texts = separator === '.' ? [...decimal, ...integer] : [...integer, ...decimal];
  return texts.map((text, i) =>
    texts.length === 1 ? { text } : { text, convention: i ? 'continental' : 'english' },
  );
}
