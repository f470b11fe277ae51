/**
 * With `topic`, `lesson`, `unit`, `mode`, `level`, `count` or `from`, `/quiz` starts a session
 * and adds `session` and `question` to the URL, so that a reload resumes it. Without `question`, it shows the results.
 */

import { useEffect, useState } from 'react';
import { Link, useSearchParams } from 'wouter';
import type { QuizApi } from '../../src/features/practice/api.ts';
import { startQuiz } from '../api/quiz.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { Loading, Page, RedirectPage } from '../components/Page.tsx';
import { QuestionCard } from './QuestionCard.tsx';
import { QuizResults } from './QuizResults.tsx';

const REQUEST_PARAMS = ['mode', 'topic', 'lesson', 'unit', 'level', 'count', 'from'];
const REVIEW_MODES = ['review', 'extra'];
const TITLES = new Map([
  ['review', 'Review'],
  ['extra', 'Review'],
  ['weak', 'Missed questions'],
]);

export default function QuizPage() {
  const [params, setParams] = useSearchParams();
  const request = new URLSearchParams(
    [...params].filter(([name, value]) => value && REQUEST_PARAMS.includes(name)),
  ).toString();
  if (!request && !params.has('session')) return <RedirectPage href="/practice?kind=quiz" replace />;

  const sessionId = Number(params.get('session'));
  const position = Number(params.get('question')) - 1;
  const open = (newPosition: number | undefined) =>
    setParams(
      `${request && `${request}&`}session=${sessionId}${newPosition === undefined ? '' : `&question=${newPosition + 1}`}`,
    );
  return (
    <Page
      title={TITLES.get(params.get('mode') ?? '') ?? 'Quiz'}
      className="quiz-page"
      actions={<Link href="/practice?kind=quiz">Choose another quiz</Link>}
    >
      {!params.has('session') ? (
        <QuizStarter key={request} request={request} />
      ) : ![sessionId, position + 1].every((value) => Number.isInteger(value) && value >= 0) ? (
        <ErrorMessage error="This link is incomplete: `session` and `question` must be whole numbers." />
      ) : position < 0 ? (
        <QuizResults sessionId={sessionId} onOpen={open}>
          <ContinueLink
            more={
              REVIEW_MODES.includes(params.get('mode') ?? '')
                ? undefined
                : { label: 'More questions', path: `/quiz?${request || 'mode=quiz'}` }
            }
          />
        </QuizResults>
      ) : (
        <>
          <QuestionCard item={{ sessionId, position }} shouldFocus onNext={(next) => open(next?.position)} />
          <p className="hint shortcuts">
            <span>
              <kbd>1</kbd>–<kbd>9</kbd> Choose
            </span>
            <span>
              <kbd>Enter</kbd> Check or continue
            </span>
            <span>
              <kbd>H</kbd> Hint
            </span>
            <span>
              <kbd>S</kbd> Show the answer
            </span>
          </p>
        </>
      )}
    </Page>
  );
}

/** Starts the session that a query string asks for, and replaces the URL with that of its first question. */
function QuizStarter({ request }: { readonly request: string }) {
  const [, setParams] = useSearchParams();
  const [error, setError] = useState<unknown>();
  const [refusal, setRefusal] = useState<Extract<QuizApi['quiz/start']['output'], { message: string }>>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: Only clearing an error may start another session.
  useEffect(() => {
    if (error) return;
    let isCurrent = true;
    // The server validates the values and explains what it accepts.
    const options = [...new URLSearchParams(request)].map(([name, value]) => [
      name,
      name === 'level' || name === 'count' ? Number(value) : value,
    ]);
    startQuiz(Object.fromEntries(options)).then((started) => {
      if (!('item' in started)) setRefusal(started);
      else if (isCurrent)
        setParams(`${request}&session=${started.item.sessionId}&question=1`, { replace: true });
    }, setError);
    return () => {
      isCurrent = false;
    };
  }, [error]);

  if (error) return <ErrorMessage error={error} onRetry={() => setError(undefined)} />;
  if (!refusal) return <Loading />;
  return (
    <div className="card stack">
      <p role="status">{refusal.message}</p>
      <div className="toolbar">
        {refusal.duePuzzleId && (
          <Link className="button primary" href={`/puzzles/${refusal.duePuzzleId}`}>
            Play the puzzle
          </Link>
        )}
        <Link className={refusal.duePuzzleId ? 'button' : 'button primary'} href="/quiz?mode=quiz">
          Try new questions
        </Link>
        {refusal.hasBacklog && (
          <Link className="button" href="/quiz?mode=extra">
            Keep reviewing
          </Link>
        )}
      </div>
    </div>
  );
}
