import { Link, useLocation } from 'wouter';
import type { WeakSpot, WeakSpots } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { RequestButton } from '../components/RequestButton.tsx';

const PATHS = {
  mistake: '/weak-spots',
  topics: '/quiz?mode=weak',
  questions: '/quiz?mode=weak',
  bugs: '/puzzles/next',
  stories: '/stories',
};

const LABELS: Partial<Record<WeakSpot['kind'], string>> = { mistake: 'Fix it', stories: 'Write one' };

/** Lists the weak spots that matter most, each with the way to work on it. */
export const Priorities = ({ priorities }: Pick<WeakSpots, 'priorities'>) => (
  <ol className="priorities">
    {priorities.map(({ kind, problemId = '', path, title, text }) => (
      <li key={title}>
        <h3>{title}</h3>
        {kind === 'problem' ? (
          <PracticeButton problemId={problemId} title={title} />
        ) : (
          kind !== 'advice' && (
            <Link className="button" href={path ?? PATHS[kind]}>
              {LABELS[kind] ?? 'Practice'}
            </Link>
          )
        )}
        <p>{text}</p>
      </li>
    ))}
  </ol>
);

/** Starts a quiz of the questions whose points are still missed in a problem. */
export function PracticeButton({ problemId, title }: { readonly problemId: string; readonly title: string }) {
  const [, navigate] = useLocation();
  async function practice() {
    const { sessionId } = await todayApi.call('progress/practice', { problem: problemId });
    navigate(`/quiz?session=${sessionId}&question=1`);
  }
  return (
    <RequestButton aria-label={`Practice ${title}`} onPress={practice}>
      Practice
    </RequestButton>
  );
}
