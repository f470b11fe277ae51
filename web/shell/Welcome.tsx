import './welcome.css';
import { lazy, type ReactNode, Suspense } from 'react';
import { Loading, useDocumentTitle } from '../components/Page.tsx';

const SampleRun = lazy(() => import('../simulator/SampleRun.tsx'));

/**
 * The first screen of the app. A real run plays beside the ways in.
 * It has at most ten controls, including those of the navigation bar, so a new one must replace another.
 */
export function Welcome({ children }: { readonly children: ReactNode }) {
  useDocumentTitle(undefined);
  return (
    <div className="page welcome">
      <header>
        <h1>Prepare for Amazon’s Senior SDE interview</h1>
        <p>
          Study system design and the Leadership Principles, alone or in Discord or Slack, with daily
          questions, simulations and mock interviews.
        </p>
      </header>
      <div className="stack">{children}</div>
      <section className="sample" aria-label="A sample simulation">
        <Suspense fallback={<Loading />}>
          <SampleRun />
        </Suspense>
      </section>
    </div>
  );
}
