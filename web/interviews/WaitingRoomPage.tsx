import './lobby.css';
import { useState } from 'react';
import { Link, useLocation, useParams } from 'wouter';
import type { WaitingRoom } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { getConversationPath, isPrivateChannel } from '../chat/store.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { CopyField } from '../components/CopyField.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { PendingPage, RedirectPage } from '../components/Page.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { pollEvery } from '../lib/api.ts';
import { isTransientError } from '../lib/http.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { PrepSheet } from './PrepSheet.tsx';

const POLL_INTERVAL_MS = 1000;
const LOOPBACK_HOSTS = ['localhost', '127.0.0.1', '[::1]'];
const CONFIRMATIONS = {
  start: {
    title: 'Start before the booked time?',
    confirmLabel: 'Start now',
    children: 'That cancels the booking and its calendar entries.',
  },
  leave: {
    title: 'Close this invitation?',
    confirmLabel: 'Close invitation',
    children: 'Its link stops working, and anyone who joined is told that the interview is canceled.',
  },
};

/** Gathers the people of an invitation, and takes them all to the room once the candidate starts. */
export default function WaitingRoomPage() {
  const lobbyId = Number(useParams().lobby);
  const [isFresh, setFresh] = useState(false);
  const query = interviewApi.useQuery(
    'mock/lobby',
    { lobbyId },
    { ...pollEvery(POLL_INTERVAL_MS), onSuccess: () => setFresh(true) },
  );
  const room = query.data;
  if (query.error && !isTransientError(query.error))
    return <Closed reason="It was canceled, has expired or is private." />;
  // A pair's second turn reuses the lobby, so a cached answer may name the room of their first.
  if (!room || !isFresh) return <PendingPage query={query} />;
  if (room.roomId) return <RedirectPage replace href={`/interviews/${room.roomId}`} />;
  if (room.hasStarted) return <Closed reason={`${room.candidate} started with Quorum as the interviewer.`} />;
  const { title, details, question, role, startsAt, conversation } = room;
  return (
    <ListPage title="Waiting room" description={`${title} · ${details}`} className="interview-lobby">
      {query.error && <ErrorMessage error={query.error} />}
      {question && <blockquote className="card prose">{question}</blockquote>}
      {startsAt !== undefined && (
        <p>
          Booked for <LocalTime epochMs={startsAt} />.
        </p>
      )}
      {room.isJoinable && role === 'candidate' && <InvitationLink />}
      <ListSection title="Who is taking part">
        <ListRow title={room.candidate} detail="Candidate" />
        {room.interviewers.map((name) => (
          <ListRow key={name} title={name} detail="Interviewer" />
        ))}
      </ListSection>
      <p role="status">{describeNextStep(room)}</p>
      <Controls lobbyId={lobbyId} room={room} refresh={() => query.mutate()} />
      {(role === 'interviewer' || (role === 'candidate' && room.isMutual)) && (
        <PrepSheet key={title + details} lobbyId={lobbyId} />
      )}
      <p className="hint">
        {!isPrivateChannel(conversation.channel) &&
          `Anyone in #${conversation.channel} can read the interview. `}
        To book a time or make a change, use{' '}
        <Link href={getConversationPath(conversation)}>its card in chat</Link>.
      </p>
    </ListPage>
  );
}

function Closed({ reason }: { readonly reason: string }) {
  return (
    <ListPage title="This invitation is closed">
      <p>
        {reason} <Link href="/interviews">Start an interview of your own.</Link>
      </p>
    </ListPage>
  );
}

function InvitationLink() {
  return (
    <div className="card stack invitation-link">
      <CopyField label="Send this link to your interviewer" text={location.href} />
      {LOOPBACK_HOSTS.includes(location.hostname) && (
        <p className="hint">
          This address works only on this computer. To let other people in, see <code>docs/setup/web.md</code>
          .
        </p>
      )}
    </div>
  );
}

function describeNextStep({ role, candidate, interviewers, isMutual, isJoinable }: WaitingRoom): string {
  if (role === 'onlooker')
    return isJoinable
      ? `Join to interview ${candidate}. You’ll get the questions and their answers.`
      : 'Every seat is taken. Stay here to watch once it starts.';
  if (role === 'interviewer') return `The room opens here when ${candidate} starts.`;
  if (isMutual) return 'You’ll interview each other. Whoever presses Start is the first candidate.';
  return interviewers.length > 0
    ? 'Start when everyone is ready.'
    : 'Nobody has joined yet. If you start now, Quorum interviews you.';
}

interface ControlsProps {
  readonly lobbyId: number;
  readonly room: WaitingRoom;
  refresh(): Promise<unknown>;
}

function Controls({ lobbyId, room, refresh }: ControlsProps) {
  const { role, isEarly, startsAt } = room;
  const [, navigate] = useLocation();
  const [asked, setAsked] = useState<'start' | 'leave'>();
  const { run, isBusy, error } = usePendingAction(async (move: 'join' | 'start' | 'leave') => {
    await interviewApi.call(`mock/lobby-${move}`, { lobbyId, confirmedAt: isEarly ? startsAt : undefined });
    if (move === 'leave') navigate('/interviews');
    else await refresh();
  });
  const isOwner = role === 'candidate' && !room.isMutual;
  return (
    <>
      <fieldset className="toolbar start" disabled={isBusy}>
        {role === 'onlooker' && room.isJoinable && (
          <button type="button" className="primary" onClick={() => run('join')}>
            Join
          </button>
        )}
        {role === 'candidate' && (
          <button
            type="button"
            className={room.interviewers.length > 0 && !isEarly ? 'primary' : undefined}
            onClick={() => (isEarly ? setAsked('start') : run('start'))}
          >
            Start
          </button>
        )}
        {role !== 'onlooker' && (
          <button type="button" onClick={() => (isOwner ? setAsked('leave') : run('leave'))}>
            {isOwner ? 'Close invitation' : 'Leave'}
          </button>
        )}
      </fieldset>
      {error !== undefined && <ErrorMessage error={error} />}
      {asked && (
        <ConfirmDialog
          {...CONFIRMATIONS[asked]}
          onConfirm={() => run(asked)}
          onClose={() => setAsked(undefined)}
        />
      )}
    </>
  );
}
