/** Offers the reminder under a member's first verdict. */

import { UserError } from '../../bot/command.ts';
import { getLearnerTimezone } from '../../bot/learner-days.ts';
import { type Button, footnote, type MessageBlock, text } from '../../chat/index.ts';
import { getLocalMinuteOfDay } from '../../lib/time/index.ts';
import { dailyActions } from './actions.ts';
import { startPersonalSchedule } from './personal.ts';
import { describeReminder } from './reminder.ts';
import { dailyPreferences } from './rules/preferences.ts';
import type { DailyContext } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';

const MINUTES_PER_DAY = 24 * 60;
/** A reminder says that the member hasn't played yet, so it comes at least this long after the group's post. */
const MINUTES_TO_PLAY = 3 * 60;
/** A reminder that would be put off into the night waits for the morning. */
const WAKING_MINUTES = { from: 8 * 60, to: 22 * 60 };

/** Returns a button for one post's verdict only, and never to a member who has had a reminder. */
export async function offerReminderOnce(
  { id }: DailyPost,
  { store, learner }: DailyContext,
): Promise<Button[]> {
  const offeredPostId = dailyPreferences.of(learner).reminderOfferedPostId;
  if ((offeredPostId ?? id) !== id || (await store.schedules.findByOwner(learner.id, 'reminder'))) return [];
  if (offeredPostId === undefined)
    await store.learners.updatePreferences(
      learner.id,
      dailyPreferences.change({ reminderOfferedPostId: id }),
    );
  return [{ action: dailyActions.remind.id({ postId: id }), label: 'Remind me to review' }];
}

/**
 * Chooses the current hour, when the member evidently has time, unless that leaves them too little time to play first. The
 * arguments and the result are in minutes after local midnight.
 */
function chooseReminderTime(current: number, posted: number): number {
  const hour = Math.floor(current / 60) * 60;
  const isTooSoon = (time: number) => (time - posted + MINUTES_PER_DAY) % MINUTES_PER_DAY < MINUTES_TO_PLAY;
  if (!isTooSoon(hour) && !isTooSoon(current)) return hour;
  const later = (Math.ceil((posted + MINUTES_TO_PLAY) / 60) * 60) % MINUTES_PER_DAY;
  return later < WAKING_MINUTES.from || later > WAKING_MINUTES.to ? WAKING_MINUTES.from : later;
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
