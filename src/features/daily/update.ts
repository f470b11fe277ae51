/**
 * Edits a channel's post: its counts while it is open, and its buttons when it closes. Only the scheduler
 * does this, so a burst of answers costs one edit a minute, and a late count can't overwrite the closed post.
 */

import { MINUTE_MS } from '@quorum/util';
import { sendDurably } from '../../bot/durable-sender.ts';
import { getDatabaseUnwritableReason } from '../../chat/index.ts';
import { openThreadOnce } from '../../chat/post-once.ts';
import { planThread } from './discussion/thread.ts';
import { gradeLeftoverAnswers } from './grading.ts';
import { buildChannelPost } from './post.ts';
import { buildClosedPost } from './post-content.ts';
import { getPostDedupeKey } from './present.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';

/** The attempts are limited and spaced out because the message may have been deleted. */
const MAX_CLOSE_ATTEMPTS = 9;
/** Refreshes are not counted, so they can't back off. They end when the post closes. */
const REFRESH_RETRY_DELAY_MS = 15 * MINUTE_MS;

/** Brings an open post up to date. If it changes again in the meantime, it stays due. */
export async function refreshDailyPost(post: DailyPost, services: DailyPostingServices): Promise<void> {
  const { store, now, log } = services;
  await gradeLeftoverAnswers(post, services);
  const schedule = await store.schedules.get(post.schedule);
  const messenger = schedule && services.messenger(schedule.channelRef.platform);
  if (!schedule || !messenger || post.messageId === undefined) return;
  try {
    if (schedule.suspendedAt === undefined)
      await messenger.edit(
        { channelRef: schedule.channelRef, messageId: post.messageId },
        { blocks: await buildChannelPost(post, schedule, services), dedupeKey: getPostDedupeKey(post) },
      );
    await store.dailyPosts.finishRefresh(post);
  } catch (error) {
    // The long delay is for a message that can't be edited. After a database outage, the post stays due.
    if (getDatabaseUnwritableReason(error) !== undefined) throw error;
    log?.warn({ err: error, postId: post.id }, 'failed to update an open daily question');
    await store.dailyPosts.finishRefresh(post, now() + REFRESH_RETRY_DELAY_MS);
  }
}

/** Offers the solution, and opens the post's thread if it gets one. Every step is safe to repeat after a crash. */
export async function closeDailyPost(post: DailyPost, services: DailyPostingServices): Promise<void> {
  const { store, now, log } = services;
  await gradeLeftoverAnswers(post, services);
  const schedule = await store.schedules.get(post.schedule);
  if (schedule === undefined || post.messageId === undefined) return;
  if (schedule.suspendedAt !== undefined) return store.dailyPosts.markRevealed(post.id, now());
  const { channelRef } = schedule;
  const messenger = services.messenger(channelRef.platform);
  if (messenger === undefined) return;
  const canOpenThread = (post.threadOpenedAt ?? channelRef.thread) === undefined;
  const thread = canOpenThread ? await planThread(post, services) : undefined;
  const posted = { channelRef, messageId: post.messageId };
  const editClosedPost = async () => {
    const closed = { blocks: await buildClosedPost(post, services), dedupeKey: getPostDedupeKey(post) };
    if (thread) {
      const keyedThread = { ...thread, dedupeKey: `t${post.day}-${post.id}` };
      await openThreadOnce(messenger, keyedThread, post.attemptCount > 0, (emptyThread) =>
        messenger.edit(posted, { ...closed, thread: emptyThread }),
      );
    } else await messenger.edit(posted, closed);
    // The decision is final, or a redraw weeks later could open a thread for a late answer.
    if (canOpenThread) await store.dailyPosts.markThreadOpened(post.id, now());
  };
  const markRevealed = () => store.dailyPosts.markRevealed(post.id, now());
  await sendDurably<DailyPost>(services, {
    attemptCount: post.attemptCount,
    maxAttempts: MAX_CLOSE_ATTEMPTS,
    async claim(leaseExpiresAt) {
      // Without a thread nothing new is posted, so the attempt does not need to be recorded.
      if (!thread) return post;
      return (await store.dailyPosts.renewLease(post, leaseExpiresAt))
        ? { ...post, leaseExpiresAt }
        : undefined;
    },
    send: () => editClosedPost().then(markRevealed),
    postpone: store.dailyPosts.renewLease,
    giveUp: markRevealed,
  }).catch((err) => log?.warn({ err, postId: post.id }, 'failed to update a closed daily question'));
}
