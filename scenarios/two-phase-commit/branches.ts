import {
  type NodeContext,
  type ProtocolEffect,
  scheduleUncancelableTimer,
  send,
  sendResponse,
  setStateLabel,
} from '@quorum/sim';
import { type TransactionBranchStatus, toEventData } from './event-data.ts';
import type { TwoPhaseCommitParams } from './params.ts';
import { COORDINATOR_NODE_ID, forceLogWrite, skipLogWrite, type TwoPhaseCommitMessage } from './protocol.ts';

/** A participant's branch of each transaction: the row, its lock, and the log records on disk. */

export interface ParticipantLogRecord {
  readonly status: 'prepared' | 'committed' | 'aborted';
  readonly amount: number;
}

export interface ParticipantLog {
  /** The row's committed value. */
  readonly balance: number;
  readonly records: Readonly<Record<string, ParticipantLogRecord>>;
}

export type TransactionBranchStage =
  /** The branch is waiting for the row lock. */
  | 'queued'
  | 'working'
  /** The work is done, but Prepare has not arrived, so the participant can still abort on its own. */
  | 'ready'
  | 'preparing'
  /** The participant voted yes and is in doubt until it learns the decision. */
  | 'prepared'
  | 'committing'
  | 'aborting'
  | 'committed'
  | 'aborted';

export interface TransactionBranch {
  readonly stage: TransactionBranchStage;
  readonly amount: number;
  /** The nodes to notify once the abort is on disk. */
  readonly inquirers: readonly string[];
}

interface BlockedReader {
  readonly clientId: string;
  readonly requestSerial: number;
}

export interface CommitParticipantState {
  /** The in-memory log. An unforced record reaches the disk only with the next forced write. */
  readonly log: ParticipantLog;
  /** The part of the log that is known to be on disk. */
  readonly disk: ParticipantLog;
  readonly branches: Readonly<Record<string, TransactionBranch>>;
  /** The transaction that holds the row lock. */
  readonly lockHolder: string | null;
  /** The transactions and readers waiting for the lock, in order. */
  readonly lockWaiters: readonly (string | BlockedReader)[];
}

/** The participant's rules. A mutant breaks one of them. */
export interface CommitParticipantRules {
  readonly forcesVoteToDisk: boolean;
  readonly forcesCommitToDisk: boolean;
  /** What a prepared participant does when the decision does not arrive. */
  readonly inDoubtPolicy: 'ask' | 'wait' | 'abort' | 'commit';
  readonly keepsLockWhileInDoubt: boolean;
}

export const CORRECT_COMMIT_PARTICIPANT_RULES: CommitParticipantRules = {
  forcesVoteToDisk: true,
  forcesCommitToDisk: true,
  inDoubtPolicy: 'ask',
  keepsLockWhileInDoubt: true,
};

export type ParticipantTimer = 'logWritten' | 'work' | 'prepareTimeout' | 'inDoubtTimeout';
export type ParticipantEffect = ProtocolEffect<TwoPhaseCommitMessage, ParticipantTimer>;
export type ParticipantTransition = readonly [CommitParticipantState, ...ParticipantEffect[]];
export interface ForcedWriteCompletion {
  readonly tx: string;
  readonly status: ParticipantLogRecord['status'];
  readonly writtenLog: ParticipantLog;
}

/** Until it votes, a participant may abort at any time. */
export const BRANCH_STAGES_BEFORE_VOTE: readonly TransactionBranchStage[] = ['queued', 'working', 'ready'];

/** Returns the row including uncommitted changes. Writes happen in place, which is why the row is locked. */
const readRow = (state: CommitParticipantState): number =>
  Object.values(state.branches).reduce(
    (sum, b) =>
      b.stage === 'ready' || b.stage === 'preparing' || b.stage === 'prepared' ? sum + b.amount : sum,
    state.log.balance,
  );

export const setBranchStatusLabel = (status: TransactionBranchStatus, tx: string) =>
  setStateLabel(status, tx, toEventData({ eventType: 'change status', tx, status }));

export const replaceTransactionBranch = (
  state: CommitParticipantState,
  tx: string,
  branch: TransactionBranch,
): CommitParticipantState => ({
  ...state,
  branches: { ...state.branches, [tx]: branch },
});
export const setBranchStage = (
  state: CommitParticipantState,
  tx: string,
  stage: TransactionBranchStage,
): CommitParticipantState =>
  replaceTransactionBranch(state, tx, { ...(state.branches[tx] ?? { amount: 0, inquirers: [] }), stage });
/** Appends to the in-memory log. The record reaches the disk with the next forced write. */
export function appendUnforcedLogRecord(
  state: CommitParticipantState,
  tx: string,
  status: ParticipantLogRecord['status'],
): CommitParticipantState {
  const amount = state.branches[tx]?.amount ?? 0;
  const balance = status === 'committed' ? state.log.balance + amount : state.log.balance;
  return { ...state, log: { balance, records: { ...state.log.records, [tx]: { status, amount } } } };
}

/** Passes the lock to the first waiting transaction, after answering any readers ahead of it. */
export function releaseRowLock(
  state: CommitParticipantState,
  tx: string,
  ctx: NodeContext<TwoPhaseCommitParams>,
): ParticipantTransition {
  const lockWaiters = state.lockWaiters.filter((w) => w !== tx);
  if (state.lockHolder !== tx) return [{ ...state, lockWaiters }];
  return grantRowLock({ ...state, lockHolder: null, lockWaiters }, ctx);
}

export function grantRowLock(
  state: CommitParticipantState,
  ctx: NodeContext<TwoPhaseCommitParams>,
): ParticipantTransition {
  const [first, ...lockWaiters] = state.lockWaiters;
  if (first === undefined || state.lockHolder !== null) return [state];
  if (typeof first !== 'string') {
    const [next, ...effects] = grantRowLock({ ...state, lockWaiters }, ctx);
    return [
      next,
      sendResponse(first.clientId, first.requestSerial, readRow(state), String(readRow(state))),
      ...effects,
    ];
  }
  return [
    setBranchStage({ ...state, lockHolder: first, lockWaiters }, first, 'working'),
    setStateLabel('working', first),
    scheduleUncancelableTimer<ParticipantTimer>('work', ctx.sampleUs(ctx.params.work), first),
  ];
}

/**
 * Aborts without forcing the log. That is safe while no other node is told, since a missing record also means
 * abort.
 */
export function abortTransactionBranch(
  state: CommitParticipantState,
  tx: string,
  ctx: NodeContext<TwoPhaseCommitParams>,
): ParticipantTransition {
  const [next, ...effects] = releaseRowLock(
    appendUnforcedLogRecord(setBranchStage(state, tx, 'aborted'), tx, 'aborted'),
    tx,
    ctx,
  );
  return [next, setBranchStatusLabel('aborted', tx), ...effects];
}

/** Forces the abort record to disk before the inquirers are told. */
export function abortBranchDurably(
  state: CommitParticipantState,
  tx: string,
  inquirers: readonly string[],
): ParticipantTransition {
  const amount = state.branches[tx]?.amount ?? 0;
  const next = appendUnforcedLogRecord(
    replaceTransactionBranch(state, tx, { stage: 'aborting', amount, inquirers }),
    tx,
    'aborted',
  );
  return [
    next,
    ...forceLogWrite(next.log, {
      tx,
      status: 'aborted',
      writtenLog: next.log,
    } satisfies ForcedWriteCompletion),
  ];
}

/** Forces the commit record to disk. The commit takes effect when the write completes. */
export function startBranchCommit(
  state: CommitParticipantState,
  tx: string,
  rules: CommitParticipantRules,
): ParticipantTransition {
  const next = appendUnforcedLogRecord(setBranchStage(state, tx, 'committing'), tx, 'committed');
  const logged: ForcedWriteCompletion = { tx, status: 'committed', writtenLog: next.log };
  if (rules.forcesCommitToDisk) return [next, ...forceLogWrite(next.log, logged)];
  return [next, ...skipLogWrite({ ...logged, writtenLog: state.disk })];
}
/**
 * Asks the coordinator for the decision, and the peers too under cooperative termination, and schedules a
 * retry.
 */
export const askForCommitDecision = (
  tx: string,
  ctx: NodeContext<TwoPhaseCommitParams>,
): ParticipantEffect[] => [
  send<TwoPhaseCommitMessage>(COORDINATOR_NODE_ID, { type: 'Inquire', tx }, tx),
  ...(ctx.params.cooperative
    ? ctx.peers.map((p) => send<TwoPhaseCommitMessage>(p, { type: 'Inquire', tx }, tx))
    : []),
  scheduleUncancelableTimer<ParticipantTimer>('inDoubtTimeout', ctx.params.doubt * 1000, tx),
];
