/**
 * Local time in IANA zones. The Temporal polyfill reads the zone rules from Node's built-in Intl data. A day is
 * a local date such as `2026-11-22`. A minute is a wall-clock time counted from midnight, so 02:30 is 150 on
 * every day.
 *
 * `read/` has the one reader each for the dates, times, weekdays and zones that people type, and `format.ts` words
 * them. `zones.ts` has the zones' ids, `places.ts` maps places to zones, and `outdated-zones.ts` detects old time
 * zone data.
 */

import { DAY_MS, HOUR_MS, MINUTE_MS, WEEK_MS } from '@quorum/util';
import { memoize } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';

/**
 * Returns the local wall-clock time at an instant, encoded as if it were UTC in epoch milliseconds, truncated
 * to whole seconds.
 */
export const toLocalTimeMs = (timezone: string, at: number): number =>
  Math.floor(at / 1000) * 1000 + getUtcOffsetMs(timezone, at);

/** Returns the number of minutes since local midnight. */
export const getLocalMinuteOfDay = (timezone: string, at: number): number =>
  Math.floor(toLocalTimeMs(timezone, at) / MINUTE_MS) % 1440;

/**
 * Returns the offset east of UTC. No zone changes its clocks twice in a week, so a week that starts and ends
 * with the same offset has it throughout.
 */
export function getUtcOffsetMs(timezone: string, at: number): number {
  const week = Math.floor(at / WEEK_MS);
  const getWeekStartOffsetMs = getWeeklyOffsetLookup(timezone);
  const start = getWeekStartOffsetMs(week);
  return start === getWeekStartOffsetMs(week + 1) ? start : computeUtcOffsetMs(timezone, at);
}

/**
 * Offsets are cached because a Temporal call takes tens of times as long as a lookup, and matching partners or
 * replaying a review history makes thousands of calls on the main thread.
 */
const getWeeklyOffsetLookup = memoize((timezone: string) =>
  memoize((week: number): number => computeUtcOffsetMs(timezone, week * WEEK_MS)),
);

function computeUtcOffsetMs(timezone: string, at: number): number {
  const instant = Temporal.Instant.fromEpochMilliseconds(Math.floor(at));
  try {
    return instant.toZonedDateTimeISO(timezone).offsetNanoseconds / 1e6;
  } catch {
    // The zone was set under a newer Node.js. Falling back to UTC keeps its users' schedules running.
    return 0;
  }
}

export const formatIsoDate = (localTimeMs: number): string =>
  new Date(localTimeMs).toISOString().slice(0, 10);
export const addDays = (day: string, days = 1): string => formatIsoDate(Date.parse(day) + days * DAY_MS);
/** Counts the days from one date to another. The result is negative if `to` is earlier. */
export const countDaysBetween = (from: string, to: string): number =>
  Math.round((Date.parse(to) - Date.parse(from)) / DAY_MS);
/** Whether a text is a day that exists, in the form `2026-12-25`. */
export const isIsoDate = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) &&
  !Number.isNaN(Date.parse(text)) &&
  formatIsoDate(Date.parse(text)) === text;
/** Returns the weekday of a date, from 1 (Monday) to 7 (Sunday). */
export const getIsoWeekday = (day: string): number => new Date(day).getUTCDay() || 7;

/**
 * Converts a local date and minute to epoch milliseconds. A repeated time resolves to its first occurrence. A
 * skipped time resolves to the next valid minute, or to the date's last minute if the gap extends into the
 * next date. Returns `undefined` for a date that the zone skipped entirely, such as December 30, 2011 in
 * Samoa.
 */
export function localTimeToEpochMs(timezone: string, day: string, minute: number): number | undefined {
  const localTimeMs = Date.parse(day) + minute * MINUTE_MS;
  // Offsets range from -12 to +14 hours, and no zone changes its offset twice within this window.
  const before = getUtcOffsetMs(timezone, localTimeMs - 26 * HOUR_MS);
  const after = getUtcOffsetMs(timezone, localTimeMs + 26 * HOUR_MS);
  if (before === after) return localTimeMs - before;
  const localTime = Temporal.PlainDateTime.from(day).add({ minutes: minute });
  const earlier = localTime.toZonedDateTime(timezone, { disambiguation: 'earlier' });
  if (earlier.toPlainDateTime().equals(localTime)) return earlier.epochMilliseconds;
  // The time was skipped, so `earlier` is just before the clocks change.
  const transition = earlier.getTimeZoneTransition('next');
  const candidates = transition ? [transition, transition.subtract({ minutes: 1 })] : [];
  return candidates.find((time) => time.toPlainDate().equals(day))?.epochMilliseconds;
}
