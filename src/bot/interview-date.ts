/** Reads the date of an interview, for a member's plan and for a group's season. */

import { formatLongDate } from '../lib/time/format.ts';
import { countDaysBetween } from '../lib/time/index.ts';
import { readAppointmentDate } from '../lib/time/read/date.ts';
import { requireUnderstood } from '../lib/time/read/reading.ts';
import { UserError } from './command.ts';
import { getLearnerTimezone, getLocalDate, type ZonedLearner } from './learner-days.ts';

const MAX_DAYS_UNTIL_INTERVIEW = 366;

/**
 * Reads the date in the learner's time zone.
 *
 * @returns The date as `YYYY-MM-DD`.
 * @throws UserError unless the date is valid, after today and within a year.
 */
export function parseInterviewDate(input: string, learner: ZonedLearner, now: number): string {
  const today = getLocalDate(getLearnerTimezone(learner), now);
  const day = requireUnderstood(readAppointmentDate(input, today));
  const daysLeft = countDaysBetween(today, day);
  if (daysLeft < 1)
    throw new UserError(`${formatLongDate(day)} is not in the future. Enter a date after today.`);
  if (daysLeft > MAX_DAYS_UNTIL_INTERVIEW)
    throw new UserError(
      `${formatLongDate(day)} is more than a year away. Enter a date within the next year, or how long you want to study for now, such as \`12 weeks\`.`,
    );
  return day;
}
