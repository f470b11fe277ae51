import type { SimulationRun } from '@quorum/sim';
import { getFaultEvents, getViolationHeadline, hasCustomFaults } from '@quorum/sim';
import { RDS_LIMITS } from '@quorum/sim/aws/rds';
import { formatCountWithNoun, formatUsAsSeconds } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { RdsMetrics } from './metrics.ts';
import { listAuroraStorageNodes, type RdsParams } from './params.ts';

export interface CommitOutage {
  readonly appServerId: string;
  readonly startUs: number;
  readonly endUs: number;
}

const getDurationUs = ({ startUs, endUs }: Pick<CommitOutage, 'startUs' | 'endUs'>) => endUs - startUs;

/** Returns every interval between two acknowledged commits of an application server, longest first. */
function listCommitGaps(run: SimulationRun<RdsParams>): CommitOutage[] {
  const acksInFlight = new Map<number, string>();
  const lastCommitUs = new Map<string, number>();
  const gaps: CommitOutage[] = [];
  for (const event of run.events) {
    if (event.kind === 'send' && event.type === 'Done' && event.to.startsWith('app'))
      acksInFlight.set(event.id, event.to);
    else if (event.kind === 'deliver') {
      const appServerId = acksInFlight.get(event.id);
      if (appServerId === undefined) continue;
      gaps.push({ appServerId, startUs: lastCommitUs.get(appServerId) ?? event.at, endUs: event.at });
      lastCommitUs.set(appServerId, event.at);
    }
  }
  for (const [appServerId, startUs] of lastCommitUs)
    gaps.push({ appServerId, startUs, endUs: run.durationUs });
  return gaps.sort((a, b) => getDurationUs(b) - getDurationUs(a));
}

/** Returns each application server's longest interval without an acknowledged commit, longest first. */
export function listLongestOutagePerApp(run: SimulationRun<RdsParams>): CommitOutage[] {
  const worst = new Map<string, CommitOutage>();
  for (const gap of listCommitGaps(run)) if (!worst.has(gap.appServerId)) worst.set(gap.appServerId, gap);
  return [...worst.values()];
}

/** Aurora keeps its write quorum with up to this many storage nodes down. */
const MAX_TOLERATED_STORAGE_FAILURES = 2;

/** Finds the first moment (µs) at which the most storage nodes were down, and how many were left. */
function findWorstStorageFailure(run: SimulationRun<RdsParams>) {
  const down = new Set<string>();
  let worst = { at: 0, downCount: 0 };
  for (const event of run.events) {
    if (event.kind !== 'fault' || (event.fault !== 'crash' && event.fault !== 'restart')) continue;
    for (const id of event.nodes.filter((n) => /^s\d$/.test(n))) {
      if (event.fault === 'crash') down.add(id);
      else down.delete(id);
    }
    if (down.size > worst.downCount) worst = { at: event.at, downCount: down.size };
  }
  const upCount = listAuroraStorageNodes(run.params).length - worst.downCount;
  return { ...worst, remaining: ['none', 'one', 'two', 'three', 'four', 'five'][upCount] ?? 'some' };
}

/** Finds the first period in which two instances were both acting as the primary. */
function findTwoPrimariesPeriod(run: SimulationRun<RdsParams>) {
  const primaries = new Set<string>();
  let startUs: number | undefined;
  for (const event of run.events) {
    if (event.kind === 'state' && event.state.startsWith('primary')) primaries.add(event.node);
    else if (event.kind === 'state') primaries.delete(event.node);
    else if (event.kind === 'fault' && event.fault === 'crash')
      for (const node of event.nodes) primaries.delete(node);
    if (primaries.size > 1) startUs ??= event.at;
    else if (startUs !== undefined) return { startUs, endUs: event.at };
  }
  return startUs === undefined ? undefined : { startUs, endUs: run.durationUs };
}

const hasSplitBrain = (run: SimulationRun<RdsParams>) =>
  run.verdicts.some((v) => v.property === 'single primary' && !v.holds);

/** Returns the last ReplicaLag sample, in seconds, at or before `at` (µs). */
export function getReplicaLagAt(run: SimulationRun<RdsParams>, at: number): number {
  let lag = 0;
  for (const event of run.events)
    if (event.kind === 'sample' && event.series.startsWith('lag ') && event.at <= at) lag = event.value;
  return lag;
}

/** Returns the times (µs) at which the old primary fenced itself and at which RDS chose a new one. */
function findSelfFencing(
  run: SimulationRun<RdsParams>,
): { node: string; fencedAt: number; failoverAt: number } | undefined {
  // This applies only to a writer that was cut off by the network.
  if (getFaultEvents(run, 'partition', 'cut').length === 0) return undefined;
  const [stop] = findEvents(run, 'fence');
  const choice = findEvents(run, 'fail over').find((event) => stop && event.at > stop.at);
  return stop && choice ? { node: stop.node, fencedAt: stop.at, failoverAt: choice.at } : undefined;
}

export function formatRdsHeadline(run: SimulationRun<RdsParams, RdsMetrics>): string {
  const params = run.params;
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const lost = run.metrics.lost_commits;
  if (hasSplitBrain(run) && lost > 0)
    return `Split brain: ${formatCountWithNoun(lost, 'commit')} stranded on the old primary`;
  const crash = getFaultEvents(run, 'crash')[0];
  if (lost > 0)
    return `${formatCountWithNoun(lost, 'acknowledged commit')} lost to ${Math.round(getReplicaLagAt(run, crash?.at ?? 0))} s of replication lag`;
  const lastingOutage = describeLastingOutage(run);
  if (lastingOutage && hasCustomFaults(run)) return lastingOutage;
  const lagSeconds = run.metrics.replica_lag ?? 0;
  if (params.mode === 'replica' && lagSeconds > 3 && run.metrics.failovers === 0)
    return params.reads === 'reader'
      ? `Replication lag reaches ${Math.round(lagSeconds)} s: ${run.metrics.stale_reads} of ${formatCountWithNoun(run.metrics.reads, 'read')} are stale`
      : `Replication lag reaches ${Math.round(lagSeconds)} s, but reads go to the writer`;
  const outages = listLongestOutagePerApp(run);
  const [worst, best] = [outages[0], outages.at(-1)];
  if (!worst || !best) return 'No transactions commit';
  if (
    params.mode === 'aurora' &&
    getFaultEvents(run, 'partition')[0] &&
    getDurationUs(worst) > 4 * params.tick * 1000
  )
    return `No write quorum on either side: ${formatUsAsSeconds(getDurationUs(worst), 0)} outage, no data loss`;
  const fence = findSelfFencing(run);
  if (fence && run.metrics.failovers > 0)
    return `Network partition: ${fence.node} fences itself ${((fence.failoverAt - fence.fencedAt) / 1e6).toFixed(1)} s before failover`;
  if (params.proxy && run.metrics.failovers > 0)
    return `${formatUsAsSeconds(getDurationUs(worst), 0)} outage with RDS Proxy: ${formatCountWithNoun(run.metrics.refused, 'commit')} rejected, ${run.metrics.unknown} in doubt`;
  if (outages.length > 1 && getDurationUs(worst) > getDurationUs(best) + 15e6)
    return `Cached DNS: ${best.appServerId} recovers in ${formatUsAsSeconds(getDurationUs(best), 0)}, ${worst.appServerId} in ${formatUsAsSeconds(getDurationUs(worst), 0)}`;
  const { downCount, remaining } = findWorstStorageFailure(run);
  if (downCount > 0)
    return downCount > MAX_TOLERATED_STORAGE_FAILURES
      ? `Writes stop with ${remaining} of six replicas up, but no data is lost`
      : `Writes continue with ${remaining} of six replicas up`;
  // If the run ends without a writer, the measured outage is only a lower bound.
  if (lastingOutage) return lastingOutage;
  if (getDurationUs(worst) > 4 * params.tick * 1000)
    return `Writes are down for ${formatUsAsSeconds(getDurationUs(worst), 0)}, with no data loss`;
  return `${formatCountWithNoun(run.metrics.committed, 'commit')} with no data loss`;
}

/** Returns a headline if an application server is still unable to commit when the run ends. */
function describeLastingOutage(run: SimulationRun<RdsParams>): string | undefined {
  const outages = listCommitGaps(run).filter(
    (gap) => gap.endUs === run.durationUs && getDurationUs(gap) > 4 * run.params.tick * 1000,
  );
  const [longest] = outages;
  if (!longest) return undefined;
  const subject = outages.length < run.params.apps ? `Writes from ${longest.appServerId}` : 'Writes';
  return `${subject} are still down after ${formatUsAsSeconds(getDurationUs(longest), 0)}, with no data loss`;
}

const VIOLATION_HEADLINES: Readonly<Record<string, string>> = {
  'no acknowledged commit is lost': 'Failover loses acknowledged commits',
  'single primary': 'Split brain: two primaries accept writes',
  'the standby serves no reads': 'The standby serves a read',
  'logs are ordered and gap-free': 'A replica’s log has a gap',
  'read-your-writes': 'Stale read: a client misses its own write',
  'clients reconnect': 'A client never reconnects to the new primary',
  'writes resume': 'No failover: writes never resume',
};

/** Marks the event that the headline is about, which is usually the longest write outage. */
export function findRdsHighlightSpan(run: SimulationRun<RdsParams, RdsMetrics>) {
  if (run.params.mode === 'replica' && run.metrics.failovers === 0) return undefined;
  return findDataLossSpan(run) ?? findSelfFencingSpan(run) ?? findOutageSpan(run);
}

function findDataLossSpan(run: SimulationRun<RdsParams, RdsMetrics>) {
  if (run.metrics.lost_commits === 0) return undefined;
  const period = hasSplitBrain(run) && findTwoPrimariesPeriod(run);
  if (period)
    return {
      from: period.startUs,
      to: period.endUs,
      label: `two primaries for ${formatUsAsSeconds(getDurationUs(period), 0)}`,
    };
  const [crash] = getFaultEvents(run, 'crash');
  const lagSeconds = crash ? getReplicaLagAt(run, crash.at) : 0;
  if (!crash || lagSeconds < 1) return undefined;
  return {
    from: crash.at - lagSeconds * 1e6,
    to: crash.at,
    label: `${Math.round(lagSeconds)} s of lag at the crash`,
  };
}

function findSelfFencingSpan(run: SimulationRun<RdsParams, RdsMetrics>) {
  const fence = run.params.mode !== 'aurora' && run.metrics.failovers > 0 && findSelfFencing(run);
  if (!fence) return undefined;
  return {
    from: fence.fencedAt,
    to: fence.failoverAt,
    label: `${fence.node} stops serving, and failover starts ${formatUsAsSeconds(fence.failoverAt - fence.fencedAt)} later`,
  };
}

function findOutageSpan(run: SimulationRun<RdsParams>) {
  const { at, downCount, remaining } = findWorstStorageFailure(run);
  const hasLostQuorum = downCount > MAX_TOLERATED_STORAGE_FAILURES;
  const outage = listCommitGaps(run).find(
    ({ startUs, endUs }) => !hasLostQuorum || (startUs <= at && at < endUs),
  );
  if (!outage || getDurationUs(outage) < 3 * run.params.tick * 1000) return undefined;
  const cause = hasLostQuorum ? ` with ${remaining} of six replicas up` : '';
  const app = run.params.apps > 1 ? ` (${outage.appServerId})` : '';
  return {
    from: outage.startUs,
    to: outage.endUs,
    label: `${formatUsAsSeconds(getDurationUs(outage), 0)} write outage${cause}${app}`,
  };
}

export function formatRdsAssumptionsFooter(params: RdsParams): string {
  const { minInstanceFailover: min, maxInstanceFailover: max, maxClusterFailover: cluster } = RDS_LIMITS;
  const group = `Each arrow groups ${params.tick / 1000} s of commits.`;
  switch (params.mode) {
    case 'instance':
      return `AWS says failover typically takes ${min.value}–${max.value} s. Heartbeats, fencing and step times are assumed. ${group}`;
    case 'cluster':
      return `AWS says failover typically takes under ${cluster.value} s. Heartbeats, fencing and step times are assumed. ${group}`;
    case 'replica':
      return `AWS says promotion takes minutes, so it is shortened here. ${group}`;
    case 'aurora':
      return `s1–s6 store the six replicas of one segment (Verbitski 2017). RDS and DNS are omitted. ${group}`;
  }
}
