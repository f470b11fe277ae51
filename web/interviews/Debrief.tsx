/** A finished round as its candidate sees it: the interviewer's words and what to practice, and then a row for each topic. */
import './debrief.css';
import { type ReactNode, useState } from 'react';
import useSWR from 'swr';
import { Link } from 'wouter';
import type { Debrief as DebriefData, DebriefRef } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { ALWAYS_RELOAD, LOAD_ONCE, pollEvery } from '../lib/api.ts';
import { downloadFile } from '../lib/download.ts';
import { DebriefQuiz } from './DebriefQuiz.tsx';
import { DebriefRow } from './DebriefRow.tsx';
import { DebriefSummary } from './DebriefSummary.tsx';
import { DebriefTest } from './DebriefTest.tsx';

const FEEDBACK_POLL_INTERVAL_MS = 3000;

interface DebriefProps {
  readonly round: DebriefRef;
  /** The drawing, which follows the rows. */
  readonly children?: ReactNode;
}

export function Debrief({ round, children }: DebriefProps) {
  const { data, error, mutate } = interviewApi.useQuery('mock/debrief', round, {
    ...pollEvery(FEEDBACK_POLL_INTERVAL_MS),
    refreshInterval: choosePollInterval,
  });
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard.
    <section className="debrief" aria-label="Debrief" tabIndex={0}>
      {!data && <LoadingOrError error={error} onRetry={() => mutate()} />}
      {data && (
        <>
          {data.awaiting === 'model' ? (
            <PendingReview round={round} reload={() => mutate()}>
              <DebriefSummary round={round} debrief={data} />
            </PendingReview>
          ) : (
            <DebriefSummary round={round} debrief={data} />
          )}
          {data.designTest && 'interviewId' in round && (
            <DebriefTest interviewId={round.interviewId} notice={data.designTest.notice} />
          )}
          <Rows round={round} debrief={data} />
          {children}
          <Background round={round} debrief={data} />
        </>
      )}
    </section>
  );
}

/** SWR first asks before there is any data, and never asks again once the answer is 0. */
const choosePollInterval = (debrief?: DebriefData): number =>
  !debrief || debrief.awaiting === 'people' ? FEEDBACK_POLL_INTERVAL_MS : 0;

/** Asks the model for its assessment. The `children` appear only if it fails, so that nothing comes before its words. */
function PendingReview({ round, reload, children }: DebriefProps & { reload(): Promise<unknown> }) {
  const { data, error, isValidating, mutate } = useSWR(
    ['mock/review', round],
    () => interviewApi.callSlow('mock/review', round).finally(reload),
    { ...LOAD_ONCE, ...ALWAYS_RELOAD, revalidateOnMount: true, shouldRetryOnError: false },
  );
  const failure = error ?? data?.failure;
  if (isValidating || !failure)
    return (
      <p className="callout info" role="status">
        The language model is writing its assessment, which can take a minute…
      </p>
    );
  return (
    <>
      <ErrorMessage error={failure} onRetry={() => mutate()} />
      {children}
    </>
  );
}

interface SectionProps {
  readonly round: DebriefRef;
  readonly debrief: DebriefData;
}

function Rows({ round, debrief: { rows, verified, nextStep, awaiting } }: SectionProps) {
  const { target } = nextStep.link;
  // A tick changes the next step, which must not close the row that is being ticked.
  const [openId] = useState(!awaiting && 'rowId' in target && target.rowId);
  return (
    <>
      {verified.length > 0 && (
        <div className="stack">
          <h2>Verified by Quorum</h2>
          <Markdown source={verified.join('\n')} />
        </div>
      )}
      {rows.length > 0 && (
        <div className="rows">
          <h2>Your answers</h2>
          {rows.map((row) => (
            <DebriefRow
              key={row.id}
              round={round}
              row={row}
              startsOpen={row.id === openId || rows.length === 1}
            />
          ))}
        </div>
      )}
    </>
  );
}

function Background({ round, debrief: { background, problemId } }: SectionProps) {
  async function download(interviewId: number) {
    const { name, text } = await interviewApi.call('mock/transcript', { interviewId });
    downloadFile(name, new Blob([text], { type: 'text/plain' }));
  }
  if ('roundId' in round) return null;
  return (
    <div className="stack">
      <Markdown source={background.join('\n\n')} />
      <div className="toolbar">
        {problemId && <DebriefQuiz {...round} />}
        {problemId && (
          <Link className="button" href={`/problems/${problemId}/answer`}>
            Model answer
          </Link>
        )}
        <RequestButton onPress={() => download(round.interviewId)}>Download transcript</RequestButton>
      </div>
    </div>
  );
}
