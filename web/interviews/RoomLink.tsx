import './room.css';
import { Presentation } from 'lucide-react';
import { useEffect } from 'react';
import { Link, useSearchParams } from 'wouter';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { ActionButton, listButtons } from '../chat/MessageBlock.tsx';
import { sendControlEvent } from '../chat/outbox.ts';
import { useMessages } from '../chat/useMessages.ts';

/** Returns the room of the thread's latest interview. One that starts later, as a booked one does, posts a message. */
function useThreadRoomId(conversation: ConversationRef): string | undefined {
  const { data, mutate } = interviewApi.useQuery('mock/find-room', {}, { conversation });
  const latestId = useMessages(conversation).messages.findLast(({ from }) => from.bot)?.id;
  useEffect(() => {
    if (latestId) void mutate();
  }, [latestId, mutate]);
  return data?.roomId;
}

/** Links to the room of the interview that is running in a thread. It renders nothing for any other thread. */
export function RoomLink({ conversation }: { readonly conversation: ConversationRef }) {
  const roomId = useThreadRoomId(conversation);
  if (!roomId) return null;
  return (
    <Link href={`/interviews/${roomId}`} className="button primary room-link">
      <Presentation /> Open room
    </Link>
  );
}

interface NextTurnProps {
  readonly room: InterviewRoom;
  readonly conversation: ConversationRef;
}

/** Leads from a finished interview to the one in which its people swap roles. */
export function NextTurn({ room: { id, role, nextLobbyId }, conversation }: NextTurnProps) {
  const roomId = useThreadRoomId(conversation) ?? String(id);
  const [params, setParams] = useSearchParams();
  const { messages } = useMessages(conversation);
  if (nextLobbyId || roomId !== String(id))
    return (
      <Link
        className="button primary"
        href={nextLobbyId ? `/invitations/${nextLobbyId}` : `/interviews/${roomId}`}
      >
        Open the next interview
      </Link>
    );
  const action = `mock:swap-roles:${id}`;
  const card = messages.findLast((one) => listButtons(one).some((button) => button.action === action));
  // The transcript has this button itself, and shows any refusal.
  if (!card || role !== 'candidate' || params.has('view')) return null;
  return (
    <ActionButton
      onActivate={() => sendControlEvent(card, action).then(() => setParams({ view: 'transcript' }))}
    >
      Swap roles
    </ActionButton>
  );
}
