import { formatCountWithNoun } from '@quorum/util';
import { Code, GraduationCap, ListChecks, Mic } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import type { RecentScore } from '../../src/features/plan/api.ts';
import type { ProgressApi } from '../../src/features/practice/api.ts';
import { Chart } from '../components/Chart.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { dashboardApi } from './api.ts';
import { Panel } from './Panel.tsx';
import { CountTable } from './ProgressPanels.tsx';

const SCORE_ICONS = { quiz: ListChecks, interview: Mic, exercise: Code, exam: GraduationCap };

export function ScoresPanel({ scores }: { readonly scores: readonly RecentScore[] }) {
  return (
    <Panel title="Recent results">
      <ul className="rows">
        {scores.map(({ kind, title, result, passed, at, path }) => {
          const Icon = SCORE_ICONS[kind];
          return (
            <li key={`${path} ${at}`}>
              <Link className="row" href={path}>
                <Icon />
                <span className="title">{title}</span>
                <span className={`badge ${passed === undefined ? '' : passed ? 'success' : 'danger'}`}>
                  {result}
                </span>
                <span className="hint">
                  {new Date(at).toLocaleDateString('en-US', { month: 'short', day: 'numeric' })}
                </span>
              </Link>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

type Leaderboard = ProgressApi['leaderboard/rows'];
type Period = Leaderboard['input']['period'];

const PERIOD_NAMES: Record<Period, string> = {
  day: 'Today',
  week: 'This week',
  season: 'This season',
  all: 'All time',
};

/** Renders nothing until someone else has earned points, because a ranking of one says nothing. */
export function LeaderboardPanel() {
  const { data } = dashboardApi.useQuery('leaderboard/rows', { period: 'all' });
  return data?.rows.some(({ isViewer }) => !isViewer) ? <Ranking /> : null;
}

function Ranking() {
  const [period, setPeriod] = useState<Period>('week');
  const { data, error, mutate } = dashboardApi.useQuery(
    'leaderboard/rows',
    { period },
    { keepPreviousData: true },
  );
  const periodMenu = (
    <select aria-label="Period" value={period} onChange={({ target }) => setPeriod(target.value as Period)}>
      {Object.entries(PERIOD_NAMES).map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  );
  return (
    <Panel title="Leaderboard" action={periodMenu}>
      {error && <ErrorMessage error={error} onRetry={() => mutate()} />}
      {data && (
        <p className="hint">
          {data.rows.length > 0 ? data.subtitle : 'No one has earned points in this period yet.'}
        </p>
      )}
      {data && data.rows.length > 0 && (
        <Chart
          name="ranking"
          // The panel is too narrow for the notes, so they move to the tooltip.
          data={{ rows: data.rows.map(({ note, ...row }) => ({ ...row, streak: note })) }}
          label="Points by member"
          heightPx={33 * data.rows.length}
          describe={({ name, points, streak }: { name: string; points: number; streak?: string }) => ({
            text: `${name}\n${formatCountWithNoun(points, 'point')}${streak ? `, ${streak}` : ''}`,
          })}
        >
          <CountTable
            headings={['Member', 'Points']}
            rows={data.rows.map(({ rank, name, points, note, isViewer }) => [
              `${rank}. ${name}${isViewer ? ' (you)' : ''}${note ? `, ${note}` : ''}`,
              points,
            ])}
          />
        </Chart>
      )}
    </Panel>
  );
}
