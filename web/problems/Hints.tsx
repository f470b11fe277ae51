import { findFailedTest, findHintTopic, listRejectionHints } from '@quorum/judge/hints';
import type { Verdict } from '@quorum/judge/verdict';
import { Lightbulb } from 'lucide-react';
import { useState } from 'react';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';

interface HintsProps {
  readonly judged: JudgedProblemDetails;
  /** The verdict that is shown, if there is one. */
  readonly verdict: Verdict | undefined;
}

/** After a rejection, the hints for its cause come first, and then the problem's own for the test that failed. */
export function Hints({ judged: { problem, followUp, hintCount, hintCountsByTest }, verdict }: HintsProps) {
  const topic = verdict && findHintTopic(verdict);
  const test = verdict && findFailedTest(verdict);
  const rejectionHints = listRejectionHints(topic);
  const count = rejectionHints.length + ((test && hintCountsByTest[test]) ?? hintCount);
  const load = async (index: number) =>
    rejectionHints[index] ??
    (await designApi.call('design/hint', { problem, followUp, test, index: index - rejectionHints.length }))
      .hint;
  return (
    <div className="problem-text hints" aria-live="polite">
      {test && <strong>Your design failed the {test} test</strong>}
      <p className="hint">
        {count === 0
          ? `This ${test ? 'rejection' : 'problem'} has no hints.`
          : 'Each hint gives away more than the last. Hints don’t affect whether the problem counts as solved.'}
      </p>
      <HintList key={`${test} ${topic}`} count={count} load={load} />
    </div>
  );
}

interface HintListProps {
  readonly count: number;
  readonly load: (index: number) => Promise<string>;
}

/** Hints range from a nudge to nearly the answer, so they are revealed one at a time. */
function HintList({ count, load }: HintListProps) {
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
            <Lightbulb /> Show hint {hints.length + 1} of {count}
          </button>
        </div>
      )}
    </>
  );
}
