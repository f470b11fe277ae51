import { useState } from 'react';
import { quizApi } from '../api/quiz.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { useDraft } from '../lib/drafts.ts';
import { ApiResponseError } from '../lib/http.ts';
import { QuestionCard } from './QuestionCard.tsx';
import { QuizResults } from './QuizResults.tsx';

/** A whole quiz on a lesson, for embedding. It starts on request, and resumes after a reload. */
export function LessonQuiz({ lesson, onFinished }: { readonly lesson: string; onFinished(): void }) {
  const [saved, save] = useDraft(`quiz/lesson/${lesson}`);
  const [hasInteracted, setInteracted] = useState(false);
  const [error, setError] = useState<unknown>();
  // The saved text is `<session>/<position>`, or only the session once it is over.
  const [savedId, position] =
    saved
      ?.match(/^\d{1,9}(\/\d{1,3})?$/)?.[0]
      .split('/')
      .map(Number) ?? [];
  // The browser can outlive the session, for example when the user erases their data.
  const first = quizApi.useQuery(
    'quiz/question',
    savedId === undefined ? null : { sessionId: savedId, position: 0 },
  );
  const sessionId =
    first.error instanceof ApiResponseError && first.error.status === 403 ? undefined : savedId;
  const open = (...place: readonly (number | undefined)[]) => {
    setInteracted(true);
    setError(undefined);
    save(place.filter((part) => part !== undefined).join('/'));
  };
  const startButton = (
    <button
      type="button"
      className={sessionId === undefined ? 'primary' : undefined}
      onClick={() =>
        quizApi.call('plan/quiz', { lesson }).then((item) => open(item.sessionId, item.position), setError)
      }
    >
      {sessionId === undefined ? 'Start the quiz' : 'More questions'}
    </button>
  );
  return (
    <div className="stack">
      {sessionId === undefined ? (
        <p>{startButton}</p>
      ) : position === undefined ? (
        <QuizResults sessionId={sessionId} onOpen={(chosen) => open(sessionId, chosen)}>
          <ContinueLink />
          {startButton}
        </QuizResults>
      ) : (
        <QuestionCard
          item={{ sessionId, position }}
          shouldFocus={hasInteracted}
          onNext={(next) => {
            open(sessionId, next?.position);
            if (!next) onFinished();
          }}
        />
      )}
      {error !== undefined && <ErrorMessage error={error} />}
    </div>
  );
}
