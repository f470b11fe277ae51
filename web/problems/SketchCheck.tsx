import { xor } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
import { useState } from 'react';
import type { ProblemAnswer } from '../../src/features/interview/api.ts';
import { getSketchDraftName } from '../../src/lib/drafts.ts';
import { isDrawingEmpty } from '../../src/lib/drawing.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { DrawingComparison } from '../drawing/DrawingComparison.tsx';
import { interviewApi } from '../interviews/api.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';

export const SKETCH_SECTION = { id: 'check-your-sketch', title: 'Check your sketch' };

interface SketchCheckProps {
  readonly problem: string;
  readonly answer: ProblemAnswer;
}

/** Ends a model answer with the reader's drawing and notes, and the points to tick. */
export function SketchCheck({ problem, answer }: SketchCheckProps) {
  const { points } = answer;
  const { text, drawing } = useSyncedDraft(getSketchDraftName(problem));
  const notes = text?.trim();
  const { data, mutate } = interviewApi.useQuery('mock/sketches', {});
  const [editedIds, setEditedIds] = useState<readonly string[]>();
  const [error, setError] = useState<unknown>();
  const [notice, setNotice] = useState<string>();
  const savedIds = data?.sketches.find((sketch) => sketch.problem === problem)?.pointIds;
  const pointIds = editedIds ?? savedIds ?? [];

  function finish() {
    setError(undefined);
    interviewApi.call('mock/finish-sketch', { problem, pointIds }).then((saved) => {
      setNotice(saved.notice);
      return mutate();
    }, setError);
  }

  return (
    <section id={SKETCH_SECTION.id} tabIndex={-1}>
      <h2>{SKETCH_SECTION.title}</h2>
      {!isDrawingEmpty(drawing) && (
        <DrawingComparison drawing={drawing} problemId={problem} answer={answer} />
      )}
      {notes && <blockquote className="card sketch-notes">{notes}</blockquote>}
      <fieldset className="points">
        <legend>Tick the points that you had</legend>
        {points.map(({ id, term, text }) => (
          <label key={id}>
            <input
              type="checkbox"
              checked={pointIds.includes(id)}
              onChange={() => setEditedIds(xor(pointIds, [id]))}
            />
            <span>
              <Markdown isInline source={`**${upperFirst(term)}:** ${text}`} />
            </span>
          </label>
        ))}
      </fieldset>
      {error !== undefined && <ErrorMessage error={error} />}
      <div className="stack" aria-live="polite">
        {savedIds && xor(savedIds, pointIds).length === 0 ? (
          <>
            <p>
              <strong>Sketched and read.</strong> You had {savedIds.length} of {points.length} key points.
            </p>
            {notice && <Markdown source={notice} />}
            <div className="toolbar">
              <ContinueLink more={{ label: 'More model answers', path: '/answers' }} />
            </div>
          </>
        ) : (
          <div className="toolbar">
            <button type="button" className="primary" onClick={finish}>
              Finish
            </button>
          </div>
        )}
      </div>
    </section>
  );
}
