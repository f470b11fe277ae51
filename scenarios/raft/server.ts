/** The messages, state and term changes that are common to all Raft roles (figure 3.1). */
import {
  addTraceNote,
  type ClientMessage,
  cancelTimer,
  type LatestAttemptByClient,
  type NodeContext,
  type OperationRejection,
  type OperationRequest,
  type OperationResponse,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  sendRejection,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import type { RaftLogEntry, RaftPersistentState, RaftSnapshot, RaftStateMachine } from './log.ts';
import type { RaftParams } from './params.ts';
import type { RaftRules } from './rules.ts';

export type RaftMessage =
  | RequestVoteMessage
  | { readonly type: 'RequestVoteResponse'; readonly term: number; readonly voteGranted: boolean }
  | PreVoteMessage
  | {
      readonly type: 'PreVoteResponse';
      readonly term: number;
      readonly proposedTerm: number;
      readonly voteGranted: boolean;
    }
  | AppendEntriesMessage
  | AppendEntriesResponse
  | {
      readonly type: 'InstallSnapshot';
      readonly term: number;
      readonly snapshot: RaftSnapshot;
      readonly sentAtUs: number;
    }
  | ClientMessage;

export interface RequestVoteMessage {
  readonly type: 'RequestVote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** Raft's pre-vote request (§9.6). `term` is the term in which the sender would run. */
export interface PreVoteMessage {
  readonly type: 'PreVote';
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/**
 * Raft's replication request. It is labeled `Heartbeat` when it has no entries, so diagrams can tell the two
 * apart.
 */
export interface AppendEntriesMessage {
  readonly type: 'AppendEntries' | 'Heartbeat';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly RaftLogEntry[];
  readonly leaderCommit: number;
  /**
   * The leader's clock when it sent this. The response echoes it, which is how leases and reads are
   * confirmed.
   */
  readonly sentAtUs: number;
}

export interface AppendEntriesResponse {
  readonly type: 'AppendEntriesResponse';
  readonly term: number;
  readonly success: boolean;
  /**
   * On success, the last index that is durable and matches the leader's log. Otherwise, the rejected
   * `prevLogIndex`.
   */
  readonly index: number;
  /** On failure, the highest index at which the logs can still match. */
  readonly backtrackIndex: number;
  readonly sentAtUs: number;
}

export interface RaftServerState {
  readonly disk: RaftPersistentState;
  readonly role: RaftRole;
  /**
   * The highest index known to be committed. Entries are applied at once, so this is also the paper's
   * `lastApplied`.
   */
  readonly commitIndex: number;
  readonly machine: RaftStateMachine;
  /** The local time of the last message from a leader of any term, or null if there was none. */
  readonly leaderContactUs: number | null;
  readonly latestAttempts: LatestAttemptByClient;
}

export type RaftRole = RaftFollower | RaftCandidateRole | RaftLeaderRole;

interface RaftFollower {
  readonly kind: 'follower';
  readonly leader: string | null;
}

export interface RaftCandidateRole {
  readonly kind: 'candidate';
  /** True while the server is only asking whether it could win (§9.6). */
  readonly isPreVote: boolean;
  readonly votes: readonly string[];
}

export interface RaftLeaderRole {
  readonly kind: 'leader';
  /** The index of the no-op entry that began this leader's term. */
  readonly noopIndex: number;
  readonly peers: readonly RaftPeerProgress[];
  readonly pendingReads: readonly RaftPendingRead[];
  /** The local time when the leader last verified that a majority is responding. */
  readonly quorumCheckedAtUs: number;
  readonly joiningServer: RaftJoiningServer | null;
}

/** What the leader knows about the replication state of one follower. */
export interface RaftPeerProgress {
  readonly id: string;
  readonly nextIndex: number;
  readonly matchIndex: number;
  readonly lastSentIndex: number;
  /** The leader's time when it sent the latest message that this follower has acknowledged. */
  readonly lastContactUs: number;
}

/** A read that is waiting for confirmation that this server is still the leader (§6.4). */
export interface RaftPendingRead {
  readonly readIndex: number;
  readonly receivedAtUs: number;
  readonly clientId: string;
  readonly request: OperationRequest;
}

/**
 * Hot handlers build their state with the functions below instead of spreading. Creating each object in one
 * place gives it a single hidden class, which removes most of the cost of a simulated message.
 */
export const createRaftState = (
  disk: RaftPersistentState,
  role: RaftRole,
  commitIndex: number,
  machine: RaftStateMachine,
  leaderContactUs: number | null,
  latestAttempts: LatestAttemptByClient,
): RaftServerState => ({ disk, role, commitIndex, machine, leaderContactUs, latestAttempts });

export const replaceRaftRole = (state: RaftServerState, role: RaftRole): RaftServerState =>
  createRaftState(
    state.disk,
    role,
    state.commitIndex,
    state.machine,
    state.leaderContactUs,
    state.latestAttempts,
  );

export const replacePersistentState = (state: RaftServerState, disk: RaftPersistentState): RaftServerState =>
  createRaftState(
    disk,
    state.role,
    state.commitIndex,
    state.machine,
    state.leaderContactUs,
    state.latestAttempts,
  );

export const createRaftLeaderRole = (
  noopIndex: number,
  peers: readonly RaftPeerProgress[],
  pendingReads: readonly RaftPendingRead[],
  quorumCheckedAtUs: number,
  joiningServer: RaftJoiningServer | null,
): RaftLeaderRole => ({ kind: 'leader', noopIndex, peers, pendingReads, quorumCheckedAtUs, joiningServer });

export const replacePeerProgress = (
  role: RaftLeaderRole,
  peers: readonly RaftPeerProgress[],
): RaftLeaderRole =>
  createRaftLeaderRole(role.noopIndex, peers, role.pendingReads, role.quorumCheckedAtUs, role.joiningServer);

export const createPeerProgress = (
  id: string,
  nextIndex: number,
  matchIndex: number,
  lastSentIndex: number,
  lastContactUs: number,
): RaftPeerProgress => ({ id, nextIndex, matchIndex, lastSentIndex, lastContactUs });

/** A new server that must catch up, in rounds, before it can vote (§4.2.1). */
export interface RaftJoiningServer {
  readonly clientId: string;
  readonly request: OperationRequest;
  readonly server: string;
  readonly catchUpRound: number;
  readonly targetIndex: number;
  readonly roundStartUs: number;
}

type RaftTimer = 'election' | 'heartbeat' | 'checkQuorum' | 'written';
/** The messages that servers receive. All others go to clients. */
export type MessageToRaftServer = Exclude<RaftMessage, OperationResponse | OperationRejection>;
export type RaftProtocol = Protocol<
  RaftServerState,
  RaftMessage,
  RaftTimer,
  RaftParams,
  MessageToRaftServer['type']
>;
export type RaftContext = NodeContext<RaftParams>;
export type RaftEffects = ProtocolEffect<RaftMessage, RaftTimer>[];
export type RaftTransition = readonly [RaftServerState, ...RaftEffects];

/** Returns 0 if the timeout distribution has no lower bound, which also disables leases. */
export const getMinElectionTimeoutUs = (params: RaftParams): number =>
  Math.round(params.electionTimeout.min * 1000);

/** Every reset picks a new random timeout, so that a split vote is unlikely to repeat (§3.4). */
export const resetRaftElectionTimer = (
  ctx: RaftContext,
  rules: RaftRules,
): ProtocolEffect<never, 'election'> =>
  setTimer(
    'election',
    rules.chooseElectionTimeout(
      ctx.sampleUs(ctx.params.electionTimeout),
      getMinElectionTimeoutUs(ctx.params),
    ),
  );

/**
 * Delays effects until the persistent state is on disk (§3.8). Saving unchanged state is free, so every
 * message a server sends goes through here. As a result, a leader's log is durable before any follower can
 * acknowledge it.
 */
export const persistRaftStateBeforeEffects = (
  state: RaftServerState,
  effects: RaftEffects,
  rules: RaftRules,
  writeUs?: number,
): RaftEffects =>
  rules.persistsBeforeReplying
    ? [saveToDisk(state.disk, writeUs), ...effects]
    : [...effects, saveToDisk(state.disk, writeUs)];

/**
 * Becomes a follower in a higher term (§3.3). The time of the last leader contact is preserved, because that
 * leader's lease may still be valid (§6.4.1).
 */
export function adoptHigherTerm(
  state: RaftServerState,
  term: number,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const [next, ...effects] = becomeRaftFollower(
    createRaftState(
      { currentTerm: term, votedFor: null, log: state.disk.log },
      state.role,
      state.commitIndex,
      state.machine,
      state.leaderContactUs,
      state.latestAttempts,
    ),
    ctx,
    rules,
  );
  if (state.role.kind === 'leader') effects.push(addTraceNote(`sees the higher term ${term} and steps down`));
  return [next, ...effects];
}

/** Steps down without changing the term. A follower's or candidate's election timer keeps running. */
export function becomeRaftFollower(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const { role } = state;
  const next = replaceRaftRole(state, { kind: 'follower', leader: null });
  const effects: RaftEffects = [setStateLabel('follower', `term ${state.disk.currentTerm}`)];
  if (role.kind === 'leader') {
    effects.push(cancelTimer('heartbeat'), cancelTimer('checkQuorum'), resetRaftElectionTimer(ctx, rules));
    // A pending read has no side effects, so it can safely be refused. A command in the log might still
    // commit.
    for (const read of role.pendingReads) effects.push(sendRejection(read.clientId, read.request, null));
  }
  return [next, ...effects];
}
