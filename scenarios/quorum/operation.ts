import type { NodeContext } from '@quorum/sim';
import type { QuorumParams } from './params.ts';
import { findNewestQuorumVersion, isNewerQuorumVersion, type QuorumVersionedValue } from './protocol.ts';

/**
 * The state of a client that coordinates its own operations, one at a time. An operation interrupted by a
 * crash never completes.
 */
export interface QuorumCoordinatorState {
  /** The timestamp of this client's last write. */
  readonly lastWriteTimestamp: number;
  /** The number of reads started so far. */
  readonly readCount: number;
  readonly activeOperation: QuorumOperation | null;
  /** Committed writes that some home replica has not acknowledged, so that a hint may still be needed. */
  readonly watchedWrites: readonly QuorumOperation[];
  readonly committedVersions: readonly QuorumVersionedValue[];
  /** Completed reads are remembered because a late reply may reveal a replica that needs repair. */
  readonly completedReads: readonly CompletedQuorumRead[];
}

export interface QuorumOperation {
  readonly id: number;
  readonly f: 'read' | 'write';
  /**
   * The current phase: `ask` queries timestamps before a write, `store` sends the write, `read` collects
   * replies, and `back` writes a read's result back.
   */
  readonly stage: 'ask' | 'store' | 'read' | 'back';
  /** The value being written. It is 0 for a read. */
  readonly value: number;
  readonly version: QuorumVersionedValue | null;
  readonly acks: readonly string[];
  readonly replies: readonly QuorumReadReply[];
}

export interface QuorumReadReply {
  readonly replicaId: string;
  readonly version: QuorumVersionedValue;
}

export interface CompletedQuorumRead {
  readonly id: number;
  readonly version: QuorumVersionedValue;
  readonly replies: readonly QuorumReadReply[];
}

/** The protocol rules that a mutant can disable or replace. */
export interface QuorumCoordinatorRules {
  /** Returns the number of acknowledgments that commit a write. */
  readonly getWriteQuorum: (params: QuorumParams) => number;
  /** Chooses which of the first r replies a read returns. */
  readonly pickReadResult: (replies: readonly QuorumVersionedValue[]) => QuorumVersionedValue;
  /** Chooses the version that read repair sends to stale replicas. */
  readonly pickRepairVersion: (replies: readonly QuorumVersionedValue[]) => QuorumVersionedValue;
  readonly shouldWriteBack: boolean;
  /** With versions=ask, returns the number of replies that a writer waits for before choosing a timestamp. */
  readonly getStampQuorum: (params: QuorumParams) => number;
}

export const DEFAULT_QUORUM_COORDINATOR_RULES: QuorumCoordinatorRules = {
  getWriteQuorum: (params) => params.w,
  pickReadResult: findNewestQuorumVersion,
  pickRepairVersion: findNewestQuorumVersion,
  shouldWriteBack: true,
  getStampQuorum: (params) => params.r,
};

export const findOldestQuorumVersion = (versions: readonly QuorumVersionedValue[]): QuorumVersionedValue =>
  versions.reduce((oldest, v) => (isNewerQuorumVersion(oldest, v) ? v : oldest));

export const createQuorumOperation = (
  ctx: NodeContext<QuorumParams>,
  f: QuorumOperation['f'],
  stage: QuorumOperation['stage'],
  value: number,
): QuorumOperation => ({
  id: ctx.nextId(),
  f,
  stage,
  value,
  version: null,
  acks: [],
  replies: [],
});
