/** The names of weekdays and months, from Intl, as `cleanPhrase` leaves them. */
import { computeEditDistance } from '@quorum/util';
import { once, range } from 'es-toolkit';
import { WEEKDAY_NAMES } from '../format.ts';
import { cleanPhrase } from './reading.ts';

/** Quorum speaks English, but people copy dates from calendars in their own language. */
export const LANGUAGES = ['en', 'de', 'pt', 'es', 'fr'] as const;

/** Maps each name to its position from 1. Where languages share a name, the earlier language wins. */
function indexNames(field: 'weekday' | 'month', instants: readonly number[]): Map<string, number> {
  const names = new Map<string, number>();
  for (const language of LANGUAGES.toReversed())
    for (const width of ['long', 'short'] as const) {
      const format = new Intl.DateTimeFormat(language, { [field]: width, timeZone: 'UTC' });
      for (const [i, at] of instants.entries())
        names.set(cleanPhrase(format.format(at)).replace('-feira', ''), i + 1);
    }
  return names;
}

const getWeekdayNames = once((): ReadonlyMap<string, number> => {
  // January 1, 2024 was a Monday.
  const names = indexNames(
    'weekday',
    range(7).map((i) => Date.UTC(2024, 0, 1 + i)),
  );
  for (const [i, name] of WEEKDAY_NAMES.entries())
    for (const length of range(2, name.length)) names.set(name.slice(0, length).toLowerCase(), i + 1);
  return names.set('weds', 3).set('thr', 4).set('thrs', 4);
});

const getMonthNames = once(() =>
  indexNames(
    'month',
    range(12).map((i) => Date.UTC(2024, i)),
  ),
);

const getEnglishMonths = once(() =>
  range(12).map((i) => new Date(2024, i).toLocaleString('en', { month: 'long' })),
);

/** Reads a slip such as `Febuary`, unless it is short enough to be another word, or as close to another name. */
function findMisspelled(word: string, names: readonly string[]): number | undefined {
  const isClose = (name: string) =>
    word[0] === name[0]?.toLowerCase() &&
    computeEditDistance(word, name.toLowerCase()) <= (name.endsWith('day') && name.length > 7 ? 2 : 1);
  const [only, other] = word.length < 7 ? [] : names.filter(isClose);
  return only && !other ? names.indexOf(only) + 1 : undefined;
}

/** Returns the weekday that a whole word names, from 1 (Monday) to 7 (Sunday). */
export const findWeekday = (word: string): number | undefined =>
  getWeekdayNames().get(word) ?? findMisspelled(word, WEEKDAY_NAMES);

/** Returns the month that a whole word names, from 1 to 12. */
export const findMonth = (word: string): number | undefined =>
  getMonthNames().get(word) ?? findMisspelled(word, getEnglishMonths());
