import { xor } from 'es-toolkit/array';
import { isEqual } from 'es-toolkit/predicate';
import { upperFirst } from 'es-toolkit/string';
import { type Ref, useState } from 'react';
import type { SketchPoint } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Markdown } from '../components/Markdown.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useJsonDraft } from '../lib/drafts.ts';
import { showToast } from '../lib/toasts.ts';

interface SketchCheckProps {
  readonly problem: string;
  readonly points: readonly SketchPoint[];
  readonly ref: Ref<HTMLElement>;
}

/** Lists the answer's key points. Ticking those that the sketch had finishes it, and only a new attempt replaces that result. */
export function SketchCheck({ problem, points, ref }: SketchCheckProps) {
  const { data, error, mutate } = interviewApi.useQuery('mock/sketches', {}, ALWAYS_RELOAD);
  // Saving the ticks finishes the sketch, so this browser keeps them until then.
  const [editedIds, setEditedIds] = useJsonDraft<readonly string[]>(`sketch-ticks/${problem}`, Array.isArray);
  const [notice, setNotice] = useState<string>();
  const findOwn = (list: typeof data) => list?.sketches.find((sketch) => sketch.problem === problem);
  const saved = findOwn(data);
  const pointIds = editedIds ?? saved?.pointIds ?? [];
  const score = `${saved?.pointIds.length} of ${points.length} key points`;

  async function finish() {
    const latest = await interviewApi.call('mock/sketches', {});
    // It may have been finished in another tab or in chat, and then that result is shown first.
    if (isEqual(findOwn(latest)?.pointIds, saved?.pointIds)) {
      setNotice((await interviewApi.call('mock/finish-sketch', { problem, pointIds })).notice);
      await mutate();
      setEditedIds(undefined);
    } else await mutate(latest, { revalidate: false });
  }

  function renderResult() {
    if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
    if (saved && !editedIds)
      return (
        <>
          <p>
            <strong>Sketched and read.</strong> You had {score}.
            {saved.isRepeatDue && ' Your plan asks for another attempt.'}
          </p>
          {notice && <Markdown source={notice} />}
          <div className="toolbar">
            {!saved.isRepeatDue && (
              <ContinueLink more={{ label: 'More problems', path: '/practice?kind=problem' }} />
            )}
            <button
              type="button"
              className={saved.isRepeatDue ? 'primary' : undefined}
              onClick={() => setEditedIds([])}
            >
              Start a new attempt
            </button>
          </div>
        </>
      );
    return (
      <>
        {saved && <p>These ticks will replace your earlier result, in which you had {score}.</p>}
        <div className="toolbar">
          <RequestButton className="primary" onPress={finish}>
            {saved ? 'Replace my result' : 'Finish'}
          </RequestButton>
          {saved && (
            <button type="button" onClick={discard}>
              Keep my result
            </button>
          )}
        </div>
      </>
    );
  }

  function discard() {
    setEditedIds(undefined);
    if (pointIds.length > 0) showToast('Your new ticks are discarded.', () => setEditedIds(editedIds));
  }

  return (
    <section ref={ref} className="card stack" tabIndex={-1}>
      <h2>Check your sketch</h2>
      <fieldset className="points" disabled={!data}>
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
      <div className="stack" aria-live="polite">
        {renderResult()}
      </div>
    </section>
  );
}
