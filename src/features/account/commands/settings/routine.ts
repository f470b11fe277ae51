/** Settings for a learner's routine: when their day ends, their days off and their daily review limit. */

import { truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import {
  type ActionInteraction,
  getFormFieldValue,
  UserError,
  unwrapOrThrow,
} from '../../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../../bot/learner-days.ts';
import type { Form } from '../../../../chat/index.ts';
import type { Learner } from '../../../../infra/db/index.ts';
import type { PreferenceChange } from '../../../../infra/db/preferences.ts';
import { datePreferences } from '../../../../infra/db/preferences.ts';
import {
  formatDateRanges,
  formatTimeOfDay,
  formatWeekdays,
  parseDatesAndRanges,
  parseTimeOfDay,
} from '../../../../lib/time/parse-and-format.ts';
import { streakPreferences } from '../../../leaderboard/index.ts';
import { DAILY_REVIEW_LIMITS, getDailyReviewLimit, practicePreferences } from '../../../practice/index.ts';
import { settingsActions } from '../../actions.ts';
import { type LearnerSettingsInput, OFF_KEYWORD_PATTERN, parseWeekdaySubset } from './parse-settings.ts';

const ROUTINE_FIELDS = {
  ends: ['End of your study day', 'For example, 03:00, or “off” for midnight'],
  rest: ['Rest days (won’t break your streak)', 'For example, “sat sun”, or “off”'],
  holidays: ['Holidays (won’t break your streak)', 'For example, 2027-08-01..2027-08-14 or 12-25, or “off”'],
  limit: ['Daily review limit', `Enter 1 to ${DAILY_REVIEW_LIMITS.max}, or “default”`],
} as const;

const createOptionSchema = (name: keyof typeof ROUTINE_FIELDS) =>
  z.string().optional().describe(ROUTINE_FIELDS[name].join('. ')).meta({ takesFollowingWords: true });
export const studyRoutineInputSchemas = {
  ends: createOptionSchema('ends'),
  rest: createOptionSchema('rest'),
  holidays: createOptionSchema('holidays'),
  limit: createOptionSchema('limit'),
};

export const STUDY_ROUTINE_FORM: Form = {
  action: settingsActions.paced.id(),
  title: 'Study schedule',
  about: 'Leave a field blank to keep its current value.',
  submit: 'Save',
  fields: Object.entries(ROUTINE_FIELDS).map(([name, [label, hint]]) => ({
    kind: 'line',
    name,
    label,
    hint,
    required: false,
    maxLength: 300,
  })),
};

export const parseStudyRoutineForm = (interaction: ActionInteraction): LearnerSettingsInput =>
  Object.fromEntries(
    Object.keys(ROUTINE_FIELDS).map((name) => [
      name,
      getFormFieldValue(interaction, name).trim() || undefined,
    ]),
  );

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
  const changes = [
    ...(ends === undefined
      ? []
      : [datePreferences.change({ dayEndMinute: parseDayEndMinute(ends, learner) })]),
    ...(limit === undefined
      ? []
      : [practicePreferences.change({ maxDailyReviews: parseReviewLimit(limit) })]),
  ];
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

const filterUpcomingDays = (days: readonly string[], today: string) =>
  days.filter((day) => day.length < today.length || day >= today);

function parseUpcomingHolidays(input: string, today: string): readonly string[] {
  const days = unwrapOrThrow(parseDatesAndRanges(input));
  if (days.length > 0 && filterUpcomingDays(days, today).length === 0)
    throw new UserError(
      'Those dates are in the past. Holidays protect your streak from today on, but they can’t restore a broken streak.',
    );
  return filterUpcomingDays(days, today);
}

export function describeStudyRoutine(learner: Learner, now: number): string[] {
  const today = getLearnerStudyDate(learner, now);
  const { weekdays = [], holidays = [] } = streakPreferences.of(learner).daysOffSchedules?.at(-1) ?? {};
  const daysOff = [formatWeekdays(weekdays), ...formatDateRanges(filterUpcomingDays(holidays, today))]
    .filter(Boolean)
    .join(', ');
  const limit = getDailyReviewLimit({ ...learner, easyDays: [] }, today);
  return [
    `Rest days and holidays: ${daysOff ? `**${truncateAtWord(daysOff, 300)}** (no reminders, and your streak is safe)` : '**none**'}`,
    `Daily review limit: **${limit}**`,
  ];
}
