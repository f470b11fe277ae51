import { Circle, CircleCheck, Lock } from 'lucide-react';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { pollEvery } from '../lib/api.ts';
import { interviewApi } from './api.ts';

const KIT_POLL_INTERVAL_MS = 3000;

interface KitPaneProps {
  readonly interviewId: number;
  readonly problemId: string;
}

/** The private guide for interviewers and observers, which follows the stage and what the candidate has said. */
export function KitPane({ interviewId, problemId }: KitPaneProps) {
  const { data: kit, error } = interviewApi.useQuery(
    'mock/kit',
    { interviewId },
    pollEvery(KIT_POLL_INTERVAL_MS),
  );
  if (!kit) return error ? <ErrorMessage error={error} /> : <Loading />;
  return (
    <div className="kit stack">
      <h2>Interviewer guide</h2>
      <p className="hint">
        <Lock /> The candidate can’t see this.{' '}
        <a href={`problems/${problemId}?tab=answer`} target="_blank" rel="noreferrer">
          Model answer
        </a>
      </p>
      <p className="callout info">{kit.opening}</p>
      {kit.missing.length > 0 && <h3>Listen for</h3>}
      {kit.missing.map(({ text, isRequired, question, hints }) => (
        <div key={text} className="point">
          <Circle />
          <div>
            <p>
              {isRequired && <span className="badge warning">Required</span>}{' '}
              <Markdown isInline source={text} />
            </p>
            <p className="hint">Ask: {question}</p>
            <details>
              <summary>Hints</summary>
              <Markdown source={hints.map((hint) => `1. ${hint}`).join('\n')} />
            </details>
          </div>
        </div>
      ))}
      {kit.covered.length > 0 && (
        <>
          <h3>Seems to have come up</h3>
          <p className="hint">Quorum can’t tell whether these were right, and it may have missed others.</p>
        </>
      )}
      {kit.covered.map(({ text, check }) => (
        <div key={text} className="point covered">
          <CircleCheck />
          <div>
            <Markdown source={text} />
            {check && (
              <p className="hint">
                Verify: {check.question} ({check.answer})
              </p>
            )}
          </div>
        </div>
      ))}
      {kit.notes && <Markdown source={kit.notes} />}
    </div>
  );
}
