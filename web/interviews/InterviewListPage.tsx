import './lobby.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { InterviewSummary } from '../../src/features/interview/api.ts';
import { FORMAT_NAMES, interviewApi } from '../api/interviews.ts';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { PendingPage } from '../components/Page.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { ALWAYS_RELOAD, pollEvery } from '../lib/api.ts';
import { Uncached } from '../stories/Uncached.tsx';
import { StartForm } from './StartForm.tsx';

const POLL_INTERVAL_MS = 4000;

export default function InterviewListPage() {
  return (
    <Uncached>
      <InterviewList />
    </Uncached>
  );
}

function InterviewList() {
  const query = interviewApi.useQuery('mock/interviews', {}, pollEvery(POLL_INTERVAL_MS));
  const problems = interviewApi.useQuery('mock/problems', {});
  const attended = interviewApi.useQuery('mock/attended', {}, ALWAYS_RELOAD).data?.interviews ?? [];
  if (!query.data) return <PendingPage query={query} />;
  if (!problems.data) return <PendingPage query={problems} />;

  const { ownInterviews, invitations, lobbies } = query.data;
  const unfinished = ownInterviews.filter(({ status }) => status !== 'over');
  const finished = ownInterviews.filter(({ status }) => status === 'over');
  return (
    <ListPage
      className="interview-lobby"
      title="Mock interviews"
      actions={
        <Link className="button" href="/stories">
          My stories
        </Link>
      }
    >
      {unfinished.length > 0 && (
        <ListSection title="In progress">
          {unfinished.map((interview, i) => (
            <Row
              key={interview.roomId}
              interview={interview}
              detail={describeProgress(interview)}
              action="Resume"
              isPrimary={i === 0}
            />
          ))}
        </ListSection>
      )}
      {invitations.length + lobbies.length > 0 && (
        <ListSection title="Open invitations">
          {lobbies.map(({ id, title, candidate, channel, isDirect, startsAt }) => (
            <ListRow
              key={`lobby-${id}`}
              title={title}
              path={`/invitations/${id}`}
              detail={
                <>
                  {candidate} is the candidate ·{' '}
                  {startsAt === undefined ? 'Waiting' : <LocalTime epochMs={startsAt} />} in{' '}
                  {isDirect ? 'your private chat' : `#${channel}`}
                </>
              }
            >
              <Link className="button" href={`/invitations/${id}`}>
                Open
              </Link>
            </ListRow>
          ))}
          {invitations.map((invitation) => (
            <Row
              key={invitation.roomId}
              interview={invitation}
              detail={`${invitation.candidate} is the candidate · ${describeProgress(invitation)}`}
              action={invitation.hasJoined ? 'Return' : 'Watch'}
            />
          ))}
        </ListSection>
      )}
      <StartForm problems={problems.data.problems} ownInterviews={ownInterviews} />
      {finished.length > 0 && (
        <ListSection title="Past interviews">
          {finished.map((interview) => (
            <Row
              key={interview.roomId}
              interview={interview}
              detail={<LocalTime epochMs={interview.startedAt} />}
              action="Debrief"
            >
              <span className="result">{interview.progress}</span>
            </Row>
          ))}
        </ListSection>
      )}
      {attended.length > 0 && (
        <ListSection title="Interviews that you joined">
          {attended.map((interview) => (
            <Row
              key={interview.roomId}
              interview={interview}
              detail={
                <>
                  {interview.candidate} was the candidate · <LocalTime epochMs={interview.startedAt} />
                </>
              }
              action="Wrap-up"
            />
          ))}
        </ListSection>
      )}
    </ListPage>
  );
}

function describeProgress({ status, progress }: InterviewSummary): string {
  return status === 'paused' ? `${progress}, paused` : progress;
}

interface InterviewRowProps {
  readonly interview: Omit<InterviewSummary, 'progress'>;
  readonly detail: ReactNode;
  /** The label of the link that opens the room. */
  readonly action: string;
  readonly isPrimary?: boolean;
  readonly children?: ReactNode;
}

function Row({
  interview: { roomId, title, format, feedback },
  detail,
  action,
  isPrimary,
  children,
}: InterviewRowProps) {
  const path = `/interviews/${roomId}`;
  return (
    <ListRow
      title={title}
      path={path}
      summary={feedback}
      detail={
        <>
          {FORMAT_NAMES[format]} · {detail}
        </>
      }
    >
      {children}
      <Link className={isPrimary ? 'button primary' : 'button'} href={path}>
        {action}
      </Link>
    </ListRow>
  );
}
