import './today.css';
import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { PlanDay, PlanOverview } from '../../src/features/plan/api.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { todayApi } from './api.ts';
import { Panel } from './Panel.tsx';
import { PlacementOffer } from './PlacementOffer.tsx';
import { ChangePlanButton, PlanPanel, TaskList } from './PlanPanel.tsx';

export default function PlanPage() {
  const overviewQuery = todayApi.useQuery('plan/today', {});
  const planQuery = todayApi.useQuery('plan/all', {}, ALWAYS_RELOAD);
  const placement = todayApi.useQuery('learn/placement', {}, ALWAYS_RELOAD).data;
  if (!overviewQuery.data) return <PendingPage query={overviewQuery} />;
  if (!planQuery.data) return <PendingPage query={planQuery} />;

  const overview = overviewQuery.data;
  const { weeks, footnote } = planQuery.data;
  const showSaved = (saved: PlanOverview) => {
    void overviewQuery.mutate(saved, { revalidate: false });
    void planQuery.mutate();
  };
  return (
    <Page
      title="Your study plan"
      description={overview.plan?.description}
      actions={overview.plan && <ChangePlanButton overview={overview} onSaved={showSaved} />}
      className="today"
    >
      {!overview.plan && <PlanPanel overview={overview} onSaved={showSaved} />}
      {placement?.isRecommended && <PlacementOffer questionCount={placement.questionCount} />}
      {overview.plan?.note && <p className="callout info">{overview.plan.note}</p>}
      {weeks.map((days, i) => (
        <Week key={i} title={`Week ${i + 1} of ${weeks.length}`} days={days} />
      ))}
      {footnote && <p className="hint">{footnote}</p>}
      {overview.reminder && <p className="hint">{overview.reminder}</p>}
    </Page>
  );
}

function Week({ title, days }: { readonly title: string; readonly days: readonly PlanDay[] }) {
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
              <TaskList completed={completed} open={open} isToday={isToday} />
            ) : (
              <p className="hint">No tasks</p>
            )}
          </li>
        ))}
      </ol>
    </Panel>
  );
}
