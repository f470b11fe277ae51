import './today.css';
import { ChevronRight } from 'lucide-react';
import { Link, useParams } from 'wouter';
import type { UnitCard } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { NextTaskCard } from '../components/NextTask.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { Panel } from './Panel.tsx';
import { Mark } from './UnitGrid.tsx';

/** A unit's card, which is the one that chat shows. */
export default function UnitPage() {
  const { unit: unitId } = useParams();
  const query = todayApi.useQuery('plan/card', { unitId }, ALWAYS_RELOAD);
  if (!query.data) return <PendingPage query={query} />;
  const { number, title, seasonNote, next, marks, extras } = query.data;
  return (
    <Page
      title={`Unit ${number}: ${title}`}
      description={seasonNote}
      actions={<Link href="/">All units</Link>}
      className="today"
    >
      {next && <NextTaskCard heading="Next" task={next} />}
      <Panel title="Your marks">
        <ul className="rows">
          {marks.map((mark) => (
            <li key={mark.kind}>
              <MarkRow {...mark} />
            </li>
          ))}
        </ul>
      </Panel>
      {extras.length > 0 && (
        <Panel title="More in this unit">
          <ul className="rows">
            {extras.map(({ label, path, isDone }) => (
              <li key={path}>
                <Link className="row" href={path}>
                  <span className="title">{label}</span>
                  {isDone && <span className="badge success">Done</span>}
                  <ChevronRight />
                </Link>
              </li>
            ))}
          </ul>
        </Panel>
      )}
    </Page>
  );
}

function MarkRow({ label, share, detail, path }: UnitCard['marks'][number]) {
  const content = (
    <>
      <Mark share={share} />
      <div className="title">
        <strong>{label}</strong>
        <p className="hint">{detail}</p>
      </div>
    </>
  );
  return path ? (
    <Link className="row" href={path}>
      {content} <ChevronRight />
    </Link>
  ) : (
    <div className="row">{content}</div>
  );
}
