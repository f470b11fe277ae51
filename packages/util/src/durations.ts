/**
 * Units of time. A day here is always 24 hours, a month 30 days and a year 365, as is usual in estimates. Calendar days
 * in a time zone are handled by `src/lib/time`.
 */
import { requireDefined } from './invariants.ts';

export const SECONDS_PER_HOUR = 3600;
export const SECONDS_PER_DAY = 24 * SECONDS_PER_HOUR;

export const MINUTE_MS = 60_000;
export const HOUR_MS = SECONDS_PER_HOUR * 1000;
export const DAY_MS = SECONDS_PER_DAY * 1000;
export const WEEK_MS = 7 * DAY_MS;

/** The first name of each unit is its full one. */
const TIME_UNITS = [
  { seconds: 1e-9, names: ['nanosecond', 'nsec', 'ns'] },
  { seconds: 1e-6, names: ['microsecond', 'micros', 'usec', 'us', 'µs', 'μs'] },
  { seconds: 1e-3, names: ['millisecond', 'millis', 'msec', 'ms'] },
  { seconds: 1, names: ['second', 'sec', 's'] },
  { seconds: 60, names: ['minute', 'min', 'mn', 'm'] },
  { seconds: SECONDS_PER_HOUR, names: ['hour', 'hr', 'h', 'hourly'] },
  { seconds: SECONDS_PER_DAY, names: ['day', 'd', 'daily'] },
  { seconds: 7 * SECONDS_PER_DAY, names: ['week', 'wk', 'w', 'weekly'] },
  { seconds: 14 * SECONDS_PER_DAY, names: ['fortnight'] },
  { seconds: 30 * SECONDS_PER_DAY, names: ['month', 'mon', 'mth', 'mo', 'monthly'] },
  { seconds: 365 * SECONDS_PER_DAY, names: ['year', 'yr', 'y', 'annum', 'yearly', 'annually'] },
];

const findUnit = (name: string) => TIME_UNITS.find(({ names }) => names.includes(name));

/** Returns the length and the full name of a unit, given a lowercase name in the singular or plural. */
export function findTimeUnit(name: string): { readonly seconds: number; readonly name: string } | undefined {
  const unit = findUnit(name) ?? findUnit(name.replace(/s$/, ''));
  return unit && { seconds: unit.seconds, name: unit.names[0] ?? name };
}

/**
 * Returns the seconds in a unit of time.
 *
 * @param name A lowercase name, singular or plural, such as `ms`, `hours` or `daily`.
 * @throws Error if no unit has that name.
 */
export const getUnitSeconds = (name: string): number =>
  requireDefined(findTimeUnit(name), 'the unit of time').seconds;

/**
 * Returns the seconds in each unit of a space-separated list, in the list's order.
 *
 * @throws Error if a name is not a unit.
 * @example
 * pickTimeUnits('s min h'); // { s: 1, min: 60, h: 3600 }
 */
export const pickTimeUnits = (names: string): Readonly<Record<string, number>> =>
  Object.fromEntries(names.split(' ').map((name) => [name, getUnitSeconds(name)]));

/** Chooses the unit for a time in a simulated run: the largest that fits into it ten times, from `ms` to `h`. */
export function chooseTimeUnit(us: number): { readonly name: string; readonly sizeUs: number } {
  const name = ['h', 'min', 's'].find((unit) => us / 1e6 >= 10 * getUnitSeconds(unit)) ?? 'ms';
  return { name, sizeUs: getUnitSeconds(name) * 1e6 };
}
