/** Parses the settings that a user types. */

import { readSetting } from '@quorum/util';
import { compact } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { datePreferences, type PreferenceChange } from '../../../infra/db/preferences.ts';
import { ALL_DAYS_OF_WEEK, formatTimeOfDay } from '../../../lib/time/format.ts';
import { readDateList } from '../../../lib/time/read/date-list.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeOfDay } from '../../../lib/time/read/time-of-day.ts';
import { readWeekdays } from '../../../lib/time/read/weekdays.ts';
import { readWeeklyTime, type WeeklyTime } from '../../../lib/time/read/weekly-time.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import { DAILY_REVIEW_LIMITS, practicePreferences } from '../../practice/index.ts';

export const OFF_KEYWORD_PATTERN = /^(off|none|no|never|stop|-)$/i;

export interface LearnerSettingsInput {
  readonly timezone?: string;
  readonly remind?: string;
  readonly public?: boolean;
  readonly interview?: string;
  readonly easy?: string;
  readonly daily?: string;
  readonly ends?: string;
  readonly rest?: string;
  readonly holidays?: string;
  readonly limit?: string;
}

export type ScheduleTimeSetting = 'off' | WeeklyTime;

/**
 * Parses a value such as `08:30`, `mon-fri 08:30` or `off`.
 * @throws InvalidInputError if the value is invalid.
 */
export function parseScheduleTime(input: string): ScheduleTimeSetting {
  return OFF_KEYWORD_PATTERN.test(input.trim()) ? 'off' : requireUnderstood(readWeeklyTime(input));
}

export function parseWeekdaySubset(input: string, dayDescription: string): readonly number[] {
  if (OFF_KEYWORD_PATTERN.test(input.trim()) || input.trim() === '') return [];
  const days = requireUnderstood(readWeekdays(input));
  if (days.length === ALL_DAYS_OF_WEEK.length)
    throw new UserError(
      `You can’t make every day ${dayDescription}. Choose up to six days, such as \`sat sun\`.`,
    );
  return days;
}

/** The number of changes to rest days and holidays that are kept. At most one is stored per day. */
const MAX_REST_DAY_CHANGES = 100;

/**
 * Parses the routine settings that the user entered.
 * @throws UserError if a value is invalid.
 */
export function parseStudyRoutineChange(
  { ends, rest, holidays, limit }: LearnerSettingsInput,
  learner: Learner,
  now: number,
): PreferenceChange[] {
  const changes = compact([
    ends !== undefined && datePreferences.change({ dayEndMinute: parseDayEndMinute(ends, learner) }),
    limit !== undefined && practicePreferences.change({ maxDailyReviews: parseReviewLimit(limit) }),
  ]);
  if (rest === undefined && holidays === undefined) return changes;
  const effectiveFrom = getLearnerStudyDate(learner, now);
  const history = streakPreferences.of(learner).daysOffSchedules ?? [];
  const latest = {
    effectiveFrom,
    weekdays: rest === undefined ? (history.at(-1)?.weekdays ?? []) : parseWeekdaySubset(rest, 'a rest day'),
    holidays:
      holidays === undefined
        ? (history.at(-1)?.holidays ?? [])
        : parseUpcomingHolidays(holidays, effectiveFrom),
  };
  const schedules = [...history.filter((one) => one.effectiveFrom < effectiveFrom), latest];
  return [...changes, streakPreferences.change({ daysOffSchedules: schedules.slice(-MAX_REST_DAY_CHANGES) })];
}

function parseDayEndMinute(input: string, { timezone }: Learner): number | null {
  if (OFF_KEYWORD_PATTERN.test(input.trim())) return null;
  const reading = readTimeOfDay(input);
  // Of the two readings of `3`, only the earlier can end a day.
  const minute =
    reading.kind === 'ambiguous'
      ? Math.min(...reading.choices.map(({ value }) => value))
      : requireUnderstood(reading);
  if (minute > 12 * 60)
    throw new UserError(
      'Your study day must end between midnight and noon. Enter a time from `00:00` to `12:00`, such as `03:00`.',
    );
  if (timezone === undefined)
    throw new UserError(
      `Set your time zone before ending your day at ${formatTimeOfDay(minute)}. Use \`/settings timezone=\` with your city.`,
    );
  return minute;
}

function parseReviewLimit(input: string): number | null {
  if (/^(usual|default)$/i.test(input.trim())) return null;
  if (OFF_KEYWORD_PATTERN.test(input.trim())) return DAILY_REVIEW_LIMITS.max;
  const range = { unit: 'reviews per day', min: 1, max: DAILY_REVIEW_LIMITS.max, isWhole: true };
  const { value, problem } = readSetting(input, range);
  if (value !== undefined) return value;
  throw new UserError(
    `${problem}The limit must be a whole number from 1 to ${DAILY_REVIEW_LIMITS.max}, or \`default\` for ${DAILY_REVIEW_LIMITS.standard}.`,
  );
}

export const filterUpcomingDays = (days: readonly string[], today: string) =>
  days.filter((day) => day.length < today.length || day >= today);

function parseUpcomingHolidays(input: string, today: string): readonly string[] {
  const days = requireUnderstood(readDateList(input, today));
  if (days.length > 0 && filterUpcomingDays(days, today).length === 0)
    throw new UserError(
      'Those dates are in the past. Holidays protect your streak from today on, but they can’t restore a broken streak.',
    );
  return filterUpcomingDays(days, today);
}
