import './room.css';
import { type ReactNode, useEffect, useState } from 'react';
import useSWR from 'swr';
import { useParams, useSearchParams } from 'wouter';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import type { DebriefRef, InterviewRoom } from '../../src/features/interview/api.ts';
import { FORMAT_NAMES, interviewApi } from '../api/interviews.ts';
import { listMessages, useChatStore } from '../chat/store.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { PendingPage, RedirectPage } from '../components/Page.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { isRefusal, pollEvery } from '../lib/api.ts';
import { isTransientError } from '../lib/http.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { useSession } from '../lib/session.ts';
import { useDeletedStoryCheck } from '../stories/deleted-stories.ts';
import { Uncached } from '../stories/Uncached.tsx';
import { Agenda } from './Agenda.tsx';
import { AskAboutInterview } from './AskAboutInterview.tsx';
import { Clock } from './Clock.tsx';
import { Debrief } from './Debrief.tsx';
import { CandidateDesignPane, LiveDesignPane } from './DesignPane.tsx';
import { FocusReminder } from './FocusReminder.tsx';
import { GuidePane } from './GuidePane.tsx';
import { CompareDrawingButton, OwnDrawing } from './InterviewDrawing.tsx';
import { LeftOutText } from './LeftOutText.tsx';
import { NextTurn } from './RoomLink.tsx';
import { RoomHeader, StoryProgress, VenuePane } from './RoomParts.tsx';
import type { Seat } from './Transcript.tsx';
import { useHeldEnding } from './useHeldEnding.ts';

const POLL_INTERVAL_MS = 1000;
/** For an interview on another platform, each poll may have to ask that platform who can read the channel. */
const REMOTE_POLL_INTERVAL_MS = 3000;

const ROLE_NAMES = {
  candidate: 'candidate',
  interviewer: 'interviewer',
  observer: 'observer',
  onlooker: 'watching',
} as const;

export default function InterviewRoomPage() {
  const { interview = '' } = useParams();
  const [, isBehavioral, digits] = /^(behavioral-)?(\d{1,9})$/.exec(interview) ?? [];
  if (!digits) {
    const error = 'That isn’t the address of an interview. Choose one from the Interview page.';
    return <PendingPage query={{ error, mutate() {} }} />;
  }
  if (!isBehavioral) return <DesignRoom key={digits} id={Number(digits)} />;
  return (
    <Uncached key={digits}>
      <BehavioralRoom id={Number(digits)} />
    </Uncached>
  );
}

/** The server words a refusal for chat, and suggests commands that can't be typed on this page. */
function PendingRoom({ error, retry }: { readonly error: unknown; retry(): unknown }) {
  const shown = isRefusal(error)
    ? 'This interview is private or no longer available. Choose or start one on the Interview page.'
    : error;
  return <PendingPage query={{ error: shown, mutate: retry }} />;
}

/** A candidate's finished interview opens on its debrief. The choice of the transcript is in the address, so a reload keeps it. */
const useWantsTranscript = (): boolean => useSearchParams()[0].get('view') === 'transcript';

function ViewSwitch({ seat }: { readonly seat: Seat }) {
  const [, setParams] = useSearchParams();
  const wantsTranscript = useWantsTranscript();
  if (seat.role !== 'candidate') return null;
  return (
    <button type="button" onClick={() => setParams(wantsTranscript ? {} : { view: 'transcript' })}>
      Show {wantsTranscript ? 'debrief' : 'transcript'}
    </button>
  );
}

interface EndBarProps {
  readonly round: DebriefRef;
  readonly seat: Seat;
  readonly children?: ReactNode;
}

function EndBar({ round, seat, children }: EndBarProps) {
  const wantsTranscript = useWantsTranscript();
  const isCandidate = seat.role === 'candidate';
  return (
    <footer className="continue-bar toolbar">
      <ContinueLink isSecondary={isCandidate} />
      {isCandidate && wantsTranscript && <AskAboutInterview round={round} />}
      {children}
    </footer>
  );
}

/** A message that comes or goes may be the next story, the end or another round, which shouldn't wait for a poll. */
function useReloadOnMessage(reload: () => unknown, isEnabled: boolean): void {
  useEffect(() => {
    if (!isEnabled) return;
    return useChatStore.subscribe(({ messages }, before) => {
      if (messages.size !== before.messages.size) reload();
    });
  }, [reload, isEnabled]);
}

function DesignRoom({ id }: { readonly id: number }) {
  const [intervalMs, setIntervalMs] = useState(POLL_INTERVAL_MS);
  const query = useSWR(
    ['interview room', id],
    async () => ({ room: await interviewApi.call('mock/room', { interviewId: id }), receivedAt: Date.now() }),
    {
      ...pollEvery(intervalMs),
      shouldRetryOnError: isTransientError,
      onSuccess: ({ room }) => setIntervalMs(choosePollInterval(room)),
    },
  );
  const wantsTranscript = useWantsTranscript();
  const isWide = useIsWideScreen();
  const [tab, setTab] = useState('conversation');
  // A phone shows one pane at a time, so it would hide the judge's question and the transcript.
  const needsConversation = query.data?.room.isVerdictHeld || query.data?.room.clock.status === 'over';
  useEffect(() => {
    if (needsConversation) setTab('conversation');
  }, [needsConversation]);
  const shown = useHeldEnding(query.data, ({ room }) => room.clock.status === 'over');
  useReloadOnMessage(query.mutate, query.data?.room.clock.status === 'over');
  if (!shown) return <PendingRoom error={query.error} retry={() => query.mutate()} />;

  const { room, receivedAt } = shown;
  const { role, lacksModel } = room;
  const seat = { interviewId: id, role, status: room.clock.status, lacksModel };
  const isOver = seat.status === 'over';
  const showsDebrief = isOver && role === 'candidate' && !wantsTranscript;
  const hasGuide = room.role !== 'candidate' && room.role !== 'onlooker';
  const panes = [
    {
      id: 'conversation',
      label: 'Conversation',
      content: <VenuePane venue={room.venue} seat={seat} />,
    },
    {
      id: 'design',
      label: 'Design',
      content:
        room.role === 'candidate' ? (
          <CandidateDesignPane room={room} refresh={() => query.mutate()} />
        ) : (
          <LiveDesignPane room={room} />
        ),
    },
    ...(hasGuide
      ? [
          {
            id: 'guide',
            label: 'Guide',
            content: <GuidePane room={room} pollIntervalMs={intervalMs} />,
          },
        ]
      : []),
  ];
  const conversationLabel = (
    <>
      Conversation{' '}
      {'channel' in room.venue && <UnreadBadge conversation={room.venue} isOpen={tab === 'conversation'} />}
    </>
  );
  const kind = room.isAmazonRound ? 'Amazon round' : FORMAT_NAMES[room.format];
  const people =
    room.format === 'solo' ? [] : room.people.map(({ name, role }) => `${name} (${ROLE_NAMES[role]})`);
  return (
    <div className="interview-room">
      <RoomHeader title={room.title} details={[kind, room.levelName, ...people].join(' · ')}>
        {isOver ? <ViewSwitch seat={seat} /> : <Agenda room={room} refresh={() => query.mutate()} />}
        {isOver && role !== 'candidate' && <CompareDrawingButton room={room} />}
        <Clock clock={room.clock} receivedAt={receivedAt} />
      </RoomHeader>
      {query.error && <ErrorMessage error={query.error} />}
      {!isOver && role === 'candidate' && <FocusReminder round={{ interviewId: id }} />}
      {'channel' in room.venue && <LeftOutText venue={room.venue} showsDebrief={showsDebrief} />}
      {showsDebrief ? (
        <Debrief round={{ interviewId: id }}>
          <OwnDrawing room={room} />
        </Debrief>
      ) : isWide ? (
        <div className="room-panes">
          {panes.map(({ id: paneId, label, content }) => (
            <section key={paneId} aria-label={label} data-pane={paneId}>
              {content}
            </section>
          ))}
        </div>
      ) : (
        <Tabs
          label="Interview room"
          tabs={panes.map((pane) =>
            pane.id === 'conversation' ? { ...pane, label: conversationLabel } : pane,
          )}
          selectedId={tab}
          onSelect={setTab}
        />
      )}
      {isOver && role !== 'onlooker' && (
        <EndBar round={{ interviewId: id }} seat={seat}>
          {'channel' in room.venue && <NextTurn room={room} conversation={room.venue} />}
        </EndBar>
      )}
    </div>
  );
}

/** Counts what other people have written since the conversation's tab was last open. */
function UnreadBadge({
  conversation,
  isOpen,
}: {
  readonly conversation: ConversationRef;
  readonly isOpen: boolean;
}) {
  const { me } = useSession();
  const count = useChatStore(
    (state) => listMessages(state, conversation).filter(({ from }) => !from.bot && from.id !== me.id).length,
  );
  const [seenCount, setSeenCount] = useState(count);
  if (isOpen && seenCount !== count) setSeenCount(count);
  return count > seenCount && <span className="badge info">{count - seenCount}</span>;
}

/** Returns 0 once nothing can change anymore, which stops the polling. */
function choosePollInterval({ clock, venue, format }: InterviewRoom): number {
  // A team may still swap roles.
  if (clock.status === 'over') return format !== 'solo' && 'channel' in venue ? REMOTE_POLL_INTERVAL_MS : 0;
  return 'channel' in venue ? POLL_INTERVAL_MS : REMOTE_POLL_INTERVAL_MS;
}

/** Stories need no design pane. An Amazon round goes on to the room of its design. */
function BehavioralRoom({ id }: { readonly id: number }) {
  const query = interviewApi.useQuery(
    'mock/behavioral-room',
    { roundId: id },
    pollEvery(REMOTE_POLL_INTERVAL_MS),
  );
  const wantsTranscript = useWantsTranscript();
  const shown = useHeldEnding(query.data, ({ isOver }) => isOver);
  useReloadOnMessage(query.mutate, true);
  const isGone = isRefusal(query.error);
  useDeletedStoryCheck(isGone);
  if (!shown || isGone) return <PendingRoom error={query.error} retry={() => query.mutate()} />;
  const { venue, title, timeText, interviewId, role, lacksModel, ...progress } = shown;
  const showsDebrief = progress.isOver && role === 'candidate' && !wantsTranscript;
  const seat: Seat = { role, lacksModel, status: progress.isOver ? 'over' : 'running' };
  if (interviewId !== undefined) return <RedirectPage href={`/interviews/${interviewId}`} replace />;
  return (
    <div className="interview-room behavioral">
      <RoomHeader title={title} details={progress.isOver ? 'Ended' : timeText}>
        {progress.isOver ? <ViewSwitch seat={seat} /> : <StoryProgress {...progress} />}
      </RoomHeader>
      {!progress.isOver && role === 'candidate' && <FocusReminder round={{ roundId: id }} />}
      {'channel' in venue && <LeftOutText venue={venue} showsDebrief={showsDebrief} />}
      {showsDebrief ? (
        <Debrief round={{ roundId: id }} />
      ) : (
        <div className="room-panes">
          <section aria-label="Conversation">
            <VenuePane venue={venue} seat={seat} />
          </section>
        </div>
      )}
      {progress.isOver && <EndBar round={{ roundId: id }} seat={seat} />}
    </div>
  );
}
