import type { LiveSimulationState, MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { type HeadlineEvidence, MAX_VISIBLE_LOG_ENTRIES } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { sharedKinesisMetrics } from '../presentation.ts';
import { getChangedLeaseTable, getNewlyProcessedRecords } from './properties.ts';
import type { KclStates } from './roles.ts';
import type { ProcessedKinesisRecord } from './state.ts';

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
} satisfies MetricDefinitions;

export function createKclMetricsCollector() {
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
        history.push({ ...record, worker: node, finishedAtUs: world.now, isDuplicate: processedIds.has(id) });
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
        measured.unreadParentRecords = sumBy(closed, (shard) => shard.records.length);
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
        stored: sumBy(shards, (shard) => shard.records.length),
        processed: processedIds.size,
        processed_twice: history.length - processedIds.size,
        iterator_age_max_s: ages.max,
        shards_open: shards.filter((shard) => shard.open).length,
        ...(measured.takeoverUs !== undefined && { takeover_ms: measured.takeoverUs / 1000 }),
        ...(measured.childWaitUs !== undefined && { child_wait_ms: measured.childWaitUs / 1000 }),
        ...(measured.unreadParentRecords !== undefined && { parent_unread: measured.unreadParentRecords }),
      };
    },
  } satisfies MetricsCollector<KclStates>;
}

export type KclMetrics = RunMetrics<typeof kclMetrics, typeof createKclMetricsCollector>;

/** One worker's processing of one record. */
interface RecordProcessing extends ProcessedKinesisRecord {
  readonly worker: string;
  /** The time at which the worker finished the record, in µs. */
  readonly finishedAtUs: number;
  readonly isDuplicate: boolean;
}

/**
 * Shows when each lease owner processed the records around the first duplicate. Returns `undefined` if there
 * were no duplicates.
 */
function buildDuplicateEvidence(history: readonly RecordProcessing[]): HeadlineEvidence | undefined {
  const duplicate = history.find(({ isDuplicate }) => isDuplicate);
  if (!duplicate) return undefined;
  const first = Math.max(0, duplicate.sequence - 2);
  const visible = history.filter(
    ({ shard, sequence }) =>
      shard === duplicate.shard && sequence >= first && sequence < first + MAX_VISIBLE_LOG_ENTRIES,
  );
  const length = Math.max(...visible.map(({ sequence }) => sequence)) - first + 1;
  // A worker that takes the same lease again gets a second row, so that its repeats are visible.
  const owners = new Map(visible.map(({ epoch, worker }) => [epoch, worker]));
  const rows = [...owners].map(([epoch, worker]) => ({
    node: worker,
    cells: Array.from({ length }, (_, i) => {
      const entry = visible.find((other) => other.epoch === epoch && other.sequence === first + i);
      return entry
        ? {
            text: String(Math.round(entry.finishedAtUs / 1e6)),
            term: epoch,
            isHighlighted: entry.isDuplicate,
          }
        : { text: '' };
    }),
    hiddenEntryCount: 0,
  }));
  return {
    text: 'The marked cells are duplicates. Each cell shows when the record was processed, in seconds.',
    logs: [
      { title: `Records of ${duplicate.shard} that each worker processed`, firstIndex: first + 1, rows },
    ],
  };
}
