import './pages.css';
import { formatPuzzleScore, PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import { Play } from 'lucide-react';
import { Link } from 'wouter';
import { DIFFICULTIES } from '../components/DifficultyBadge.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useHasServer } from '../lib/session.ts';
import { puzzlesApi } from './api.ts';

export default function PuzzleListPage() {
  const hasServer = useHasServer();
  const query = puzzlesApi.useQuery('design/puzzles', {}, ALWAYS_RELOAD);
  if (!query.data) return <PendingPage query={query} />;
  const { puzzles, nextId } = query.data;
  const next = puzzles.find(({ id }) => id === nextId);
  return (
    <Page
      title="Design review puzzles"
      className="puzzle-list"
      description={`Spot the bug in a short design, make it happen, and fix it. ${hasServer ? 'Your first attempt counts.' : 'The demo keeps no score.'}`}
      actions={
        next && (
          <Link className="button primary" href={`/puzzles/${next.id}`}>
            <Play /> {next.status === 'started' ? 'Resume' : 'Play'}: {next.title}
          </Link>
        )
      }
    >
      {PUZZLE_LEVELS.map((level) => {
        const listed = puzzles.filter((one) => one.level === level);
        return (
          <section key={level} className="stack">
            <h2>
              {DIFFICULTIES[level].label}{' '}
              <span className="hint">
                {listed.filter(({ status }) => status === 'finished').length} of {listed.length} played
              </span>
            </h2>
            <ul className="card-grid">
              {listed.map(({ id, title, story, path, status, score }) => (
                <li key={id} className="card">
                  <Link href={path}>{title}</Link>{' '}
                  {status === 'started' && <span className="badge info">Started</span>}
                  {status === 'finished' && <span className="badge success">Played</span>}
                  <p className="hint">
                    <InlineCode text={score ? formatPuzzleScore(score) : story} />
                  </p>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
    </Page>
  );
}
