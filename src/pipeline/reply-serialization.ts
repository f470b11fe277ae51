import { sumBy } from 'es-toolkit/math';
import type { AckMode, ChatEvent, MessageBlock, Reply } from '../chat/index.ts';

/**
 * A reply that is stored with its delivery from the time it is ready until it is known to have been shown.
 */
interface StoredReply {
  readonly reply: Reply;
  /** Whether the reply replaces a progress notice. */
  readonly progress: boolean;
}

/**
 * The limit on attached images and files. Only long animations and exports exceed it, and regenerating those
 * has no side effects.
 */
const MAX_STORED_BYTES = 2 ** 20;

/** Returns the reply as JSON, or `undefined` if it must be regenerated after a restart. */
export function serializeReply(
  { reply, progress }: StoredReply,
  event: ChatEvent,
  ackMode: AckMode,
): string | undefined {
  // Others may have changed a shared message in the meantime, and replaying an old edit would undo their
  // change.
  const updatesSharedMessage =
    ackMode.type === 'update' && !(reply.private || event.private || event.channelRef.isDirect);
  const size = sumBy(reply.blocks, (block) => ('bytes' in block ? block.bytes.length : 0));
  // A reply that opens a thread carries a callback, which cannot be serialized.
  if ((updatesSharedMessage && reply.blocks.length > 0) || reply.thread || size > MAX_STORED_BYTES)
    return undefined;
  return JSON.stringify({ reply: { ...reply, blocks: reply.blocks.map(encodeBytes) }, progress });
}

const encodeBytes = (block: MessageBlock) =>
  'bytes' in block ? { ...block, bytes: Buffer.from(block.bytes).toString('base64') } : block;

const decodeBytes = (name: string, value: string) =>
  name === 'bytes' ? Buffer.from(value, 'base64') : value;

export const deserializeReply = (json: string): StoredReply => JSON.parse(json, decodeBytes);

export const serializeBlocks = (blocks: readonly MessageBlock[]): string =>
  JSON.stringify(blocks.map(encodeBytes));

export const deserializeBlocks = (json: string): MessageBlock[] => JSON.parse(json, decodeBytes);
