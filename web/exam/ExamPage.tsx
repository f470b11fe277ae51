/** The knowledge exam, and the way to the certificate. The server holds all state, so a reload resumes the exam. */
import './exam.css';
import { formatMinutesAndSeconds, MINUTE_MS } from '@quorum/util';
import { Timer } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { Link } from 'wouter';
import type { KnowledgeExam } from '../../src/features/exam/api.ts';
import { examApi } from '../api/exam.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD, pollEvery } from '../lib/api.ts';
import { useCountdownMs } from '../lib/countdown.ts';
import { Certificate } from './Certificate.tsx';
import { ExamQuestion } from './ExamQuestion.tsx';
import { ExamResult } from './ExamResult.tsx';
import { Requirements } from './Requirements.tsx';

/** Polling picks up extra time, and answers that were given on another device. */
const POLL_INTERVAL_MS = 20_000;
const WARNING_MS = 5 * MINUTE_MS;

export default function ExamPage() {
  const query = examApi.useQuery('assess/exam', {}, pollEvery(POLL_INTERVAL_MS));
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>();
  // The reply to an answer is kept apart from the query, or the next poll would remove it.
  const [answerNotice, setAnswerNotice] = useState<string>();
  if (!query.data) return <PendingPage query={query} />;

  /** Runs one request at a time, and resolves to whether it succeeded without a notice. */
  async function update(request: () => Promise<KnowledgeExam>): Promise<boolean> {
    if (isBusy) return false;
    setBusy(true);
    setError(undefined);
    try {
      const exam = await request();
      setAnswerNotice(exam.notice);
      await query.mutate(exam, { revalidate: false });
      return exam.notice === undefined;
    } catch (reason) {
      setError(reason);
      return false;
    } finally {
      setBusy(false);
    }
  }

  const { running, notice = answerNotice } = query.data;
  const messages = (
    <>
      {notice && (
        <div className="callout info" role="alert">
          <Markdown source={notice} />
        </div>
      )}
      {error !== undefined && <ErrorMessage error={error} />}
    </>
  );
  if (running) {
    const { attemptId, questionNumber, timeLeftMs } = running;
    return (
      <Page
        title="Knowledge exam"
        className="exam-page running"
        actions={<ExamClock timeLeftMs={timeLeftMs} onExpire={query.mutate} />}
      >
        <ExamQuestion
          key={`${attemptId}/${questionNumber}`}
          exam={running}
          isBusy={isBusy}
          onRespond={(response) =>
            update(() => examApi.call('assess/answer', { attemptId, questionNumber, response }))
          }
        >
          {messages}
        </ExamQuestion>
      </Page>
    );
  }
  return (
    <Overview
      exam={query.data}
      isBusy={isBusy}
      onStart={() => update(() => examApi.call('assess/begin', {}))}
    >
      {messages}
    </Overview>
  );
}

interface OverviewProps {
  readonly exam: KnowledgeExam;
  readonly isBusy: boolean;
  onStart(): void;
  /** Messages about the last request. */
  readonly children: ReactNode;
}

function Overview({
  exam: { rules, flagsNotice, canStart, report, unstudied },
  isBusy,
  onStart,
  children,
}: OverviewProps) {
  const { data: progress, error, mutate } = examApi.useQuery('assess/progress', {}, ALWAYS_RELOAD);
  const firstTopic = unstudied?.topics[0];
  const isMainAction = !progress?.isEarned && !report;
  return (
    <Page title="Exam and certificate" className="exam-page">
      {children}
      {progress?.isEarned && <Certificate onRevoked={() => mutate()} />}
      {report && <ExamResult key={report.attemptId} {...report} isMainAction={!progress?.isEarned} />}
      {canStart && (
        <section className="card stack">
          <h2>{report ? 'Take the exam again' : 'Knowledge exam'}</h2>
          <Markdown source={rules} />
          {unstudied && (
            <div className="callout warning" role="note">
              <div className="stack">
                <p>{unstudied.text}</p>
                {firstTopic && <Link href={`/learn/${firstTopic.id}`}>Study first: {firstTopic.title}</Link>}
              </div>
            </div>
          )}
          <p>
            <button
              type="button"
              className={isMainAction ? 'primary' : undefined}
              aria-disabled={isBusy}
              onClick={onStart}
            >
              {isBusy ? 'Starting…' : 'Start exam'}
            </button>
          </p>
          <p className="hint">{flagsNotice}</p>
        </section>
      )}
      {progress ? (
        <Requirements requirements={progress.requirements} note={progress.verifiers} />
      ) : (
        error && <ErrorMessage error={error} onRetry={() => mutate()} />
      )}
    </Page>
  );
}

/** Only the server ends the exam, so at zero the clock asks it for the result. */
function ExamClock({ timeLeftMs, onExpire }: { readonly timeLeftMs: number; onExpire(): unknown }) {
  const leftMs = useCountdownMs(timeLeftMs);
  const isExpired = leftMs <= 0;
  const isLate = leftMs < WARNING_MS;
  useEffect(() => {
    if (isExpired) onExpire();
  }, [isExpired, onExpire]);
  return (
    <>
      <span role="status" className="sr-only">
        {isLate && 'Less than five minutes are left.'}
      </span>
      <span className={`badge ${isLate ? 'danger' : 'info'}`} role="timer" aria-label="Exam clock">
        <Timer /> {isExpired ? 'Time is up' : `${formatMinutesAndSeconds(leftMs)} left`}
      </span>
    </>
  );
}
