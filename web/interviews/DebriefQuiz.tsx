import { useState } from 'react';
import type { QuizMove } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { Dialog } from '../components/Dialog.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';

/** Asks the rubric's checks, and what-ifs about the candidate's own design. `/quiz` has neither, and nothing is recorded. */
export function DebriefQuiz({ interviewId }: { readonly interviewId: number }) {
  const [move, setMove] = useState<QuizMove | null>(null);
  const { data, error, mutate } = interviewApi.useQuery('mock/quiz', move);
  const question = data?.question;
  return (
    <>
      <button type="button" onClick={() => setMove({ interviewId, index: 0 })}>
        Optional quiz
      </button>
      {move && (
        <Dialog title="Optional quiz" onClose={() => setMove(null)}>
          <div className="stack" aria-live="polite">
            {!data && <LoadingOrError error={error} onRetry={() => mutate()} />}
            {data?.result && (
              <div className="callout">
                <Markdown source={data.result} />
              </div>
            )}
            {data && <Markdown source={question?.prompt ?? 'That’s the end of the quiz.'} />}
            {question?.options.map((text, option) => (
              <button key={text} type="button" onClick={() => setMove({ ...question.move, option })}>
                <span>
                  <Markdown source={text} isInline />
                </span>
              </button>
            ))}
          </div>
        </Dialog>
      )}
    </>
  );
}
