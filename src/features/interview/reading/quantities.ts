/**
 * Finds the quantities in free text, such as `~4k qps`, `40 writes a second`, `half a TB` or `3-4 Gbps`,
 * together with the words around them that tell what they measure.
 */

import { getUnitSeconds } from '@quorum/util';
import { clamp } from 'es-toolkit/math';
import { findSentenceRanges, tokenizeWords } from '../../../content/questions/index.ts';
import { parseLeadingNumber } from '../../../lib/numerals.ts';
import { rewriteSpokenNumbers } from './spoken-numbers.ts';

export interface Measurement {
  /** The base unit of the value. A `number` has no unit, and a `share` ranges from 0 to 1. */
  readonly kind: 'number' | 'bytes' | 'dollars' | 'share' | 'seconds';
  /** A narrow range such as `3-4k` has the value in its middle. */
  readonly value: number;
  /** The period of a rate in seconds, such as 60 for `per minute`. */
  readonly periodSeconds?: number;
}

/** A stretch of text with the stems of its words. */
export interface StemmedText {
  readonly text: string;
  readonly stems: ReadonlySet<string>;
}

export interface QuantityMention extends Measurement {
  /** What is counted, such as `new links` in `40 new links per second`. */
  readonly noun: StemmedText;
  readonly clause: StemmedText;
  /** The sentence as it was written. */
  readonly sentence: StemmedText;
  readonly previousSentence?: StemmedText;
  /** An operand is next to an arithmetic operator, and a result follows `=`, an arrow or a word like "so". */
  readonly role?: 'operand' | 'result';
  /** Whether it is followed by something like `per server`. */
  readonly isPerItem: boolean;
  /** Whether it is one of several guesses, as in `40 or 400` or `10-1000`. */
  readonly isGuess: boolean;
}

const DURATION =
  '(ms|millis(?:econds?)?|s|secs?|seconds?|mins?|minutes?|h|hrs?|hours?|hourly|d|days?|daily|' +
  'wk|weeks?|weekly|mo|months?|monthly|y|yrs?|years?|yearly|annually)\\b';
const WHOLE_DURATION = new RegExp(`^${DURATION}$`, 'i');
/** Returns the length of a unit of time, such as `min` or `daily`, or 1 for any other word. */
export const toSeconds = (unit: string): number =>
  WHOLE_DURATION.test(unit) ? getUnitSeconds(unit.toLowerCase()) : 1;

const SIZE_NAMES = ['bytes', 'KB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Expresses a number of bytes in the largest decimal unit that it fills, such as 1.5 and `GB`. */
export function scaleBytes(bytes: number): { readonly amount: number; readonly unit: string } {
  const power = clamp(Math.floor(Math.log10(bytes) / 3), 0, SIZE_NAMES.length - 1);
  return { amount: bytes / 1000 ** power, unit: SIZE_NAMES[power] ?? '' };
}

const TIME_UNIT = new RegExp(`^[ -]?${DURATION}(?<!ly)`, 'i');
const SIZE_UNIT =
  /^[ -]?(?:([kmgtpe])(i)?(b|bits?|bytes?)(ps)?|(kilo|meg|gig|tera|peta|exa)a?(bit|byte)?s?|(g)|b|bytes?)\b/i;
const PERIOD = new RegExp(
  `^ ?(?:(?:/ ?|(?:per|an?|each|every|in an?) )${DURATION}|(?:over|for|after) (\\d+) (years)|(daily|hourly|weekly|monthly|yearly|annually)\\b(?! active| users)|[a-z]{1,2}ps\\b(?<!apps|maps|hops|gaps|gps| ops))`,
  'i',
);
const PER_ITEM = /^ ?(?:\/ ?|per |(?:for|on) each )(?!\d)[a-z]+|^ each\b/i;
const NOUN_WORD =
  /^ (?!(?:an?|and|or|x|times|over|divided|per|each|every|at|in|on|of|for|to|by|with|is|are|so|that|which|but|if|i|we|maybe|plus)\b)[a-z][a-z-]*/i;
const MAX_NOUN_WORDS = 3;
/** A number and its unit are never longer than this, which keeps parsing linear. */
const MAX_QUANTITY_LENGTH = 90;
/** A wider range, or a choice between numbers that are further apart, is a list of guesses. */
const MAX_RANGE_RATIO = 2;

const LIST_NUMBER = /^\d[.)] /gm;
const CLAUSE_BREAK = /[,;|] |[()]| - | (?:and|but|while|against|versus|vs\.?) /i;
/** A run-on clause is read in pieces, because callers search a clause once for each of its numbers. */
const CLAUSE_CHUNK = /.{1,300}(?: |$)|.{1,300}/g;
const HEDGE = '(?:[ ~$*]|about|around|roughly|approximately|nearly|only|just|like)*';
const OPERATOR = '(?:[×÷+]|\\btimes\\b|\\bdivided by\\b)';
const AFTER_OPERATOR = new RegExp(`${OPERATOR}${HEDGE}$`, 'i');
const BEFORE_OPERATOR = new RegExp(`^ ?(?:${OPERATOR}|over )${HEDGE}\\d`, 'i');
const EVALUATED_POWER = /^\d+\^\d+ ?[=≈]/;
const AFTER_CONCLUSION = new RegExp(
  `(?:[=≈→⇒]|[-=]>|\\b(?:so|is|gives|makes|means|equals|that['’]?s|comes to|we need|we get))${HEDGE}$`,
  'i',
);

/** Rewrites LaTeX, operators and spoken numbers into the notation that the parser reads. */
const normalizeNotation = (text: string): string =>
  rewriteSpokenNumbers(text.replace(/\s+/g, ' '))
    .replace(/\\frac\{([^{}]*)\}\{([^{}]*)\}/g, '$1 ÷ $2')
    .replace(/\\(?:times|cdot)|(?<=\w) ?[*·] ?(?=\d)|(?<![a-z])x ?(?=\d)| \* /gi, ' × ')
    .replace(/\\(?:approx|to|rightarrow)/gi, '≈')
    .replace(/\\[a-z]+|\\[, ]|[{}`*]/g, '')
    .replace(/^\$(.*[=≈].*)\$(?!\d)/, '$1')
    .replace(/(?<!\b1)\/ ?(?=\d)/g, ' ÷ ')
    // A multiplier is often run together with a rate, as in `12kqps`.
    .replace(/(?<=(?:\d|hundred) ?[km])(?=(?:[qrtw]|io)ps\b)/gi, ' ')
    .replace(/ +/g, ' ');

const toPassage = (text: string): StemmedText => ({
  text,
  stems: new Set(tokenizeWords(text).map(({ stem }) => stem)),
});

/** Returns the quantities of a text in order. */
export function findQuantities(message: string): QuantityMention[] {
  const isNumberedList = (message.match(LIST_NUMBER)?.length ?? 0) > 1;
  const text = isNumberedList ? message.replace(LIST_NUMBER, '') : message;
  const words = tokenizeWords(text);
  // A sentence starts after the last space before its first word, so that it keeps a leading `$` or `~`.
  const starts = findSentenceRanges(words).map(([first]) => {
    let start = words[first]?.from ?? 0;
    while (/\S/.test(text[start - 1] ?? '')) start--;
    return start;
  });
  const sentences = starts.map((start, i) =>
    toPassage(
      text
        .slice(start, starts[i + 1])
        .replace(/\n[^\p{L}\p{N}]{0,20}$/u, '')
        .trim(),
    ),
  );
  return sentences.flatMap((sentence, i) =>
    normalizeNotation(sentence.text)
      .split(CLAUSE_BREAK)
      .flatMap((clause) => clause.match(CLAUSE_CHUNK) ?? [])
      .flatMap((clause) => parseClause(clause.trim(), { sentence, previousSentence: sentences[i - 1] })),
  );
}

function parseClause(
  text: string,
  context: Pick<QuantityMention, 'sentence' | 'previousSentence'>,
): QuantityMention[] {
  const clause = toPassage(text);
  const quantities: QuantityMention[] = [];
  let end = 0;
  for (const { index } of text.matchAll(/(?<![\p{L}\d.])\.?\d/gu)) {
    if (index < end) continue;
    const window = text.slice(index, index + MAX_QUANTITY_LENGTH);
    const before = text.slice(Math.max(end, index - 30), index);
    const parsed = parseQuantity(window, before.endsWith('$'));
    if (!parsed) continue;
    const { rest, ...quantity } = parsed;
    end = index + window.length - rest.length;
    const isOperand =
      AFTER_OPERATOR.test(before) || BEFORE_OPERATOR.test(rest) || EVALUATED_POWER.test(window);
    const role = isOperand ? 'operand' : AFTER_CONCLUSION.test(before) ? 'result' : undefined;
    const current: QuantityMention = { ...quantity, ...context, clause, role, isGuess: false };
    const previous = /^ ?(?:-|to|or(?: maybe)?) ?[~$]?$/i.test(before) ? quantities.pop() : undefined;
    quantities.push(...(previous ? joinRange(previous, current, Number.parseFloat(window)) : [current]));
  }
  return quantities;
}

/** Joins the ends of a range. The first end may leave its multiplier and unit to the second, as in `3-4 TB`. */
function joinRange(first: QuantityMention, second: QuantityMention, secondDigits: number): QuantityMention[] {
  const sharesUnit = first.kind === 'number' || first.kind === 'dollars';
  const sharesScale = sharesUnit && first.value < secondDigits && secondDigits < 1000;
  const low = sharesScale ? (first.value * second.value) / secondDigits : first.value;
  const joined = { ...second, role: first.role, kind: first.kind === 'number' ? second.kind : first.kind };
  return !first.isGuess && Math.max(low / second.value, second.value / low) <= MAX_RANGE_RATIO
    ? [{ ...joined, value: Math.sqrt(low * second.value) }]
    : [low, second.value].map((value) => ({ ...joined, value, isGuess: true }));
}

function parseQuantity(text: string, isDollars: boolean) {
  const number = parseLeadingNumber(text);
  let value = number?.values[0];
  if (!number || !value || !Number.isFinite(value)) return undefined;
  let { remainingText } = number;
  const take = (pattern: RegExp) => {
    const match = pattern.exec(remainingText);
    if (match) remainingText = remainingText.slice(match[0].length);
    return match;
  };

  if (take(/^ k\b/i)) value *= 1e3;
  else if (take(/^(?: ?M|m| ?mil)\b/)) value *= 1e6;
  else if (take(/^(?:T| trillion)\b/i)) value *= 1e12;
  // `1.2B` and `20B rows` are billions, but `500B` on its own is a size.
  else if (take(value < 16 || isDollars ? /^ ?B\b/i : /^B(?= [a-z]{3,}s\b|\/(?:day|mo|y))/i)) value *= 1e9;

  const unit = parseUnit(take);
  const kind = isDollars ? 'dollars' : unit.kind;
  let { periodSeconds } = unit;
  let noun = '';
  let isPerItem = false;
  for (let words = 0; words <= MAX_NOUN_WORDS && periodSeconds === undefined; words++) {
    isPerItem ||= !PERIOD.test(remainingText) && take(PER_ITEM) !== null;
    const match = take(PERIOD);
    if (match) periodSeconds = Number(match[2] ?? 1) * toSeconds(match[1] ?? match[3] ?? match[4] ?? 's');
    else if (words < MAX_NOUN_WORDS) noun += take(NOUN_WORD)?.[0] ?? take(/^ of [a-z]+/i)?.[0] ?? '';
  }
  isPerItem ||= take(PER_ITEM) !== null;
  return {
    kind,
    value: value * unit.size,
    periodSeconds,
    noun: toPassage(noun),
    isPerItem,
    rest: remainingText,
  };
}

function parseUnit(
  take: (pattern: RegExp) => RegExpExecArray | null,
): Omit<Measurement, 'value'> & { size: number } {
  const size = take(SIZE_UNIT);
  if (size) {
    const [written, letter, binary, symbol, perSecond, prefix, word, giga] = size;
    const power = ' kmgtpe'.indexOf((letter ?? prefix ?? giga ?? ' ').charAt(0).toLowerCase());
    // People write `gb` and `Gb` for gigabytes, so a lowercase b means bits only in `Gbps` and `Gb/s`.
    const isBits =
      /bit/i.test(symbol ?? word ?? '') ||
      (symbol === 'b' && (perSecond !== undefined || (/[A-Z]/.test(written) && take(/^(?=\/s)/) !== null)));
    const bytes = (binary ? 1024 : 1000) ** power / (isBits ? 8 : 1);
    return { kind: 'bytes', size: bytes, periodSeconds: perSecond ? 1 : undefined };
  }
  if (take(/^ ?(?:%|percent\b)/i)) return { kind: 'share', size: 0.01 };
  if (take(/^ (?:dollars?|usd|bucks)\b/i)) return { kind: 'dollars', size: 1 };
  if (take(/^ cents?\b/i)) return { kind: 'dollars', size: 0.01 };
  const time = take(TIME_UNIT)?.[1];
  return time ? { kind: 'seconds', size: toSeconds(time) } : { kind: 'number', size: 1 };
}
