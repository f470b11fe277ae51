/** A learner's goal: the interview date, the target level and the hours per week. */

import { formatTruncatedInlineCode, readSetting } from '@quorum/util';
import { round } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import { DEFAULT_LEVEL, LEVEL_NAMES } from '../../interview/index.ts';
import { countDaysUntil, practicePreferences, type StudyGoal } from '../../practice/index.ts';

/** These apply to a learner who has set only a date, in `/settings`. */
export const DEFAULT_GOAL = { level: DEFAULT_LEVEL, hoursPerWeek: 6 } as const;
/** The first week needs room for a design and a mock interview, which one hour doesn't give. */
export const HOURS_PER_WEEK = { min: 2, max: 40 };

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

/** @throws UserError unless the input is a number of hours within `HOURS_PER_WEEK`. */
export function parseHoursPerWeek(input: string): number {
  const { value: hours, problem } = readSetting(input, { unit: 'hours per week', ...HOURS_PER_WEEK });
  if (hours !== undefined) return round(hours, 2);
  throw new UserError(
    `I can’t plan for ${formatTruncatedInlineCode(input)} hours per week. ${problem}Enter a number from ${HOURS_PER_WEEK.min} to ${HOURS_PER_WEEK.max}, such as \`${DEFAULT_GOAL.hoursPerWeek}\`.`,
  );
}

/** @throws UserError unless the input is the number of an interview level. */
export function parseTargetLevel(input: string) {
  const level = INTERVIEW_LEVELS.find((one) => String(one) === input);
  if (level === undefined)
    throw new UserError(`Choose a target level: ${Object.values(LEVEL_NAMES).join(', ')}.`);
  return level;
}
