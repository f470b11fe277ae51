import { useState } from 'react';
import useSWR from 'swr';
import type { QuestionSolution, QuizItemRef } from '../../src/features/practice/api.ts';
import { quizApi } from '../api/quiz.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { getOptionLetter } from './AnswerInput.tsx';
import { StrongAnswer } from './StrongAnswer.tsx';

/** The second step of a design review. Nothing is recorded, so the learner may try every fix. */
export function FixQuestion({
  item,
  fix,
}: {
  readonly item: QuizItemRef;
  readonly fix: NonNullable<QuestionSolution['fix']>;
}) {
  const [optionKey, setOptionKey] = useState('');
  const { data, error, isLoading, mutate } = useSWR(optionKey ? ['quiz/fix', item, optionKey] : null, () =>
    quizApi.call('quiz/fix', { ...item, optionKey }),
  );
  return (
    <details>
      <summary>
        <strong>Which fix do you approve?</strong>
      </summary>
      <div className="stack">
        <Markdown
          source={[fix.prompt, ...fix.options.map(({ text }, i) => `**${getOptionLetter(i)}** ${text}`)].join(
            '\n\n',
          )}
        />
        <div className="toolbar">
          {fix.options.map(({ key }, i) => (
            <button
              key={key}
              type="button"
              aria-pressed={key === optionKey}
              onClick={() => setOptionKey(key)}
            >
              {getOptionLetter(i)}
            </button>
          ))}
        </div>
        {error && <ErrorMessage error={error} onRetry={() => mutate()} />}
        <div aria-live="polite">{isLoading ? <Loading /> : data && <Markdown source={data.markdown} />}</div>
        {data?.hasStrongAnswer && <StrongAnswer item={item} fixKey={optionKey} />}
      </div>
    </details>
  );
}
