/**
 * The answers in a closed post's thread. Each has a message of its own, so that members can reply to it, and so that
 * withdrawing it deletes nothing else.
 */

import { compact, limitAsync } from 'es-toolkit';
import { deliverMessage, type MessageKind } from '../../../../bot/outbox.ts';
import { addPlatformDeadline } from '../../../../bot/platform-deadline.ts';
import { disambiguateNames } from '../../../../chat/display-names.ts';
import { type ChannelRef, type MessageBlock, text } from '../../../../chat/index.ts';
import { getWorkspaceScope, type OutboxMessage } from '../../../../infra/db/index.ts';
import type { DailyPostingServices } from '../../services.ts';
import { THREAD_ANSWER } from '../../store/stale-messages.ts';
import { loadDiscussion } from '../../views/discussion/access.ts';
import { buildAnswerBlock } from '../../views/discussion/answers.ts';
import {
  buildLaterOpening,
  describeOutdatedThreads,
  listWriters,
  MAX_MENTIONED_WRITERS,
  planThread,
  type ThreadAnswerDetails,
} from '../../views/discussion/thread.ts';
import { type AnswerServices, withholdIfRefused } from './withheld-answers.ts';

/** The occasion of a thread's first message, which `threadMessage` renders. */
const THREAD_OPENING = 'opening';

/** A member who hides may have an answer in every thread of a season. */
const MAX_CONCURRENT_REFRESHES = 4;

const threadAnswer: MessageKind<AnswerServices> = {
  name: THREAD_ANSWER,
  isOrdered: true,
  async render(message, services) {
    const { subject, occasion, messageId, channelRef } = message;
    const findAnswer = async () =>
      disambiguateNames(
        await services.store.discussions.listShared(Number(subject), getWorkspaceScope(message)),
      ).find(({ id, isInThread }) => isInThread && String(id) === occasion);
    const unposted = messageId === null && (await findAnswer());
    if (unposted && channelRef)
      await withholdIfRefused(Number(subject), unposted.learner, channelRef, services);
    const answer = await findAnswer();
    return { blocks: answer ? [buildAnswerBlock(answer)] : [] };
  },
};

/** Enqueues a thread's opening, and then the answers that were chosen at closing and haven't been withdrawn since, oldest first. */
export async function enqueueThreadMessages(
  postId: number,
  place: ChannelRef,
  details: ThreadAnswerDetails,
  { store }: AnswerServices,
): Promise<void> {
  // Where the platform opened no thread, the answers stay behind their button.
  const shared = place.thread ? await store.discussions.listShared(postId, getWorkspaceScope(place)) : [];
  const answerIds = shared.filter(({ isInThread }) => isInThread).map(({ id }) => String(id));
  for (const occasion of [THREAD_OPENING, ...answerIds.reverse()])
    await store.outbox.enqueue({ kind: THREAD_ANSWER, subject: postId, occasion, place, details });
}

/**
 * Edits or deletes a member's answers right after they changed. It doesn't wait for the scheduler, because a member
 * who has erased their data can be told of a failure only in the reply. It waits for the platform only briefly, and the
 * scheduler still retries.
 *
 * @param messageIds The result of `listThreadMessageIds` from before the change.
 * @returns A warning in Markdown if a thread may still show what it shouldn't.
 */
export async function refreshThreadAnswers(
  messageIds: readonly number[],
  services: AnswerServices,
): Promise<string | undefined> {
  const { outbox } = services.store;
  const hurried = addPlatformDeadline(services);
  const refresh = limitAsync(async (id: number) => {
    const due = await outbox.get(id);
    if (due) await deliverMessage([threadAnswer], due, hurried).catch(() => undefined);
    const message = await outbox.get(id);
    return message && mayBeOutdated(message) && (message as OutboxMessage<ThreadAnswerDetails>);
  }, MAX_CONCURRENT_REFRESHES);
  const outdated = compact(await Promise.all(messageIds.map(refresh)));
  return outdated.length === 0 ? undefined : describeOutdatedThreads(outdated);
}

/** Makes a change to a member's answer and then to its message in the thread. Returns a warning if that failed. */
export async function changeAnswer(
  postId: number,
  author: number,
  services: AnswerServices,
  change: () => Promise<unknown>,
): Promise<MessageBlock[]> {
  const messageIds = await services.store.discussions.listThreadMessageIds([author], postId);
  await change();
  const warning = await refreshThreadAnswers(messageIds, services);
  return warning ? [text(warning)] : [];
}

/** An attempt to post may have arrived without being confirmed. */
const mayBeOutdated = ({ dueAt, messageId, attemptCount }: OutboxMessage): boolean =>
  dueAt !== null && (messageId !== null || attemptCount > 0);

/**
 * Withholds the answers that a thread may no longer show, so that it neither counts them nor opens only for them. A
 * failure doesn't hold up the closing, because each answer is checked again before it is posted.
 */
export async function withholdRefusedAnswers(postId: number, services: DailyPostingServices): Promise<void> {
  const discussion = await loadDiscussion(postId, services);
  if (!discussion) return;
  const hurried = addPlatformDeadline(services);
  const writers = (await listWriters(discussion, services)).slice(0, MAX_MENTIONED_WRITERS);
  await Promise.allSettled(
    writers.map(({ learner }) => withholdIfRefused(postId, learner, discussion.channelRef, hurried)),
  );
}

/**
 * A thread's opening and its answers are one kind of message, which keeps them in order. The first change to the answers
 * replaces the opening with one that mentions and counts nobody, so that a withdrawal or an erasure leaves no trace in it.
 */
export const threadMessage: MessageKind<DailyPostingServices> = {
  ...threadAnswer,
  async render(message, services) {
    if (message.occasion !== THREAD_OPENING) return threadAnswer.render(message, services);
    const postId = Number(message.subject);
    if (message.messageId === null) {
      const post = await services.store.dailyPosts.get(postId);
      const thread = post && (await planThread(post, services));
      return thread && { blocks: thread.firstMessage };
    }
    const discussion = await loadDiscussion(postId, services);
    return discussion && { blocks: buildLaterOpening(discussion), isFinal: true };
  },
};
