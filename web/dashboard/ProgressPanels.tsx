import { formatCountWithNoun, formatPercent } from '@quorum/util';
import { Link } from 'wouter';
import type { ProgressOverview } from '../../src/features/practice/api.ts';
import { Chart } from '../components/Chart.tsx';
import { Panel } from './Panel.tsx';

interface ProgressProps {
  readonly progress: ProgressOverview;
}

export function RecallPanel({ progress: { topics, weakest } }: ProgressProps) {
  return (
    <Panel
      title="Recall by topic"
      action={weakest.length > 0 && <Link href="/quiz?mode=weak">Practice weak spots</Link>}
    >
      <p className="hint">
        How much you would recall today, counting unseen questions as zero. Select a topic to practice.
      </p>
      <Chart
        name="topics"
        data={{ topics }}
        label="Recall by topic"
        heightPx={36 * topics.length}
        describe={({ id, name, share, note }: ProgressOverview['topics'][number]) => ({
          text: `${name}\n${formatPercent(share ?? 0, 0)} recalled, ${note}\nClick to practice`,
          href: `/quiz?topic=${id}`,
        })}
      >
        <table>
          <thead>
            <tr>
              <th>Topic</th>
              <th>Seen</th>
              <th>Recalled</th>
            </tr>
          </thead>
          <tbody>
            {topics.map(({ id, name, seen, total, share }) => (
              <tr key={id}>
                <th scope="row">
                  <Link href={`/quiz?topic=${id}`}>{name}</Link>
                </th>
                <td>
                  {seen} of {total}
                </td>
                <td>{formatPercent(share ?? 0, 0)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Chart>
    </Panel>
  );
}

const formatDaysAhead = (days: number): string => ['Now', 'Tomorrow'][days] ?? `In ${days} days`;

export function ReviewsPanel({ progress: { forecast } }: ProgressProps) {
  return (
    <Panel title="Upcoming reviews">
      <p className="hint">Reviews over your daily limit move to tomorrow.</p>
      {forecast.every((count) => count === 0) ? (
        <p className="hint">Nothing is due in the next {forecast.length} days.</p>
      ) : (
        <Chart
          name="due"
          data={{ forecast }}
          label={`Reviews due in the next ${forecast.length} days`}
          heightPx={120}
          // The chart counts days from 1.
          describe={({ day, data }: { day: number; data: number }) => ({
            text: `${formatDaysAhead(day - 1)}: ${formatCountWithNoun(data, 'review')}`,
            href: day === 1 ? '/quiz?mode=review' : undefined,
          })}
        >
          <CountTable
            headings={['When', 'Reviews']}
            rows={forecast.map((count, days) => [formatDaysAhead(days), count])}
          />
        </Chart>
      )}
    </Panel>
  );
}

const formatDay = (day: string): string =>
  new Date(day).toLocaleDateString('en-US', {
    weekday: 'short',
    month: 'short',
    day: 'numeric',
    timeZone: 'UTC',
  });

export function ActivityPanel({ progress: { days } }: ProgressProps) {
  return (
    <Panel title="Activity">
      <Chart
        name="calendar"
        data={{ days }}
        label="Answers per day"
        heightPx={175}
        describe={({
          day,
          count,
          frozen,
        }: {
          day: string;
          count: number | null;
          frozen: boolean | null;
        }) => ({
          text: `${formatDay(day)}: ${frozen ? 'streak freeze' : formatCountWithNoun(count ?? 0, 'answer')}`,
        })}
      >
        <CountTable
          headings={['Day', 'Answers']}
          rows={days.toReversed().map(({ day, count }) => [formatDay(day), count])}
        />
      </Chart>
    </Panel>
  );
}

interface CountTableProps {
  readonly headings: readonly [string, string];
  readonly rows: readonly (readonly [string, number])[];
}

export function CountTable({ headings, rows }: CountTableProps) {
  return (
    <table>
      <thead>
        <tr>
          {headings.map((heading) => (
            <th key={heading}>{heading}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([label, count]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td>{count}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
