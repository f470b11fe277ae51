/** A learner's goal: the interview date, the target level and the hours per week. */

import { getUnitSeconds, SECONDS_PER_DAY, stripMarkdown } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { getLearnerTimezone, getLocalDate, type ZonedLearner } from '../../../bot/learner-days.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { addDays, countDaysBetween } from '../../../lib/time/index.ts';
import { formatLongDate, parseIsoDate } from '../../../lib/time/parse-and-format.ts';
import { DEFAULT_LEVEL, LEVEL_NAMES } from '../../interview/index.ts';
import { countDaysUntil, practicePreferences, type StudyGoal } from '../../practice/index.ts';

/** These apply to a learner who has set only a date, in `/settings`. */
export const DEFAULT_GOAL = { level: DEFAULT_LEVEL, hoursPerWeek: 6 } as const;
/** The first week needs room for a design and a mock interview, which one hour doesn't give. */
export const HOURS_PER_WEEK = { min: 2, max: 40 };
const MAX_DAYS_UNTIL_INTERVIEW = 366;
const MONTHS = 'january february march april may june july august september october november december'.split(
  ' ',
);

export type ActiveGoal = StudyGoal & { readonly interviewDate: string };

/** Returns the goal and the interview date, or `undefined` unless the interview is still ahead. */
export function findActiveGoal(learner: Learner, now: number): ActiveGoal | undefined {
  const { interviewDate } = learner;
  const { goal } = practicePreferences.of(learner);
  return goal && interviewDate !== undefined && countDaysUntil(learner, interviewDate, now) >= 1
    ? { ...goal, interviewDate }
    : undefined;
}

export const isInLastWeek = (day: string, interviewDate: string): boolean =>
  countDaysBetween(day, interviewDate) <= 7;

/**
 * Parses `2027-03-14`, `March 14`, `tomorrow` or `in 4 weeks` in the learner's time zone. Dates such as `3/4` are
 * refused, because they mean different days in different countries.
 *
 * @returns The date as `YYYY-MM-DD`.
 * @throws UserError unless the date is valid, after today and within a year.
 */
export function parseInterviewDate(input: string, learner: ZonedLearner, now: number): string {
  const today = getLocalDate(getLearnerTimezone(learner), now);
  const words = input.trim().toLowerCase();
  const parsed = parseIsoDate(parseRelativeDate(words, today) ?? parseMonthAndDay(words, today) ?? words);
  if (typeof parsed === 'string')
    throw new UserError(
      `${quoteInput(input)} is not a valid date. Use YYYY-MM-DD, such as \`${addDays(today, 28)}\`, a month and day, or a period such as \`in 4 weeks\`.`,
    );
  const daysLeft = countDaysBetween(today, parsed.day);
  if (daysLeft < 1)
    throw new UserError(`${formatLongDate(parsed.day)} is not in the future. Enter a date after today.`);
  if (daysLeft > MAX_DAYS_UNTIL_INTERVIEW)
    throw new UserError(
      `${formatLongDate(parsed.day)} is more than a year away. Enter a date within the next year, or how long you want to study for now, such as \`12 weeks\`.`,
    );
  return parsed.day;
}

function parseRelativeDate(words: string, today: string): string | undefined {
  const namedOffset = ['yesterday', 'today', 'tomorrow'].indexOf(words);
  if (namedOffset >= 0) return addDays(today, namedOffset - 1);
  const [, count, unit = ''] = /^(?:in )?(\d{1,3}|a) ?(day|week|month|year)s?$/.exec(words) ?? [];
  if (count === undefined) return undefined;
  return addDays(today, (count === 'a' ? 1 : Number(count)) * (getUnitSeconds(unit) / SECONDS_PER_DAY));
}

/** Without a year, the date is its next occurrence. */
function parseMonthAndDay(words: string, today: string): string | undefined {
  const monthFirst = words.replace(/(\d)(?:st|nd|rd|th)\b/, '$1').replace(/^(\d{1,2}) ([a-z]+)/, '$2 $1');
  const [, name = '', day, year] = /^([a-z]{3,})\.? (\d{1,2})(?:,? (\d{4}))?$/.exec(monthFirst) ?? [];
  const month = MONTHS.findIndex((one) => one.startsWith(name)) + 1;
  if (day === undefined || month === 0) return undefined;
  const monthAndDay = `${String(month).padStart(2, '0')}-${day.padStart(2, '0')}`;
  return `${year ?? Number(today.slice(0, 4)) + Number(monthAndDay < today.slice(5))}-${monthAndDay}`;
}

/** @throws UserError unless the input is a number of hours within `HOURS_PER_WEEK`. */
export function parseHoursPerWeek(input: string): number {
  const hours = Number(/^(\d+(?:\.\d{1,2})?) ?(?:h|hrs?|hours?)?$/i.exec(input.trim())?.[1]);
  if (hours >= HOURS_PER_WEEK.min && hours <= HOURS_PER_WEEK.max) return hours;
  throw new UserError(
    `I can’t plan for ${quoteInput(input)} hours per week. Enter a number from ${HOURS_PER_WEEK.min} to ${HOURS_PER_WEEK.max}, such as \`${DEFAULT_GOAL.hoursPerWeek}\`.`,
  );
}

/** @throws UserError unless the input is the number of an interview level. */
export function parseTargetLevel(input: string) {
  const level = INTERVIEW_LEVELS.find((one) => String(one) === input);
  if (level === undefined)
    throw new UserError(`Choose a target level: ${Object.values(LEVEL_NAMES).join(', ')}.`);
  return level;
}

const quoteInput = (input: string): string => `\`${stripMarkdown(input).trim().slice(0, 20) || ' '}\``;
