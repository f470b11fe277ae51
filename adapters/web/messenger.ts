import {
  MessageNotFoundError,
  type Messenger,
  type PostedMessage,
  THREAD_NOT_FOUND_MESSAGE,
  ThreadNotFoundError,
} from '../../src/chat/adapter.ts';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import type { ChannelRef } from '../../src/chat/index.ts';
import { getDirectMessageChannelName, isDirectChannel } from '../../src/chat/web-store.ts';
import { isWebUserId } from './members.ts';
import { createWebChannelRef, type WebMessageWriter } from './message-writer.ts';
import type { WebServices } from './options.ts';
import { hasChannel } from './register.ts';
import type { WebChatMessage } from './wire.ts';

const isRecipientId = (id: string) => isWebUserId(id) || isGuestId(id);

/** Creates the messenger for messages that the bot posts on its own initiative. */
export function createWebMessenger(store: WebServices['store'], messages: WebMessageWriter): Messenger {
  const toPostedMessage = (message: WebChatMessage): PostedMessage => ({
    channelRef: createWebChannelRef(message.channel, message.thread),
    messageId: message.id,
  });

  const checkCanPost = async (channelRef: ChannelRef): Promise<string | undefined> => {
    const exists = isDirectChannel(channelRef.channel)
      ? isRecipientId(channelRef.channel.slice(1))
      : await hasChannel(store, channelRef.channel);
    if (!exists) return `There is no channel named “${channelRef.channel.slice(0, 40)}”.`;
    if (channelRef.thread !== undefined && !(await store.get(channelRef.thread)))
      return THREAD_NOT_FOUND_MESSAGE;
    return undefined;
  };

  const findByDedupeKey: Messenger['findByDedupeKey'] = async ({ channel, thread }, dedupeKey) => {
    const found = await store.findByDedupeKey(channel, thread, dedupeKey);
    return found && toPostedMessage(found);
  };

  return {
    platform: 'page',
    async post(channelRef, reply) {
      const reason = await checkCanPost(channelRef);
      if (reason === THREAD_NOT_FOUND_MESSAGE) throw new ThreadNotFoundError();
      if (reason) throw new Error(`cannot post: ${reason}`);
      return toPostedMessage(await messages.post(channelRef, reply));
    },
    async edit({ messageId }, reply) {
      if (!(await messages.edit(messageId, reply)))
        throw new MessageNotFoundError('cannot edit: that message is no longer available');
    },
    delete: ({ messageId }) => messages.delete(messageId),
    async sendDirect(user, reply, isRetry = false) {
      if (user.platform !== 'page' || !isRecipientId(user.id)) return undefined;
      // The user may be one of two that have since been linked.
      const account = await store.findAccount(user.id);
      const { id } = typeof account === 'object' ? account : user;
      const channelRef = createWebChannelRef(getDirectMessageChannelName(id));
      const existing =
        isRetry && reply.dedupeKey !== undefined
          ? await findByDedupeKey(channelRef, reply.dedupeKey)
          : undefined;
      return existing ?? toPostedMessage(await messages.post(channelRef, reply));
    },
    findByDedupeKey,
    async listActions({ messageId }) {
      const blocks = (await store.get(messageId))?.blocks ?? [];
      return blocks.flatMap((block) =>
        block.kind === 'buttons' ? block.buttons.map(({ action }) => action) : [],
      );
    },
    checkCanPost,
    hasSeveralMembers: async () => (await store.listMembers()).length > 1,
    async findMember(name) {
      const matches = (await store.listMembers()).filter(
        (one) => one.name.toLowerCase() === name.toLowerCase(),
      );
      return matches.length === 1 ? matches[0] : undefined;
    },
  };
}
