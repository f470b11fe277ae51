import './dashboard.css';
import { formatCountWithNoun, formatThousands } from '@quorum/util';
import { CircleCheck, Flame, type LucideIcon, Repeat, Trophy } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { ProgressOverview } from '../../src/features/practice/api.ts';
import { Page, PendingPage } from '../components/Page.tsx';
import { PracticeOffers } from '../components/PracticeOffers.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useSession } from '../lib/session.ts';
import { dashboardApi } from './api.ts';
import { BugsPanel } from './BugsPanel.tsx';
import { PlacementOffer } from './PlacementOffer.tsx';
import { PlanPanel } from './PlanPanel.tsx';
import { ActivityPanel, RecallPanel, ReviewsPanel } from './ProgressPanels.tsx';
import { ReadinessPanel } from './ReadinessPanel.tsx';
import { ResumeLinks } from './ResumeLinks.tsx';
import { LeaderboardPanel, ScoresPanel } from './ScorePanels.tsx';
import { SolvedPanel } from './SolvedPanel.tsx';

export default function DashboardPage() {
  const { me } = useSession();
  const progressQuery = dashboardApi.useQuery('progress/overview', {}, ALWAYS_RELOAD);
  const planQuery = dashboardApi.useQuery('plan/today', {});
  const activityQuery = dashboardApi.useQuery('plan/activity', {});
  const placementQuery = dashboardApi.useQuery('learn/placement', {}, ALWAYS_RELOAD);
  if (!progressQuery.data) return <PendingPage query={progressQuery} />;
  if (!planQuery.data) return <PendingPage query={planQuery} />;
  if (!activityQuery.data) return <PendingPage query={activityQuery} />;
  if (!placementQuery.data) return <PendingPage query={placementQuery} />;

  const progress = progressQuery.data;
  const { scores } = activityQuery.data;
  const planPanel = (
    <PlanPanel
      overview={planQuery.data}
      onSaved={(overview) => {
        void planQuery.mutate(overview, { revalidate: false });
        // A goal changes the level for readiness, and the daily limit and so the number of reviews that are due.
        void progressQuery.mutate();
      }}
    />
  );
  const { isRecommended, questionCount } = placementQuery.data;
  const placementOffer = isRecommended && <PlacementOffer questionCount={questionCount} />;
  const readinessPanel = <ReadinessPanel readiness={progress.readiness} />;
  const bugsPanel = progress.bugs.rows.length > 0 && <BugsPanel {...progress.bugs} />;
  const scoresPanel = scores.length > 0 && <ScoresPanel scores={scores} />;
  const offers = <PracticeOffers nextDesign={progress.solved.nextDesign} />;
  const hasSolves = progress.solved.solves.length > 0;

  // A newcomer's figures would all be zero.
  if (!hasSolves && progress.seen === 0 && progress.days.every(({ count }) => count === 0))
    return (
      <Page
        title={`Welcome, ${me.name}`}
        description="Practice for your system design interview with a judge that accepts your design or shows you exactly how it fails."
        className="dashboard"
      >
        <ResumeLinks />
        {offers}
        {planPanel}
        {placementOffer}
        {progress.readiness.areas.some(({ share }) => share > 0) && readinessPanel}
        {bugsPanel}
        {scoresPanel}
      </Page>
    );

  return (
    <Page title={`Welcome back, ${me.name}`} className="dashboard">
      <ResumeLinks />
      {offers}
      <Stats progress={progress} />
      <div className="columns">
        <div>
          {planQuery.data.plan && planPanel}
          {hasSolves && <SolvedPanel {...progress.solved} />}
          {!planQuery.data.plan && planPanel}
          {placementOffer}
          {readinessPanel}
          {bugsPanel}
          {progress.seen > 0 && <RecallPanel progress={progress} />}
          {scoresPanel}
        </div>
        <div>
          <ReviewsPanel progress={progress} />
          <ActivityPanel progress={progress} />
          <LeaderboardPanel />
        </div>
      </div>
    </Page>
  );
}

function Stats({ progress }: { readonly progress: ProgressOverview }) {
  const { solved, due, streak, points, days } = progress;
  const streakNote = !days.at(-1)?.count
    ? 'Practice today'
    : streak.freezes > 0
      ? `${formatCountWithNoun(streak.freezes, 'streak freeze')} left`
      : 'Done for today';
  return (
    <dl className="stats">
      <Stat Icon={CircleCheck} label="Solved" value={String(solved.solves.length)}>
        <Link href="/problems">Problems</Link>, <Link href="/puzzles">puzzles</Link> and more
      </Stat>
      <Stat Icon={Repeat} label="Reviews due" value={String(due)}>
        {due > 0 ? (
          <Link href="/quiz?mode=review">Start reviewing</Link>
        ) : (
          <Link href="/quiz">Try new questions</Link>
        )}
      </Stat>
      <Stat Icon={Flame} label="Streak" value={formatCountWithNoun(streak.length, 'day')}>
        {streakNote}
      </Stat>
      <Stat Icon={Trophy} label="Points this week" value={formatThousands(points.week)}>
        {formatThousands(points.all)} in total
      </Stat>
    </dl>
  );
}

interface DashboardStatProps {
  readonly Icon: LucideIcon;
  readonly label: string;
  readonly value: string;
  readonly children: ReactNode;
}

function Stat({ Icon, label, value, children }: DashboardStatProps) {
  return (
    <div className="card">
      <dt>
        <Icon /> {label}
      </dt>
      <dd className="value">{value}</dd>
      <dd className="hint">{children}</dd>
    </div>
  );
}
