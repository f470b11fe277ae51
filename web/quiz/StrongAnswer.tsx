import { useState } from 'react';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { quizApi } from '../api/quiz.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';

/** It starts closed, so that the learner can try the follow-up first. */
export function StrongAnswer({ item, fixKey }: { readonly item: QuizItemRef; readonly fixKey?: string }) {
  const [isOpen, setIsOpen] = useState(false);
  const { data, error, mutate } = quizApi.useQuery('quiz/strong-answer', isOpen ? { ...item, fixKey } : null);
  return (
    <details onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>Show a strong answer</summary>
      <div aria-live="polite">
        {error ? (
          <ErrorMessage error={error} onRetry={() => mutate()} />
        ) : data ? (
          <Markdown source={data.markdown} />
        ) : (
          isOpen && <Loading />
        )}
      </div>
    </details>
  );
}
