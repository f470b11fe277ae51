/** Parses the settings that a user types. */

import { compact } from 'es-toolkit';
import { UserError, unwrapOrThrow } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { datePreferences, type PreferenceChange } from '../../../infra/db/preferences.ts';
import {
  ALL_DAYS_OF_WEEK,
  formatTimeOfDay,
  parseDatesAndRanges,
  parseTimeOfDay,
  parseWeekdays,
} from '../../../lib/time/parse-and-format.ts';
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

export type ScheduleTimeSetting =
  | 'off'
  | { readonly minuteOfDay: number; readonly weekdays?: readonly number[] };

/**
 * Parses a value such as `08:30`, `mon-fri 08:30` or `off`.
 * @throws UserError if the value is invalid.
 */
export function parseScheduleTime(input: string): ScheduleTimeSetting {
  const trimmed = input.trim();
  if (OFF_KEYWORD_PATTERN.test(trimmed)) return 'off';
  const [, days = '', time = trimmed] =
    /^(.*?)\s*(\d{1,2}(?:[:.h]\d{2})?\s*(?:am|pm|a\.m\.|p\.m\.)?|noon)$/i.exec(trimmed) ?? [];
  const minuteOfDay = parseTimeOfDay(time);
  if (typeof minuteOfDay === 'string') throw new UserError(`${minuteOfDay} Use \`off\` to turn it off.`);
  if (days.trim() === '') return { minuteOfDay };
  return { minuteOfDay, weekdays: unwrapOrThrow(parseWeekdays(days)) };
}

export function parseWeekdaySubset(input: string, dayDescription: string): readonly number[] {
  if (OFF_KEYWORD_PATTERN.test(input.trim()) || input.trim() === '') return [];
  const days = unwrapOrThrow(parseWeekdays(input));
  if (days.length === ALL_DAYS_OF_WEEK.length)
    throw new UserError(
      `You can’t make every day ${dayDescription}. Choose up to six days, such as \`sat sun\`.`,
    );
  return [...days].sort((a, b) => a - b);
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
  const minute = parseTimeOfDay(input);
  if (typeof minute === 'string' || minute > 12 * 60)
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
  const limit = OFF_KEYWORD_PATTERN.test(input.trim()) ? DAILY_REVIEW_LIMITS.max : Number(input);
  if (Number.isInteger(limit) && limit >= 1 && limit <= DAILY_REVIEW_LIMITS.max) return limit;
  throw new UserError(
    `The limit must be a whole number from 1 to ${DAILY_REVIEW_LIMITS.max}, or \`default\` for ${DAILY_REVIEW_LIMITS.standard}.`,
  );
}

export const filterUpcomingDays = (days: readonly string[], today: string) =>
  days.filter((day) => day.length < today.length || day >= today);

function parseUpcomingHolidays(input: string, today: string): readonly string[] {
  const days = unwrapOrThrow(parseDatesAndRanges(input));
  if (days.length > 0 && filterUpcomingDays(days, today).length === 0)
    throw new UserError(
      'Those dates are in the past. Holidays protect your streak from today on, but they can’t restore a broken streak.',
    );
  return filterUpcomingDays(days, today);
}
