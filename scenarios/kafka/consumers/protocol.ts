/**
 * A consumer group that reads one topic. A single node stands for the cluster, including the group
 * coordinator. Assignments travel in heartbeat responses, as in KIP-848, and the eager mode adds the barrier
 * of the classic protocol, where nothing is assigned until everything has been revoked. The classic protocol's
 * rounds of JoinGroup and SyncGroup are not simulated, only the time for which they pause a partition.
 *
 *   GroupHeartbeat  consumer → cluster  Keeps the session alive and confirms the last assignment.
 *   Assignment      cluster → consumer  Lists the partitions to hold and their committed offsets.
 *   Poll            consumer → cluster  Asks for a batch from one of the held partitions.
 *   Batch           cluster → consumer  Returns records.
 *   EmptyBatch      cluster → consumer  There is nothing new.
 *   Commit          consumer → cluster  Saves the offset of the next record to read.
 *   Committed       cluster → consumer  Confirms the commit.
 *   CommitFailed    cluster → consumer  The partition has been taken away from this consumer.
 */

import { createScenarioEventHelpers } from '@quorum/sim';

export const CLUSTER_ID = 'kafka';

export interface TopicRecord {
  readonly key: string;
  /** The record's position in the order of production, across all partitions. */
  readonly sequence: number;
  readonly partition: number;
  readonly offset: number;
}

export interface PartitionPosition {
  readonly partition: number;
  /** Identifies one assignment of this partition to one consumer, like Kafka's member epoch. */
  readonly epoch: number;
  readonly offset: number;
}

export interface PartitionAssignment {
  readonly type: 'Assignment';
  readonly session: number;
  readonly version: number;
  readonly positions: readonly PartitionPosition[];
  /** The partitions that the consumer still owns and must give up. */
  readonly revoked: readonly number[];
}

interface GroupHeartbeat {
  readonly type: 'GroupHeartbeat';
  /** Increases when the consumer restarts. */
  readonly session: number;
  /** The version of the last assignment that the consumer applied. */
  readonly version: number;
}

export type ConsumerGroupMessage =
  | GroupHeartbeat
  | PartitionAssignment
  | { readonly type: 'Poll'; readonly id: number; readonly positions: readonly PartitionPosition[] }
  | { readonly type: 'Batch'; readonly id: number; readonly records: readonly TopicRecord[] }
  | { readonly type: 'EmptyBatch'; readonly id: number }
  | { readonly type: 'Commit'; readonly id: number; readonly position: PartitionPosition }
  | { readonly type: 'Committed'; readonly id: number }
  | { readonly type: 'CommitFailed'; readonly id: number };

/** The coordinator's rules. A mutant turns one of them off. */
export const GROUP_RULES = {
  fencesCommits: true,
  waitsForRevocation: true,
  expiresSessions: true,
  resumesFromCommit: true,
};
export type GroupRules = Readonly<typeof GROUP_RULES>;

type ConsumerGroupEvent =
  | ({ readonly eventType: 'process' } & TopicRecord)
  | { readonly eventType: 'expire'; readonly member: string }
  | { readonly eventType: 'revoke'; readonly partition: number }
  | {
      readonly eventType: 'assign';
      readonly member: string;
      readonly partition: number;
      readonly offset: number;
      /** The group had no committed offset, and `offset` is the end of the partition. */
      readonly isResetToLatest: boolean;
    }
  | { readonly eventType: 'reject commit'; readonly member: string };

export const { logEvent, findEvents, countEvents, matchEvent } =
  createScenarioEventHelpers<ConsumerGroupEvent>();
