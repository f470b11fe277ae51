import type { SimulationRun } from '@quorum/sim';
import {
  countReachableNodes,
  describeOutage,
  describeRemainingNodes,
  getCompletedOperations,
  getFaultEvents,
  listNodesWithRole,
} from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import type { CapMetrics } from './metrics.ts';
import type { CapParams } from './params.ts';

type CapRun = SimulationRun<CapParams, CapMetrics>;

export function listCapHeadlineChecks({ params, metrics }: CapRun): string[] | undefined {
  if (params.mode === 'cp') return undefined;
  if ((metrics.siblings ?? 0) > 1) return [];
  return (metrics.lost_writes ?? 0) > 0 ? ['no lost writes'] : undefined;
}

/** Finds the interval to highlight: a quorum write, a conflict, or the time to converge. */
export function findCapHighlightSpan(run: CapRun) {
  if (run.verdicts.some(({ holds, isGuaranteed }) => isGuaranteed && !holds)) return undefined;
  if (run.params.mode === 'cp') return findTypicalWriteSpan(run);
  return findSiblingSpan(run) ?? findLostWriteSpan(run) ?? findConvergenceSpan(run);
}

/** Finds the write whose latency is closest to the mean, unless the run is about a partition. */
function findTypicalWriteSpan(run: CapRun) {
  if (getFaultEvents(run, 'partition', 'cut').length > 0) return undefined;
  const meanUs = (run.metrics.put_ms ?? 0) * 1000;
  return getCompletedOperations(run)
    .filter(({ call, end }) => call.f === 'put' && end.outcome === 'ok')
    .map(({ call, end }) => ({
      from: call.at,
      to: end.at,
      label: `${call.process}’s write takes two round trips`,
    }))
    .sort((a, b) => Math.abs(a.to - a.from - meanUs) - Math.abs(b.to - b.from - meanUs))[0];
}

/** Finds the interval from the end of the partition until a replica first stores siblings. */
function findSiblingSpan(run: CapRun) {
  const healed = getFaultEvents(run, 'heal')[0];
  if (!healed) return undefined;
  for (const event of run.events) {
    const snapshot = event.at > healed.at ? matchEvent(event, 'hold data') : undefined;
    const conflict = snapshot?.data.split(' ').find((entry) => entry.includes('|'));
    if (!conflict) continue;
    const [key, values = ''] = conflict.split('=');
    const siblings = values.split('|').map((value) => `${key}=${value}`);
    return { from: healed.at, to: event.at, label: `${siblings.join(' and ')} become siblings` };
  }
  return undefined;
}

/** Finds the interval from the acknowledgment of a lost write until the last replica discards it. */
function findLostWriteSpan(run: CapRun) {
  const lostOps = run.evidence && 'ops' in run.evidence ? run.evidence.ops : [];
  const write = getCompletedOperations(run).findLast(({ call }) => lostOps.includes(call.op));
  if (!write) return undefined;
  const drop = findEvents(run, 'discard version').findLast(
    ({ lost }) => lost === `${write.call.key}=${write.call.value}`,
  );
  return drop && { from: write.end.at, to: drop.at, label: `${drop.lost} is overwritten by ${drop.kept}` };
}

function findConvergenceSpan(run: CapRun) {
  const healed = getFaultEvents(run, 'heal')[0];
  const convergedMs = run.metrics.converged_ms;
  if (!healed || convergedMs === undefined) return undefined;
  return {
    from: healed.at,
    to: healed.at + convergedMs * 1000,
    label: `${Math.round(convergedMs)} ms to converge`,
  };
}

/** Counts the replicas on the largest side at `atUs`, or else when the run ends. */
function measureLargestSide(run: SimulationRun<CapParams>, atUs?: number) {
  const replicas = listNodesWithRole(run, 'quorum', 'eventual');
  const count = countReachableNodes(run, replicas, replicas, atUs);
  return { replicas, count, hasMajority: 2 * count > replicas.length };
}

export function explainCapFaults(run: SimulationRun<CapParams>): string | undefined {
  const { replicas, count, hasMajority } = measureLargestSide(run);
  const period = describeOutage(run, (atUs) => measureLargestSide(run, atUs).hasMajority);
  const outage = period && `No side has a majority ${period}, so requests fail in the meantime.`;
  if (count === replicas.length && run.params.mode === 'cp') return outage;
  if (count === replicas.length || count === 0) return undefined;
  const remaining = describeRemainingNodes(run, replicas, count, 'replicas');
  if (run.params.mode === 'ap')
    return `${remaining}. AP needs no majority, so every running replica still answers, even if its data is stale.`;
  if (hasMajority && outage) return `${outage} ${remaining}, which is a majority again.`;
  return hasMajority
    ? `${remaining}. That is still a majority, so they keep serving, while requests to any other replica fail.`
    : `${remaining}. That is not a majority, so CP refuses every request rather than risk a stale answer.`;
}

export function formatCapHeadline(run: CapRun): string {
  const { mode } = run.params;
  const { ops_failed, ops_unknown, lost_writes = 0, siblings = 0, stale_reads, put_ms = 0 } = run.metrics;
  const violation = run.verdicts.find((v) => !v.holds && v.isGuaranteed);
  if (violation)
    return violation.property === 'linearizable'
      ? 'Linearizability violated: a client reads a stale value'
      : `Check failed: ${violation.property}`;
  const { replicas, count, hasMajority } = measureLargestSide(run);
  if (count === 0) return 'Every replica is down, so no request is served';
  const wasPartitioned = getFaultEvents(run, 'partition', 'cut').length > 0;
  if (mode === 'cp') {
    const refused = ops_failed + ops_unknown;
    if (!hasMajority)
      return `CP stops serving, because ${wasPartitioned ? 'no side has a majority' : 'no majority is up'}`;
    if (wasPartitioned && refused > 0)
      return `CP under a partition: linearizable, ${formatCountWithNoun(refused, 'request')} rejected`;
    if (wasPartitioned) return 'CP under a partition: linearizable, no requests rejected';
    if (count < replicas.length) return `CP keeps serving with ${count} of ${replicas.length} replicas up`;
    if (run.metrics.put_ms === undefined) return 'No write completes before the run ends';
    return `Even without a partition, quorum writes average ${Math.round(put_ms)} ms`;
  }
  if (siblings > 1) return `AP keeps concurrent writes: ${siblings} siblings to resolve`;
  if (lost_writes > 0)
    return `AP stays available but loses ${formatCountWithNoun(lost_writes, 'acknowledged write')}`;
  if (stale_reads > 0)
    return `AP stays available but serves ${formatCountWithNoun(stale_reads, 'stale read')}`;
  return 'AP stays available, with no stale reads in this run';
}
