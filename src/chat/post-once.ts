import type { Outbox, PostedMessage } from './adapter.ts';
import type { ChannelRef, Reply } from './index.ts';

/**
 * Posts a message, opens its thread and posts the thread's first message, each only once.
 *
 * @param isRetry True if an earlier attempt may have stopped after any of these steps. The history is then searched
 *   for the reply's deduplication key.
 */
export async function postOnce(
  outbox: Outbox,
  channelRef: ChannelRef,
  reply: Reply & { readonly dedupeKey: string },
  isRetry: boolean,
): Promise<PostedMessage> {
  const { thread, dedupeKey } = reply;
  const existing = isRetry ? await outbox.findByDedupeKey(channelRef, dedupeKey) : undefined;
  if (!thread) return existing ?? outbox.post(channelRef, reply);

  // An outbox would post the first message without a key, so a retry could not find it.
  let threadRef: ChannelRef | undefined;
  const onOpened = async (opened: ChannelRef) => {
    threadRef = opened;
    await thread.onOpened?.(opened);
  };
  const withEmptyThread = { ...reply, thread: { ...thread, firstMessage: [], onOpened } };
  if (existing) await outbox.edit(existing, withEmptyThread);
  const posted = existing ?? (await outbox.post(channelRef, withEmptyThread));
  if (threadRef && thread.firstMessage.length > 0)
    await postOnce(
      outbox,
      threadRef,
      { blocks: thread.firstMessage, dedupeKey: `${dedupeKey} thread` },
      isRetry,
    );
  return posted;
}
