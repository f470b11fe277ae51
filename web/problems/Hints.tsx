import { listRejectionHints } from '@quorum/judge/hints';
import { getElementOrThrow } from '@quorum/util';
import { Lightbulb } from 'lucide-react';
import { useState } from 'react';
import type { JudgeTarget } from '../../src/features/design/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { designApi } from '../design/api.ts';

interface HintsProps {
  readonly target: JudgeTarget;
  /** How many hints the problem has. */
  readonly count: number;
  /** The topic of the rejection that is shown, if there is one. */
  readonly topic: string | undefined;
}

export function Hints({ target, count, topic }: HintsProps) {
  const rejectionHints = listRejectionHints(topic);
  return (
    <div className="problem-text hints" aria-live="polite">
      <p className="hint">
        {count + rejectionHints.length === 0
          ? 'This problem has no hints.'
          : 'Each hint gives away more than the last. Hints don’t affect whether the problem counts as solved.'}
      </p>
      {rejectionHints.length > 0 && (
        <>
          <strong>For this rejection</strong>
          <HintList
            key={topic}
            noun="rejection hint"
            count={rejectionHints.length}
            load={async (index) => getElementOrThrow(rejectionHints, index)}
          />
          {count > 0 && <strong>For the whole problem</strong>}
        </>
      )}
      <HintList
        noun="hint"
        count={count}
        load={async (index) => (await designApi.call('design/hint', { ...target, index })).hint}
      />
    </div>
  );
}

interface HintListProps {
  readonly noun: string;
  readonly count: number;
  readonly load: (index: number) => Promise<string>;
}

/** Hints range from a nudge to nearly the answer, so they are revealed one at a time. */
function HintList({ noun, count, load }: HintListProps) {
  const [hints, setHints] = useState<readonly string[]>([]);
  const [error, setError] = useState<unknown>();
  const showNext = () => {
    setError(undefined);
    load(hints.length).then((hint) => setHints([...hints, hint]), setError);
  };
  return (
    <>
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
            <Lightbulb /> Show {noun} {hints.length + 1} of {count}
          </button>
        </div>
      )}
    </>
  );
}
