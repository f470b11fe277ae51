import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { memoize } from 'es-toolkit/function';
import type { Learner } from '../infra/db/index.ts';
import {
  addDays,
  formatIsoDate,
  getIsoWeekday,
  localTimeToEpochMs,
  toLocalTimeMs,
} from '../lib/time/index.ts';

/** Returns the date in a time zone, such as `2026-11-22`. For a learner, pass `getLearnerTimezone(learner)`. */
export const getLocalDate = (timezone: string, at: number): string =>
  formatIsoDate(toLocalTimeMs(timezone, at));

/** The days off that do not break a streak. */
export interface StudyDaysOffSchedule {
  /** The learner's local date on which this schedule takes effect. */
  readonly effectiveFrom: string;
  /** Weekdays from 1 (Monday) to 7 (Sunday). */
  readonly weekdays: readonly number[];
  /** Dates such as `2026-12-24`, or `12-25` for every year. */
  readonly holidays: readonly string[];
}

export type ZonedLearner = Pick<Learner, 'timezone' | 'preferences'>;

/** Returns the learner's own IANA time zone, or else their group's, or else UTC. */
export const getLearnerTimezone = ({ timezone, preferences }: ZonedLearner): string =>
  timezone ?? preferences?.group?.timezone ?? 'UTC';

/** Returns the learner's date, which rolls over at their chosen time or else at midnight. */
export const getLearnerStudyDate = (learner: ZonedLearner, at: number): string =>
  formatIsoDate(
    toLocalTimeMs(getLearnerTimezone(learner), at) - (learner.preferences?.dayEndMinute ?? 0) * MINUTE_MS,
  );

/** Returns when the learner's date next changes after `at`. Both are in epoch milliseconds. */
export const getNextStudyDateStart = (learner: ZonedLearner, at: number): number =>
  getStudyDayStart(
    getLearnerTimezone(learner),
    addDays(getLearnerStudyDate(learner, at), 1),
    learner.preferences?.dayEndMinute ?? 0,
  );

/** Whether a date is a rest day or holiday under the settings that were in effect on that date. */
export function isRestDay(rests: readonly StudyDaysOffSchedule[] | undefined, day: string): boolean {
  const rest = rests?.findLast(({ effectiveFrom }) => effectiveFrom <= day);
  return (
    rest !== undefined &&
    (rest.weekdays.includes(getIsoWeekday(day)) || rest.holidays.some((holiday) => day.endsWith(holiday)))
  );
}

/**
 * By default a spaced-repetition day starts at 4 a.m., so studying past midnight still counts for the
 * previous day.
 */
const DEFAULT_ROLLOVER_MINUTE = 4 * 60;

/** Day arithmetic for spaced repetition. Times are in epoch milliseconds. */
export interface StudyCalendar {
  /** The result is negative if `to` is earlier than `from`. */
  countDaysBetween(from: number, to: number): number;
  /** Returns the start of the day that comes `days` days after `at`. */
  getDayStartAfter(at: number, days: number): number;
}

/**
 * Creates a calendar whose days start at the given minute after local midnight. Without a time zone, days are
 * elapsed 24-hour periods, rounded to the nearest whole number.
 */
export function createStudyCalendar(
  timezone: string | undefined,
  rolloverMinute = DEFAULT_ROLLOVER_MINUTE,
): StudyCalendar {
  if (timezone === undefined)
    return {
      countDaysBetween: (from, to) => Math.round((to - from) / DAY_MS),
      getDayStartAfter: (at, days) => at + days * DAY_MS,
    };
  const getDayNumber = (at: number) =>
    Math.floor((toLocalTimeMs(timezone, at) - rolloverMinute * MINUTE_MS) / DAY_MS);
  /** Cached by day number, because replaying a review history asks for the same days many times. */
  const getDayStart = memoize((day: number) =>
    getStudyDayStart(timezone, formatIsoDate(day * DAY_MS), rolloverMinute),
  );
  return {
    countDaysBetween: (from, to) => getDayNumber(to) - getDayNumber(from),
    getDayStartAfter: (at, days) => getDayStart(getDayNumber(at) + days),
  };
}

/** Returns the time, in epoch milliseconds, at which a date starts for spaced repetition. */
export const getStudyDayStart = (
  timezone: string,
  day: string,
  rolloverMinute = DEFAULT_ROLLOVER_MINUTE,
): number => localTimeToEpochMs(timezone, day, rolloverMinute) ?? Date.parse(day);
