import type { StateChange } from '@quorum/sim';
import type { BrokerState } from './leader.ts';
import { BROKER_IDS, type KafkaLogEntry } from './protocol.ts';
import type { ReplicationStates } from './roles.ts';

/** Follows the brokers' logs from outside, for the properties and the metrics. */
export class PartitionAudit {
  /** Each broker's last known log, which a crashed broker still has on disk. */
  readonly logs = new Map<string, readonly KafkaLogEntry[]>(BROKER_IDS.map((id) => [id, []]));
  /** The leader with the highest epoch so far, whose log decides what the partition contains. */
  leader = { id: 'b1', epoch: 1 };
  leaderLog: readonly KafkaLogEntry[] = [];
  /** The longest prefix that has been below a high watermark, so that consumers could read it. */
  committed: readonly KafkaLogEntry[] = [];
  /** The records from 1 up to this number were reported to the application as written. */
  completed = 0;

  /** Takes a state change, and returns the new state if it belongs to a running broker. */
  observe({ role, node, after }: StateChange<ReplicationStates>): BrokerState | undefined {
    if (role === 'producer' && after) this.completed = after.acknowledgedRecordCount;
    if (role !== 'broker' || !after) return undefined;
    this.logs.set(node, after.log);
    if (after.leadership && after.metadata.epoch >= this.leader.epoch) {
      this.leader = { id: node, epoch: after.metadata.epoch };
      this.leaderLog = after.log;
    }
    if (after.leadership && after.highWatermark > this.committed.length)
      this.committed = after.log.slice(0, after.highWatermark);
    return after;
  }

  /** Lists the records that were reported as written but are not in the leader's log. */
  listMissing(): number[] {
    const stored = new Set(this.leaderLog.map(({ record }) => record));
    return Array.from({ length: this.completed }, (_, i) => i + 1).filter((record) => !stored.has(record));
  }

  /** Lists the extra copies of records in the leader's log. */
  listDuplicates(): number[] {
    const records = this.leaderLog.map(({ record }) => record);
    return records.filter((record, offset) => records.indexOf(record) < offset);
  }
}
