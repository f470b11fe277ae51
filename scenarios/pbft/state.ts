import type { OperationValue } from '@quorum/sim';
import { type NodeContext, type Protocol, type ProtocolEffect, pickRoundRobin, setTimer } from '@quorum/sim';
import type { PbftParams } from './params.ts';
import { computeSimulatedDigest } from './signatures.ts';

/** A request signed by its client, so that no replica can forge or alter it. */
export interface PbftClientRequest {
  readonly client: string;
  /** Increases with each of the client's operations. The paper calls it the timestamp. */
  readonly serial: number;
  readonly f: string;
  readonly key: string;
  readonly value: OperationValue;
  readonly signature: string;
}

export const serializePbftRequest = (request: Omit<PbftClientRequest, 'signature'>): string =>
  JSON.stringify([request.client, request.serial, request.f, request.key, request.value]);
/** A null request is a no-op, which a new primary uses to fill gaps. */
export const computePbftRequestDigest = (request: PbftClientRequest | null): string =>
  request === null ? 'null' : computeSimulatedDigest(serializePbftRequest(request));
export const formatPbftRequestId = (request: PbftClientRequest | null): string =>
  request === null ? 'nothing' : `${request.client}.${request.serial}`;

interface ReplicaSignature {
  readonly by: string;
  readonly signature: string;
}

/** Proof that a request was prepared: the primary's pre-prepare and the backups' matching prepares. */
export interface PreparedCertificate {
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly request: PbftClientRequest | null;
  readonly prePrepare: string;
  readonly prepares: readonly ReplicaSignature[];
}

/** A checkpoint that a quorum has signed. */
export interface StableCheckpoint {
  readonly seq: number;
  readonly digest: string;
  readonly proof: readonly ReplicaSignature[];
}

export interface PbftPrePrepareMessage {
  readonly type: 'PrePrepare';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly request: PbftClientRequest | null;
  readonly signature: string;
}

export interface PbftPrepareOrCommitMessage {
  readonly type: 'Prepare' | 'Commit';
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly signature: string;
}

export interface PbftViewChangeMessage {
  readonly type: 'ViewChange';
  /** The view that the sender wants to move to. */
  readonly view: number;
  readonly stableCheckpoint: StableCheckpoint;
  readonly prepared: readonly PreparedCertificate[];
  readonly signature: string;
}

export interface PbftNewViewMessage {
  readonly type: 'NewView';
  readonly view: number;
  readonly viewChanges: readonly { readonly by: string; readonly change: PbftViewChangeMessage }[];
  readonly proposals: readonly NewViewProposal[];
}

/** A pre-prepare inside a NewView. */
export interface NewViewProposal {
  readonly seq: number;
  readonly digest: string;
  readonly request: PbftClientRequest | null;
  readonly signature: string;
}

export interface PbftCheckpointMessage {
  readonly type: 'Checkpoint';
  readonly seq: number;
  readonly digest: string;
  readonly signature: string;
}

export interface PbftReply {
  readonly type: 'Reply';
  readonly view: number;
  readonly serial: number;
  readonly value: OperationValue;
}

export type PbftMessage =
  | ({ readonly type: 'Request' } & PbftClientRequest)
  | PbftPrePrepareMessage
  | (PbftPrepareOrCommitMessage & { readonly type: 'Prepare' })
  | (PbftPrepareOrCommitMessage & { readonly type: 'Commit' })
  | PbftReply
  | PbftViewChangeMessage
  | PbftNewViewMessage
  | PbftCheckpointMessage
  | { readonly type: 'Fetch'; readonly seq: number }
  | { readonly type: 'State'; readonly seq: number; readonly machine: PbftStateMachine };

/** The replicated service: a key-value store, plus each client's last executed request and its result. */
export interface PbftStateMachine {
  readonly data: Readonly<Record<string, OperationValue>>;
  readonly lastReplies: Readonly<Record<string, { readonly serial: number; readonly value: OperationValue }>>;
}

export const computeStateDigest = (machine: PbftStateMachine): string => {
  const sortEntries = (record: object) => Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1));
  return computeSimulatedDigest(
    JSON.stringify([sortEntries(machine.data), sortEntries(machine.lastReplies)]),
  );
};

/** What a replica knows about one sequence number in its current view. */
export interface PbftLogEntry {
  /** The digest from the accepted pre-prepare, or null if there is none yet. */
  readonly digest: string | null;
  readonly request: PbftClientRequest | null;
  readonly prePrepare: string;
  readonly prepares: Readonly<Record<string, { readonly digest: string; readonly signature: string }>>;
  readonly commits: Readonly<Record<string, string>>;
  readonly isPrepared: boolean;
  readonly isCommitted: boolean;
}

export const EMPTY_PBFT_LOG_ENTRY: PbftLogEntry = {
  digest: null,
  request: null,
  prePrepare: '',
  prepares: {},
  commits: {},
  isPrepared: false,
  isCommitted: false,
};

interface PbftExecution {
  readonly seq: number;
  readonly request: PbftClientRequest | null;
  readonly value: OperationValue;
  /**
   * True if the request was already executed under an earlier sequence number, so this one changed nothing.
   */
  readonly isDuplicate: boolean;
}

export interface PbftReplicaState {
  readonly view: number;
  /** While `changing`, the replica has left the previous view and is waiting for this one to start. */
  readonly mode: 'normal' | 'changing';
  readonly lastAssignedSeq: number;
  readonly log: Readonly<Record<number, PbftLogEntry>>;
  /** The latest certificate for each sequence number, from any view. */
  readonly certificates: Readonly<Record<number, PreparedCertificate>>;
  readonly lastExecutedSeq: number;
  readonly stateMachine: PbftStateMachine;
  /** The requests that this replica executed itself, oldest first. */
  readonly executions: readonly PbftExecution[];
  /** The low watermark, with its proof. */
  readonly stableCheckpoint: StableCheckpoint;
  /** This replica's state at each checkpoint, by sequence number. */
  readonly snapshots: Readonly<Record<number, PbftStateMachine>>;
  readonly checkpoints: Readonly<
    Record<number, Readonly<Record<string, { readonly digest: string; readonly signature: string }>>>
  >;
  /** The known requests that are not executed yet, by client. */
  readonly pendingRequestByClient: Readonly<Record<string, PbftClientRequest>>;
  /** The valid ViewChange messages for the view that it is waiting for, by sender. */
  readonly viewChanges: Readonly<Record<string, PbftViewChangeMessage>>;
  /** Each replica's latest valid ViewChange for a later view. */
  readonly futureViewChanges: Readonly<Record<string, PbftViewChangeMessage>>;
  /**
   * The ViewChange messages it sent since it last executed a request. Other replicas may still need the older
   * ones.
   */
  readonly ownViewChanges: readonly PbftViewChangeMessage[];
  /** The message that started the current view, for forwarding to replicas that missed it. */
  readonly newView: PbftNewViewMessage | null;
  /** The last view whose NewView it rejected, or 0 if there is none. */
  readonly lastRejectedView: number;
  /** Messages for views that it has not entered yet. */
  readonly futureViewMessages: readonly {
    readonly senderId: string;
    readonly message: PbftPrePrepareMessage | PbftPrepareOrCommitMessage;
  }[];
  /** The number of consecutive view changes without an executed request. */
  readonly failedViewChanges: number;
  /** True while the view change timer is running. */
  readonly isTimerRunning: boolean;
}

type PbftTimer = 'viewChangeTimeout' | 'resend';
export type PbftContext = NodeContext<PbftParams>;
export type PbftEffects = ProtocolEffect<PbftMessage, PbftTimer>[];
export type PbftReplicaProtocol = Protocol<
  PbftReplicaState,
  PbftMessage,
  PbftTimer,
  PbftParams,
  Exclude<PbftMessage['type'], 'Reply'>
>;

/** The primary of view v is replica v mod n. */
export const getPrimaryOfView = (view: number, ctx: PbftContext): string => {
  const replicas = ctx.nodesWithRole('replica');
  return pickRoundRobin(replicas, view);
};
export const isActivePrimary = (state: PbftReplicaState, ctx: PbftContext): boolean =>
  state.mode === 'normal' && getPrimaryOfView(state.view, ctx) === ctx.nodeId;

/** Checks that a sequence number is above the stable checkpoint and within the log's capacity. */
export const isSequenceWithinWatermarks = (
  state: PbftReplicaState,
  seq: number,
  params: PbftParams,
): boolean => seq > state.stableCheckpoint.seq && seq <= state.stableCheckpoint.seq + 2 * params.checkpoint;

export const serializePbftVote = (
  type: 'PrePrepare' | 'Prepare' | 'Commit',
  view: number,
  seq: number,
  digest: string,
) => `${type} ${view} ${seq} ${digest}`;
export const serializePbftCheckpoint = (seq: number, digest: string) => `Checkpoint ${seq} ${digest}`;
export const serializeViewChange = (
  change: Pick<PbftViewChangeMessage, 'view' | 'stableCheckpoint' | 'prepared'>,
) =>
  `ViewChange ${change.view} ${change.stableCheckpoint.seq} ${change.stableCheckpoint.digest} ${computeSimulatedDigest(JSON.stringify(change.prepared))}`;

/**
 * The timeout doubles with each failed view change. The primary waits twice as long as its backups, so that
 * they time out first.
 */
export const createViewChangeTimerEffect = (state: PbftReplicaState, ctx: PbftContext) =>
  setTimer(
    'viewChangeTimeout' as const,
    Math.round(
      ctx.params.timeout *
        1000 *
        2 ** Math.min(state.failedViewChanges, 6) *
        (isActivePrimary(state, ctx) ? 2 : 1),
    ),
  );

export const countMatchingPbftVotes = <V>(
  votes: Readonly<Record<string, V>>,
  predicate: (vote: V) => boolean,
): number => {
  let count = 0;
  for (const vote of Object.values(votes)) if (predicate(vote)) count++;
  return count;
};
