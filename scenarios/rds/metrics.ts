import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { type HeadlineEvidence, MAX_VISIBLE_LOG_ENTRIES } from '@quorum/sim';
import { getOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { listReadReplicas, type RdsParams } from './params.ts';
import { type AcknowledgedLog, EMPTY_ACKNOWLEDGED_LOG, isServingPrimary } from './properties.ts';
import type { RdsStates } from './roles.ts';

export const rdsMetrics = {
  downtime_ms: {
    title: 'longest write outage',
    unit: 'ms',
    description: 'longest time without an acknowledged commit on the worst-affected application server',
  },
  lost_commits: {
    title: 'acknowledged transactions lost',
    unit: 'transactions',
    description: 'acknowledged transactions that are missing on the newest primary',
  },
  stale_reads: {
    title: 'stale reads',
    unit: 'reads',
    description: 'reads that missed the last acknowledged write to the row',
  },
  reads: { unit: 'reads', description: 'reads that got a response' },
  replica_lag: {
    title: 'peak replica lag',
    unit: 's',
    description: 'peak ReplicaLag across readers and read replicas, including any that rejoin',
  },
  least_downtime_ms: {
    unit: 'ms',
    description:
      'longest time without an acknowledged commit on the least-affected application server, if there are several',
  },
  committed: { unit: 'transactions', description: 'transactions acknowledged to the application' },
  refused: {
    unit: 'transactions',
    description: 'transactions that definitely failed because they were rejected or had no connection',
  },
  unknown: {
    title: 'transactions in doubt',
    unit: 'transactions',
    description: 'transactions whose outcome the application never learned',
  },
  commit_ms: {
    title: 'mean commit latency',
    unit: 'ms',
    description: 'mean time from sending a commit to receiving its acknowledgment',
  },
  failovers: { unit: 'failovers', description: 'number of times a new primary started accepting writes' },
} satisfies MetricDefinitions;

export function createRdsMetricsCollector(params: RdsParams) {
  const lastCommitUs = new Map<string, number>();
  const longestOutageUs = new Map<string, number>();
  const totals = new Map<string, { committed: number; refused: number; unknown: number }>();
  /** The last acknowledged value of each row, by key. */
  const rows = new Map<string, number>();
  const gets = new Map<number, { key: string; minFreshValue: number }>();
  const puts = new Map<number, string>();
  /** The time at which each commit group was sent. */
  const sentAtUs = new Map<number, number>();
  const acked = new Map<number, number>();
  let current: AcknowledgedLog = EMPTY_ACKNOWLEDGED_LOG;
  let newest: AcknowledgedLog = EMPTY_ACKNOWLEDGED_LOG;
  const primaries = new Map<number, AcknowledgedLog>();
  let failovers = 0;
  let maxLagSeconds = 0;
  let staleReads = 0;
  let reads = 0;
  let totalLatencyUs = 0;
  let acknowledgedGroups = 0;

  return {
    eventKinds: ['sample', 'invoke', 'return'],
    changed({ role, node, before, after }, world) {
      if (role === 'app' && after) {
        totals.set(node, after.transactionTotals);
        for (const { operationId } of after.inFlight)
          if (!sentAtUs.has(operationId)) sentAtUs.set(operationId, world.now);
        if (before && after.transactionTotals.committed > before.transactionTotals.committed)
          for (const { operationId } of before.inFlight)
            if (!after.inFlight.some((o) => o.operationId === operationId)) {
              totalLatencyUs += world.now - getOrThrow(sentAtUs, operationId);
              acknowledgedGroups++;
            }
        if (!before || after.transactionTotals.committed > before.transactionTotals.committed) {
          const gap = world.now - (lastCommitUs.get(node) ?? world.now);
          longestOutageUs.set(node, Math.max(longestOutageUs.get(node) ?? 0, gap));
          lastCommitUs.set(node, world.now);
        }
      }
      if (role !== 'db' || !isServingPrimary(after)) return undefined;
      const { generation, log } = after.disk;
      if (generation > newest.generation) failovers += newest.generation > 0 ? 1 : 0;
      // Track what each primary has acknowledged, so that commits missing from the newest one can be counted.
      if (node !== current.node || generation !== current.generation)
        current = { ...EMPTY_ACKNOWLEDGED_LOG, node, generation };
      for (const { op, transactionCount } of log.slice(current.committedLsn, after.committedLsn))
        acked.set(op, transactionCount);
      current = { node, generation, log, committedLsn: Math.max(current.committedLsn, after.committedLsn) };
      primaries.set(generation, current);
      if (generation >= newest.generation) newest = current;
      return undefined;
    },
    event(event) {
      switch (event.kind) {
        case 'sample':
          if (event.series.startsWith('lag ')) maxLagSeconds = Math.max(maxLagSeconds, event.value);
          break;
        case 'invoke':
          if (event.f === 'put') puts.set(event.op, event.key);
          else gets.set(event.op, { key: event.key, minFreshValue: rows.get(event.key) ?? 0 });
          break;
        case 'return': {
          const key = puts.get(event.op);
          if (key !== undefined && event.outcome === 'ok') rows.set(key, event.op);
          const get = gets.get(event.op);
          if (get && event.outcome === 'ok') {
            reads++;
            if (Number(event.value ?? 0) < get.minFreshValue) staleReads++;
          }
          break;
        }
      }
      return undefined;
    },
    evidence: () => buildLostCommitEvidence(primaries, newest, acked),
    end(world) {
      for (const [node, at] of lastCommitUs)
        longestOutageUs.set(node, Math.max(longestOutageUs.get(node) ?? 0, world.now - at));
      const outagesUs = [...longestOutageUs.values()];
      const sumTotals = (name: 'committed' | 'refused' | 'unknown') =>
        sumBy([...totals.values()], (t) => t[name]);
      const survivingOps = new Set(newest.log.map((r) => r.op));
      let lost = 0;
      for (const [op, n] of acked) if (!survivingOps.has(op)) lost += n;
      return {
        downtime_ms: Math.max(0, ...outagesUs) / 1000,
        ...(outagesUs.length > 1 && { least_downtime_ms: Math.min(...outagesUs) / 1000 }),
        lost_commits: lost,
        ...((maxLagSeconds > 0 || listReadReplicas(params).length > 0) && { replica_lag: maxLagSeconds }),
        stale_reads: staleReads,
        reads,
        committed: sumTotals('committed'),
        refused: sumTotals('refused'),
        unknown: sumTotals('unknown'),
        ...(acknowledgedGroups > 0 && { commit_ms: totalLatencyUs / acknowledgedGroups / 1000 }),
        failovers,
      };
    },
  } satisfies MetricsCollector<RdsStates>;
}

export type RdsMetrics = RunMetrics<typeof rdsMetrics, typeof createRdsMetricsCollector>;

/**
 * Shows where an earlier primary's log diverges from the newest one. Returns `undefined` if no acknowledged
 * commit was lost.
 */
function buildLostCommitEvidence(
  primaries: ReadonlyMap<number, AcknowledgedLog>,
  newest: AcknowledgedLog,
  acknowledged: ReadonlyMap<number, number>,
): HeadlineEvidence | undefined {
  const survivingOps = new Set(newest.log.map(({ op }) => op));
  const isLost = ({ op }: { readonly op: number }) => acknowledged.has(op) && !survivingOps.has(op);
  const oldPrimary = [...primaries.values()].find(({ log }) => log.some(isLost));
  if (!oldPrimary) return undefined;
  const from = Math.max(0, oldPrimary.log.findIndex(isLost) - 2);
  const rows = [oldPrimary, newest].map(({ node, log }) => ({
    node,
    cells: log
      .slice(from, from + MAX_VISIBLE_LOG_ENTRIES)
      .map((r) => ({ text: String(r.transactionCount), term: r.generation, isHighlighted: isLost(r) })),
    hiddenEntryCount: Math.max(0, log.length - from - MAX_VISIBLE_LOG_ENTRIES),
  }));
  return {
    text: `These commits were acknowledged by ${oldPrimary.node} but are missing on ${newest.node}. Each cell shows the size of one commit group.`,
    logs: [{ title: 'Where the logs diverge', firstIndex: from + 1, rows }],
  };
}
