import './problems.css';
import { useRef } from 'react';
import { Link, useParams } from 'wouter';
import type { ProblemDetails } from '../../src/features/interview/api.ts';
import { getSketchDraftName } from '../../src/lib/drafts.ts';
import { interviewApi } from '../api/interviews.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { useModelAnswer } from './AnswerFigure.tsx';
import { DrawingComparison } from './DrawingComparison.tsx';
import { Prose } from './Prose.tsx';
import { ReservedAnswerGate } from './ReservedAnswerGate.tsx';
import { SketchCheck } from './SketchCheck.tsx';

/** Ends a sketch with the answer's summary, both diagrams and the points to tick. */
export default function ComparisonPage() {
  const { problem: name = '' } = useParams();
  const problem = interviewApi.useQuery('mock/problem', { problem: name });
  if (!problem.data) return <PendingPage query={problem} />;
  return (
    <ReservedAnswerGate problem={problem.data.id} pageTitle={problem.data.title}>
      <Comparison {...problem.data} />
    </ReservedAnswerGate>
  );
}

function Comparison({ id, title }: ProblemDetails) {
  const query = useModelAnswer(id);
  const { text, drawing, isLoaded } = useSyncedDraft(getSketchDraftName(id));
  const check = useRef<HTMLElement>(null);
  if (!query.data || query.error || !isLoaded) return <PendingPage query={query} />;
  const answer = query.data;
  const summary = answer.sections.find((section) => section.title === 'Summary')?.pages ?? [];
  function showCheck() {
    check.current?.focus();
    check.current?.scrollIntoView();
  }
  return (
    <Page
      title={title}
      className="sketch-comparison"
      actions={
        <>
          <button type="button" className="primary" onClick={showCheck}>
            Check my sketch
          </button>
          <Link className="button" href={`/problems/${id}/answer`}>
            Full answer
          </Link>
        </>
      }
    >
      <section className="stack answer-summary">
        <h2>Summary of the model answer</h2>
        <Prose markdown={summary.map(({ above }) => above).join('\n\n')} />
      </section>
      <DrawingComparison drawing={drawing} problemId={id} answer={answer} />
      {text?.trim() && (
        <section className="stack">
          <h2>Your notes</h2>
          <blockquote className="card sketch-notes">{text.trim()}</blockquote>
        </section>
      )}
      <SketchCheck ref={check} problem={id} points={answer.points} />
    </Page>
  );
}
