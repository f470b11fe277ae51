import { Link } from 'wouter';
import { getWorkspacePath } from '../../src/features/design/browser.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { designApi } from '../design/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { OwnProblemBadge } from '../problems/Badges.tsx';
import { getEditorPath } from './paths.ts';

export function OwnProblemList() {
  const { data, error, mutate } = designApi.useQuery('design/own-problems', {}, ALWAYS_RELOAD);
  if (error && !data) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!data?.problems.length) return null;
  return (
    <section className="own-problems stack">
      <h2>Your problems</h2>
      <ol>
        {data.problems.map(({ id, title, state }) => (
          <li key={id}>
            <Link
              href={state === 'invalid' ? getEditorPath(id) : getWorkspacePath({ problem: id, followUp: 0 })}
              className="card"
            >
              <strong>{title}</strong>
              <OwnProblemBadge state={state} />
            </Link>
          </li>
        ))}
      </ol>
    </section>
  );
}
