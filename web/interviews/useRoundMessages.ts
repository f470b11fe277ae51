import { useState } from 'react';
import useSWRImmutable from 'swr/immutable';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import type { WebVenue } from '../../src/features/interview/api.ts';
import { listButtons } from '../chat/MessageBlock.tsx';
import { isReplyToOwnEvent } from '../chat/outbox.ts';
import { getConversationKey, listMessages, useChatStore } from '../chat/store.ts';
import { loadHistory } from '../chat/useMessages.ts';

/** Matches the controls of a closing card and of feedback, which may be posted while the next round is running. */
const FEEDBACK_ACTION = /^mock:(star-)?(?:card|summary|feedback|points):(\d+)/;

/** Returns a key such as `12` or `behavioral:5`. */
function findNamedRound({ blocks }: WebChatMessage): string | undefined {
  for (const { action } of [
    ...listButtons({ blocks }),
    ...blocks.filter((block) => block.kind === 'select'),
  ]) {
    const [, isBehavioral, id] = FEEDBACK_ACTION.exec(action) ?? [];
    if (id) return isBehavioral ? `behavioral:${id}` : id;
  }
  return undefined;
}

/** Returns a function that picks one round's messages out of a thread, which may have held others before and since. */
export function useRoundMessages(venue: WebVenue, interviewId: number | undefined) {
  const { roundKey, since, until } = venue;
  const key = getConversationKey(venue);
  const { oldestSeq, loadCount } = useChatStore(({ histories }) => histories[key]) ?? {};
  const streamEpoch = useChatStore((state) => state.streamEpoch);
  const oldestAt = useChatStore(
    (state) => listMessages(state, venue).find(({ thread }) => thread)?.at ?? since,
  );
  // The latest page may hold only a later round, and Load earlier messages would find only an earlier one.
  const needsEarlierPage = oldestSeq && (until !== undefined || oldestAt < since);
  // The latest page replaces any earlier one that arrived before it, so the same page may be needed twice.
  useSWRImmutable(needsEarlierPage ? ['earlier messages', key, loadCount, streamEpoch] : null, () =>
    loadHistory(venue, oldestSeq),
  );

  // A finished room still has buttons, such as Give feedback, whose replies belong to it.
  const [knownAtOpening] = useState(() => useChatStore.getState().messages);
  function isInRound(message: WebChatMessage): boolean {
    if (message.at < since) return false;
    const named = findNamedRound(message);
    if (named) return named === roundKey || named === String(interviewId);
    if (until === undefined || message.at < until) return true;
    return isReplyToOwnEvent(message) && !knownAtOpening.has(message.id);
  }
  return (messages: readonly WebChatMessage[]): WebChatMessage[] => messages.filter(isInRound);
}
