/** The grammar of a quantity. It lists every reading of all the tokens, and leaves the choice to `choose.ts`. */

import { findTimeUnit } from '../durations.ts';
import { COUNT, findCurrency, isAdverb, type Measure, PERCENT, type Period } from './measures.ts';
import { listNumbers, type NumberReading } from './numbers.ts';
import { isNumeral, skipPhrase, type Token } from './tokens.ts';
import { listUnits, type Unit, type UnitContext } from './units.ts';
import { HEDGES, INCLUSIVE_BOUNDS, SUBJECTS } from './vocabulary.ts';

export interface Amount extends Omit<NumberReading, 'next'> {
  readonly unit: Unit;
}

export const isBare = ({ unit }: Amount): boolean => !unit.measure && !unit.noun && !unit.period;

/** A number that may have brought its own unit, as `1h30m` and `four nines` do. */
type Head = NumberReading & { readonly measure?: Measure };

const MULTIPLE: Measure = { dimension: 'multiple', factor: 1, name: 'times' };
const OPENINGS = [...HEDGES, ...INCLUSIVE_BOUNDS, 'about of', 'c', ','];

export function listAmounts(tokens: readonly Token[], context: UnitContext): Amount[] {
  let period: Period | undefined;
  let at = 0;
  let sign: number | undefined;
  let measure: Measure | undefined;
  while (true) {
    const word = tokens[at]?.word ?? '';
    const afterOpening = skipPhrase(tokens, at, OPENINGS);
    const prefix = /^[x×]$/.test(word) ? MULTIPLE : findCurrency(tokens[at]);
    if (sign === undefined && /^(?:[-+]|minus|negative)$/.test(word)) sign = word === '+' ? 1 : -1;
    else if (prefix && (!measure || measure.name === prefix.name)) measure = prefix;
    else if (!period && isAdverb(word)) period = findTimeUnit(word);
    else if (!afterOpening && !SUBJECTS.has(word)) break;
    at = afterOpening ?? at + 1;
  }
  context.reach(at);
  const numbers = listNumbers(tokens, at);
  const heads: Head[] = measure
    ? numbers.map((number) => ({ ...number, measure }))
    : [
        ...listClockTimes(tokens, at),
        ...numbers.flatMap((number) => [number, ...listIdioms(tokens, number)]),
      ];
  return heads.flatMap(({ next, measure: own, ...number }) => {
    // An article is a number only before a scale or a measure, as in `a million` and `an hour`.
    const isArticle = next === at + 1 && /^an?$/.test(tokens[at]?.word ?? '');
    return listUnits(tokens, next, context, { measure: own, period })
      .filter((unit) => !isArticle || unit.measure)
      .map((unit) => ({ ...number, value: number.value * (sign ?? 1), unit }));
  });
}

function listIdioms(tokens: readonly Token[], number: NumberReading): Head[] {
  const { value, next } = number;
  const afterNines = skipPhrase(tokens, next, ['nines', '- nines']);
  if (afterNines && value >= 1 && value <= 12 && Number.isInteger(value * 2)) {
    // By convention, three and a half nines are 99.95%.
    const unavailable = 10 ** -Math.floor(value) / (Number.isInteger(value) ? 1 : 2);
    return [{ value: 100 - unavailable * 100, next: afterNines, measure: PERCENT }];
  }
  const wholeAt = skipPhrase(tokens, next, ['in', 'out of', 'in every']);
  if (wholeAt)
    return listNumbers(tokens, wholeAt)
      .filter((whole) => whole.value > value && whole.convention !== 'continental')
      .flatMap((whole) => [
        { value: (100 * value) / whole.value, next: whole.next, measure: PERCENT },
        // `3 out of 5` may also answer how many.
        ...(tokens[next]?.word === 'out' ? [{ value, next: whole.next, measure: COUNT }] : []),
      ]);
  return listCompoundDurations(tokens, number);
}

const toTime = (name: string): Measure => ({
  dimension: 'time',
  factor: findTimeUnit(name)?.seconds ?? Number.NaN,
  name: `${findTimeUnit(name)?.name}s`,
});

/** Reads durations in falling units, such as `1h30m`, `2 min 30 s`, `1h15` or `an hour and a half`. */
function listCompoundDurations(tokens: readonly Token[], first: NumberReading): Head[] {
  const getSeconds = (at: number) => {
    const word = tokens[at]?.word ?? '';
    return isAdverb(word) ? undefined : findTimeUnit(word)?.seconds;
  };
  const measure = toTime(tokens[first.next]?.word ?? '');
  const listLonger = (seconds: number, step: number, at: number): Head[] => {
    const toHead = (total: number, next: number): Head => ({
      value: total / measure.factor,
      next,
      measure,
      convention: first.convention,
    });
    const afterHalf = skipPhrase(tokens, at, ['and a half', 'and half']);
    if (afterHalf) return [toHead(seconds + step / 2, afterHalf)];
    const start = skipPhrase(tokens, at, ['and', ',', ', and']) ?? at;
    return listNumbers(tokens, start).flatMap(({ value, next, convention }) => {
      const smaller = getSeconds(next);
      if (convention === 'continental' || /^an?$/.test(tokens[start]?.word ?? '')) return [];
      if (smaller !== undefined) {
        const total = seconds + value * smaller;
        return smaller < step ? [toHead(total, next + 1), ...listLonger(total, smaller, next + 1)] : [];
      }
      // Minutes may follow hours without their unit, and seconds may follow minutes.
      const isSixtieths =
        start === at && (step === 3600 || step === 60) && /^[0-5]\d$/.test(tokens[at]?.word ?? '');
      return isSixtieths && next === at + 1 ? [toHead(seconds + (value * step) / 60, next)] : [];
    });
  };
  const step = getSeconds(first.next);
  return step === undefined || first.letter ? [] : listLonger(first.value * step, step, first.next + 1);
}

/** `12:30` can mean hours and minutes, or minutes and seconds. */
function listClockTimes(tokens: readonly Token[], at: number): Head[] {
  let end = at;
  while (isNumeral(tokens[end]) && tokens[end + 1]?.word === ':') end += 2;
  const text = tokens.slice(at, end + 1).map(({ word }) => word);
  const [, first, second, third] = /^(\d+):([0-5]\d)(?::([0-5]\d))?$/.exec(text.join('')) ?? [];
  if (first === undefined) return [];
  const value = Number(first) + Number(second) / 60 + Number(third ?? 0) / 3600;
  const stated = findTimeUnit(tokens[end + 1]?.word ?? '')?.name;
  return (third === undefined ? ['hour', 'minute'] : ['hour'])
    .filter((name) => stated === undefined || stated === name)
    .map((name) => ({ value, next: end + (stated ? 2 : 1), measure: toTime(name) }));
}
