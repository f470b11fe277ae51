import './comparison.css';
import { useState } from 'react';
import { Link } from 'wouter';
import type { ProblemAnswer } from '../../src/features/interview/api.ts';
import { listDesignFigures } from '../../src/features/interview/browser.ts';
import type { Drawing } from '../../src/lib/drawing.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { designApi } from '../design/api.ts';
import { interviewApi } from '../interviews/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { AnswerFigure, useModelAnswer } from '../problems/AnswerFigure.tsx';
import { DrawingBoard } from './DrawingBoard.tsx';

interface DrawingComparisonProps {
  readonly drawing: Drawing;
  /** A question that the candidate brought has no model answer, so its drawing is shown alone. */
  readonly problemId: string;
  /** The name of the person who drew it, unless that is the user. */
  readonly author?: string;
  /** The model answer, if the page has already revealed it. */
  readonly answer?: ProblemAnswer;
}

/** Shows a drawing beside the model answer's diagram. Seeing that counts as help, so it takes a press until the problem is solved. */
export function DrawingComparison({ drawing, problemId, author, answer }: DrawingComparisonProps) {
  const [hasAsked, setHasAsked] = useState(false);
  const catalog = interviewApi.useQuery('mock/problems', answer ? null : {});
  const list = designApi.useQuery('design/problems', {}, ALWAYS_RELOAD);
  const judged = list.data?.problems.find(({ id }) => id === problemId);
  const isRevealed = hasAsked || judged?.status === 'solved';
  const query = useModelAnswer(problemId, isRevealed && !answer);
  const title = author ? `${author}’s drawing` : 'Your drawing';

  function renderDiagram() {
    if (query.error) return <ErrorMessage error={query.error} onRetry={() => query.mutate()} />;
    const shown = answer ?? query.data;
    if (shown)
      return (
        <div className="stack">
          {listDesignFigures(shown.sections.flatMap(({ pages }) => pages)).map((figure) => (
            <AnswerFigure key={figure.path} problem={problemId} {...figure} />
          ))}
        </div>
      );
    if (isRevealed) return <Loading />;
    return (
      <div className="covered stack">
        <button type="button" onClick={() => setHasAsked(true)}>
          Show the diagram
        </button>
        {judged && <p className="hint">Seeing it counts as help with the judged design for a day.</p>}
      </div>
    );
  }

  return (
    <div className="drawing-comparison">
      <div className="side">
        <strong>{title}</strong>
        <div className="frame">
          <DrawingBoard label={title} drawing={drawing} />
        </div>
      </div>
      {(answer || catalog.data?.problems.some(({ id }) => id === problemId)) && (
        <div className="side">
          <strong>The model answer</strong>
          {renderDiagram()}
        </div>
      )}
      {judged && !author && drawing.boxes.length > 0 && (
        <p className="toolbar">
          <Link className="button" href={`/problems/${problemId}?tab=design`} state={{ drawing }}>
            Test it with the judge
          </Link>
          <span className="hint">Your boxes become components, and you write what each request does.</span>
        </p>
      )}
    </div>
  );
}
