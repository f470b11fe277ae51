/** The two views of a run: the simulator and the printed output. */

import { formatCountWithNoun } from '@quorum/util';
import { lazy, type ReactNode, Suspense, useCallback, useState } from 'react';
import type { FailingRun, TraceExcerpt } from '../../src/features/exercises/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import type { FailingRunQuery } from './useFailingRun.ts';

const RunPlayer = lazy(async () => ({ default: (await import('../simulator/RunPlayer.tsx')).RunPlayer }));

interface RunPanelProps {
  readonly query: FailingRunQuery;
}

function renderWhenLoaded({ data, error, retry }: FailingRunQuery, render: (run: FailingRun) => ReactNode) {
  if (data) return render(data);
  if (!error) return <Loading />;
  return (
    <div className="panel">
      <ErrorMessage error={error} onRetry={retry} />
    </div>
  );
}

export function SimulatorPanel({ query }: RunPanelProps) {
  return renderWhenLoaded(query, ({ playback, failedAtUs }) =>
    playback ? (
      <Suspense fallback={<Loading />}>
        <RunPlayer key={query.key} isCompact playback={playback} initialTimeUs={failedAtUs} />
      </Suspense>
    ) : (
      <p className="empty">This run is too large to draw. The Output tab lists its last events.</p>
    ),
  );
}

export function OutputPanel({ query }: RunPanelProps) {
  return renderWhenLoaded(query, (run) => <Trace key={query.key} run={run} />);
}

export function Trace({
  run: { trace, omittedPrintCount, omittedEventCount },
}: {
  readonly run: TraceExcerpt;
}) {
  const hasPrints = trace.some(({ kind }) => kind === 'print');
  const [showsEvents, setShowsEvents] = useState(!hasPrints);
  const lines = trace.filter(({ kind }) => showsEvents || kind === 'print' || kind === 'failure');
  const omittedCount = omittedPrintCount + (showsEvents ? omittedEventCount : 0);
  const scrollToEnd = useCallback(
    (list: HTMLElement | null) => list?.scrollTo({ top: list.scrollHeight }),
    [],
  );
  return (
    <div className="output">
      <div className="toolbar">
        <label className="toolbar">
          <input
            type="checkbox"
            checked={showsEvents}
            onChange={({ target }) => setShowsEvents(target.checked)}
          />
          Include messages, timers, and faults
        </label>
        {!hasPrints && (
          <span className="hint">
            Your code printed nothing. Lines from <code>console.log</code> or <code>System.out</code> appear
            here.
          </span>
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <ol key={String(showsEvents)} ref={scrollToEnd} tabIndex={0} aria-label="Output of the run">
        {omittedCount > 0 && <li>{formatCountWithNoun(omittedCount, 'earlier line')} not shown</li>}
        {lines.map(({ at, kind, node, text }, i) => (
          <li key={i} data-kind={kind}>
            <span>{(at / 1000).toFixed(1)} ms</span>
            <span>{node}</span>
            <span>{text}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}
