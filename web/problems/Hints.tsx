import { Lightbulb } from 'lucide-react';
import { useState } from 'react';
import type { JudgeTarget } from '../../src/features/design/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { designApi } from '../design/api.ts';

/** Hints range from a nudge to nearly the answer, so they are revealed one at a time. */
export function Hints({ target, count }: { readonly target: JudgeTarget; readonly count: number }) {
  const [hints, setHints] = useState<readonly string[]>([]);
  const [error, setError] = useState<unknown>();
  const showNext = () => {
    setError(undefined);
    designApi
      .call('design/hint', { ...target, index: hints.length })
      .then(({ hint }) => setHints([...hints, hint]), setError);
  };
  return (
    <div className="problem-text hints" aria-live="polite">
      <p className="hint">
        {count === 0
          ? 'This problem has no hints.'
          : 'Each hint gives away more than the last. Hints don’t affect whether the problem counts as solved.'}
      </p>
      {hints.map((hint) => (
        <div key={hint} className="callout info">
          <Lightbulb />
          <Markdown source={hint} />
        </div>
      ))}
      {error !== undefined && <ErrorMessage error={error} />}
      {hints.length < count && (
        <div className="toolbar">
          <button type="button" onClick={showNext}>
            <Lightbulb /> Show hint {hints.length + 1} of {count}
          </button>
        </div>
      )}
    </div>
  );
}
