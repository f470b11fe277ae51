import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { quizApi } from '../api/quiz.ts';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { PointsBadge } from '../components/PointsBadge.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { revealTop } from './QuestionCard.tsx';
import { OUTCOME_STYLES } from './Solution.tsx';

interface QuizResultsProps {
  readonly sessionId: number;
  /** Opens one of the questions again. */
  onOpen(position: number): void;
  /** The buttons that lead onward. */
  readonly children: ReactNode;
}

export function QuizResults({ sessionId, onOpen, children }: QuizResultsProps) {
  const { data, error, mutate } = quizApi.useQuery('quiz/summary', { sessionId, position: 0 }, ALWAYS_RELOAD);
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  return (
    <section ref={revealTop} className="quiz-results card" aria-label="Results">
      <div role="status">
        <Markdown source={data.markdown} />
      </div>
      <ol>
        {data.answers.map(({ position, excerpt, outcome, points }) => {
          const { label, tone, Icon } = OUTCOME_STYLES[outcome];
          return (
            <li key={position}>
              <button type="button" className="ghost" onClick={() => onOpen(position)}>
                <Icon className={tone} role="img" aria-label={label} />
                <span>{excerpt}</span>
                <PointsBadge points={points} />
              </button>
            </li>
          );
        })}
      </ol>
      <div className="toolbar">
        {children}
        {data.dueCount > 0 && (
          <Link className="button" href="/quiz?mode=review">
            Review {data.dueCount} due
          </Link>
        )}
        {data.dueCount === 0 && data.hasBacklog && (
          <Link className="button" href="/quiz?mode=extra">
            Keep reviewing
          </Link>
        )}
      </div>
    </section>
  );
}
