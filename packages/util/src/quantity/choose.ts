/** Chooses among the readings that the grammar allows, or finds that the text doesn't settle it. */

import { findTimeUnit } from '../durations.ts';
import { formatTruncatedInlineCode as quote } from '../text.ts';
import { type Amount, isBare } from './amounts.ts';
import { COUNT, isMoney } from './measures.ts';
import { isNumberWord } from './numbers.ts';
import {
  describeReadings,
  formatQuantity,
  type QuantityOptions,
  type QuantityReading,
  type QuantityResult,
  refuse,
} from './result.ts';
import type { Token } from './tokens.ts';
import { convert, formatUnit, roundOffNoise, type Unit } from './units.ts';

interface Request {
  readonly expected?: Unit;
  readonly options: QuantityOptions;
}

export function chooseReading(
  amounts: readonly Amount[],
  tokens: readonly Token[],
  typed: string,
  request: Request,
): QuantityResult {
  const fitting = amounts.flatMap((amount) => {
    const reading = toReading(amount, request);
    return reading ? [{ amount, reading }] : [];
  });
  const kept = fitting.filter(({ amount }) =>
    isPlausible(
      amount,
      fitting.map((one) => one.amount),
      tokens,
      request,
    ),
  );
  const distinct = kept.filter(
    ({ reading }, i) =>
      kept.findIndex((one) => one.reading.value === reading.value && one.reading.unit === reading.unit) === i,
  );
  const [first, second] = distinct;
  if (!first) {
    if (amounts.some(({ value }) => !Number.isFinite(value)))
      return refuse(typed, `${quote(typed)} is too large.`);
    const part = typed.replace(/^[\d\s.,]+/, '');
    return {
      status: 'unreadable',
      cause: 'unit',
      part,
      message: `The unit ${quote(part)} doesn’t fit here.`,
    };
  }
  const readings = distinct.map(({ reading }) => reading);
  const { value } = first.reading;
  if (!second && request.expected?.measure?.name === '%' && isBare(first.amount) && value > 0 && value < 1) {
    const percent = roundOffNoise(value * 100);
    readings.push({ ...first.reading, value: percent, text: formatQuantity(percent, '%') });
  }
  if (readings.length === 1) {
    const unlikely = fitting.find(
      ({ amount }) => amount.convention && amount.convention !== first.amount.convention,
    );
    return {
      status: 'ok',
      ...first.reading,
      ...(unlikely && !request.options.hasDecimalPoint && { unlikely: unlikely.reading }),
    };
  }
  const hasOneUnit = distinct.every(
    ({ amount }) => formatUnit(amount.unit) === formatUnit(first.amount.unit),
  );
  return {
    status: 'ambiguous',
    cause: hasOneUnit && !tokens.some(({ word }) => word === 'mil') ? 'notation' : 'unit',
    readings,
    message: describeReadings(typed, readings),
  };
}

const BASE_UNITS: Readonly<Record<string, string>> = { count: '', multiple: 'x', time: 's', data: 'B' };

function toReading(amount: Amount, { expected, options }: Request): QuantityReading | undefined {
  const { measure = COUNT, period } = amount.unit;
  if (options.isUnitRequired && !amount.unit.measure) return undefined;
  const number = roundOffNoise(amount.value);
  // A fourth decimal shows that the period of 1.125 doesn't separate thousands.
  const text = formatQuantity(
    number,
    formatUnit(isBare(amount) && expected ? expected : amount.unit, number),
  ).replace(/^-?[1-9]\d{0,2}\.\d{3}(?![\d%])/, '$&0');
  if (!expected) {
    const value = roundOffNoise(number * measure.factor) / (period?.seconds ?? 1);
    const dimension = period && measure.dimension === 'multiple' ? 'count' : measure.dimension;
    const unit = `${BASE_UNITS[dimension] ?? dimension}${period ? '/s' : ''}`;
    return Number.isFinite(value) ? { value, unit, text } : undefined;
  }
  const isTotal =
    !expected.period && period && period.seconds === findTimeUnit(options.totalOver ?? '')?.seconds;
  const value = convert(number, isTotal ? { ...amount.unit, period: undefined } : amount.unit, expected);
  return value !== undefined && Number.isFinite(value)
    ? { value, unit: options.unit ?? '', text }
    : undefined;
}

/** Rules out a reading that the grammar allows but nobody means, as long as it has a rival. */
function isPlausible(
  amount: Amount,
  rivals: readonly Amount[],
  tokens: readonly Token[],
  { expected, options }: Request,
): boolean {
  const { letter, unit, convention } = amount;
  const asked = expected?.measure?.dimension;
  if (letter && isBare(amount) && letter.word !== 'k') {
    // `2T` is no trillion terabytes, `5m` is no million milliseconds, and `200 B` is bytes.
    if (asked === 'data' || (asked === 'time' && letter.source !== 'M')) return false;
    if (!expected && letter.word === 'b' && !letter.isAttached && amount.value >= 16e9) return false;
  }
  // `2m/day` and `2B/day` are counts, since nobody measures a rate in minutes or a day's traffic in single bytes.
  const isSmallUnit = /^(?:minutes|bits|bytes)$/.test(unit.measure?.name ?? '');
  if (!expected && isSmallUnit && unit.period && rivals.some((one) => one.letter?.isAttached))
    return unit.period.seconds === 1 && unit.measure?.dimension === 'data';
  if (!convention || rivals.every((one) => one.convention === convention)) return true;
  const meant = options.hasDecimalPoint ? 'english' : inferConvention(amount, tokens, expected);
  return meant === undefined || meant === convention;
}

/** Tells from the rest of the text how `1.500`, `1,500` or `2 mil` is meant, if it can. */
function inferConvention(
  { unit }: Amount,
  tokens: readonly Token[],
  expected: Unit | undefined,
): Amount['convention'] {
  const measure = unit.measure ?? (unit.noun ? COUNT : expected?.measure);
  const isForeign = tokens.some((token) => token.isForeign) || measure?.dimension === 'BRL';
  const numeral = tokens.find(({ word }) => /^[1-9]\d{0,2}[.,]\d{3}$/.test(word));
  if (!numeral) {
    const isLatin = isForeign || tokens.some(({ word }) => /^\d+,\d\d?$/.test(word));
    return isLatin && tokens.some(({ word }) => word === 'mil') ? 'continental' : undefined;
  }
  // Quorum itself separates thousands with commas, so only another sign of a decimal comma casts doubt on one.
  if (numeral.word.includes(',')) {
    if (measure?.dimension === 'share') return numeral.word.startsWith('99') ? 'continental' : undefined;
    return isForeign || (unit.measure?.dimension === 'EUR' && tokens[0] === numeral) ? undefined : 'english';
  }
  if (measure?.dimension === 'share') return 'english';
  const isScaled = isNumberWord(tokens[tokens.indexOf(numeral) + 1]?.word ?? '');
  if (isScaled) return isForeign || numeral.word.endsWith('0') ? undefined : 'english';
  // Things come whole, a price has two decimals, and a rate of requests isn't given as 10.000 to mean 10.
  const isCounted =
    unit.noun !== undefined || unit.measure?.dimension === 'count' || (!unit.measure && unit.period);
  const isWhole =
    (isCounted && (!unit.period || numeral.word.endsWith('00'))) ||
    (unit.measure && isMoney(unit.measure) && unit.measure.dimension !== 'USD');
  return isForeign || isWhole ? 'continental' : undefined;
}
