import { difference } from 'es-toolkit/array';
import { useEffect, useRef } from 'react';
import { useLocation, useParams } from 'wouter';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import { interviewApi } from '../api/interviews.ts';
import { listButtons } from '../chat/MessageBlock.tsx';
import { isPrivateChannel, useChatStore } from '../chat/store.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';

/** Takes someone who waits in chat to the room when their interview starts, as the waiting room would. */
export function useOpenStartedRoom(): void {
  const [, navigate] = useLocation();
  const { thread: openThread } = useParams<{ thread?: string }>();
  // This ignores what SWR has cached, which may list a lobby whose room the user has just left.
  const earlierIds = useRef<readonly number[]>([]);
  const { data, mutate } = interviewApi.useQuery(
    'mock/own-lobbies',
    {},
    {
      ...ALWAYS_RELOAD,
      onSuccess({ lobbies }) {
        const openIds = lobbies.map(({ id }) => id);
        for (const lobbyId of difference(earlierIds.current, openIds))
          interviewApi.call('mock/lobby', { lobbyId }).then(
            ({ roomId, role, isHeldInChat }) => {
              if (roomId && role !== 'onlooker' && !isHeldInChat) navigate(`/interviews/${roomId}`);
            },
            // A lobby that closed unused has no room, and otherwise the thread still links to it.
            () => undefined,
          );
        earlierIds.current = openIds;
      },
    },
  );

  // Joining or starting a lobby changes its card's buttons. A private copy of the card isn't kept up to date.
  const mayBeCard = ({ id, to, channel, thread }: WebChatMessage) =>
    data?.lobbies.some(({ cardId }) => cardId === id) ||
    (to === undefined && !isPrivateChannel(channel) && (thread === undefined || thread === openThread));
  const actions = useChatStore(({ messages }) =>
    [...messages.values()]
      .filter(mayBeCard)
      .flatMap(listButtons)
      .map(({ action }) => action)
      .join(),
  );
  useEffect(() => {
    if (actions) void mutate();
  }, [actions, mutate]);
}
