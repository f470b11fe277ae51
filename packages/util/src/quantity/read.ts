/**
 * The one reader of quantities that people type: counts, rates, sizes, durations, percentages, multiples and money.
 * It accounts for every word of its input, or says which one it didn't understand.
 */

import { findTimeUnit } from '../durations.ts';
import { formatTruncatedInlineCode as quote } from '../text.ts';
import { type Amount, isBare, listAmounts } from './amounts.ts';
import { chooseReading } from './choose.ts';
import { listMeasures } from './measures.ts';
import { isNumberWord, listNumbers } from './numbers.ts';
import { isCountedThing, listOwnNouns, parseExpectedUnit, resolveName } from './question.ts';
import { type QuantityOptions, type QuantityReading, type QuantityResult, refuse } from './result.ts';
import { normalizeQuantityText, skipPhrase, type Token, tokenize } from './tokens.ts';
import { roundOffNoise, type UnitContext } from './units.ts';
import { EXCLUSIVE_BOUNDS, HEDGES, INCLUSIVE_BOUNDS, QUALIFIERS, SUBJECTS } from './vocabulary.ts';

const MAX_LENGTH = 120;
/** The arithmetic that leads to a figure, as in `1e6/86400 = 11.6`. */
const WORKING = /^[(\d][\d.,ekmb^() ]*(?:[-+*/x×÷][\d.,ekmb^() ]+)+[=≈]\s*/i;

/**
 * Reads all of a text as one quantity.
 *
 * @example
 * readQuantity('2 GBps', { unit: 'Gbps' }); // { status: 'ok', value: 16, text: '2 gigabytes per second', … }
 * readQuantity('2 gb/s', { unit: 'Gbps' }); // { status: 'ambiguous', readings: [{ value: 2, … }, { value: 16, … }], … }
 * readQuantity('2 zillion'); // { status: 'unreadable', part: 'zillion', … }
 */
export function readQuantity(input: string, options: QuantityOptions = {}): QuantityResult {
  if (input.length > MAX_LENGTH) return refuse(input, `A figure can have up to ${MAX_LENGTH} characters.`);
  const bare = normalizeQuantityText(input).replace(/^[\s"“'`*_]+|(?:[\s"”'`*_.,;!?]|\/-)+$/g, '');
  const text = resolveName(bare.replace(WORKING, ''), options.question ?? '');
  const tokens = tokenize(text);
  const reader = createReader(options);
  const amounts = reader.listAmounts(tokens);
  if (amounts.length > 0) return chooseReading(amounts, tokens, bare, reader);
  const unexpected = tokens[reader.furthest];
  const readings = readRange(tokens, reader);
  if (readings) {
    const message = `${quote(bare)} gives two figures, ${readings.map((one) => one.text).join(' and ')}. Which one do you mean?`;
    return { status: 'ambiguous', cause: 'range', readings, message };
  }
  const unknown = tokens.find((token, at) => !isKnown(token) && !reader.skipNoun(tokens, at));
  if (unknown) return refuse(unknown.source, `I don’t understand ${quote(unknown.source)}.`);
  if (tokens.some((_, at) => skipPhrase(tokens, at, EXCLUSIVE_BOUNDS)))
    return refuse(bare, `${quote(bare)} gives a limit, but not the figure itself.`);
  if (!unexpected) return refuse(bare, 'I can’t find a number in that.');
  const part = text.slice(unexpected.from);
  return refuse(part, `I don’t understand ${quote(part)}${part === bare ? '' : ` in ${quote(bare)}`}.`);
}

/**
 * Reads the number that a longer text starts with, for a grammar that reads the rest.
 *
 * @returns Its values with the English reading first, and the rest of the text, or `undefined` if there is no number.
 */
export function readLeadingNumber(input: string): { values: number[]; rest: string } | undefined {
  const text = normalizeQuantityText(input);
  const tokens = tokenize(text);
  const isNegative = tokens[0]?.word === '-';
  const numbers = listNumbers(tokens, Number(isNegative)).filter(({ letter, next, value }) => {
    if (!Number.isFinite(value) || tokens[next - 1]?.word === 'mil') return false;
    // `5m` may be minutes and `200B` may be bytes, unless what they count comes next.
    const isCounting = letter?.source === 'M' || /^\p{L}/u.test(tokens[next]?.word ?? '');
    return !letter || letter.word === 'k' || (letter.isAttached && isCounting);
  });
  if (numbers.length === 0) return undefined;
  const end = Math.max(...numbers.map(({ next }) => next));
  return {
    values: numbers
      .filter(({ next }) => next === end)
      .map(({ value }) => roundOffNoise(isNegative ? -value : value)),
    rest: text.slice(tokens[end - 1]?.to),
  };
}

interface Reader extends UnitContext {
  readonly options: QuantityOptions;
  /** The position of the first token that no reading got past. */
  furthest: number;
  listAmounts(tokens: readonly Token[]): Amount[];
}

function createReader(options: QuantityOptions): Reader {
  const { unit, question = '', hasOwnNounsOnly } = options;
  const expected = unit === undefined ? undefined : parseExpectedUnit(unit);
  const unitTokens = tokenize(normalizeQuantityText(unit ?? ''));
  let ownNouns: string[] | undefined;
  const reader: Reader = {
    options,
    expected,
    furthest: 0,
    reach(at) {
      reader.furthest = Math.max(reader.furthest, at);
    },
    skipNoun(tokens, at) {
      ownNouns ??= listOwnNouns(unit ?? '', question);
      const isCommon = !hasOwnNounsOnly && isCountedThing(tokens[at]?.word ?? '');
      return skipPhrase(tokens, at, ownNouns) ?? (isCommon ? at + 1 : undefined);
    },
    listAmounts(tokens) {
      // The unit that was asked for is always understood, even one such as `MiB × s`.
      const start = tokens.length - unitTokens.length;
      const endsWithUnit =
        start < tokens.length && unitTokens.every((one, i) => one.source === tokens[start + i]?.source);
      const plain = endsWithUnit ? listAmounts(tokens.slice(0, start), reader).filter(isBare) : [];
      if (plain.length > 0 && expected)
        return plain.map((amount) => ({ ...amount, letter: undefined, unit: expected }));
      return listAmounts(tokens, reader);
    },
  };
  return reader;
}

/** Reads `300-400 ms`, `2 to 3 million` or `between 5 and 10`. A bare first figure shares the second's scale and unit. */
function readRange(all: readonly Token[], reader: Reader): QuantityReading[] | undefined {
  const tokens = all.filter(({ word }) => !/^(?:between|from|entre|zwischen|von)$/.test(word));
  const readEnd = (part: readonly Token[]) => {
    const amounts = reader.listAmounts(part);
    const result = amounts.length > 0 ? chooseReading(amounts, part, '', reader) : undefined;
    return result?.status === 'ambiguous' ? result.readings[0] : result?.status === 'ok' ? result : undefined;
  };
  for (const [at, { word }] of tokens.entries()) {
    if (!/^(?:-|~|to|or|and|a|\.{2,})$/.test(word)) continue;
    const [left, right] = [tokens.slice(0, at), tokens.slice(at + 1)];
    const high = readEnd(right);
    if (!high) continue;
    const numberEnds = listNumbers(right, 0).map(({ next }) => next);
    const unitStarts = numberEnds.length > 0 ? [Math.min(...numberEnds), Math.max(...numberEnds)] : [];
    const low = [...unitStarts, right.length]
      .map((start) => readEnd([...left, ...right.slice(start)]))
      .find((one, i) => one && (one.value <= high.value || i === unitStarts.length));
    if (low) return [low, high].map(({ value, unit, text }) => ({ value, unit, text }));
  }
  return undefined;
}

const GRAMMAR_WORDS = new Set(
  [
    ...HEDGES,
    ...INCLUSIVE_BOUNDS,
    ...EXCLUSIVE_BOUNDS,
    'a an and or of per each every in out point minus negative nines between from pour p c actives hundredth',
  ]
    .join(' ')
    .split(' '),
);

/** Whether a token could be part of some quantity, which makes another token the likelier culprit. */
const isKnown = (token: Token): boolean =>
  !/^\p{L}/u.test(token.word) ||
  [GRAMMAR_WORDS, SUBJECTS, QUALIFIERS].some((words) => words.has(token.word)) ||
  isNumberWord(token.word) ||
  findTimeUnit(token.word) !== undefined ||
  listMeasures(token).length > 0;
