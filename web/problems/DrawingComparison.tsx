import './comparison.css';
import { useMemo } from 'react';
import { Link } from 'wouter';
import type { ProblemAnswer } from '../../src/features/interview/api.ts';
import { listDesignFigures } from '../../src/features/interview/browser.ts';
import { fitDrawing } from '../../src/infra/render/drawing/fit.ts';
import { measureBounds } from '../../src/infra/render/drawing/geometry.ts';
import { FIGURE_WIDTH } from '../../src/infra/render/figure.ts';
import { type Drawing, isDrawingEmpty } from '../../src/lib/drawing.ts';
import { designApi } from '../api/design.ts';
import { interviewApi } from '../api/interviews.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { wrapText } from '../design/text-wrap.ts';
import { DrawingBoard } from '../drawing/DrawingBoard.tsx';
import { createElements } from '../drawing/elements.tsx';
import { useElementSize } from '../lib/element-size.ts';
import { AnswerFigure, useModelAnswer } from './AnswerFigure.tsx';

interface DrawingComparisonProps {
  readonly drawing: Drawing;
  /** A question that the candidate brought has no model answer, so its drawing is shown alone. */
  readonly problemId: string;
  /** The name of the person who drew it, unless that is the user. */
  readonly author?: string;
  /** The model answer, if the page has already loaded it. */
  readonly answer?: ProblemAnswer;
}

/** The two diagrams are side by side if both can have this scale, at which their text is 11 px tall. */
const MIN_SCALE = 0.8;
/** What a drawing's frame takes for its border, margins and controls, in pixels. */
const FRAME = { width: 34, height: 68 };
/** In pixels. A narrower drawing still gets this much, which its controls need. */
const MIN_WIDTH = 260;

/** Gives a diagram a share of its row that is in proportion to its width, so that both have the same scale. */
const shareRow = (width: number, margin = 0) => ({ flex: `${width} 1 ${width * MIN_SCALE + margin}px` });

function ComparedDrawing({
  title,
  original,
  rowWidth,
}: Readonly<{ title: string; original: Drawing; rowWidth: number }>) {
  const [frame, { width: frameWidth }] = useElementSize<HTMLDivElement>();
  const figureScale = Math.min(1, rowWidth / FIGURE_WIDTH);
  const maxWidth = (rowWidth - FRAME.width) / Math.min(MIN_SCALE, figureScale);
  const { drawing, isRearranged, width, height } = useMemo(() => {
    const fitted = fitDrawing(original, wrapText, maxWidth);
    return { ...fitted, ...measureBounds(createElements(fitted.drawing).areas) };
  }, [original, maxWidth]);
  const scale = Math.min(figureScale, (frameWidth - FRAME.width) / width);
  return (
    <div ref={frame} className="side" style={shareRow(Math.max(width, MIN_WIDTH), FRAME.width)}>
      <p>
        <strong>{title}</strong> {isRearranged && <span className="hint">(rearranged to fit)</span>}
      </p>
      <div className="frame" style={{ height: height * scale + FRAME.height }}>
        <DrawingBoard label={title} drawing={drawing} />
      </div>
    </div>
  );
}

/** Shows a drawing beside the model answer's diagram. Someone who drew on paper gets the diagram beside its steps. */
export function DrawingComparison({ drawing, problemId, author, answer }: DrawingComparisonProps) {
  const catalog = interviewApi.useQuery('mock/problems', answer ? null : {});
  const list = designApi.useQuery('design/problems', {});
  const judged = list.data?.problems.find(({ id }) => id === problemId);
  const hasAnswer = catalog.data?.problems.some(({ id }) => id === problemId) ?? false;
  const query = useModelAnswer(problemId, hasAnswer);
  const [row, { width }] = useElementSize<HTMLDivElement>();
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
    <div ref={row} className="drawing-comparison">
      {hasDrawing && width > 0 && <ComparedDrawing title={title} original={drawing} rowWidth={width} />}
      {(answer || hasAnswer) && (
        <div className="side" style={shareRow(FIGURE_WIDTH)}>
          <strong>The model answer</strong>
          {renderDiagram()}
        </div>
      )}
      {judged && !author && drawing.boxes.length > 0 && (
        <p className="toolbar">
          <Link className="button" href={`/problems/${problemId}?tab=design`} state={{ drawing }}>
            Write it in the notation
          </Link>
          <span className="hint">Your boxes become components, and you write what each request does.</span>
        </p>
      )}
    </div>
  );
}
