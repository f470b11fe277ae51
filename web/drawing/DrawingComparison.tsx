import './comparison.css';
import { Link } from 'wouter';
import type { ProblemAnswer } from '../../src/features/interview/api.ts';
import { listDesignFigures } from '../../src/features/interview/browser.ts';
import { type Drawing, isDrawingEmpty } from '../../src/lib/drawing.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { designApi } from '../design/api.ts';
import { interviewApi } from '../interviews/api.ts';
import { AnswerFigure, useModelAnswer } from '../problems/AnswerFigure.tsx';
import { DrawingBoard } from './DrawingBoard.tsx';

interface DrawingComparisonProps {
  readonly drawing: Drawing;
  /** A question that the candidate brought has no model answer, so its drawing is shown alone. */
  readonly problemId: string;
  /** The name of the person who drew it, unless that is the user. */
  readonly author?: string;
  /** The model answer, if the page has already loaded it. */
  readonly answer?: ProblemAnswer;
}

/** Shows a drawing beside the model answer's diagram. Someone who drew on paper gets the diagram beside its steps. */
export function DrawingComparison({ drawing, problemId, author, answer }: DrawingComparisonProps) {
  const catalog = interviewApi.useQuery('mock/problems', answer ? null : {});
  const list = designApi.useQuery('design/problems', {});
  const judged = list.data?.problems.find(({ id }) => id === problemId);
  const hasAnswer = catalog.data?.problems.some(({ id }) => id === problemId) ?? false;
  const query = useModelAnswer(problemId, hasAnswer);
  const title = author ? `${author}’s drawing` : 'Your drawing';
  const hasDrawing = !isDrawingEmpty(drawing);

  function renderDiagram() {
    if (query.error) return <ErrorMessage error={query.error} onRetry={() => query.mutate()} />;
    const shown = answer ?? query.data;
    const pages = shown?.sections.flatMap((section) => section.pages) ?? [];
    const figures = listDesignFigures(pages);
    if (!shown) return <Loading />;
    return (
      <div className="answer-diagram">
        <div className="stack">
          {figures.map((figure) => (
            <AnswerFigure key={figure.path} problem={problemId} {...figure} />
          ))}
        </div>
        <details open={!hasDrawing}>
          <summary>What each step does</summary>
          {pages
            .filter(({ figure }) => figure && figures.includes(figure))
            .map((page) => (
              <Markdown key={page.figure?.path} source={page.below || page.above} />
            ))}
        </details>
      </div>
    );
  }

  return (
    <div className="drawing-comparison">
      {hasDrawing && (
        <div className="side own">
          <strong>{title}</strong>
          <div className="frame">
            <DrawingBoard label={title} drawing={drawing} />
          </div>
        </div>
      )}
      {(answer || hasAnswer) && (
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
