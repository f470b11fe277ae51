/** Offers and starts a learner's daily reminder, and keeps track of those that go unanswered. */

import { UserError } from '../../../bot/command.ts';
import { getLearnerTimezone } from '../../../bot/learner-days.ts';
import { appendBlocks, footnote, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import type { Learner, LearnerRepository } from '../../../infra/db/index.ts';
import { getLocalMinuteOfDay } from '../../../lib/time/index.ts';
import type { DailyPost } from '../rules/post.ts';
import { dailyPreferences } from '../rules/preferences.ts';
import { chooseReminderTime, listUnansweredDays } from '../rules/reminder.ts';
import type { DailyContext } from '../services.ts';
import { describeReminder, UNDELIVERED_NOTICE } from '../views/reminder.ts';
import { startPersonalSchedule } from './personal.ts';

/** Any request answers the learner's daily reminders. The request pipeline calls this. */
export const createReminderTracker = (learners: LearnerRepository) => ({
  /** Ends any backoff. It writes only on the first request after a reminder. */
  async markAnswered(learner: Learner): Promise<void> {
    if (dailyPreferences.of(learner).unansweredReminderDays)
      await learners.updatePreferences(learner.id, dailyPreferences.change({ unansweredReminderDays: null }));
  },
  /** Tells the learner once that a reminder was refused. The reply must be one that only they can see. */
  async takeUndeliveredNotice(reply: Reply, learner: Learner): Promise<Reply> {
    if (!dailyPreferences.of(learner).hasUndeliveredReminder) return reply;
    await learners.updatePreferences(learner.id, dailyPreferences.change({ hasUndeliveredReminder: null }));
    return appendBlocks(reply, [UNDELIVERED_NOTICE]);
  },
});

/**
 * Counts a reminder as unanswered, once per date. One that was refused counts too, so that closed direct messages are
 * tried less and less often.
 */
export async function recordReminder(
  learnerId: number,
  day: string,
  isDelivered: boolean,
  learners: LearnerRepository,
): Promise<void> {
  const learner = await learners.get(learnerId);
  if (learner === undefined) return;
  await learners.updatePreferences(
    learnerId,
    dailyPreferences.change({
      unansweredReminderDays: [...listUnansweredDays(learner, day), day],
      hasUndeliveredReminder: isDelivered ? null : true,
    }),
  );
}

/** Returns whether a post's verdict offers the reminder. Only one post's does, and never to a member who has had a reminder. */
export async function claimReminderOffer(
  { id }: DailyPost,
  { store, learner }: DailyContext,
): Promise<boolean> {
  const offeredPostId = dailyPreferences.of(learner).reminderOfferedPostId;
  if ((offeredPostId ?? id) !== id || (await store.schedules.findByOwner(learner.id, 'reminder')))
    return false;
  if (offeredPostId === undefined)
    await store.learners.updatePreferences(
      learner.id,
      dailyPreferences.change({ reminderOfferedPostId: id }),
    );
  return true;
}

/**
 * Starts a reminder. One that is running stays as it is.
 * @throws UserError if the member blocks direct messages.
 */
export async function acceptReminder(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const timezone = getLearnerTimezone(learner);
  // A schedule's first post comes as soon as it is set up, so the next one shows its usual time.
  const postedAt = (await store.schedules.get(post.schedule))?.nextDueAt ?? post.at;
  const minuteOfDay = chooseReminderTime(
    getLocalMinuteOfDay(timezone, now()),
    getLocalMinuteOfDay(timezone, postedAt),
  );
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
