import { xor } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
import { type Ref, useState } from 'react';
import type { SketchPoint } from '../../src/features/interview/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { interviewApi } from '../interviews/api.ts';
import { useJsonDraft } from '../lib/drafts.ts';

interface SketchCheckProps {
  readonly problem: string;
  readonly points: readonly SketchPoint[];
  readonly ref: Ref<HTMLElement>;
}

/** Lists the answer's key points. Ticking those that the sketch had finishes it. */
export function SketchCheck({ problem, points, ref }: SketchCheckProps) {
  const { data, mutate } = interviewApi.useQuery('mock/sketches', {});
  // Saving the ticks finishes the sketch, so this browser keeps them until then.
  const [editedIds, setEditedIds] = useJsonDraft<readonly string[]>(`sketch-ticks/${problem}`, Array.isArray);
  const [error, setError] = useState<unknown>();
  const [notice, setNotice] = useState<string>();
  const savedIds = data?.sketches.find((sketch) => sketch.problem === problem)?.pointIds;
  const pointIds = editedIds ?? savedIds ?? [];

  function finish() {
    setError(undefined);
    interviewApi.call('mock/finish-sketch', { problem, pointIds }).then((saved) => {
      setNotice(saved.notice);
      return mutate().then(() => setEditedIds(undefined));
    }, setError);
  }

  return (
    <section ref={ref} className="card stack" tabIndex={-1}>
      <h2>Check your sketch</h2>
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
              <ContinueLink more={{ label: 'More problems', path: '/practice?kind=problem' }} />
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
