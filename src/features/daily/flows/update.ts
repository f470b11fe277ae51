/**
 * Keeps a channel's post up to date: its counts while it is open, and its buttons when it closes. An answer only enqueues
 * the edit, and the scheduler delivers it, so a burst of answers costs one edit a minute.
 */

import { deliverDueMessages, isLastAttempt, type MessageKind } from '../../../bot/outbox.ts';
import type { ChannelRef, Reply } from '../../../chat/index.ts';
import { ONLY_MESSAGE } from '../../../infra/db/index.ts';
import { getPostDedupeKey, isPostOpen } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyContext, DailyPostingServices } from '../services.ts';
import { DAILY_POST } from '../store/stale-messages.ts';
import { planThread } from '../views/discussion/thread.ts';
import { findOpenPost } from '../views/find-post.ts';
import { buildChannelPost, buildClosedPost } from '../views/post.ts';
import { buildScheduleListReply } from '../views/setup/list.ts';
import { enqueueThreadMessages, withholdRefusedAnswers } from './discussion/thread.ts';
import { gradeLeftoverAnswers } from './grading.ts';
import { updateSplit } from './split.ts';

/** Its subject is a post. A closed one offers the solution, and opens its thread if it gets one. */
export const dailyPostMessage: MessageKind<DailyPostingServices> = {
  name: DAILY_POST,
  async render(message, services) {
    const { subject, messageId } = message;
    const { store, now } = services;
    const post = await store.dailyPosts.get(Number(subject));
    const schedule = post && (await store.schedules.get(post.schedule));
    if (!post || !schedule) return undefined;
    await gradeLeftoverAnswers(post, services);
    const { id, isDeleted } = post;
    // Only an organizer's request enqueues a post without its message: a team's question, or one that was deleted.
    const isRequested = messageId === null;
    if (schedule.suspendedAt !== undefined || (isDeleted && !isRequested)) return undefined;
    const isOpen = isRequested ? isPostOpen(post, now()) : post.revealedAt === undefined;
    const canOpenThread =
      !isOpen && !isRequested && (post.threadOpenedAt ?? schedule.channelRef.thread) === undefined;
    if (canOpenThread) await withholdRefusedAnswers(id, services);
    const thread = canOpenThread ? await planThread(post, services) : undefined;
    let opened: ChannelRef | undefined;
    const onOpened = async (place: ChannelRef) => {
      opened = place;
    };
    let isUnsupported = false;
    const onUnsupported = () => {
      isUnsupported = true;
    };
    return {
      blocks: isOpen
        ? await buildChannelPost(post, schedule, services)
        : await buildClosedPost({ ...post, split: await updateSplit(post, services) }, services),
      isEditOnly: !isOpen,
      // A post that goes unconfirmed is edited once it has been found.
      isFinal: !isRequested || message.attemptCount === 1,
      edit: {
        dedupeKey: getPostDedupeKey(post),
        thread: thread && { title: thread.title, firstMessage: [], onOpened, onUnsupported },
      },
      async onSent(posted) {
        if (thread && !opened && !isUnsupported) {
          // The post has closed, and this has the outbox repeat its edit.
          if (!isLastAttempt(message))
            throw new Error('The post has closed, but its thread couldn’t be created.');
          services.log?.warn(
            { postId: id },
            'gave up on creating a thread; its answers stay behind the post’s button',
          );
        }
        if (isRequested) await store.dailyPosts.setMessage(id, posted.messageId);
        // The decision is final, or an edit weeks later could open a thread for a late answer.
        if (canOpenThread) await store.dailyPosts.markThreadOpened(id, now());
        if (thread && opened) await enqueueThreadMessages(id, opened, { title: thread.title }, services);
      },
    };
  },
  onDeleted: ({ subject }, { store }) => store.dailyPosts.markDeleted(Number(subject)),
};

/** A failure is left to the scheduler. Returns the post as it is afterward. */
export async function deliverNow(id: number, services: DailyPostingServices) {
  await deliverDueMessages([dailyPostMessage], services, id).catch(() => undefined);
  return services.store.dailyPosts.get(id);
}

/** Replaces a post's deleted message. Returns the post as it is afterward. */
export async function repost(id: number, place: ChannelRef, services: DailyPostingServices) {
  await services.store.outbox.enqueue({ kind: DAILY_POST, subject: id, occasion: ONLY_MESSAGE, place });
  return deliverNow(id, services);
}

/** Edits the schedule's open post, and returns whether it is gone. No platform reports that otherwise. */
export async function refreshOpenPost(
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<boolean> {
  const post = await findOpenPost(schedule, services);
  if (!post) return false;
  if (!post.isDeleted) await services.store.dailyPosts.markStale(post.id);
  return (await deliverNow(post.id, services))?.isDeleted === true;
}

/** Lists the schedules. For an organizer, it first edits this channel's open post, to warn them if it is gone. */
export async function refreshPostAndListSchedules(context: DailyContext): Promise<Reply> {
  const { store, channelRef, user } = context;
  const schedules = await store.schedules.listByWorkspace(channelRef.platform, channelRef.workspaceId);
  const currentSchedule = schedules.find(
    (s) => s.channelRef.channel === channelRef.channel && s.channelRef.thread === undefined,
  );
  const canManage = user.isManager === true && !channelRef.isDirect;
  const isPostDeleted =
    canManage && currentSchedule !== undefined && (await refreshOpenPost(currentSchedule, context));
  return buildScheduleListReply({ schedules, currentSchedule, canManage, isPostDeleted }, context);
}

/** Posts the schedule's open post again if it was deleted, and returns a sentence for the organizer. */
export async function repostOpenPost(
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<string> {
  const open = await findOpenPost(schedule, services);
  if (!open) return 'That post has closed, so I didn’t post it again.';
  // An edit that is still due would take the new post's place in the outbox.
  const isGone = (await deliverNow(open.id, services))?.isDeleted;
  if (isGone && (await repost(open.id, schedule.channelRef, services))?.isDeleted)
    return 'I couldn’t post it just now, but I’ll keep trying.';
  return 'The open post is in its channel.';
}
