/**
 * An MCP server cannot start a conversation, so unsolicited messages are queued in memory and sent with the
 * next result.
 */
import { randomBytes } from 'node:crypto';
import { sumBy } from 'es-toolkit/math';
import { LRUCache } from 'lru-cache';
import type { Messenger, PostedMessage } from '../../src/chat/adapter.ts';
import type { ChannelRef, Reply } from '../../src/chat/index.ts';
import type { McpMessage } from './encode.ts';
import { MCP_LIMITS } from './limits.ts';

export const createMcpMessageId = (): string => randomBytes(4).toString('hex');

/** Converts a reply and its thread's first message. The conversation itself serves as the thread. */
export async function openThreadAsMcpMessages(
  { blocks, isRejection, thread }: Reply,
  id: string,
  channelRef: ChannelRef,
): Promise<McpMessage[]> {
  await thread?.onOpened?.(channelRef);
  const all = [
    { id, blocks, isRejection },
    { id: createMcpMessageId(), blocks: thread?.firstMessage ?? [] },
  ];
  return all.filter((message) => message.blocks.length > 0);
}

const countAttachedBytes = ({ blocks }: McpMessage) =>
  sumBy(blocks, (block) => ('bytes' in block ? block.bytes.length : 0));

export interface McpMailbox {
  readonly messenger: Messenger;
  enqueue(messages: readonly McpMessage[]): void;
  /** Removes and returns the queued messages, oldest first. */
  drain(): McpMessage[];
}

export function createMcpMailbox(channelRef: ChannelRef): McpMailbox {
  let queued: McpMessage[] = [];
  const postsByDedupeKey = new LRUCache<string, PostedMessage>({ max: MCP_LIMITS.storedItems });
  const enqueue = (messages: readonly McpMessage[]) => {
    queued = [...queued.filter((old) => !messages.some(({ id }) => id === old.id)), ...messages].slice(
      -MCP_LIMITS.storedItems,
    );
    while (sumBy(queued.slice(0, -1), countAttachedBytes) > MCP_LIMITS.undeliveredBytes) queued.shift();
  };
  const post = async (reply: Reply): Promise<PostedMessage> => {
    const posted = { channelRef, messageId: createMcpMessageId() };
    enqueue(await openThreadAsMcpMessages(reply, posted.messageId, channelRef));
    if (reply.dedupeKey) postsByDedupeKey.set(reply.dedupeKey, posted);
    return posted;
  };
  return {
    enqueue,
    drain: () => queued.splice(0),
    messenger: {
      platform: 'mcp',
      post: (_, reply) => post(reply),
      edit: async ({ messageId }, reply) =>
        enqueue(await openThreadAsMcpMessages(reply, messageId, channelRef)),
      // A message that the assistant has already received can't be taken back.
      async delete({ messageId }) {
        queued = queued.filter(({ id }) => id !== messageId);
        for (const [key, posted] of [...postsByDedupeKey])
          if (posted.messageId === messageId) postsByDedupeKey.delete(key);
      },
      sendDirect: async (_, reply, isRetry) =>
        (isRetry && postsByDedupeKey.get(reply.dedupeKey ?? '')) || post(reply),
      findByDedupeKey: async (_, dedupeKey) => postsByDedupeKey.get(dedupeKey),
      checkCanPost: async ({ channel }) =>
        channel === channelRef.channel
          ? undefined
          : 'In an AI assistant, I can only post to this conversation.',
    },
  };
}
