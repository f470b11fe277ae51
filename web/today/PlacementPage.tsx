/** With `session` and `question`, `/placement` asks that question. Without them, it shows the results and leads to the plan. */
import './today.css';
import { ArrowRight } from 'lucide-react';
import { Link, useLocation, useSearchParams } from 'wouter';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { QuestionCard } from '../quiz/QuestionCard.tsx';
import { todayApi } from './api.ts';
import { Panel } from './Panel.tsx';
import { PlacementOffer } from './PlacementOffer.tsx';
import { PlanPanel } from './PlanPanel.tsx';

const SKIP_LINK = <Link href="/plan">Skip to my plan</Link>;

export default function PlacementPage() {
  const [params] = useSearchParams();
  const [, navigate] = useLocation();
  const sessionId = Number(params.get('session'));
  const position = Number(params.get('question')) - 1;
  if (![sessionId, position].every((value) => Number.isInteger(value) && value >= 0))
    return <PlacementResults />;
  return (
    <Page title="Placement quiz" className="quiz-page" actions={SKIP_LINK}>
      <QuestionCard
        item={{ sessionId, position }}
        shouldFocus
        onNext={(next) =>
          navigate(next ? `/placement?session=${sessionId}&question=${next.position + 1}` : '/placement')
        }
      />
    </Page>
  );
}

function PlacementResults() {
  const [, navigate] = useLocation();
  const placementQuery = todayApi.useQuery('learn/placement', {}, ALWAYS_RELOAD);
  const planQuery = todayApi.useQuery('plan/today', {});
  if (!placementQuery.data) return <PendingPage query={placementQuery} />;
  if (!planQuery.data) return <PendingPage query={planQuery} />;

  const { results, questionCount } = placementQuery.data;
  if (questionCount > 0)
    return (
      <Page title="Placement quiz" className="today" actions={SKIP_LINK}>
        <PlacementOffer questionCount={questionCount} isPrimary />
      </Page>
    );
  return (
    <Page title="Placement quiz" className="today">
      {results.length > 0 && (
        <Panel title="Your results">
          <ul className="rows">
            {results.map(({ id, title, needsWork }) => (
              <li key={id} className="row">
                <span className="title">{title}</span>
                <span className={`badge ${needsWork ? 'warning' : 'success'}`}>
                  {needsWork ? 'Needs work' : 'Correct'}
                </span>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      {planQuery.data.plan ? (
        <p>
          <Link className="button primary" href="/plan">
            See my plan <ArrowRight />
          </Link>
        </p>
      ) : (
        <PlanPanel
          overview={planQuery.data}
          onSaved={(overview) => {
            void planQuery.mutate(overview, { revalidate: false });
            navigate('/plan');
          }}
        />
      )}
    </Page>
  );
}
