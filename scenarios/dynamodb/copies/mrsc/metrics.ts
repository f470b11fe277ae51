import type { MetricsCollector } from '../../../../src/sim/scenario.ts';
import { findLostWrites, RegionsByWriteTracker, ZEROED_GLOBAL_TABLE_METRICS } from '../global-tables.ts';
import { AppOperationStats, StaleReadTracker } from '../metrics.ts';
import { AcknowledgedPutTracker } from '../properties.ts';
import { matchEvent } from './facts.ts';
import { listSurvivingMrscWrites, listWritesInRegion } from './properties.ts';
import type { MrscStates } from './roles.ts';

export function createMrscMetricsCollector(): MetricsCollector<MrscStates> {
  const operationStats = new AppOperationStats(ZEROED_GLOBAL_TABLE_METRICS);
  const reads = new StaleReadTracker();
  const puts = new AcknowledgedPutTracker();
  const locations = new RegionsByWriteTracker();
  return {
    eventKinds: ['invoke', 'return', 'note'],
    changed({ role, node, after }) {
      if (role === 'strong' && after) locations.recordStored(listWritesInRegion(after), node);
      return undefined;
    },
    event(event) {
      const acknowledged = puts.observe(event);
      if (acknowledged !== undefined && locations.getRegions(acknowledged).length < 2)
        operationStats.add('not_in_two_regions');
      if (matchEvent(event, 'cancel')) operationStats.add('conflicts');
      const operation = operationStats.observe(event);
      if (operation && reads.observeAndCheckStale(operation)) operationStats.add('stale_strong_reads');
      return undefined;
    },
    end: (world) => ({
      ...operationStats.getMetrics(),
      lost_updates: findLostWrites(puts, listSurvivingMrscWrites(world)).length,
      ...reads.getMetrics(),
    }),
  };
}
