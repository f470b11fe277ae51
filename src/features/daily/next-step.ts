/** Offers the reminder under a member's first verdict. */

import { UserError } from '../../bot/command.ts';
import { getLearnerTimezone } from '../../bot/learner-days.ts';
import { type Button, footnote, type MessageBlock, text } from '../../chat/index.ts';
import { getLocalMinuteOfDay } from '../../lib/time/index.ts';
import { dailyActions } from './actions.ts';
import { startPersonalSchedule } from './personal.ts';
import { describeReminder } from './reminder.ts';
import type { DailyContext } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';

/** Returns a button for one post's verdict only, and never to a member who has had a reminder. */
export async function offerReminderOnce(
  { id }: DailyPost,
  { store, learner }: DailyContext,
): Promise<Button[]> {
  const offeredPostId = learner.preferences?.reminderOfferedPostId;
  if ((offeredPostId ?? id) !== id || (await store.schedules.findByOwner(learner.id, 'reminder'))) return [];
  if (offeredPostId === undefined)
    await store.learners.updatePreferences(learner.id, { reminderOfferedPostId: id });
  return [{ action: dailyActions.remind.id({ postId: id }), label: 'Remind me to review' }];
}

/**
 * Starts a reminder for the current hour, when the member evidently has time. One that is running stays as it is.
 * @throws UserError if the member blocks direct messages.
 */
export async function acceptReminder(context: DailyContext): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const timezone = getLearnerTimezone(learner);
  const minuteOfDay = Math.floor(getLocalMinuteOfDay(timezone, now()) / 60) * 60;
  const existing = await store.schedules.findByOwner(learner.id, 'reminder');
  const reminder =
    existing?.nextDueAt === undefined
      ? await startPersonalSchedule('reminder', { minuteOfDay, timezone }, context, context)
      : existing;
  if (typeof reminder === 'string') throw new UserError(reminder);
  return [
    text(describeReminder(reminder, learner, now())),
    footnote('You can change the time or turn it off in `/settings`.'),
  ];
}
