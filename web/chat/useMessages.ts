import { useEffect } from 'react';
import useSWRImmutable from 'swr/immutable';
import { useShallow } from 'zustand/react/shallow';
import type { ConversationRef, MessageHistoryResponse } from '../../adapters/web/wire.ts';
import { ApiResponseError, requestJsonWithRetry } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { openConversations, startEventStream } from './event-stream.ts';
import {
  getConversationKey,
  isSameConversation,
  listMessages,
  updateMessages,
  useChatStore,
} from './store.ts';

/**
 * Returns the live messages of a conversation, oldest first. The array keeps its identity until a message changes.
 * `history` is undefined until the latest page has loaded, and `error` says why it has not.
 */
export function useMessages(conversation: ConversationRef) {
  const { me } = useSession();
  useEffect(() => startEventStream(me.id), [me.id]);
  const key = getConversationKey(conversation);
  // The history loads again once the stream has started, or a message posted between the two would never appear.
  const streamEpoch = useChatStore((state) => state.streamEpoch);
  const { error } = useSWRImmutable(['chat-history', key, streamEpoch], () => loadHistory(conversation), {
    errorRetryInterval: 1000,
    shouldRetryOnError: (reason: Error) => !(reason instanceof ApiResponseError && reason.status < 500),
  });
  const messages = useChatStore(useShallow((state) => listMessages(state, conversation)));
  const history = useChatStore((state) => state.histories[key]);
  return { messages, history, error };
}

/** While the caller is mounted, the conversation's new messages count as seen. */
export function useMarkAsOpen(conversation: ConversationRef): void {
  const key = getConversationKey(conversation);
  useEffect(() => {
    openConversations.add(key);
    return () => void openConversations.delete(key);
  }, [key]);
}

/** Loads the page of messages before the sequence number `before`. Without it, the latest page replaces what is known. */
export async function loadHistory(conversation: ConversationRef, before?: number): Promise<true> {
  const { channel, thread } = conversation;
  const query = new URLSearchParams({
    channel,
    ...(thread && { thread }),
    ...(before && { before: String(before) }),
  });
  const atStart = useChatStore.getState();
  const page = await requestJsonWithRetry<MessageHistoryResponse>(`api/history?${query}`);
  const { messages, histories, streamEpoch } = useChatStore.getState();
  // A newer request is under way, and this response must not overwrite its result.
  if (streamEpoch !== atStart.streamEpoch) return true;

  const oldestSeq = page.more ? (page.messages[0]?.seq ?? 0) : 0;
  // A known message may since have been erased, or rolled back by a restore. One that arrived during the request is
  // newer than the response, and an older thread root is still needed by its thread.
  const outdated = [...(before ? [] : atStart.messages.values())].filter(
    (message) =>
      isSameConversation(message, conversation) &&
      messages.get(message.id) === message &&
      !(message.seq < oldestSeq && histories[getConversationKey({ channel, thread: message.id })]),
  );
  const key = getConversationKey(conversation);
  const loadCount = (histories[key]?.loadCount ?? 0) + 1;
  useChatStore.setState({ histories: { ...histories, [key]: { oldestSeq, loadCount } } });
  updateMessages(
    page.messages,
    outdated.map(({ id }) => id),
  );
  return true;
}
