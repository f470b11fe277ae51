import './today.css';
import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { PlanDay, PlanOverview } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { Panel } from './Panel.tsx';
import { ChangePlanButton, PlanPanel, TradeOffer } from './PlanPanel.tsx';
import { TaskList } from './TaskList.tsx';

export default function PlanPage() {
  const overviewQuery = todayApi.useQuery('plan/today', {});
  const planQuery = todayApi.useQuery('plan/all', {}, ALWAYS_RELOAD);
  const listQuery = todayApi.useQuery('plan/list', {}, ALWAYS_RELOAD);
  if (!overviewQuery.data) return <PendingPage query={overviewQuery} />;
  if (!planQuery.data) return <PendingPage query={planQuery} />;
  if (!listQuery.data) return <PendingPage query={listQuery} />;

  const overview = overviewQuery.data;
  const { weeks, footnote } = planQuery.data;
  const { skipped } = listQuery.data;
  const reload = () => Promise.all([overviewQuery.mutate(), planQuery.mutate(), listQuery.mutate()]);
  const showSaved = (saved: PlanOverview) => {
    void overviewQuery.mutate(saved, { revalidate: false });
    void planQuery.mutate();
    void listQuery.mutate();
  };
  return (
    <Page
      title="Your study plan"
      description={overview.plan?.description}
      actions={overview.plan && <ChangePlanButton overview={overview} onSaved={showSaved} />}
      className="today"
    >
      {!overview.plan && <PlanPanel overview={overview} onSaved={showSaved} />}
      {overview.plan?.welcome && <p className="callout info">{overview.plan.welcome}</p>}
      {overview.plan?.tradeOffer && <TradeOffer text={overview.plan.tradeOffer} onTraded={reload} />}
      {overview.plan?.note && <p className="callout info">{overview.plan.note}</p>}
      {overview.plan && !overview.plan.welcome && (
        <p className="hint">
          Unfinished tasks move to later days. If they no longer fit your hours, the plan drops the least
          important ones. Every lesson stays available in Learn.
        </p>
      )}
      {weeks.map((days, i) => (
        <Week key={i} title={`Week ${i + 1} of ${weeks.length}`} days={days} onChanged={reload} />
      ))}
      {footnote && <p className="hint">{footnote}</p>}
      {overview.reminder && <p className="hint">{overview.reminder}</p>}
      {skipped.length > 0 && (
        <Panel title="Skipped">
          <TaskList skipped={skipped} onChanged={reload} />
        </Panel>
      )}
    </Page>
  );
}

interface WeekProps {
  readonly title: string;
  readonly days: readonly PlanDay[];
  onChanged(): Promise<unknown>;
}

function Week({ title, days, onChanged }: WeekProps) {
  const doneCount = sumBy(days, ({ completed }) => completed.length);
  const taskCount = doneCount + sumBy(days, ({ open }) => open.length);
  return (
    <Panel
      title={title}
      action={
        taskCount > 0 && (
          <span className="badge">
            {doneCount} of {formatCountWithNoun(taskCount, 'task')} done
          </span>
        )
      }
    >
      <ol className="plan-days">
        {days.map(({ label, isToday, completed, open }) => (
          <li key={label} aria-current={isToday ? 'date' : undefined}>
            <h3>{isToday ? 'Today' : label}</h3>
            {completed.length + open.length > 0 ? (
              <TaskList completed={completed} open={open} isCurrent={isToday} onChanged={onChanged} />
            ) : (
              <p className="hint">No tasks</p>
            )}
          </li>
        ))}
      </ol>
    </Panel>
  );
}
