/** Checks what the bot can do in an interview's thread, and posts there from elsewhere. */

import { hash } from 'node:crypto';
import { canReadChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { buildRefusalNote, findOwnWriteRefusal } from '../../../bot/publishing.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import {
  type ChannelRef,
  footnote,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  type ReplyThread,
  text,
} from '../../../chat/index.ts';
import { retryOnDatabaseOutage } from '../../../chat/outage.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { postOnce } from '../../../chat/post-once.ts';
import { isHoldingThread } from '../rules/behavioral.ts';
import { isInterviewOver } from '../rules/design.ts';
import { isSharedPlace } from '../rules/lobby.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { getSubject, isDesign, loadPart, type RoundPart, setPartChannel } from '../store/rounds.ts';
import { UNKNOWN_LIMIT } from '../views/controls.ts';

export const isSameConversation = (one: ChannelRef, other: ChannelRef): boolean =>
  one.platform === other.platform &&
  one.workspaceId === other.workspaceId &&
  one.channel === other.channel &&
  one.thread === other.thread;

/**
 * Checks that a new interview would not take the request's thread from another one. A thread has a single
 * listener, so the earlier candidate would no longer be heard.
 *
 * @param candidate The learner id of a candidate whose own interview is no obstacle.
 * @throws UserError if someone else's interview is in progress in the thread.
 */
export async function assertThreadIsFree(
  candidate: number | undefined,
  context: InterviewContext,
): Promise<void> {
  if (context.channelRef.thread === undefined) return;
  const current = await findCandidateInThread(context);
  if (current !== undefined && current !== candidate)
    throw new UserError(
      'Another interview is in progress in this thread. Wait until it ends, or use `/mock start` in the channel to get a thread of your own.',
    );
}

/** Returns the learner id of the candidate whose interview or behavioral round is using the request's thread. */
async function findCandidateInThread(context: InterviewContext): Promise<number | undefined> {
  const binding = await context.store.threads.getOwner(context.channelRef);
  const part = binding?.command === 'mock' && (await loadPart(binding.subject, context));
  if (!part) return undefined;
  const isHolding = isDesign(part)
    ? !isInterviewOver(part.state)
    : isHoldingThread(part.state, context.now());
  return isHolding ? part.learner : undefined;
}

/** Sends the messages of a conversation to this round. */
export async function assignThread(
  part: RoundPart,
  channelRef: ChannelRef,
  { store, now }: InterviewServices,
): Promise<void> {
  const binding = { command: 'mock', subject: getSubject(part), learner: part.learner, at: now() };
  await store.threads.assign(channelRef, binding);
}

/** Sends the messages of the request's thread to this round. It does nothing if a thread has yet to be opened. */
export async function claimThread(part: RoundPart, context: InterviewContext): Promise<void> {
  const { channelRef } = context;
  if (channelRef.thread !== undefined || PLATFORM_TRAITS[channelRef.platform].lacksThreads)
    await assignThread(part, channelRef, context);
}

/** Checks whether the messages of a round's conversation still go to that round. */
export const ownsThread = async (part: RoundPart, { store }: InterviewServices): Promise<boolean> =>
  (await store.threads.getOwner(part.channelRef))?.subject === getSubject(part);

interface InterviewThreadOptions {
  readonly title: string;
  readonly listeningLimit: ListeningLimit | undefined;
  buildOpening(limit: ListeningLimit | undefined): MessageBlock[];
}

/** Builds a new interview's thread, with another opening for places where no thread can be opened. */
export function createInterviewThread(
  part: RoundPart,
  { title, listeningLimit, buildOpening }: InterviewThreadOptions,
  context: InterviewContext,
): ReplyThread {
  const thread = context.createThread(title, buildOpening(listeningLimit), getSubject(part));
  return {
    ...thread,
    firstMessageWithoutThread: buildOpening(
      listeningLimit && !listeningLimit.receivesMentions ? listeningLimit : NO_THREAD_LIMIT,
    ),
    async onOpened(threadChannel) {
      await retryOnDatabaseOutage(() => setPartChannel(part, threadChannel, context));
      await thread.onOpened?.(threadChannel);
    },
  };
}

export const NO_THREAD_LIMIT: ListeningLimit = {
  reason: 'I couldn’t open a thread for this interview. Next time, use `/mock start` in a regular channel.',
};

/** Returns what keeps the bot from hearing an interview that starts with this request, if anything does. */
export const findListeningLimit = async ({
  messenger,
  channelRef,
}: InterviewContext): Promise<ListeningLimit | undefined> =>
  messenger(channelRef.platform)
    ?.checkCanListen?.(channelRef)
    .catch(() => UNKNOWN_LIMIT);

/** Names a request in a few characters, which are the same when it is retried. */
export const hashRequest = ({ eventKey }: InterviewContext): string => hash('sha256', eventKey).slice(0, 12);

/**
 * Posts in the interview's thread, for a request whose own reply is private or appears elsewhere. A redelivered
 * request does not post again.
 *
 * @returns False if the bot cannot post there.
 */
export async function postInInterviewThread(
  { channelRef }: Pick<InterviewRecord, 'channelRef'>,
  reply: Reply & { readonly dedupeKey: string },
  { messenger, chatEvent }: InterviewContext,
): Promise<boolean> {
  const platformMessenger = messenger(channelRef.platform);
  if (!platformMessenger) return false;
  return postOnce(platformMessenger, channelRef, reply, Boolean(chatEvent.crashedAttemptCount)).then(
    () => true,
    async (error: unknown) => {
      if (await platformMessenger.checkCanPost(channelRef)) return false;
      throw error;
    },
  );
}

/**
 * Makes sure that everyone in an interview sees the response to a move. If the move came from a private guide,
 * `/mock status` or another channel, the response is posted in the thread and the requester gets a confirmation.
 *
 * @param guide Blocks to show to the requester below that confirmation.
 */
export async function shareMoveInThread(
  record: Pick<InterviewRecord, 'channelRef'>,
  response: Reply,
  context: InterviewContext,
  guide: readonly MessageBlock[],
): Promise<Reply> {
  if (response.private) return privateReply(...response.blocks, ...(context.chatEvent.private ? guide : []));
  if (!context.chatEvent.private && isSameConversation(record.channelRef, context.channelRef))
    return response;
  const refusal = response.blocks.length > 0 && (await findOwnWriteRefusal(record.channelRef, context));
  if (refusal) return privateReply(...response.blocks, buildRefusalNote(refusal), ...guide);
  const dedupeKey = `move-${hashRequest(context)}`;
  if (
    response.blocks.length > 0 &&
    !(await postInInterviewThread(record, { ...response, dedupeKey }, context))
  )
    return privateReply(
      text('I can’t post in the interview’s thread, so please pass this update on to the others:'),
      ...response.blocks,
    );
  const receipt = record.channelRef.isDirect
    ? 'Done. The update is in our direct messages.'
    : 'Done. Everyone can see the update in the interview’s thread.';
  return privateReply(markChatOnly(footnote(receipt)), ...guide);
}

/** Slack takes commands only in a channel, where the reply would be the interview's second message. */
export const isCommandOutsideThread = (
  { channelRef }: Pick<InterviewRecord, 'channelRef'>,
  context: InterviewContext,
): boolean =>
  context.chatEvent.kind === 'command' &&
  isSharedPlace(context.channelRef) &&
  !isSameConversation(channelRef, context.channelRef);

/** A candidate who has left the channel can finish a solo interview, but must not have their text posted there. */
export const isStillInChannel = async (channelRef: ChannelRef, context: InterviewContext): Promise<boolean> =>
  !channelRef.isBotAbsent &&
  !PLATFORM_TRAITS[channelRef.platform].isReadByModel &&
  (channelRef.isDirect === true || canReadChannel(channelRef, context).catch(() => false));

export const UNREAD_TEXT_NOTICE =
  'I can’t read this message. Mention me (not my role) in it, or press *Answer*.';
