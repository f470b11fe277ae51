import './room.css';
import { Presentation } from 'lucide-react';
import { Link } from 'wouter';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import { interviewApi } from './api.ts';

/** Links to the room of the interview that is running in a thread. It renders nothing for any other thread. */
export function RoomLink({ conversation }: { readonly conversation: ConversationRef }) {
  const roomId = interviewApi.useQuery('mock/find-room', {}, { conversation }).data?.roomId;
  if (!roomId) return null;
  return (
    <Link href={`/interviews/${roomId}`} className="button primary room-link">
      <Presentation /> Open room
    </Link>
  );
}
