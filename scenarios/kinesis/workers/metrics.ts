import type { LiveSimulationState, MetricsCollector } from '../../../src/sim/scenario.ts';
import { sharedKinesisMetrics } from '../presentation.ts';
import { buildDuplicateEvidence, type RecordProcessing } from './evidence.ts';
import { getChangedLeaseTable, getNewlyProcessedRecords } from './properties.ts';
import type { KclStates } from './roles.ts';

export const kclMetrics = {
  ...sharedKinesisMetrics,
  stored: { unit: 'records', description: 'records in the stream' },
  processed: { unit: 'records', description: 'records processed at least once' },
  processed_twice: {
    title: 'duplicate records',
    unit: 'records',
    description: 'number of times a record was processed again',
  },
  takeover_ms: {
    title: 'lease failover time',
    unit: 'ms',
    description: 'time from a lease owner’s crash or pause until another worker takes the lease',
  },
  child_wait_ms: {
    title: 'child shard wait time',
    unit: 'ms',
    description: 'time from the split or merge until the first record of a child shard is processed',
  },
  parent_unread: {
    unit: 'records',
    description: 'parent shard records still unprocessed at the time of the split or merge',
  },
} as const;

export function createKclMetricsCollector(): MetricsCollector<KclStates> {
  const processedIds = new Set<string>();
  const faultTimesUs = new Map<string, number>();
  const owners = new Map<string, string | null>();
  const ages = { max: 0 };
  const measured: {
    takeoverUs?: number;
    childWaitUs?: number;
    unreadParentRecords?: number;
    reshardAt?: number;
  } = {};
  const history: RecordProcessing[] = [];
  let children: ReadonlySet<string> = new Set();
  return {
    eventKinds: ['fault', 'sample'],
    event(e) {
      if (e.kind === 'fault' && (e.fault === 'crash' || e.fault === 'pause'))
        for (const id of e.nodes) faultTimesUs.set(id, e.at);
      if (e.kind === 'sample' && e.series.startsWith('age ')) ages.max = Math.max(ages.max, e.value);
      return undefined;
    },
    changed(change, world) {
      const { role, node, after } = change;
      for (const record of getNewlyProcessedRecords(change)) {
        const id = `${record.shard} ${record.sequence}`;
        history.push({ ...record, worker: node, at: world.now, isDuplicate: processedIds.has(id) });
        processedIds.add(id);
        if (children.has(record.shard) && measured.reshardAt !== undefined)
          measured.childWaitUs ??= world.now - measured.reshardAt;
      }
      for (const row of getChangedLeaseTable(change)?.rows ?? []) {
        const previousOwner = owners.get(row.shard);
        const faultAtUs = previousOwner ? faultTimesUs.get(previousOwner) : undefined;
        if (faultAtUs !== undefined && previousOwner !== row.owner)
          measured.takeoverUs ??= world.now - faultAtUs;
        owners.set(row.shard, row.owner);
      }
      const stream = role === 'log' ? after : undefined;
      if (stream?.wasResharded && measured.reshardAt === undefined) {
        measured.reshardAt = world.now;
        const closed = stream.shards.filter((shard) => !shard.open);
        children = new Set(
          stream.shards.filter((shard) => shard.parents.length > 0).map((shard) => shard.id),
        );
        measured.unreadParentRecords = closed.reduce((n, shard) => n + shard.records.length, 0);
        for (const shard of closed)
          for (const i of shard.records.keys())
            if (processedIds.has(`${shard.id} ${i}`)) measured.unreadParentRecords--;
      }
      return undefined;
    },
    evidence: () => buildDuplicateEvidence(history),
    end(world: LiveSimulationState<KclStates>) {
      const shards = world.getState('log')?.shards ?? [];
      return {
        stored: shards.reduce((n, shard) => n + shard.records.length, 0),
        processed: processedIds.size,
        processed_twice: history.length - processedIds.size,
        iterator_age_max_s: ages.max,
        shards_open: shards.filter((shard) => shard.open).length,
        ...(measured.takeoverUs !== undefined && { takeover_ms: measured.takeoverUs / 1000 }),
        ...(measured.childWaitUs !== undefined && { child_wait_ms: measured.childWaitUs / 1000 }),
        ...(measured.unreadParentRecords !== undefined && { parent_unread: measured.unreadParentRecords }),
      };
    },
  };
}
