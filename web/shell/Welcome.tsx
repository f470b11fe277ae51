import './welcome.css';
import { lazy, type ReactNode, Suspense } from 'react';
import { useDocumentTitle } from '../components/Page.tsx';

const SampleRun = lazy(() => import('../simulator/SampleRun.tsx'));

/** The first screen of the app and of the demo. A real run plays beside what the visitor can do next. */
export function Welcome({ children }: { readonly children: ReactNode }) {
  useDocumentTitle(undefined);
  return (
    <div className="page welcome">
      <header>
        <h1>Find out if your system design works</h1>
        <p>Practice for interviews with real simulations, and a judge that shows how your design fails.</p>
      </header>
      <section className="sample" aria-label="A sample simulation">
        <Suspense>
          <SampleRun />
        </Suspense>
      </section>
      <div className="stack">{children}</div>
    </div>
  );
}
