/**
 * When a learner gets their daily reminder.
 *
 * A reminder is unanswered until the learner next does anything in Quorum, on any linked account. Unanswered reminders
 * slow down and then stop. `flows/reminder.ts` clears them, after which they are daily again.
 */

import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import { dailyPreferences } from './preferences.ts';

/** What is left of a learner's plan for today. */
export interface OpenPlan {
  readonly daysLeft: number;
  /** `description` is the title with the task's duration or booked time, as Markdown. */
  readonly tasks: readonly { title: string; description: string; actionId: string }[];
}

/** After this many unanswered reminders in a row, the next ones come a week apart, and then they stop. */
export const UNANSWERED_LIMITS = { daily: 4, total: 6 };
const DAYS_BETWEEN_SLOW_REMINDERS = 7;

/** An interrupted attempt may have recorded `day` already, and must not count against its own retry. */
export const listUnansweredDays = (learner: Learner, day?: string): readonly string[] =>
  dailyPreferences.of(learner).unansweredReminderDays?.filter((one) => one !== day) ?? [];

export const hasInterviewArrived = (learner: Learner, now: number): boolean =>
  learner.interviewDate !== undefined && learner.interviewDate <= getLearnerStudyDate(learner, now);

/** Returns the reason why a learner gets no reminder on a local date, if there is one. */
export function findReminderSkipReason(learner: Learner, day: string, now: number): string | undefined {
  if (hasInterviewArrived(learner, now)) return 'the interview date has arrived';
  const unanswered = listUnansweredDays(learner, day);
  if (unanswered.length >= UNANSWERED_LIMITS.total) return 'reminders have stopped until the learner returns';
  if (
    unanswered.length >= UNANSWERED_LIMITS.daily &&
    countDaysBetween(unanswered.at(-1) ?? day, day) < DAYS_BETWEEN_SLOW_REMINDERS
  )
    return 'reminders are weekly until the learner returns';
  return undefined;
}

const MINUTES_PER_DAY = 24 * 60;
/** A reminder says that the member hasn't played yet, so it comes at least this long after the group's post. */
const MINUTES_TO_PLAY = 3 * 60;
/** A reminder that would be put off into the night waits for the morning. */
const WAKING_MINUTES = { from: 8 * 60, to: 22 * 60 };

/**
 * Chooses the current hour, when the member evidently has time, unless that leaves them too little time to play first. The
 * arguments and the result are in minutes after local midnight.
 */
export function chooseReminderTime(current: number, posted: number): number {
  const hour = Math.floor(current / 60) * 60;
  const isTooSoon = (time: number) => (time - posted + MINUTES_PER_DAY) % MINUTES_PER_DAY < MINUTES_TO_PLAY;
  if (!isTooSoon(hour) && !isTooSoon(current)) return hour;
  const later = (Math.ceil((posted + MINUTES_TO_PLAY) / 60) * 60) % MINUTES_PER_DAY;
  return later < WAKING_MINUTES.from || later > WAKING_MINUTES.to ? WAKING_MINUTES.from : later;
}
