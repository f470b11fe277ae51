import { difference } from 'es-toolkit/array';
import { useEffect, useRef } from 'react';
import { useLocation } from 'wouter';
import { useShallow } from 'zustand/react/shallow';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import { interviewApi } from '../api/interviews.ts';
import { listButtons } from '../chat/MessageBlock.tsx';
import { useChatStore } from '../chat/store.ts';

/** A card has More for as long as its lobby is open. A private copy of it isn't kept up to date. */
const listOpenLobbyIds = (messages: readonly WebChatMessage[]): number[] =>
  messages
    .filter(({ to }) => to === undefined)
    .flatMap(listButtons)
    .flatMap(({ action }) => /^mock:lobby-more:(\d+)$/.exec(action)?.[1] ?? [])
    .map(Number);

/** Takes someone who waits in chat to the room when their interview starts, as the waiting room would. */
export function useOpenStartedRoom(): void {
  const [, navigate] = useLocation();
  const openIds = useChatStore(useShallow(({ messages }) => listOpenLobbyIds([...messages.values()])));
  const earlierIds = useRef(openIds);
  useEffect(() => {
    for (const lobbyId of difference(earlierIds.current, openIds))
      interviewApi.call('mock/lobby', { lobbyId }).then(
        ({ roomId, role, isHeldInChat }) => {
          if (roomId && role !== 'onlooker' && !isHeldInChat) navigate(`/interviews/${roomId}`);
        },
        // A lobby that closed unused has no room, and otherwise the thread still links to it.
        () => undefined,
      );
    earlierIds.current = openIds;
  }, [openIds, navigate]);
}
