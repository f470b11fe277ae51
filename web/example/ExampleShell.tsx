/** The frame around the example group. It replaces the app's five places, so that nobody studies where nothing is kept. */
import './example.css';
import { noop } from 'es-toolkit/function';
import { ArrowLeftRight } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import useSWR from 'swr';
import { Link, useLocation, useRoute, useRouter } from 'wouter';
import type { ExampleStatus } from '../../adapters/web/wire.ts';
import { getMemberUrl, openExample, postToExample, QUESTION_PATH } from '../api/example.ts';
import { interviewApi } from '../api/interviews.ts';
import { sendChatMessage, useOutbox } from '../chat/outbox.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Page, RedirectPage } from '../components/Page.tsx';
import { useDraft } from '../lib/drafts.ts';
import { ApiResponseError, requestJson } from '../lib/http.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useSession } from '../lib/session.ts';
import { deleteUserTexts } from '../lib/storage.ts';
import { useTheme } from '../lib/theme.ts';
import { Shell } from '../shell/Shell.tsx';
import { InterviewChoices } from './InterviewChoices.tsx';

const STATUS_INTERVAL_MS = 10_000;
const SIMULATION_CHANNEL = 'simulations';
const SIMULATION_PATH = `/chat/${SIMULATION_CHANNEL}`;
const LINKS = {
  Question: QUESTION_PATH,
  Leaderboard: '/leaderboard',
  Simulation: SIMULATION_PATH,
  Puzzle: '/puzzles/drug-interactions',
};

const useIsVisitor = () => useRouter().base === getMemberUrl('visitor', '');

export default function ExampleShell() {
  const { me } = useSession();
  const [path] = useLocation();
  const query = useSWR('/example/status', (url) => requestJson<ExampleStatus>(url), {
    refreshInterval: STATUS_INTERVAL_MS,
  });
  const status = query.data;
  const { run, isBusy, error } = usePendingAction(
    async (action: 'next-day' | 'restart' | 'reopen' | 'leave') => {
      if (action === 'next-day') await postToExample('next-day');
      else if (action !== 'reopen') await closeExample(status);
      if (action === 'leave') location.assign('/');
      else await openExample();
    },
  );
  useFirstSimulation(path === SIMULATION_PATH);
  useThemedPictures();
  if (path === '/') return <RedirectPage replace href={QUESTION_PATH} />;

  const failure = error !== undefined && <ErrorMessage error={error} />;
  // Another tab may have left the example or started it over.
  if (query.error instanceof ApiResponseError || (status && !status.memberIds.includes(me.id)))
    return (
      <Shell>
        <Page title="This example has closed">
          <p>It closes when you leave it, or after an hour without use.</p>
          <p className="toolbar">
            <button type="button" className="primary" disabled={isBusy} onClick={() => run('reopen')}>
              Open it again
            </button>
            <a href="/">Back to Quorum</a>
          </p>
          {failure}
        </Page>
      </Shell>
    );
  const hasNextDay = status?.hasNextDay ?? true;
  return (
    <Shell
      navigation={<Navigation status={status} />}
      account={
        <button type="button" className="ghost" aria-label="Leave the example" onClick={() => run('leave')}>
          Leave
        </button>
      }
      banner={
        <aside className="example-bar" aria-label="Example group">
          <Situation status={status}>
            <button type="button" disabled={isBusy} onClick={() => run(hasNextDay ? 'next-day' : 'restart')}>
              {hasNextDay ? 'Next day' : 'Start over'}
            </button>
          </Situation>
          <a href="/add-bot" target="_blank" rel="noopener">
            Add to Discord or Slack
          </a>
          {failure}
        </aside>
      }
    />
  );
}

/** Also deletes the drafts and unsent text that this browser has kept for its members. */
async function closeExample(status: ExampleStatus | undefined): Promise<void> {
  await postToExample('close');
  useOutbox.setState({ entries: [] });
  for (const id of status?.memberIds ?? []) deleteUserTexts(id);
}

/** Types the command for a member who opens the channel for the first time, which also shows them how it is done. */
function useFirstSimulation(isInChannel: boolean): void {
  const [sent, setSent] = useDraft('example/simulation');
  useEffect(() => {
    if (!isInChannel || sent) return;
    setSent('yes');
    void sendChatMessage({ channel: SIMULATION_CHANNEL }, '/simulate raft');
  }, [isInChannel, sent, setSent]);
}

/** Tells the example of each change of theme. A failure means that it has closed, which its status reports. */
function useThemedPictures(): void {
  const theme = useTheme();
  // biome-ignore lint/correctness/useExhaustiveDependencies: Every request has the theme in a header.
  useEffect(() => void postToExample('theme').catch(noop), [theme]);
}

interface StatusProps {
  readonly status: ExampleStatus | undefined;
}

/** Its links also bring the visitor back from another member's seat. */
function Navigation({ status }: StatusProps) {
  const [path] = useLocation();
  const isVisitor = useIsVisitor();
  const [isChoosing, setChoosing] = useState(false);
  const Anchor = isVisitor ? Link : 'a';
  return (
    <>
      <nav className="example-nav" aria-label="Things to try">
        {Object.entries(LINKS).map(([label, href]) => (
          <Anchor
            key={href}
            href={isVisitor ? href : getMemberUrl('visitor', href)}
            aria-current={path.startsWith(href) ? 'page' : undefined}
          >
            {label}
          </Anchor>
        ))}
        <button
          type="button"
          className="ghost"
          aria-haspopup="dialog"
          aria-current={path.includes('/interviews') ? 'page' : undefined}
          onClick={() => setChoosing(true)}
        >
          Interview
        </button>
      </nav>
      {isChoosing && status && (
        <InterviewChoices finished={status.finishedInterview} onClose={() => setChoosing(false)} />
      )}
    </>
  );
}

/** Returns the ID of the interview whose room or thread is on the page, if any. */
function useOpenRoomId(): string | undefined {
  const [, room] = useRoute('/interviews/:id');
  const [, conversation] = useRoute('/chat/:channel/:thread');
  const { data } = useSWR(
    conversation && { channel: conversation.channel, thread: conversation.thread },
    (thread) => interviewApi.call('mock/find-room', {}, { conversation: thread }),
    { refreshInterval: STATUS_INTERVAL_MS },
  );
  return room?.id ?? data?.roomId;
}

/** Names the day or the visitor's seat, and offers one action. `children` is that action unless they have a seat to change. */
function Situation({ status, children }: StatusProps & { readonly children: ReactNode }) {
  const { me } = useSession();
  const [path] = useLocation();
  const isVisitor = useIsVisitor();
  const [isWaiting] = useRoute('/invitations/:lobby');
  const roomId = useOpenRoomId();
  const isInInterview =
    isWaiting || (roomId !== undefined && roomId !== String(status?.finishedInterview.id));
  const interviewNote =
    isVisitor && roomId === String(status?.liveInterviewId)
      ? 'Use the guide’s buttons. Dara’s replies are written in advance.'
      : 'You play both sides, so switch to reply.';
  if (isVisitor && !isInInterview)
    return (
      <>
        <p>
          <strong>Example group{status && ` · ${formatWeekday(status.day)}`}</strong>{' '}
          <span>Made-up members, real bot. Nothing is kept.</span>
        </p>
        {children}
      </>
    );
  return (
    <>
      <p>
        <strong>{isVisitor ? 'Example interview' : `You are ${me.name}`}</strong>{' '}
        <span>{isInInterview ? interviewNote : 'This is their view. Nothing is kept.'}</span>
      </p>
      <a
        className="button"
        href={getMemberUrl(isVisitor ? 'dara' : 'visitor', isInInterview ? path : QUESTION_PATH)}
      >
        <ArrowLeftRight /> {isInInterview ? 'Switch sides' : 'Switch back'}
      </a>
    </>
  );
}

const formatWeekday = (day: string): string =>
  new Date(day).toLocaleDateString('en-US', { weekday: 'long', timeZone: 'UTC' });
