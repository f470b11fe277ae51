import type { MetricsCollector, RunMetrics } from '@quorum/sim';
import { getFaultEvents, highlightLostOperations } from '@quorum/sim';
import { findLostWrites, type globalTableMetrics, RegionsByWriteTracker } from '../global-tables.ts';
import { AppOperationStats, ReplicationLagTracker, StaleReadTracker } from '../metrics.ts';
import { AcknowledgedPutTracker } from '../properties.ts';
import { matchEvent } from './event-data.ts';
import { listSurvivingMrecWrites } from './properties.ts';
import type { MrecStates } from './roles.ts';

export function createMrecMetricsCollector() {
  const operationStats = new AppOperationStats();
  const counts = { stale_strong_reads: 0, not_in_two_regions: 0, conflicts: 0 };
  const reads = new StaleReadTracker();
  const puts = new AcknowledgedPutTracker();
  const locations = new RegionsByWriteTracker();
  const lags = new ReplicationLagTracker();
  /** Start times reveal the writes that lost to an older write, which only clock skew can cause. */
  const startedAt = new Map<number, number>();
  const lostToOlderWrite = new Set<number>();
  return {
    eventKinds: ['invoke', 'return', 'note'],
    changed({ role, node, after }, world) {
      if (role !== 'region' || !after) return undefined;
      for (const { op, predecessors } of Object.values(after.items)) {
        if (locations.getRegions(op).length === 0) {
          const regions = world.listStates('region').map(({ id }) => id);
          lags.recordSent(
            `${op}`,
            world.now,
            regions.filter((id) => id !== node),
          );
        }
        for (const seenOp of [op, ...predecessors]) lags.recordArrival(`${seenOp}`, node, world.now);
        locations.recordStored([op], node);
      }
      return undefined;
    },
    event(event) {
      const acknowledged = puts.observe(event);
      if (acknowledged !== undefined && locations.getRegions(acknowledged).length < 2)
        counts.not_in_two_regions++;
      const operation = operationStats.observe(event);
      if (operation && reads.observeAndCheckStale(operation)) counts.stale_strong_reads++;
      if (event.kind === 'invoke') startedAt.set(event.op, event.at);
      const conflict = matchEvent(event, 'keep newer write');
      if (!conflict || lostToOlderWrite.has(conflict.lost)) return undefined;
      const winnerAcknowledgedAt = puts.acknowledged.get(conflict.kept)?.at ?? Number.POSITIVE_INFINITY;
      if ((startedAt.get(conflict.lost) ?? 0) <= winnerAcknowledgedAt) return undefined;
      lostToOlderWrite.add(conflict.lost);
      return undefined;
    },
    evidence: (world, run) =>
      lostToOlderWrite.size > 0 && getFaultEvents(run, 'clock').length > 0
        ? { text: 'Lost to an older write', ops: [...lostToOlderWrite] }
        : highlightLostOperations(findLostWrites(puts, listSurvivingMrecWrites(world)).map(([op]) => op)),
    end(world) {
      const lag = lags.getLag();
      return {
        ...operationStats.getMetrics(),
        ...counts,
        lost_updates: findLostWrites(puts, listSurvivingMrecWrites(world)).length,
        ...reads.getMetrics(),
        ...(lostToOlderWrite.size > 0 && { newer_lost: lostToOlderWrite.size }),
        ...(lag && { replication_lag_ms: lag.meanMs, replication_lag_max_ms: lag.maxMs }),
      };
    },
  } satisfies MetricsCollector<MrecStates>;
}

export type MrecMetrics = RunMetrics<typeof globalTableMetrics, typeof createMrecMetricsCollector>;
