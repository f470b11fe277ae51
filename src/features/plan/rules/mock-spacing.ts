/**
 * Keeps a day free between two mock interviews, so that a week has at most four. What one of them finds comes back in the
 * next day's reviews, and another interview before that would only find it again. Dates are as `YYYY-MM-DD`.
 */

import { countDaysBetween } from '../../../lib/time/index.ts';
import type { StudyTask } from './task.ts';

const MIN_DAYS_BETWEEN_MOCKS = 2;

export const isMock = ({ kind }: StudyTask): boolean => kind === 'mock';

/** Whether a day is far enough from all of these days, which have interviews, to have one too. */
export const isClearOfMocks = (day: string, mockDays: readonly string[]): boolean =>
  mockDays.every((other) => Math.abs(countDaysBetween(other, day)) >= MIN_DAYS_BETWEEN_MOCKS);

/**
 * Lists the latest days on which as many interviews as possible can precede the final round, in order. An interview may
 * come earlier than its day, which leaves room for all the later ones.
 *
 * @param sessions The days that have time for tasks, in order.
 */
export function listMockDeadlines(sessions: readonly string[], finalDay: string): string[] {
  const deadlines: string[] = [];
  for (const day of sessions.toReversed())
    if (day < finalDay && isClearOfMocks(day, [deadlines[0] ?? finalDay])) deadlines.unshift(day);
  return deadlines;
}
