import { randomUUID } from 'node:crypto';
import { type APIMessage, channelLink, DiscordAPIError, messageLink } from 'discord.js';
import {
  type AppLogger,
  MessageNotFoundError,
  type Messenger,
  type PostedMessage,
  ThreadNotFoundError,
} from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatUser, MessageBlock, Reply, ReplyThread } from '../../src/chat/index.ts';
import {
  type DiscordApi,
  hasDiscordErrorCode,
  isUnreachableUserError,
  toRedactedErrorLogFields,
} from './api.ts';
import type { DiscordApplication } from './application.ts';
import { getDisplayName } from './decode.ts';
import { encodeDiscordReply, extractDedupeKey, readCustomIds } from './encode.ts';
import type { GuildCache } from './guilds.ts';
import { DISCORD_ERROR_CODES, DISCORD_LIMITS } from './limits.ts';
import {
  fetchChannelAccess,
  findGuildMember,
  findListeningLimit,
  findReasonCannotNotify,
  findReasonCannotPost,
  findReasonMembersCannotWrite,
  findWriteRefusal,
  isInAnyGuild,
} from './permissions.ts';
import { deleteMultipartDiscordPost, editMultipartDiscordPost } from './rewrite.ts';
import { truncateAtSentence } from './text.ts';

export interface DiscordMessenger extends Messenger {
  /** Posts a reply. Retries with the same `key` appear only once. */
  send(channel: string, reply: Reply, key: string, replyTo?: string): Promise<APIMessage>;
  /** As in `Messenger`, and retries with the same `key` appear only once. */
  sendDirect(
    user: ChatUser,
    reply: Reply,
    isRetry?: boolean,
    key?: string,
  ): ReturnType<Messenger['sendDirect']>;
  /** Opens a thread under `messageId`, or calls `postWithoutThread` if Discord does not allow one there. */
  openThread(
    channelRef: ChannelRef,
    message: APIMessage,
    thread: ReplyThread,
    key: string,
    postWithoutThread: (first: readonly MessageBlock[]) => Promise<void>,
  ): Promise<void>;
}

/** A thread is a channel to Discord, and it is also deleted with its parent. */
const detectDeletedThread = <T>({ thread }: ChannelRef, call: Promise<T>): Promise<T> =>
  call.catch((cause: unknown) => {
    const isDeleted = thread !== undefined && hasDiscordErrorCode(cause, DISCORD_ERROR_CODES.unknownChannel);
    throw isDeleted ? new ThreadNotFoundError({ cause }) : cause;
  });

/** Creates the messenger for messages that are not responses to an interaction. */
export function createDiscordMessenger(
  guilds: GuildCache,
  api: DiscordApi,
  intent: DiscordApplication['messageContentIntent'],
  log: AppLogger,
  now: () => number = Date.now,
): DiscordMessenger {
  const { botUserId } = guilds;
  const getChannelId = (channelRef: ChannelRef) => channelRef.thread ?? channelRef.channel;

  async function send(channel: string, reply: Reply, key: string, replyTo?: string): Promise<APIMessage> {
    const { parts, mainPartIndex } = encodeDiscordReply(reply.blocks, {
      extras: 'last',
      dedupeKey: reply.dedupeKey,
    });
    const sent: APIMessage[] = [];
    // A post with a deduplication key may be edited later, so its parts are chained as replies for
    // `editMultipartDiscordPost` to find.
    const getPreviousId = () => (reply.dedupeKey ? sent.at(-1)?.id : undefined);
    for (const [i, part] of parts.entries())
      sent.push(await api.post(channel, part, key, i, i === 0 ? replyTo : getPreviousId()));
    const message = sent[mainPartIndex];
    if (!message) throw new Error('cannot post an empty reply');
    return message;
  }

  async function openThread(
    channelRef: ChannelRef,
    message: APIMessage,
    { title, firstMessage, firstMessageWithoutThread = firstMessage, onOpened, onUnsupported }: ReplyThread,
    key: string,
    fallback: (first: readonly MessageBlock[]) => Promise<void>,
  ): Promise<void> {
    const postWithoutThread = async (blocks: readonly MessageBlock[]) => {
      if (blocks.length > 0) await fallback(blocks);
    };
    if (channelRef.isBotAbsent) return postWithoutThread(firstMessageWithoutThread);
    if (channelRef.isDirect || channelRef.thread) {
      // An existing thread or direct conversation serves as the thread.
      await onOpened?.(channelRef);
      return postWithoutThread(firstMessage);
    }
    try {
      const channel = await api.getOrCreateThread(
        message.channel_id,
        message.id,
        truncateAtSentence(title, DISCORD_LIMITS.threadTitle),
      );
      await onOpened?.({ ...channelRef, thread: channel });
      if (firstMessage.length > 0) await send(channel, { blocks: firstMessage }, `${key}:thread`);
    } catch (error) {
      if (!(error instanceof DiscordAPIError)) throw error;
      if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.wrongChannelType)) onUnsupported?.();
      log.warn(
        { ...toRedactedErrorLogFields(error), channel: message.channel_id },
        firstMessageWithoutThread.length > 0
          ? 'threads are unavailable here; posting in the channel instead'
          : 'Discord refused to create a thread',
      );
      await postWithoutThread(firstMessageWithoutThread);
    }
  }

  async function post(
    channelRef: ChannelRef,
    reply: Reply,
    key = reply.dedupeKey ?? randomUUID(),
  ): Promise<PostedMessage> {
    const message = await detectDeletedThread(channelRef, send(getChannelId(channelRef), reply, key));
    if (reply.thread)
      await openThread(channelRef, message, reply.thread, key, async (first) => {
        await send(getChannelId(channelRef), { blocks: first }, `${key}:thread`);
      });
    return { channelRef, messageId: message.id };
  }

  async function edit({ channelRef, messageId }: PostedMessage, reply: Reply): Promise<void> {
    const channelId = getChannelId(channelRef);
    const dedupeKey =
      (reply.dedupeKey ?? extractDedupeKey(await api.getMessage(channelId, messageId))) || undefined;
    await editMultipartDiscordPost(
      api,
      { channelId, messageId, authorId: botUserId },
      { ...reply, dedupeKey },
    );
    if (reply.thread)
      await openThread(
        channelRef,
        await api.getMessage(channelId, messageId),
        reply.thread,
        dedupeKey ?? messageId,
        async (first) => {
          await send(channelId, { blocks: first }, `${dedupeKey ?? messageId}:thread`);
        },
      );
  }

  async function sendDirect(
    user: ChatUser,
    reply: Reply,
    isRetry = false,
    key?: string,
  ): Promise<PostedMessage | undefined> {
    const channel = await api.openDirectChannel(user.id);
    if (!channel) return undefined;
    const channelRef: ChannelRef = { platform: 'discord', workspaceId: channel, channel, isDirect: true };
    try {
      const existing =
        isRetry && reply.dedupeKey !== undefined
          ? await findByDedupeKey(channelRef, reply.dedupeKey)
          : undefined;
      return existing ?? (await post(channelRef, reply, key));
    } catch (error) {
      if (isUnreachableUserError(error)) return undefined;
      throw error;
    }
  }

  async function findByDedupeKey(
    channelRef: ChannelRef,
    dedupeKey: string,
  ): Promise<PostedMessage | undefined> {
    const recent = await detectDeletedThread(channelRef, api.listRecentMessages(getChannelId(channelRef)));
    const found = recent.find((m) => m.author.id === botUserId && extractDedupeKey(m) === dedupeKey);
    return found && { channelRef, messageId: found.id };
  }

  return {
    platform: 'discord',
    maxPostsPerSecond: DISCORD_LIMITS.perSecond,
    post,
    edit: (posted, reply) =>
      edit(posted, reply).catch((cause: unknown) => {
        const { unknownMessage, unknownChannel } = DISCORD_ERROR_CODES;
        if (!hasDiscordErrorCode(cause, unknownMessage, unknownChannel)) throw cause;
        throw new MessageNotFoundError('Discord has no such message.', { cause });
      }),
    delete: ({ channelRef, messageId }) =>
      deleteMultipartDiscordPost(api, {
        channelId: getChannelId(channelRef),
        messageId,
        authorId: botUserId,
      }),
    sendDirect,
    findByDedupeKey,
    listActions: async ({ channelRef, messageId }) =>
      readCustomIds(await api.getMessage(getChannelId(channelRef), messageId)).map(({ action }) => action),
    checkCanPost: (channelRef) => findReasonCannotPost(channelRef, api, guilds),
    checkCanNotify: (roleId, channelRef) => findReasonCannotNotify(roleId, channelRef, api, botUserId),
    checkCanListen: (channelRef) => findListeningLimit(channelRef, api, guilds, intent),
    checkMembersCanWrite: (channelRef, userIds) => findReasonMembersCannotWrite(channelRef, userIds, api),
    findWriteRefusal: (userId, channelRef) =>
      detectDeletedThread(channelRef, findWriteRefusal(userId, channelRef, api, now())),
    getChannelAccess: (user, channelRef) => fetchChannelAccess(user, channelRef, api),
    isWorkspaceMember: async ({ workspaceId, id }) =>
      (await findGuildMember(workspaceId, id, api)) !== undefined,
    isMemberOfAny: ({ id }, workspaceIds) => isInAnyGuild(id, workspaceIds, api),
    async findMember(id, { workspaceId }) {
      const member = /^\d{1,19}$/.test(id) ? await findGuildMember(workspaceId, id, api) : undefined;
      return member && !member.user.bot ? { id, name: getDisplayName(member.user, member) } : undefined;
    },
    getChannelUrl: ({ channel, workspaceId }) => channelLink(channel, workspaceId),
    getMessageUrl: async ({ channel, thread, workspaceId, isDirect }, eventId) =>
      messageLink(thread ?? channel, eventId, isDirect ? '@me' : workspaceId),
    send,
    openThread,
  };
}
