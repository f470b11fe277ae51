import type { DistributionSampler, SimulationRun } from '@quorum/sim';
import {
  countReachableNodes,
  describeDurationDistribution,
  describeRemainingNodes,
  getCompletedOperations,
  getEventsOfKind,
  getFaultEvents,
  getViolationHeadline,
  listNodesWithRole,
  listStoppedNodes,
} from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { QuorumMetrics } from './metrics.ts';
import { doQuorumsOverlap, type QuorumParams } from './params.ts';

const VIOLATION_HEADLINES: Readonly<Record<string, string>> = {
  'no stale reads': 'The quorums overlap, but a read misses a committed write',
  'write quorum before ack': 'A write is acknowledged before W replicas have it',
  'no lost writes': 'An acknowledged write is lost',
  'monotonic replica versions': 'A replica reverts to an older version',
  linearizable: 'A client reads the new value, then the old one',
  convergence: 'The replicas never converge',
};

const formatReadDelay = (params: QuorumParams) =>
  params.readAfter === 0 ? 'right after the commit' : `${params.readAfter} ms after the commit`;

export function formatQuorumHeadline(run: SimulationRun<QuorumParams, QuorumMetrics>): string {
  const { params, metrics } = run;
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const isViolated = (name: string) => run.verdicts.some((v) => v.property === name && !v.holds);
  const hadPowerFailure = getFaultEvents(run, 'crash').some(({ nodes }) => nodes.length >= params.n);
  if (isViolated('no lost writes')) return 'Last write wins silently drops an acknowledged write';
  const hasAnomalyDespiteOverlap = isViolated('linearizable') && doQuorumsOverlap(params);
  if (metrics.fresh === undefined && !hasAnomalyDespiteOverlap) return describeUnfinishedOperation(run);
  const quorumRelation = `R + W ${params.r + params.w > params.n ? '>' : params.r + params.w === params.n ? '=' : '<'} N`;
  if (isViolated('no stale reads')) {
    if (params.sloppy && doQuorumsOverlap(params))
      return `Sloppy quorum: the read is stale even though ${quorumRelation}`;
    if (metrics.repairs > 0) return 'A stale read triggers read repair on the lagging replica';
    return `Stale read ${formatReadDelay(params)} with ${quorumRelation}`;
  }
  if (isViolated('linearizable'))
    return 'Even with R + W > N, a client reads a new value and then an old one';
  if (params.writeBack) return 'Writing back before returning makes reads linearizable';
  if (params.versions === 'ask') return 'Reading the version first protects writes from clock skew';
  if (metrics.hints > 0)
    return metrics.window_ms === undefined
      ? 'The write commits, but hinted handoff has yet to reach every replica'
      : 'Hinted handoff delivers the write that replicas missed';
  if (hadPowerFailure) return 'The acknowledged write survives a power failure';
  if (metrics.repairs > 0) return 'Read repair updates the replica that missed the write';
  return doQuorumsOverlap(params)
    ? `${quorumRelation}: the quorums overlap, so the read is fresh`
    : `${quorumRelation}, but a read ${formatReadDelay(params)} is fresh`;
}

function describeUnfinishedOperation(run: SimulationRun<QuorumParams, QuorumMetrics>): string {
  const isCommitted = run.metrics.write_ms !== undefined;
  const writer = getEventsOfKind(run, 'invoke').findLast(({ f }) => f === 'write')?.process ?? '';
  if (getFaultEvents(run, 'crash', 'pause').some(({ nodes }) => nodes.includes(writer)))
    return `${writer} stops before its ${isCommitted ? 'read' : 'write'} completes`;
  return isCommitted
    ? 'The write commits, but the read never reaches a quorum'
    : 'The write never reaches a quorum and is not committed';
}

export function explainQuorumFaults(run: SimulationRun<QuorumParams>): string | undefined {
  const { n, r, w, sloppy } = run.params;
  const stopped = listStoppedNodes(run);
  const clients = listNodesWithRole(run, 'client').filter((id) => !stopped.includes(id));
  const replicas = listNodesWithRole(run, 'replica');
  const count = countReachableNodes(run, clients, replicas);
  if (count === n || clients.length === 0) return undefined;
  const remaining = describeRemainingNodes(run, replicas, count, 'replicas');
  if (sloppy) return `${remaining}. A sloppy quorum lets fallback nodes take writes in place of the others.`;
  const [canWrite, canRead] = [count >= w, count >= r];
  const conjunction =
    canWrite === canRead ? (canRead ? 'and' : 'or') : `but ${canRead ? 'enough' : 'too few'} for`;
  return `${remaining}. That is ${canWrite ? 'enough' : 'too few'} for a new write (W = ${w}) ${conjunction} a new read (R = ${r}).`;
}

/** A lost write also causes stale reads, and a stale read is also not linearizable, so the first cause is shown. */
export const listQuorumHeadlineChecks = (run: SimulationRun<QuorumParams>): string[] | undefined => {
  const check = ['no lost writes', 'no stale reads'].find((name) =>
    run.verdicts.some((v) => v.property === name && !v.holds),
  );
  return check === undefined ? undefined : [check];
};

/**
 * Finds the interval to highlight: from the commit until the last replica has the write, or a reader's
 * write-back.
 */
export function findQuorumHighlightSpan(run: SimulationRun<QuorumParams, QuorumMetrics>) {
  if (run.params.writeBack) return findWriteBackSpan(run);
  const write = getCompletedOperations(run).find(
    ({ call }) => call.f === 'write' && call.value === run.params.writes,
  );
  const commit = write?.end;
  const windowMs = run.metrics.window_ms;
  if (commit?.outcome !== 'ok' || windowMs === undefined || windowMs * 20_000 < commit.at) return undefined;
  const to = commit.at + Math.round(windowMs * 1000);
  return {
    from: commit.at,
    to,
    label: `${formatUsAsMs(to - commit.at)} to reach all ${run.params.n} replicas`,
  };
}

function findWriteBackSpan(run: SimulationRun<QuorumParams>) {
  const [began] = findEvents(run, 'write back');
  const ended = findEvents(run, 'read').find((e) => began && e.node === began.node && e.at > began.at);
  if (!began || !ended) return undefined;
  return { from: began.at, to: ended.at, label: `write-back takes ${formatUsAsMs(ended.at - began.at)}` };
}

/** Crops the timeline to the period from the first request to the last event that is not a fault. */
export function getQuorumTimeWindow(run: SimulationRun<QuorumParams>) {
  const firstRequestAt = run.events.find((e) => e.kind === 'invoke')?.at ?? 0;
  const lastEventAt = run.events.findLast((e) => e.kind !== 'fault')?.at ?? run.durationUs;
  const lengthUs = lastEventAt - firstRequestAt;
  return {
    from: Math.max(0, Math.round(firstRequestAt - lengthUs * 0.2)),
    to: Math.min(run.durationUs, Math.round(lastEventAt + lengthUs * 0.08)),
  };
}

/** A mixture has too many parameters to read in a footer, so only its mean is given. */
const describeLatency = ({ text, mean }: DistributionSampler): string =>
  text.startsWith('mix:')
    ? `${Number(mean.toPrecision(2))} ms on average`
    : describeDurationDistribution(text);

export const formatQuorumFooter = (params: QuorumParams): string => {
  const [write, ack, read, reply] = [
    params.writeLatency,
    params.ackLatency,
    params.readLatency,
    params.replyLatency,
  ].map(describeLatency);
  const others =
    ack === read && read === reply
      ? `and other messages in ${ack}`
      : `acks in ${ack}, reads in ${read}, and responses in ${reply}`;
  const latencies =
    new Set([write, ack, read, reply]).size === 1
      ? `Messages arrive in ${write}`
      : `Writes arrive in ${write}, ${others}`;
  return `N=${params.n}, R=${params.r}, W=${params.w}. ${latencies} (Bailis et al. 2012).`;
};
