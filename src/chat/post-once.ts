import type { Messenger, PostedMessage } from './adapter.ts';
import type { ChannelRef, Reply } from './index.ts';

/**
 * Posts a message, opens its thread and posts the thread's first message, each only once.
 *
 * @param isRetry True if an earlier attempt may have stopped after any of these steps. The history is then searched
 *   for the reply's deduplication key.
 */
export async function postOnce(
  messenger: Messenger,
  channelRef: ChannelRef,
  reply: Reply & { readonly dedupeKey: string },
  isRetry: boolean,
): Promise<PostedMessage> {
  const { thread, dedupeKey } = reply;
  const existing = isRetry ? await messenger.findByDedupeKey(channelRef, dedupeKey) : undefined;
  if (!thread) return existing ?? messenger.post(channelRef, reply);

  let threadRef: ChannelRef | undefined;
  const onOpened = async (opened: ChannelRef) => {
    threadRef = opened;
    await thread.onOpened?.(opened);
  };
  // A messenger would post the first message without a key, so that a retry could not find it, and would put it in the
  // channel if no thread could be opened.
  const parent = { ...reply, thread: { ...thread, firstMessage: [], onOpened } };
  if (existing) await messenger.edit(existing, parent);
  const posted = existing ?? (await messenger.post(channelRef, parent));
  const first = { blocks: thread.firstMessage, dedupeKey: `${dedupeKey} thread` };
  if (threadRef && first.blocks.length > 0) await postOnce(messenger, threadRef, first, isRetry);
  return posted;
}
