import type { Outbox, PostedMessage } from './adapter.ts';
import type { ChannelRef, Reply, ReplyThread } from './index.ts';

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

  const keyedThread = { ...thread, dedupeKey: `${dedupeKey} thread` };
  return openThreadOnce(outbox, keyedThread, isRetry, async (emptyThread) => {
    const parent = { ...reply, thread: emptyThread };
    if (existing) await outbox.edit(existing, parent);
    return existing ?? outbox.post(channelRef, parent);
  });
}

/**
 * Opens a thread, and posts its first message only once. An outbox would post that without a key, so that a retry could
 * not find it, and would put it in the channel if no thread could be opened.
 *
 * @param sendParent Posts or edits the thread's parent message with the thread that it is given. Its result is returned.
 */
export async function openThreadOnce<Result>(
  outbox: Outbox,
  { dedupeKey, ...thread }: ReplyThread & { readonly dedupeKey: string },
  isRetry: boolean,
  sendParent: (emptyThread: ReplyThread) => Promise<Result>,
): Promise<Result> {
  let threadRef: ChannelRef | undefined;
  const onOpened = async (opened: ChannelRef) => {
    threadRef = opened;
    await thread.onOpened?.(opened);
  };
  const result = await sendParent({ ...thread, firstMessage: [], onOpened });
  if (threadRef && thread.firstMessage.length > 0)
    await postOnce(outbox, threadRef, { blocks: thread.firstMessage, dedupeKey }, isRetry);
  return result;
}
