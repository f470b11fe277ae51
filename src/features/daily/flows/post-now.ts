/** Sends today's post on request, ahead of the scheduler. */

import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import type { ChannelRef, Reply } from '../../../chat/index.ts';
import type { PostOutcome } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyContext, DailyPostingServices } from '../services.ts';
import { getPostNoun } from '../views/setup/schedule.ts';
import { buildEarlyPostReply } from '../views/today.ts';
import { deliverDailyPost, startDailyPost } from './post.ts';
import { withManualPostLease } from './scheduler/leadership.ts';

/** @throws UserError with the platform's reason if the bot can't post in the channel. */
export async function assertCanPost(
  channelRef: ChannelRef,
  { messenger }: DailyPostingServices,
): Promise<void> {
  const obstacle = await messenger(channelRef.platform)
    ?.checkCanPost(channelRef)
    .catch(() => 'Please try again in a minute.');
  if (obstacle) throw new UserError(`I can’t post in that channel. ${obstacle}`);
}

/**
 * Posts a running schedule's question or puzzle for today at once, even on a day off. It takes the place of today's
 * regular post, and calling it again on the same local date sends nothing. Don't call it inside a transaction.
 *
 * @returns `posted` if today's post is in the channel, whoever sent it. `pending` means that it is on its way or that
 *   the scheduler will retry it, and `dropped` that there will be none today. Read the schedule again for its new
 *   `nextDueAt`, and for the `lastError` that explains a failure.
 */
export async function postTodaysQuestionNow(
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<PostOutcome> {
  const { store, now, cluster } = services;
  const { post, nextDueAt } = await startDailyPost(schedule, services, true);
  if (post)
    await withManualPostLease(schedule.id, cluster, async () => {
      const [claimed] = await store.dailyPosts.claim([{ post, nextDueAt }]);
      if (claimed) await deliverDailyPost(claimed, services);
    });
  const stored = await store.dailyPosts.findByDay(
    schedule.id,
    post?.day ?? getLocalDate(schedule.timezone, now()),
  );
  if (stored?.messageId !== undefined) return 'posted';
  // The season has posted today, in the channel that it has since left.
  if (!post && !stored) return 'dropped';
  return stored?.dropReason === undefined ? 'pending' : 'dropped';
}

export async function postEarly(schedule: DailySchedule, context: DailyContext): Promise<Reply> {
  if (schedule.nextDueAt === undefined) throw new UserError('That schedule has been stopped.');
  const outcome = await postTodaysQuestionNow(schedule, context);
  if (outcome === 'dropped') throw new UserError(`Today’s ${getPostNoun(schedule)} was skipped.`);
  return buildEarlyPostReply(schedule, outcome, context);
}
