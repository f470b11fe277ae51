import './landing.css';
import { Link } from 'wouter';
import { isSolved } from '../../src/features/design/browser.ts';
import { useDocumentTitle } from '../components/Page.tsx';
import { PracticeOffers } from '../components/PracticeOffers.tsx';
import { designApi } from '../design/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { FullAppInstructions } from './FullAppPage.tsx';

export default function LandingPage() {
  useDocumentTitle(undefined);
  const problems = designApi.useQuery('design/problems', {}, ALWAYS_RELOAD).data?.problems ?? [];
  const knowsNotation = problems.some(({ isTutorial, status }) => !isTutorial && isSolved(status));
  const nextDesign = problems.find(
    ({ isTutorial, status }) => !isSolved(status) && !(isTutorial && knowsNotation),
  );
  return (
    <div className="page landing">
      <header>
        <h1>Find out if your system design works</h1>
        <p>
          Practice for interviews with a judge that accepts your design or shows you exactly how it fails.
        </p>
      </header>
      <PracticeOffers nextDesign={nextDesign} />
      <p>
        You can also <Link href="/problems">browse all the problems</Link>,{' '}
        <Link href="/learn">start the course</Link> or <Link href="/simulate">run a simulation</Link>.
      </p>
      <section className="card prose">
        <h2>Get the full app</h2>
        <FullAppInstructions />
      </section>
    </div>
  );
}
