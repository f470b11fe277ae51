import { useState } from 'react';
import useSWRImmutable from 'swr/immutable';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import type { WebVenue } from '../../src/features/interview/api.ts';
import { isReplyToOwnEvent } from '../chat/outbox.ts';
import { getConversationKey, listMessages, useChatStore } from '../chat/store.ts';
import { loadHistory } from '../chat/useMessages.ts';

/** Returns a function that picks one round's messages out of a thread, which may have held others before and since. */
export function useRoundMessages(venue: WebVenue) {
  const { since, until } = venue;
  const key = getConversationKey(venue);
  const oldestSeq = useChatStore(({ histories }) => histories[key]?.oldestSeq);
  const streamEpoch = useChatStore((state) => state.streamEpoch);
  const oldestAt = useChatStore(
    (state) => listMessages(state, venue).find(({ thread }) => thread)?.at ?? since,
  );
  // The latest page may hold only a later round, and Load earlier messages would find only an earlier one.
  const needsEarlierPage = oldestSeq && (until !== undefined || oldestAt < since);
  useSWRImmutable(
    needsEarlierPage ? ['earlier messages', key, oldestSeq, streamEpoch] : null,
    () => loadHistory(venue, oldestSeq),
    { revalidateOnMount: true },
  );

  // A finished room still has buttons, such as Give feedback, whose replies belong to it.
  const [knownAtOpening] = useState(() => useChatStore.getState().messages);
  const isLateReply = (message: WebChatMessage) =>
    isReplyToOwnEvent(message) && !knownAtOpening.has(message.id);
  return (messages: readonly WebChatMessage[]): WebChatMessage[] =>
    messages.filter(
      (message) => message.at >= since && (until === undefined || message.at < until || isLateReply(message)),
    );
}
