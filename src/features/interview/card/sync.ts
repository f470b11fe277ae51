/** Opens and updates the card of any kind of round. */

import type { Messenger } from '../../../chat/adapter.ts';
import {
  EMPTY_REPLY,
  type MessageBlock,
  privateReply,
  type Reply,
  type ReplyThread,
  reply,
  text,
} from '../../../chat/index.ts';
import { retryOnDatabaseOutage } from '../../../chat/outage.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import {
  createInterviewNotFoundError,
  getSubject,
  isDesign,
  type RoundPart,
  setPartChannel,
} from '../store/rounds.ts';
import { createBehavioralCardSource } from './behavioral-card.ts';
import { createDesignCardSource } from './design-card.ts';
import { type CardSource, listCardBlocks, syncCard } from './live-card.ts';
import { findListeningLimit, isSameConversation } from './thread.ts';

export const createCardSource = (part: RoundPart, services: InterviewServices): CardSource =>
  (isDesign(part) ? createDesignCardSource : createBehavioralCardSource)(part.id, services);

/** Brings the card of any kind of round up to date. See `syncCard`. */
export const syncRoundCard = (part: RoundPart, services: InterviewServices): Promise<MessageBlock[]> =>
  syncCard(createCardSource(part, services), services);

/** Discord can allow the bot to write in a channel's threads, as listening requires, but not in the channel. */
async function canPostInThread(messenger: Messenger, context: InterviewContext): Promise<boolean> {
  if (!(await messenger.checkCanPost(context.channelRef))) return true;
  const limit = await findListeningLimit(context);
  return limit ? limit.receivesMentions === true : messenger.checkCanListen !== undefined;
}

/** Builds the thread of a round that has a card. Opening it posts the first card. */
export async function createCardThread(
  part: RoundPart,
  title: string,
  context: InterviewContext,
): Promise<ReplyThread> {
  const { channelRef } = context;
  const source = createCardSource(part, context);
  const snapshot = await source.load();
  if (!snapshot) throw createInterviewNotFoundError();
  const messenger = context.messenger(channelRef.platform);
  const canPost = messenger && !channelRef.isBotAbsent && (await canPostInThread(messenger, context));
  const firstCard = [...(snapshot.posts.opening ?? []), ...listCardBlocks(snapshot.card)];
  const thread = context.createThread(title, canPost ? [] : firstCard, getSubject(part));
  return {
    ...thread,
    firstMessageWithoutThread: firstCard,
    async onOpened(opened) {
      await retryOnDatabaseOutage(() => setPartChannel(part, opened, context));
      await thread.onOpened?.(opened);
      if (canPost) await retryOnDatabaseOutage(() => syncCard(source, context));
    },
  };
}

/** Updates the card after someone has joined. Whoever pressed elsewhere can't see the card, and is told where it is. */
export async function confirmJoin(part: RoundPart, context: InterviewContext): Promise<Reply> {
  const unposted = await syncRoundCard(part, context);
  if (unposted.length > 0) return reply(...unposted);
  return isSameConversation(part.channelRef, context.channelRef) && !context.chatEvent.private
    ? EMPTY_REPLY
    : privateReply(text('You’ve joined. The interview takes place in the thread.'));
}
