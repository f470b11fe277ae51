/**
 * The answers in a closed post's thread. Each has a message of its own, so that members can reply to it, and so that
 * withdrawing it deletes nothing else.
 */

import { compact, limitAsync } from 'es-toolkit';
import { deliverMessage, type MessageKind } from '../../../bot/outbox.ts';
import { addPlatformDeadline } from '../../../bot/platform-deadline.ts';
import { disambiguateNames } from '../../../chat/display-names.ts';
import { type ChannelRef, formatChannelTag, type MessageBlock, text } from '../../../chat/index.ts';
import { getWorkspaceScope, type OutboxMessage } from '../../../infra/db/index.ts';
import { escapeMemberText } from '../../practice/index.ts';
import { THREAD_ANSWER } from '../store/stale-messages.ts';
import { buildAnswerBlock } from './present.ts';
import { type AnswerServices, withholdIfRefused } from './withheld-answers.ts';

interface ThreadAnswerDetails {
  /** The thread's title, as plain text. */
  readonly title: string;
}

/** The occasion of a thread's first message, which `threadMessage` renders. */
export const THREAD_OPENING = 'opening';

/** A member who hides may have an answer in every thread of a season. */
const MAX_CONCURRENT_REFRESHES = 4;

export const threadAnswer: MessageKind<AnswerServices> = {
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
    return message && mayBeOutdated(message) && describeThread(message as OutboxMessage<ThreadAnswerDetails>);
  }, MAX_CONCURRENT_REFRESHES);
  const threads = compact(await Promise.all(messageIds.map(refresh)));
  if (threads.length === 0) return undefined;
  return `I couldn’t change the answer in ${threads.length === 1 ? 'the thread' : 'the threads'} ${threads.join(', ')}. I’ll keep trying for a day. If it’s still there, ask a moderator to delete it.`;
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

const describeThread = ({ details, channelRef }: OutboxMessage<ThreadAnswerDetails>): string =>
  `“${escapeMemberText(details.title)}”${channelRef ? ` in ${formatChannelTag(channelRef.channel)}` : ''}`;
