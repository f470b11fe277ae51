/** Reads what follows a number: a measure, what is counted and a period, as in `GB of logs per day`. */

import { findTimeUnit } from '../durations.ts';
import {
  COUNT,
  findCurrency,
  isAdverb,
  listMeasures,
  type Measure,
  PERCENT,
  type Period,
} from './measures.ts';
import { listNumbers } from './numbers.ts';
import { skipPhrase, type Token } from './tokens.ts';
import { HEDGES, INCLUSIVE_BOUNDS, QUALIFIERS, SUBJECTS } from './vocabulary.ts';

/** A bare number has none of these. */
export interface Unit {
  readonly measure?: Measure;
  readonly period?: Period;
  /** What is counted, as typed. */
  readonly noun?: string;
}

export interface UnitContext {
  readonly expected?: Unit;
  /** Returns the position after the name of something countable that starts at `at`, if one does. */
  skipNoun(tokens: readonly Token[], at: number): number | undefined;
  /** Learns how far a reading got, so that an error can point to what stopped it. */
  reach(at: number): void;
}

const PERIOD_OPENINGS = ['/', 'per', 'a', 'an', 'each', 'every', 'in a', 'in an', 'in one', 'p /', 'p'];
const PERCENT_PHRASES = ['per cent', 'pour cent', 'per hundredth'];
/** These count people, and are no rates. */
const AUDIENCES = ['daily', 'weekly', 'monthly'].flatMap((word) => [
  `${word} active users`,
  `${word} actives`,
]);

/** Lists the ways to read all of the tokens from `at` as a unit. */
export function listUnits(
  tokens: readonly Token[],
  at: number,
  context: UnitContext,
  unit: Unit = {},
): Unit[] {
  context.reach(at);
  const token = tokens[at];
  if (!token) return unit.measure && !fitsBitsOrBytes(unit, context.expected) ? [] : [unit];
  const continueAt = (next: number, changes?: Unit) =>
    listUnits(tokens, next, context, { ...unit, ...changes });
  const isFirst = !unit.measure && !unit.period && !unit.noun;

  const afterPercent = isFirst && skipPhrase(tokens, at, PERCENT_PHRASES);
  if (afterPercent) return continueAt(afterPercent, { measure: PERCENT });
  const measures = listMeasures(token, context.expected?.measure).filter(
    ({ dimension, period }) =>
      !unit.measure && !(period && unit.period) && (dimension === 'count' || !unit.noun),
  );
  if (measures.length > 0)
    return measures.flatMap((measure) =>
      continueAt(at + 1, { measure, period: measure.period ?? unit.period }),
    );
  // `$5 USD` names its currency twice.
  if (unit.measure && findCurrency(token)?.name === unit.measure.name) return continueAt(at + 1);

  const afterAudience = skipPhrase(tokens, at, AUDIENCES);
  const periods = unit.period || afterAudience ? [] : listPeriods(tokens, at);
  if (periods.length > 0) return periods.flatMap(({ period, next }) => continueAt(next, { period }));

  const isMeasured = unit.measure !== undefined && unit.measure.dimension !== 'count';
  const nounAt = skipPhrase(tokens, at, ['of']) ?? at;
  const afterNoun = afterAudience ?? context.skipNoun(tokens, nounAt);
  // Without `of`, a noun shows that the `m` of `5m users` is no minute.
  if (afterNoun && (!isMeasured || nounAt > at || token.word === 'per')) {
    const noun = tokens.slice(nounAt, afterNoun).map(({ word }) => word);
    return continueAt(afterNoun, isMeasured || token.word === 'per' ? {} : { noun: noun.join(' ') });
  }
  const next = tokens[nounAt]?.word ?? '';
  if (SUBJECTS.has(next) || (QUALIFIERS.has(next) && nounAt + 1 < tokens.length))
    return continueAt(nounAt + 1);
  if (nounAt > at && listMeasures(tokens[nounAt] ?? token).length > 0 && isFirst) return continueAt(nounAt);
  const afterHedge = skipPhrase(tokens, at, HEDGES) ?? skipPhrase(tokens, at, INCLUSIVE_BOUNDS);
  if (afterHedge) return continueAt(afterHedge);
  // As in `5-minute`, `500-ish`, `10k+ users` and `5 GB, roughly`.
  const isJoint = token.word === '-' ? tokens[at + 1]?.isAttached : /^[+,]$/.test(token.word);
  return isJoint && token.isAttached ? continueAt(at + 1) : [];
}

function listPeriods(tokens: readonly Token[], at: number): { period: Period; next: number }[] {
  const adverb = isAdverb(tokens[at]?.word ?? '') && findTimeUnit(tokens[at]?.word ?? '');
  if (adverb) return [{ period: adverb, next: at + 1 }];
  const start = skipPhrase(tokens, at, PERIOD_OPENINGS);
  if (start === undefined) return [];
  return [{ value: 1, next: start }, ...listNumbers(tokens, start)].flatMap(({ value, next }) => {
    const word = tokens[next]?.word ?? '';
    // `$50/m` is per month and `600/m` is per minute, or the other way around. In French, `par an` is per year.
    const words = word === 'm' && next === start ? ['minute', 'month'] : [word === 'an' ? 'year' : word];
    return words.flatMap((one) => {
      const time = findTimeUnit(one);
      if (!time || value <= 0) return [];
      const name = value === 1 ? time.name : `${value} ${time.name}s`;
      return [{ period: { seconds: value * time.seconds, name }, next: next + 1 }];
    });
  });
}

/**
 * `Gb/s` is bits, and `16 gb` is bytes, as everybody means them. `gb/s` and `16 Gb` are typed for both, so both
 * readings stay.
 */
function fitsBitsOrBytes({ measure, period }: Unit, expected: Unit | undefined): boolean {
  if (!measure?.looseSpelling) return true;
  const expectsBits = expected?.measure?.isBits ?? false;
  if (measure.looseSpelling === 'Gb')
    return measure.isBits === true || !(period?.seconds === 1 || expectsBits);
  return !measure.isBits || expectsBits || (period ?? expected?.period)?.seconds === 1;
}

/** Returns a value in another unit, or `undefined` if the two don't measure the same thing. */
export function convert(value: number, from: Unit, to: Unit): number | undefined {
  const isBare = !from.measure && !from.noun;
  if (isBare && !from.period) return value;
  const target = to.measure ?? COUNT;
  // `5 a week` is in hours if hours per week were asked for, but `5/s` doesn't say which size.
  const source = from.measure ?? (isBare && target.dimension !== 'data' ? target : COUNT);
  if ((from.period && !to.period) || !isComparable(source, to)) return undefined;
  const scaled = roundOffNoise((value * source.factor) / target.factor);
  // A figure without a period is for the one that was asked about.
  if (!from.period || !to.period || from.period.seconds === to.period.seconds) return scaled;
  return (scaled * to.period.seconds) / from.period.seconds;
}

function isComparable({ dimension }: Measure, { measure, noun, period }: Unit): boolean {
  if (dimension === (measure ?? COUNT).dimension) return true;
  // Three retries are `3 times`, and a plain number may also be a percentage or a price.
  if (measure) return measure.dimension === 'multiple' && dimension === 'count';
  return noun || period ? dimension === 'multiple' : dimension !== 'time' && dimension !== 'data';
}

/** Makes 1.1 × 100 exactly 110. A whole number keeps all of its digits. */
export const roundOffNoise = (value: number): number =>
  Number.isInteger(value) ? value : Number(value.toPrecision(15));

/** Spells a unit so that it has only one reading, as in `gigabits per second`. */
export function formatUnit({ measure, noun, period }: Unit, count = 0): string {
  const name = count === 1 && measure?.name !== 'reais' ? measure?.name.replace(/s$/, '') : measure?.name;
  return [name, noun, period && `per ${period.name}`].filter(Boolean).join(' ');
}
