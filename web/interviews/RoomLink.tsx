import './room.css';
import { Presentation } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Link, Redirect, useParams, useSearchParams } from 'wouter';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import { ActionButton, listButtons } from '../chat/MessageBlock.tsx';
import { sendControlEvent } from '../chat/outbox.ts';
import { useMessages } from '../chat/useMessages.ts';
import { interviewApi } from './api.ts';
import { hasControls } from './messages.ts';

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

interface NextInterviewProps {
  readonly conversation: ConversationRef;
  readonly interviewId?: number;
  /** The thread has Swap roles itself, and shows what comes of it. */
  readonly showsThread: boolean;
}

/** Leads from a finished interview to the one in which its people swap roles. */
export function NextInterview({ conversation, interviewId, showsThread }: NextInterviewProps) {
  const roomId = useThreadRoomId(conversation);
  const { interview } = useParams();
  const [, setParams] = useSearchParams();
  const { messages, history } = useMessages(conversation);
  const seenSeq = useRef<number>(undefined);
  if (history) seenSeq.current ??= messages.at(-1)?.seq;
  if (roomId && roomId !== interview) {
    const href = `/interviews/${roomId}`;
    // Whoever watches it start goes along, but nobody is taken away from a debrief.
    const hasJustStarted = messages.some(
      (one) => one.seq > (seenSeq.current ?? Infinity) && hasControls(one),
    );
    if (showsThread && hasJustStarted) return <Redirect href={href} />;
    return (
      <Link className="button primary" href={href}>
        Open the next interview
      </Link>
    );
  }
  const action = `mock:swap-roles:${interviewId}`;
  const card = messages.findLast((one) => listButtons(one).some((button) => button.action === action));
  if (showsThread || !card) return null;
  return (
    <ActionButton
      onActivate={() => sendControlEvent(card, action).then(() => setParams({ view: 'transcript' }))}
    >
      Swap roles
    </ActionButton>
  );
}
