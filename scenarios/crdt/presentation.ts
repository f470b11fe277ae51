import type { SimulationRun } from '@quorum/sim';
import { getEventsOfKind, getFaultEvents } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { getDisplayedCrdtValue } from './event-data.ts';
import type { CrdtMetrics } from './metrics.ts';
import type { CrdtParams } from './params.ts';
import { LOCAL_UPDATE_LABEL, MERGED_STATE_LABEL } from './protocol.ts';

/** Summarizes the run in one sentence of at most 72 characters. */
export function formatCrdtHeadline(run: SimulationRun<CrdtParams, CrdtMetrics>): string {
  const {
    updates,
    converged_ms,
    overwritten = 0,
    add_wins = 0,
    excess = 0,
    lowest = 0,
    lost = 0,
  } = run.metrics;
  const violation = run.verdicts.find((v) => !v.holds && v.isGuaranteed);
  const valueByNode = getFinalValues(run);
  // A replica that has missed a decrement also counts too high, with nothing wrong in its merge.
  if (excess > 0 && (run.params.type !== 'pn-counter' || run.runConfig.mutant)) {
    const highest = Math.max(...[...valueByNode.values()].map(Number));
    return `A non-idempotent merge counts ${highest} instead of ${highest - excess}`;
  }
  if (violation)
    return violation.property === 'convergence'
      ? 'The replicas never converge'
      : `Check failed: ${violation.property}`;
  if (converged_ms === undefined) return 'The replicas have not converged yet';
  const value = [...valueByNode.values()][0] ?? '';
  if (getFaultEvents(run, 'restart').some((event) => event.wipe))
    return lost > 0
      ? `A disk failure loses ${formatCountWithNoun(lost, 'update')}, but none is double-counted`
      : `The replicas converge to ${value} despite a disk failure`;
  switch (run.params.type) {
    case 'lww-register':
      return overwritten > 0
        ? `Last write wins converges but discards ${overwritten} of ${formatCountWithNoun(updates, 'write')}`
        : `The replicas converge to ${value} with no conflicts`;
    case 'or-set':
      return add_wins > 0
        ? `Add wins: ${formatCountWithNoun(add_wins, 'add')} survive${add_wins === 1 ? 's' : ''} a concurrent remove`
        : `All replicas converge to ${value}`;
    case 'pn-counter':
      return lowest < 0
        ? `Local checks pass, but the merged counter is oversold by ${-lowest}`
        : `The counter converges to ${value} and never goes negative`;
    default:
      return `All replicas converge to ${value} without coordination`;
  }
}

/** Returns the last value that each replica showed. */
function getFinalValues(run: SimulationRun<CrdtParams>): Map<string, string> {
  const valueByNode = new Map<string, string>();
  for (const event of run.events)
    if (event.kind === 'state' && (event.state === LOCAL_UPDATE_LABEL || event.state === MERGED_STATE_LABEL))
      valueByNode.set(event.node, getDisplayedCrdtValue(event));
  return valueByNode;
}

export const listCrdtHeadlineChecks = (run: SimulationRun<CrdtParams, CrdtMetrics>): string[] | undefined =>
  (run.metrics.excess ?? 0) > 0 ? ['correct merged value'] : undefined;

/** Finds the interval to highlight: an add that survives until the replicas converge, or the time to converge. */
export function findCrdtHighlightSpan(run: SimulationRun<CrdtParams, CrdtMetrics>) {
  // The headline of an oversold counter is about the failed check and not about convergence.
  if (run.params.type === 'pn-counter' && (run.metrics.lowest ?? 0) < 0) return undefined;
  const convergence = findCrdtConvergenceSpan(run);
  const survivors = run.evidence && 'ops' in run.evidence && run.evidence.isExpected ? run.evidence.ops : [];
  const add = getEventsOfKind(run, 'invoke').find(({ op }) => survivors.includes(op));
  if (!add || !convergence) return convergence;
  return {
    from: add.at,
    to: convergence.to,
    label: `${add.process}’s “add ${add.value}” survives the remove`,
  };
}

/** Finds the interval from the last update or partition heal until all replicas were equal. */
function findCrdtConvergenceSpan(run: SimulationRun<CrdtParams, CrdtMetrics>) {
  const since = findLastUpdateOrHealTime(run);
  const convergedMs = run.metrics.converged_ms;
  if (convergedMs === undefined || since === undefined) return undefined;
  return { from: since, to: since + convergedMs * 1000, label: `${Math.round(convergedMs)} ms to converge` };
}

function findLastUpdateOrHealTime(run: SimulationRun<CrdtParams>): number | undefined {
  let at: number | undefined;
  for (const event of run.events)
    if (
      (event.kind === 'state' && event.state === LOCAL_UPDATE_LABEL) ||
      (event.kind === 'fault' && event.fault === 'heal')
    )
      at = event.at;
  return at;
}

/** Crops the timeline shortly after convergence, because replicas only repeat themselves afterward. */
export function getCrdtTimelineCrop(run: SimulationRun<CrdtParams, CrdtMetrics>) {
  const convergence = findCrdtConvergenceSpan(run);
  return convergence && { from: 0, to: Math.min(run.durationUs, convergence.to + 150_000) };
}
