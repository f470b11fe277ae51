/** Opens a round's first card, and finds the people whom it invites and mentions. */

import { listUserIds } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import type { Messenger } from '../../../chat/adapter.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import type { ReplyThread } from '../../../chat/index.ts';
import {
  type ChannelRef,
  EMPTY_REPLY,
  type MessageBlock,
  markChatOnly,
  mention,
  type NamedUser,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { retryOnDatabaseOutage } from '../../../chat/outage.ts';
import { createInterviewNotFoundError } from '../access.ts';
import { MAX_INTERVIEWERS } from '../running/participants.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { type CardSource, listCardBlocks, syncCard } from './live-card.ts';
import { findListeningLimit, type InterviewThreadOptions, isSameConversation } from './thread.ts';

/** Discord can allow the bot to write in a channel's threads, as listening requires, but not in the channel. */
async function canPostInThread(messenger: Messenger, context: InterviewContext): Promise<boolean> {
  if (!(await messenger.checkCanPost(context.channelRef))) return true;
  const limit = await findListeningLimit(context);
  return limit ? limit.receivesMentions === true : messenger.checkCanListen !== undefined;
}

/** Builds the thread of a round that has a card. Opening it posts the first card. */
export async function createCardThread(
  source: CardSource,
  { title, subject, saveChannel }: Pick<InterviewThreadOptions, 'title' | 'subject' | 'saveChannel'>,
  context: InterviewContext,
): Promise<ReplyThread> {
  const { channelRef } = context;
  const snapshot = await source.load();
  if (!snapshot) throw createInterviewNotFoundError();
  const messenger = context.messenger(channelRef.platform);
  const canPost = messenger && !channelRef.isBotAbsent && (await canPostInThread(messenger, context));
  const firstCard = [...(snapshot.posts.opening ?? []), ...listCardBlocks(snapshot.card)];
  const thread = context.createThread(title, canPost ? [] : firstCard, subject);
  return {
    ...thread,
    firstMessageWithoutThread: firstCard,
    async onOpened(opened) {
      await retryOnDatabaseOutage(() => saveChannel(opened));
      await thread.onOpened?.(opened);
      if (canPost) await retryOnDatabaseOutage(() => syncCard(source, context));
    },
  };
}

/** Updates the card after someone has joined. Whoever pressed elsewhere can't see the card, and is told where it is. */
export async function confirmJoin(
  source: CardSource,
  thread: ChannelRef,
  context: InterviewContext,
): Promise<Reply> {
  const unposted = await syncCard(source, context);
  if (unposted.length > 0) return reply(...unposted);
  return isSameConversation(thread, context.channelRef) && !context.chatEvent.private
    ? EMPTY_REPLY
    : privateReply(text('You’ve joined. The interview takes place in the thread.'));
}

/** Builds the block that notifies these learners, which also adds them to the thread. */
export async function buildMentionBlocks(
  people: readonly { readonly learner: number; readonly name: string }[],
  channelRef: ChannelRef,
  { store }: Pick<InterviewServices, 'store'>,
): Promise<MessageBlock[]> {
  const users: NamedUser[] = [];
  for (const { learner, name } of people) {
    // Mentioning every linked account would reveal that they belong to one person.
    const [id] = await listUserIds(learner, channelRef, store);
    if (id !== undefined) users.push({ id, name });
  }
  return users.length > 0 ? [markChatOnly(mention(...users))] : [];
}

/** Discord sends `<@id>`, and Slack's adapter a bare id. In the web app, people type names, which can contain spaces. */
export const MENTION_PATTERN = /<@!?(\w+)>|\b([UW](?=[A-Z]*\d|[A-Z]{8})[A-Z\d]{5,})\b|@/;

const splitPeople = (input: string): string[] =>
  input
    .replace(/\s+/g, ' ')
    .split(/,| and /)
    .flatMap((part) => part.split(MENTION_PATTERN))
    .flatMap((part) => part?.trim() || []);

/**
 * Returns the learner ids of the people that `/mock start` names.
 *
 * @throws UserError if there are more than `maxCount`, or one of them is the candidate or can't read the channel.
 */
export async function resolveNamedPeople(
  input: string,
  maxCount: number,
  { channelRef, messenger, store, learner, now }: InterviewContext,
): Promise<number[]> {
  const names = [...new Set(splitPeople(input))];
  if (names.length === 0) return [];
  if (channelRef.isDirect || channelRef.isBotAbsent)
    throw new UserError('To practice with others, start the interview in a channel that I’ve been added to.');
  if (names.length > maxCount)
    throw new UserError(
      `That’s too many people. A behavioral round takes one interviewer, and other rounds take up to ${MAX_INTERVIEWERS}.`,
    );
  const { platform, workspaceId } = channelRef;
  const ids = new Set<number>();
  for (const name of names) {
    const member = await messenger(platform)?.findMember?.(name, channelRef);
    const user = member && { platform, workspaceId, id: member.id, name: member.name };
    if (
      !user ||
      ((await messenger(platform)?.getChannelAccess?.(user, channelRef)) ?? 'granted') !== 'granted'
    )
      throw new UserError(
        `I can’t find **${escapeDisplayName((user?.name ?? name).slice(0, 40))}** here. Mention each person with @, or name nobody and let them press *Join*.`,
      );
    ids.add((await store.learners.getOrCreate(user, now())).id);
  }
  if (ids.has(learner.id)) throw new UserError('You are the candidate, so name only your interviewers.');
  return [...ids];
}
