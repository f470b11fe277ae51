import type { OperationValue } from '@quorum/sim';
import {
  type HandlerResult,
  type LatestAttemptByClient,
  type NodeContext,
  type ProtocolEffect,
  setStateLabel,
} from '@quorum/sim';
import type { DynamoDbApiMessage, DynamoDbRequest } from '../messages.ts';
import type { ReplicationGroupParams } from './params.ts';

/**
 * Models one partition as a replication group across three Availability Zones (Elhemali et al., "Amazon
 * DynamoDB", USENIX ATC 2022, §3). Only the leader serves writes and strongly consistent reads, while any
 * replica serves eventually consistent reads. A write is acknowledged once two of the three replicas have
 * logged it.
 *
 * The paper says only that DynamoDB uses Multi-Paxos with leader leases. The terms and logs here follow Raft
 * (Ongaro & Ousterhout 2014), which commits the same entries.
 *
 * - Replicate (leader → replicas) carries new entries and the commit index.
 * - Stored (replica → leader) confirms the entries and renews the leader's lease.
 * - Elect (candidate → all) requests votes for a term.
 * - Elected (replica → candidate) carries the vote and the time left on the last lease that the voter
 *   granted.
 *
 * A new leader serves nothing until all leases that its voters granted have expired.
 */
export type ReplicationGroupMessage =
  | {
      readonly type: 'Replicate';
      readonly term: number;
      /** The number of log entries that precede `entries`. */
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly PartitionLogEntry[];
      readonly commit: number;
      /** The send time in µs on the leader's monotonic clock. */
      readonly sentAt: number;
    }
  | {
      readonly type: 'Stored';
      readonly term: number;
      readonly ok: boolean;
      readonly length: number;
      readonly sentAt: number;
    }
  | { readonly type: 'Elect'; readonly term: number; readonly length: number; readonly lastTerm: number }
  | { readonly type: 'Elected'; readonly term: number; readonly granted: boolean; readonly leaseUs: number }
  | DynamoDbApiMessage;

export interface PartitionLogEntry {
  readonly term: number;
  /** The ID of the write, or 0 for the no-op entry with which a leader starts its term. */
  readonly op: number;
  readonly key: string;
  readonly value: OperationValue;
}

export interface ReplicaDurableState {
  readonly term: number;
  readonly votedFor: string | null;
  readonly log: readonly PartitionLogEntry[];
}

export interface PartitionReplicaState {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly disk: ReplicaDurableState;
  readonly commitIndex: number;
  readonly leader: string | null;
  /** The time in µs, on this replica's monotonic clock, at which the lease it granted expires. */
  readonly leaseGrantedUntilUs: number;
  /** On a candidate, maps each voter to the µs left on the last lease that it granted. */
  readonly remainingLeaseUsByVoter: Readonly<Record<string, number>>;
  /** True on a leader once the old leases have expired and an entry from its own term is committed. */
  readonly isServing: boolean;
  /** On a leader, the number of log entries that each replica is known to have. */
  readonly matchIndex: Readonly<Record<string, number>>;
  /**
   * On a leader, the send time of the latest message that each replica acknowledged. Leases are measured from
   * it.
   */
  readonly lastAckedSendTimeUs: Readonly<Record<string, number>>;
  /** On a leader, the writes that are waiting to be committed, by log index. */
  readonly pendingWrites: Readonly<
    Record<number, { readonly clientId: string; readonly request: DynamoDbRequest }>
  >;
  readonly latestAttempts: LatestAttemptByClient;
}

/** The rules that a correct replica follows. Each mutant changes one of them. */
export interface ReplicationGroupRules {
  /** The number of replicas, including the leader, that must store a write before it is acknowledged. */
  readonly writeQuorum: number;
  /** Only the leader serves strongly consistent reads. */
  readonly onlyLeaderReads: boolean;
  /** A new leader waits until the leases granted before its election have expired. */
  readonly waitsForLease: boolean;
}
export const CORRECT_REPLICATION_GROUP_RULES: ReplicationGroupRules = {
  writeQuorum: 2,
  onlyLeaderReads: true,
  waitsForLease: true,
};

export type PartitionReplicaTimer = 'heartbeat' | 'electionTimeout' | 'startServing';
export type PartitionReplicaHandlerResult = HandlerResult<
  PartitionReplicaState,
  ReplicationGroupMessage,
  PartitionReplicaTimer
>;
export type DynamoDbReplicaEffects = ProtocolEffect<ReplicationGroupMessage, PartitionReplicaTimer>[];
export type PartitionReplicaContext = NodeContext<ReplicationGroupParams>;

/** Returns the value of `key` after the first `commitIndex` log entries, or null if it was never written. */
export function getCommittedValue(
  log: readonly PartitionLogEntry[],
  commit: number,
  key: string,
): OperationValue {
  return log.findLast((entry, i) => i < commit && entry.key === key)?.value ?? null;
}

export const appendLogEntry = (
  state: PartitionReplicaState,
  entry: PartitionLogEntry,
): PartitionReplicaState => ({
  ...state,
  disk: { ...state.disk, log: [...state.disk.log, entry] },
});

export const createNoOpEntry = (term: number): PartitionLogEntry => ({ term, op: 0, key: '', value: null });

/**
 * Places `entries` after `prevLogIndex`, replacing any conflicting suffix. Returns `log` itself if it already
 * has them.
 */
export function mergeLogEntries(
  log: readonly PartitionLogEntry[],
  prevLogIndex: number,
  entries: readonly PartitionLogEntry[],
): readonly PartitionLogEntry[] {
  for (const [i, entry] of entries.entries())
    if (log[prevLogIndex + i]?.term !== entry.term) return [...log.slice(0, prevLogIndex), ...entries];
  return log;
}

export const showReplicaStatus = (state: PartitionReplicaState) =>
  setStateLabel(
    state.role === 'leader' ? (state.isServing ? 'leader' : 'leader-elect') : state.role,
    `x=${getCommittedValue(state.disk.log, state.commitIndex, 'x') ?? 'nil'}`,
  );
