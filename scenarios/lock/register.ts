import {
  addTraceNote,
  broadcast,
  cancelTimer,
  type NodeContext,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { logEvent } from './event-data.ts';
import type { LockParams } from './params.ts';
import {
  type AcceptedLockChange,
  type LockMessage,
  type LockRecord,
  readDriftedClockUs,
} from './protocol.ts';

/** The lock as a register that the servers replicate with leader-based Paxos. */

export interface LockServerDurableState {
  readonly promisedBallot: number;
  readonly accepted: AcceptedLockChange;
}

export interface LockRequest {
  readonly clientId: string;
  readonly action: 'acquire' | 'renew' | 'release';
  readonly requestId: number;
  readonly token: number;
  /** The arrival time by this server's clock. The lease is counted from it. */
  readonly receivedAtUs: number;
}

interface LockProposal {
  readonly accepted: AcceptedLockChange;
  readonly acceptedBy: readonly string[];
  /**
   * The request to answer once the change is chosen. It is null when a new leader proposes the inherited
   * state.
   */
  readonly request: LockRequest | null;
}

export interface LockLeaderRole {
  readonly kind: 'leader';
  readonly ballot: number;
  /** True once the inherited state has been chosen again. Until then the leader serves no requests. */
  readonly isReady: boolean;
  readonly lock: LockRecord;
  /** The lease expiry by this server's clock, or 0 if there is no lease. */
  readonly expiresAtUs: number;
  readonly proposal: LockProposal | null;
  readonly queue: readonly LockRequest[];
  /** The clients that were told to wait, in order, with the time of each one's latest request. */
  readonly waitingClients: readonly LockWaiter[];
}

export interface LockWaiter {
  readonly clientId: string;
  readonly receivedAtUs: number;
}

type LockServerRole =
  | { readonly kind: 'follower' }
  | {
      readonly kind: 'candidate';
      readonly ballot: number;
      readonly promises: Readonly<Record<string, AcceptedLockChange>>;
    }
  | LockLeaderRole;

export interface LockServerState {
  readonly disk: LockServerDurableState;
  readonly role: LockServerRole;
  readonly leader: string | null;
}

/** The server's rules. A mutant turns one of them off. */
export interface LockServerRules {
  readonly persistsLock: boolean;
  /** A new leader waits for any lease granted by its predecessor to expire. */
  readonly waitsOutOldLease: boolean;
  readonly expiresLeases: boolean;
}

export const DEFAULT_LOCK_SERVER_RULES: LockServerRules = {
  persistsLock: true,
  waitsOutOldLease: true,
  expiresLeases: true,
};

export type LockServerTimer = 'election' | 'heartbeat' | 'saved' | 'expire';
export type LockServerEffect = ProtocolEffect<LockMessage, LockServerTimer>;
export type LockServerTransition = readonly [LockServerState, ...LockServerEffect[]];

export const UNHELD_LOCK: LockRecord = { token: 0, holder: null, requestId: 0 };
export const EMPTY_LOCK_SERVER_DURABLE_STATE: LockServerDurableState = {
  promisedBallot: 0,
  accepted: { ballot: 0, seq: 0, lock: UNHELD_LOCK },
};

/** Stands in for Infinity, because the state must be plain JSON. */
export const NEVER_EXPIRES_AT_US = Number.MAX_SAFE_INTEGER;

export const formatBallotTerm = (ballot: number) => `term ${Math.floor(ballot / 10)}`;
export const isNewerLockChange = (a: AcceptedLockChange, b: AcceptedLockChange) =>
  a.ballot > b.ballot || (a.ballot === b.ballot && a.seq > b.seq);

export const formatLeaderTermLabel = (role: LockLeaderRole, ctx: NodeContext<LockParams>) =>
  ctx.peers.length === 0 ? '' : `leader of ${formatBallotTerm(role.ballot)}`;
export const formatLockHolder = (lock: LockRecord) =>
  lock.holder === null ? 'free' : `${lock.holder}, token ${lock.token}`;

export const readLockServerClockUs = (ctx: NodeContext<LockParams>) => readDriftedClockUs(ctx, 'server');
/**
 * Checks whether `count` is a majority of all servers, including this one. With `quorum=none`, any count is
 * enough.
 */
export const hasLockServerQuorum = (count: number, ctx: NodeContext<LockParams>) =>
  ctx.params.quorum === 'none' || count * 2 > ctx.peers.length + 1;
/** The timeout is random, so that two servers rarely start an election at once. */
export const resetLockElectionTimer = (ctx: NodeContext<LockParams>): LockServerEffect =>
  setTimer('election', ctx.peers.length === 0 ? 1000 : ctx.sampleUs(ctx.params.election));

/** Runs phase 1. A ballot is ten times the round plus the server's number, which makes it unique. */
export function startLockLeaderElection(
  state: LockServerState,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const ballot = (Math.floor(state.disk.promisedBallot / 10) + 1) * 10 + Number(ctx.nodeId.slice(1));
  const disk = { ...state.disk, promisedBallot: ballot };
  const promises = { [ctx.nodeId]: disk.accepted };
  const next: LockServerState = {
    disk,
    role: { kind: 'candidate', ballot, promises },
    leader: null,
  };
  const effects: LockServerEffect[] = [
    ...(ctx.peers.length === 0 ? [] : [setStateLabel('candidate', formatBallotTerm(ballot))]),
    saveToDisk(disk),
    ...broadcast(ctx.peers, { type: 'Prepare', ballot } as LockMessage, formatBallotTerm(ballot)),
    resetLockElectionTimer(ctx),
  ];
  if (!hasLockServerQuorum(1, ctx)) return [next, ...effects];
  const [leaderState, ...moreEffects] = becomeLockLeader(next, ballot, promises, ctx);
  return [leaderState, ...effects, ...moreEffects];
}

/**
 * The latest change that a majority reports may already be chosen, so it is proposed again before anything
 * else.
 */
export function becomeLockLeader(
  state: LockServerState,
  ballot: number,
  promises: Readonly<Record<string, AcceptedLockChange>>,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const newest = Object.values(promises).reduce((a, b) => (isNewerLockChange(b, a) ? b : a));
  const role: LockLeaderRole = {
    kind: 'leader',
    ballot,
    isReady: false,
    lock: newest.lock,
    expiresAtUs: 0,
    proposal: null,
    queue: [],
    waitingClients: [],
  };
  const [next, ...effects] = proposeLockChange(
    { ...state, leader: ctx.nodeId },
    role,
    newest.lock,
    null,
    ctx,
  );
  return [
    next,
    setStateLabel('free', formatLeaderTermLabel(role, ctx)),
    cancelTimer<LockServerTimer>('election'),
    ...(ctx.peers.length > 0
      ? [logEvent(`becomes the leader of ${formatBallotTerm(ballot)}`, { eventType: 'become leader' })]
      : []),
    ...broadcast(ctx.peers, { type: 'Heartbeat', ballot } as LockMessage, formatBallotTerm(ballot)),
    setTimer<LockServerTimer>('heartbeat', ctx.params.heartbeat * 1000),
    ...effects,
  ];
}

/** Replicates a lock change to every server. The client is answered once a majority has accepted it. */
export function proposeLockChange(
  state: LockServerState,
  role: LockLeaderRole,
  lock: LockRecord,
  request: LockRequest | null,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const last = state.disk.accepted;
  const seq = last.ballot === role.ballot ? last.seq + 1 : 1;
  const accepted: AcceptedLockChange = { ballot: role.ballot, seq, lock };
  const disk = { ...state.disk, accepted };
  return [
    { ...state, disk, role: { ...role, proposal: { accepted, acceptedBy: [], request } } },
    ...broadcast(ctx.peers, { type: 'Accept', accepted } as LockMessage, formatLockHolder(lock)),
    saveToDisk(disk),
    scheduleUncancelableTimer<LockServerTimer>('saved', 0, { ballot: role.ballot, seq }),
  ];
}

/** Yields to another server's ballot. */
export function becomeLockFollower(
  state: LockServerState,
  ballot: number,
  leader: string | null,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const disk = ballot > state.disk.promisedBallot ? { ...state.disk, promisedBallot: ballot } : state.disk;
  const oldRole = state.role.kind;
  return [
    { disk, role: { kind: 'follower' }, leader },
    ...(oldRole === 'follower'
      ? []
      : [
          setStateLabel('replica'),
          cancelTimer<LockServerTimer>('heartbeat'),
          cancelTimer<LockServerTimer>('expire'),
        ]),
    ...(oldRole === 'leader'
      ? [addTraceNote(`sees the higher ${formatBallotTerm(ballot)} and steps down`)]
      : []),
    resetLockElectionTimer(ctx),
  ];
}
