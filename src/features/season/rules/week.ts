/** A group's week runs from Monday to Sunday in its time zone. A `day` is a local date such as `2026-11-22`. */

import { getLocalDate } from '../../../bot/learner-days.ts';
import { addDays, getIsoWeekday, localTimeToEpochMs } from '../../../lib/time/index.ts';

/** Monday to Friday, as ISO weekdays. */
export const DEFAULT_SEASON_WEEKDAYS: readonly number[] = [1, 2, 3, 4, 5];

/** The days on which a schedule posts. */
export interface PostingDays {
  /** ISO weekdays, from 1 (Monday) to 7 (Sunday). */
  readonly weekdays: readonly number[];
  /** Dates to skip, such as `2026-12-25`, or `12-25` for every year. */
  readonly holidays: readonly string[];
  /** The first date after a pause. */
  readonly pausedUntil?: string;
}

export const isScheduledOn = ({ weekdays, holidays, pausedUntil = '' }: PostingDays, day: string): boolean =>
  day >= pausedUntil &&
  weekdays.includes(getIsoWeekday(day)) &&
  !holidays.includes(day) &&
  !holidays.includes(day.slice(5));

/** Returns the last day of the week that a day is in. */
export const getSunday = (day: string): string => addDays(day, 7 - getIsoWeekday(day));

/** Returns the midnight that follows a day, in epoch milliseconds. A time zone can skip a whole date. */
export const getEndOfDay = (timezone: string, day: string): number =>
  localTimeToEpochMs(timezone, addDays(day), 0) ?? getEndOfDay(timezone, addDays(day));

/** Returns the week of `at`, from Monday at 00:00 until the next, in local time. All three are epoch milliseconds. */
export function getWeekSpan(timezone: string, at: number): { from: number; to: number } {
  const sunday = getSunday(getLocalDate(timezone, at));
  return { from: getEndOfDay(timezone, addDays(sunday, -7)), to: getEndOfDay(timezone, sunday) };
}
