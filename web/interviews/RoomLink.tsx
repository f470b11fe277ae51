import './room.css';
import { Presentation } from 'lucide-react';
import { useEffect } from 'react';
import { Link } from 'wouter';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import { useMessages } from '../chat/useMessages.ts';
import { interviewApi } from './api.ts';

/** Returns the room of the thread's latest interview. One that starts later, as a booked one does, posts a message. */
export function useThreadRoomId(conversation: ConversationRef): string | undefined {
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
