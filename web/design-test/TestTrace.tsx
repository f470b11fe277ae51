import { lazy, Suspense, useState } from 'react';
import type { DesignTest, SubmissionDetails, TestRun } from '../../src/features/design/api.ts';
import { NOTATION_EXPLANATION } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { DesignListing } from '../judge/DesignListing.tsx';
import { Finding } from '../judge/VerdictView.tsx';

const CounterexamplePlayer = lazy(() => import('../judge/CounterexamplePlayer.tsx'));

interface TestTraceProps extends Pick<SubmissionDetails, 'diagram'> {
  readonly test: DesignTest;
  readonly run: TestRun;
  onClose(): void;
}

/** The notation and every step of a failing run. The verdict is about a translation, so its title is never shown. */
export default function TestTrace({ test, run, diagram, onClose }: TestTraceProps) {
  const { problem, followUp, prediction } = test;
  const { design, failedVerdict: verdict } = run;
  const { data, error, mutate } = designApi.useQuery('design/problem', { problem, followUp });
  const [line, setLine] = useState<number>();
  const [isPlaying, setIsPlaying] = useState(false);
  const causeLine = verdict?.counterexample.find(({ cause }) => cause)?.line;
  return (
    <Dialog
      title={verdict?.test === 'Races' ? 'The run' : 'The notation'}
      className="test-trace"
      onClose={onClose}
    >
      <div className="panes">
        {verdict && (
          <div className="verdict stack">
            {prediction && (
              <p>
                <strong>You predicted:</strong> <q>{prediction}</q>
              </p>
            )}
            <Finding
              verdict={verdict}
              text={design}
              diagram={diagram}
              hasLineNumbers
              onHighlightLine={setLine}
              onPlay={data && (() => setIsPlaying(true))}
            />
          </div>
        )}
        <div className="stack notation">
          <p className="hint">{NOTATION_EXPLANATION}</p>
          {data ? (
            <DesignListing brief={data.brief} text={design} highlightedLine={line ?? causeLine} />
          ) : (
            <LoadingOrError error={error} onRetry={() => mutate()} />
          )}
        </div>
      </div>
      {isPlaying && data && verdict && (
        <Suspense>
          <CounterexamplePlayer
            brief={data.brief}
            text={design}
            verdict={verdict}
            onClose={() => setIsPlaying(false)}
          />
        </Suspense>
      )}
    </Dialog>
  );
}
