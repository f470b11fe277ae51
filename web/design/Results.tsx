import { capitalize } from '@quorum/util';
import { CircleCheck, CircleHelp, CircleX, History, TriangleAlert, Wrench } from 'lucide-react';
import { Link } from 'wouter';
import { InlineCode } from '../components/InlineCode.tsx';
import type { CompletedDesignRun } from './useDesignRun.ts';

const STATUSES = {
  met: { Icon: CircleCheck, tone: 'success', word: 'Met' },
  missed: { Icon: CircleX, tone: 'danger', word: 'Missed' },
  undetermined: { Icon: CircleHelp, tone: 'warning', word: 'Undetermined' },
} as const;

interface ResultsProps {
  readonly run: CompletedDesignRun;
  /** The design has been edited since the run. */
  readonly isStale: boolean;
  onRunAgain(): void;
  /** Receives the design with the fix applied. */
  onApplyFix(fixedText: string): void;
}

export function Results({ run: { result, experiment }, isStale, onRunAgain, onApplyFix }: ResultsProps) {
  const { verdict, targets, clients, cost, fixes } = result;
  const isLoadTest = experiment.type === 'load-test';
  const { Icon, tone } = verdict ? STATUSES[verdict.status] : { Icon: CircleHelp, tone: 'info' };
  return (
    <>
      {isStale && (
        <div className="callout warning">
          <History />
          <p>The design has changed, so these results are out of date.</p>
          <button type="button" onClick={onRunAgain}>
            Run again
          </button>
        </div>
      )}
      <div className={`callout ${isStale ? '' : tone}`}>
        <Icon />
        <div>
          <h3>{verdict ? capitalize(verdict.label) : isLoadTest ? 'Load test' : 'No SLOs to check'}</h3>
          {result.faults.map((fault) => (
            <p key={fault}>
              <strong>Fault:</strong> <InlineCode text={fault} />
            </p>
          ))}
          <p>
            <InlineCode text={result.headline} />
          </p>
        </div>
      </div>
      {isLoadTest && <h3>At the load where the test stopped</h3>}
      <ul className="targets">
        {targets.map(({ label, status, detail }, i) => {
          const { Icon: StatusIcon, tone: statusTone, word } = STATUSES[status];
          return (
            <li key={i}>
              <span className={`badge ${statusTone}`}>
                <StatusIcon />
                {word}
              </span>
              <p>
                <strong>
                  <InlineCode text={label} />
                </strong>
                : <InlineCode text={detail} />
              </p>
            </li>
          );
        })}
      </ul>
      {result.fixSummary && (
        <section className="stack">
          <p>
            <strong>Suggested fixes.</strong> {result.fixSummary}
          </p>
          {fixes.map((fix) => (
            <div key={fix.change} className="fix">
              <div>
                <strong>
                  <InlineCode text={fix.change} />
                </strong>
                <p className="hint">
                  {fix.cost} · Trade-off: <InlineCode text={fix.tradeOff} />.
                </p>
              </div>
              <button
                type="button"
                disabled={isStale}
                aria-label={`Apply fix: ${fix.change}`}
                onClick={() => onApplyFix(fix.text)}
              >
                <Wrench />
                Apply fix
              </button>
            </div>
          ))}
          {fixes.length > 0 && (
            <p className="hint">
              Serving more requests also raises the cost of data transfer, so the total can grow by more.
            </p>
          )}
        </section>
      )}
      <table>
        <thead>
          <tr>
            {['Client', 'Throughput', 'p50', 'p99', 'Errors'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {clients.map(({ name, throughput, p50, p99, errorRate }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{throughput}</td>
              <td>{p50}</td>
              <td>{p99}</td>
              <td>{errorRate}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {result.warnings.map((warning) => (
        <div key={warning} className="callout warning">
          <TriangleAlert />
          <p>
            <InlineCode text={warning} />
          </p>
        </div>
      ))}
      <details>
        <summary>Estimated cost: {cost.total} per month</summary>
        <ul className="notes">
          {[...cost.lines, cost.note].map((line, i) => (
            <li key={i}>
              <InlineCode text={line} />
            </li>
          ))}
        </ul>
      </details>
      <p className="hint">
        {result.load} · <Link href={`/designs/${result.id}`}>Shareable link</Link>
      </p>
    </>
  );
}
