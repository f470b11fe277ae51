import './lobby.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { InterviewSummary } from '../../src/features/interview/api.ts';
import { getConversationPath } from '../chat/store.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { ALWAYS_RELOAD, pollEvery } from '../lib/api.ts';
import { FORMAT_NAMES, interviewApi } from './api.ts';
import { StartForm } from './StartForm.tsx';

const POLL_INTERVAL_MS = 4000;

export default function InterviewListPage() {
  const query = interviewApi.useQuery('mock/interviews', {}, pollEvery(POLL_INTERVAL_MS));
  const problems = interviewApi.useQuery('mock/problems', {});
  const attended = interviewApi.useQuery('mock/attended', {}, ALWAYS_RELOAD).data?.interviews ?? [];
  if (!query.data) return <PendingPage query={query} />;
  if (!problems.data) return <PendingPage query={problems} />;

  const { ownInterviews, invitations, lobbies } = query.data;
  const unfinished = ownInterviews.filter(({ status }) => status !== 'over');
  const finished = ownInterviews.filter(({ status }) => status === 'over');
  return (
    <Page className="interview-lobby" title="Mock interviews">
      {unfinished.length > 0 && (
        <Section title="In progress">
          {unfinished.map((interview, i) => (
            <Row key={interview.roomId} interview={interview} detail={describeProgress(interview)}>
              <span className={i === 0 ? 'button primary' : 'button'}>Resume</span>
            </Row>
          ))}
        </Section>
      )}
      {invitations.length + lobbies.length > 0 && (
        <Section title="Open invitations">
          {lobbies.map(({ id, title, candidate, channel, thread, isDirect, startsAt }) => (
            <li key={`lobby-${id}`}>
              <Link href={getConversationPath({ channel, thread })}>
                <div>
                  <strong>{title}</strong>
                  <p className="hint">
                    {candidate} is the candidate ·{' '}
                    {startsAt === undefined ? 'Waiting' : <LocalTime epochMs={startsAt} />} in{' '}
                    {isDirect ? 'your private chat' : `#${channel}`}
                  </p>
                </div>
                <span className="button">Open</span>
              </Link>
            </li>
          ))}
          {invitations.map((invitation) => (
            <Row
              key={invitation.roomId}
              interview={invitation}
              detail={`${invitation.candidate} is the candidate · ${describeProgress(invitation)}`}
            >
              <span className="button">{invitation.hasJoined ? 'Return' : 'Watch'}</span>
            </Row>
          ))}
        </Section>
      )}
      <StartForm problems={problems.data.problems} ownInterviews={ownInterviews} />
      {finished.length > 0 && (
        <Section title="Past interviews">
          {finished.map((interview) => (
            <Row
              key={interview.roomId}
              interview={interview}
              detail={<LocalTime epochMs={interview.startedAt} />}
            >
              <span className="result">{interview.progress}</span>
              <span className="button">Debrief</span>
            </Row>
          ))}
        </Section>
      )}
      {attended.length > 0 && (
        <Section title="Interviews that you joined">
          {attended.map((interview) => (
            <Row
              key={interview.roomId}
              interview={interview}
              detail={
                <>
                  {interview.candidate} was the candidate · <LocalTime epochMs={interview.startedAt} />
                </>
              }
            >
              <span className="button">Wrap-up</span>
            </Row>
          ))}
        </Section>
      )}
    </Page>
  );
}

function describeProgress({ status, progress }: InterviewSummary): string {
  return status === 'paused' ? `${progress}, paused` : progress;
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="stack">
      <h2>{title}</h2>
      <ul className="card rows">{children}</ul>
    </section>
  );
}

interface InterviewRowProps {
  readonly interview: Omit<InterviewSummary, 'progress'>;
  readonly detail: ReactNode;
  readonly children: ReactNode;
}

function Row({ interview: { roomId, title, format }, detail, children }: InterviewRowProps) {
  return (
    <li>
      <Link href={`/interviews/${roomId}`}>
        <div>
          <strong>{title}</strong>
          <p className="hint">
            {FORMAT_NAMES[format]} · {detail}
          </p>
        </div>
        {children}
      </Link>
    </li>
  );
}
