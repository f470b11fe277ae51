import type { Messenger, PostedMessage } from './adapter.ts';
import type { ChannelRef, Reply, ReplyThread } from './index.ts';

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

  const keyedThread = { ...thread, dedupeKey: `${dedupeKey} thread` };
  return openThreadOnce(messenger, keyedThread, isRetry, async (emptyThread) => {
    const parent = { ...reply, thread: emptyThread };
    if (existing) await messenger.edit(existing, parent);
    return existing ?? messenger.post(channelRef, parent);
  });
}

/**
 * Opens a thread, and posts its first message only once. A messenger would post that without a key, so that a retry could
 * not find it, and would put it in the channel if no thread could be opened.
 *
 * @param sendParent Posts or edits the thread's parent message with the thread that it is given. Its result is returned.
 */
export async function openThreadOnce<Result>(
  messenger: Messenger,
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
    await postOnce(messenger, threadRef, { blocks: thread.firstMessage, dedupeKey }, isRetry);
  return result;
}
