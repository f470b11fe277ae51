import './today.css';
import { formatThousands } from '@quorum/util';
import { Link, useSearchParams } from 'wouter';
import type { DayMark } from '../../src/features/leaderboard/api.ts';
import { todayApi } from '../api/today.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { Panel } from './Panel.tsx';

const PERIODS = [
  ['week', 'This week'],
  ['season', 'Season'],
  ['all', 'All time'],
] as const;

const MARKS: Readonly<Record<DayMark, string>> = {
  played: 'Played',
  wrote: 'Played and shared an answer',
  absent: 'Didn’t play',
};

function Mark({ mark, hasVisibleLabel }: { mark?: DayMark; hasVisibleLabel?: boolean }) {
  return (
    mark && (
      <span>
        <span className="day-mark" data-mark={mark} />
        <span className={hasVisibleLabel ? undefined : 'sr-only'}> {MARKS[mark]}</span>
      </span>
    )
  );
}

export default function LeaderboardPage() {
  const [params] = useSearchParams();
  const [period] = PERIODS.find(([id]) => id === params.get('period')) ?? PERIODS[0];
  const query = todayApi.useQuery(
    'leaderboard/rows',
    { period },
    { ...ALWAYS_RELOAD, keepPreviousData: true },
  );
  if (!query.data) return <PendingPage query={query} />;
  const { subtitle, accuracy, hasSeason, rules, days, rows } = query.data;
  return (
    <Page title="Leaderboard" description={subtitle} className="today">
      <nav className="link-tabs" aria-label="Period">
        {PERIODS.filter(([id]) => id !== 'season' || hasSeason).map(([id, name]) => (
          <Link key={id} href={`/leaderboard?period=${id}`} aria-current={id === period ? 'page' : undefined}>
            {name}
          </Link>
        ))}
      </nav>
      {accuracy && <p>{accuracy}</p>}
      {rows.length === 0 ? (
        (period !== 'season' || hasSeason) && (
          <p>
            No one has earned points in this period yet. <Link href="/">Answer the daily question.</Link>
          </p>
        )
      ) : (
        <div className="card">
          <table className="ranking">
            <caption className="sr-only">Leaderboard: {subtitle}</caption>
            <thead>
              <tr>
                <th scope="col">Rank</th>
                <th scope="col">Member</th>
                {days.map((day) => (
                  <th key={day} scope="col" className="day">
                    <span>{day}</span>
                  </th>
                ))}
                <th scope="col">Points</th>
              </tr>
            </thead>
            <tbody>
              {rows.map(({ rank, name, points, marks, note, isViewer }) => (
                <tr key={`${rank} ${name}`} aria-current={isViewer}>
                  <td>{rank}</td>
                  <th scope="row">
                    <bdi>{name}</bdi> {isViewer && '(you)'} <span className="hint">{note}</span>
                  </th>
                  {days.map((day, index) => (
                    <td key={day} className="day">
                      <Mark mark={marks?.[index]} />
                    </td>
                  ))}
                  <td>{formatThousands(points)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          {days.length > 0 && (
            <p className="hint day-legend">
              <Mark mark="played" hasVisibleLabel />
              <Mark mark="wrote" hasVisibleLabel />
              <Mark mark="absent" hasVisibleLabel />
            </p>
          )}
        </div>
      )}
      <Panel title="How to earn points">
        {rules.map((rule) => (
          <p key={rule}>{rule}</p>
        ))}
      </Panel>
    </Page>
  );
}
