import './landing.css';
import { BookOpen, PencilRuler, Play, Puzzle } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { Link } from 'wouter';
import { Loading, useDocumentTitle } from '../components/Page.tsx';
import { FullAppInstructions } from './FullAppPage.tsx';

const EmbeddedSimulation = lazy(async () => ({
  default: (await import('../simulator/EmbeddedSimulation.tsx')).EmbeddedSimulation,
}));

const FEATURED_RUN = { scenario: 'raft', preset: 'leader-crash' };

export default function LandingPage() {
  useDocumentTitle(undefined);
  return (
    <div className="page landing">
      <header>
        <h1>Learn distributed systems by breaking them</h1>
        <p>
          Quorum prepares you for distributed systems and system design interviews. Its diagrams come from
          real protocols running in a simulator, so you can crash a node or cut a link and see what happens.
          Its judge accepts your design or shows you how it fails.
        </p>
        <div className="toolbar">
          <Link className="button primary" href="/problems">
            <PencilRuler /> Solve a design problem
          </Link>
          <Link className="button" href="/puzzles">
            <Puzzle /> Play a puzzle
          </Link>
          <Link className="button" href="/learn">
            <BookOpen /> Start the course
          </Link>
          <Link className="button" href="/simulate">
            <Play /> Browse the simulations
          </Link>
        </div>
      </header>
      <Suspense fallback={<Loading />}>
        <EmbeddedSimulation config={FEATURED_RUN} />
      </Suspense>
      <section className="card prose">
        <h2>Get the full app</h2>
        <FullAppInstructions />
      </section>
    </div>
  );
}
