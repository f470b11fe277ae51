import type { LiveSimulationState, StateChange, TraceEvent } from '@quorum/sim';
import type { KafkaClusterState } from './cluster.ts';
import { matchEvent, type TopicRecord } from './protocol.ts';
import type { ConsumerGroupStates } from './roles.ts';
/** Follows what the group has processed, for the properties and the metrics. */
export class GroupAudit {
  /** The consumers that processed each record, by the record's sequence number. */
  readonly processors = new Map<number, readonly string[]>();
  /** The records that were first processed after a newer record with the same key. */
  readonly reordered: TopicRecord[] = [];
  /** The cluster's last known partitions. */
  partitions: KafkaClusterState['partitions'] = [];
  readonly #newestByKey = new Map<string, number>();

  observeState({ role, after }: StateChange<ConsumerGroupStates>): void {
    if (role === 'cluster' && after) this.partitions = after.partitions;
  }

  /** Takes a trace event, and returns its data if it reports a processed record. */
  observeEvent(event: TraceEvent) {
    const processed = matchEvent(event, 'process');
    if (!processed) return undefined;
    const { key, sequence, node } = processed;
    const earlier = this.processors.get(sequence) ?? [];
    const newest = this.#newestByKey.get(key) ?? -1;
    if (earlier.length === 0 && sequence < newest) this.reordered.push(processed);
    this.#newestByKey.set(key, Math.max(newest, sequence));
    this.processors.set(sequence, [...earlier, node]);
    return { ...processed, isDuplicate: earlier.length > 0 };
  }

  /** Lists the unprocessed records below a committed offset that no running consumer still has in memory. */
  listSkipped(world: LiveSimulationState<ConsumerGroupStates>): TopicRecord[] {
    const inMemory = world.listStates('consumer').flatMap(({ state }) => state.batch);
    return this.partitions
      .flatMap(({ records, committedOffset }) => records.slice(0, committedOffset))
      .filter((record) => !this.processors.has(record.sequence) && !inMemory.includes(record));
  }
}
