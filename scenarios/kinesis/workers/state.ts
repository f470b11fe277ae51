import { type HandlerResult, type NodeContext, type ProtocolEffect, setStateLabel } from '@quorum/sim';
import type { KclLease, KclMessage, KinesisRecord, ShardLineage } from './messages.ts';
import type { KclParams } from './params.ts';

/** A lease that this worker owns, with its progress through the shard. */
export interface OwnedShardLease {
  readonly shard: string;
  readonly counter: number;
  readonly epoch: number;
  /** The position of the current batch in the shard. All earlier records have been processed. */
  readonly batchStartSequence: number;
  readonly batch: readonly KinesisRecord[];
  /** The number of records in the current batch that have been processed. */
  readonly processedCount: number;
  /** Identifies the outstanding GetRecords call. Responses to earlier calls are ignored. */
  readonly requestId: number;
  /**
   * The conditional write in flight. Only one is allowed, because a second would fail the counter condition.
   */
  readonly pendingWrite: {
    readonly kind: 'Renew' | 'Checkpoint';
    readonly sentAtUs: number;
    readonly writeId: number;
  } | null;
  /** Whether a checkpoint is waiting for the pending write to complete. */
  readonly isCheckpointDue: boolean;
  readonly ended: boolean;
  readonly children: readonly ShardLineage[];
  /** The time at which the last successful write was sent, in µs on this worker's clock. */
  readonly renewedAtUs: number;
  /** Whether another worker has taken the lease. The current batch is still processed to its end. */
  readonly isLost: boolean;
}

export interface KclWorkerState {
  readonly leases: Readonly<Record<string, OwnedShardLease>>;
  readonly leaseTableRows: readonly KclLease[];
  /** Each lease's counter and the time it last changed, in µs on this worker's clock. */
  readonly lastCounterChange: Readonly<
    Record<string, { readonly counter: number; readonly observedAtUs: number }>
  >;
  /** The processed records. In a real application these would be external side effects. */
  readonly processedRecords: readonly ProcessedKinesisRecord[];
  readonly lastWriteId: number;
}

export interface ProcessedKinesisRecord {
  readonly shard: string;
  /** The record's position in its shard, starting at 0. */
  readonly sequence: number;
  readonly key: string;
  readonly keyOrdinal: number;
  /** The epoch of the lease under which the record was processed. */
  readonly epoch: number;
}

/** Each mutant changes one of these rules. */
export interface KclWorkerRules {
  readonly processesBeforeCheckpoint: boolean;
  readonly waitsForParents: boolean;
  readonly createsChildren: boolean;
  readonly processesInOrder: boolean;
  /** Whether a lease is taken only after its counter has been unchanged for failoverTimeMillis. */
  readonly waitsForExpiry: boolean;
}
export const DEFAULT_KCL_WORKER_RULES: KclWorkerRules = {
  processesBeforeCheckpoint: true,
  waitsForParents: true,
  createsChildren: true,
  processesInOrder: true,
  waitsForExpiry: true,
};

export type KclWorkerTimer = 'scan' | 'renew' | 'read' | 'work' | 'readTimeout' | 'leaseWriteTimeout';
export type KclWorkerHandlerResult = HandlerResult<KclWorkerState, KclMessage, KclWorkerTimer>;
export type KclWorkerEffect = ProtocolEffect<KclMessage, KclWorkerTimer>;

/** Returns the leases in a worker's state, or an empty list for any other node. */
export const listOwnedLeases = (state: KclWorkerState): readonly OwnedShardLease[] =>
  Object.values(state.leases);

export const setOwnedLease = (state: KclWorkerState, lease: OwnedShardLease): KclWorkerState => ({
  ...state,
  leases: { ...state.leases, [lease.shard]: lease },
});

export function dropOwnedLease(state: KclWorkerState, shard: string): KclWorkerState {
  const { [shard]: _dropped, ...leases } = state.leases;
  return { ...state, leases };
}

export function showKclWorkerStatus(state: KclWorkerState): KclWorkerEffect {
  const shards = Object.keys(state.leases);
  return shards.length === 0 ? setStateLabel('idle') : setStateLabel('reads', shards.join(' '));
}

/** Workers renew and scan leases three times per failover period. */
export const getLeaseRenewalIntervalUs = (ctx: NodeContext<KclParams>): number =>
  Math.round((ctx.params.failoverTimeMillis * 1000) / 3);
