import {
  addTraceNote,
  broadcast,
  type LatestAttemptByClient,
  type NodeContext,
  type OperationRequest,
  type Protocol,
  type ProtocolEffect,
  recordAttemptIfNew,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  sendRejection,
  sendResponse,
  sendUnknownOutcome,
  setStateLabel,
} from '@quorum/sim';
import type { TwoPhaseCommitParams } from './params.ts';
import {
  forceLogWrite,
  getParticipantBalanceChange,
  skipLogWrite,
  type TwoPhaseCommitMessage,
} from './protocol.ts';

/**
 * The coordinator's durable log. A transaction that is not in it either never committed or has finished
 * everywhere.
 */
interface CoordinatorLog {
  /** Counts the coordinator's starts, to distinguish new transactions from those forgotten in a crash. */
  readonly incarnation: number;
  readonly records: Readonly<Record<string, 'started' | 'committed' | 'aborted'>>;
}

type CoordinatorPhase =
  /** The start record is being forced. This happens only with `presume=nothing`. */
  | 'starting'
  | 'work'
  | 'vote'
  /** The decision is being forced to disk. */
  | 'committing'
  | 'aborting'
  | 'committed'
  | 'aborted';

interface CoordinatedTransaction {
  readonly phase: CoordinatorPhase;
  /** The participants that have responded in the current phase. */
  readonly respondedParticipants: readonly string[];
  /** The client that started the transaction. It is lost in a crash. */
  readonly client: {
    readonly id: string;
    readonly request: Pick<OperationRequest, 'serial' | 'attempt'>;
  } | null;
  readonly votedNo: readonly string[];
}

export interface CommitCoordinatorState {
  readonly log: CoordinatorLog;
  readonly transactions: Readonly<Record<string, CoordinatedTransaction>>;
  readonly latestAttempts: LatestAttemptByClient;
}

/** The coordinator's rules. A mutant breaks one of them. */
export interface CommitCoordinatorRules {
  readonly forcesDecisionToDisk: boolean;
  readonly onVoteTimeout: 'abort' | 'commit';
  readonly hasEnoughVotes: (votes: number, participants: number) => boolean;
  readonly waitsForAcks: boolean;
  readonly answersAfterDecisionIsDurable: boolean;
}

export const CORRECT_COMMIT_COORDINATOR_RULES: CommitCoordinatorRules = {
  forcesDecisionToDisk: true,
  onVoteTimeout: 'abort',
  hasEnoughVotes: (votes, participants) => votes === participants,
  waitsForAcks: true,
  answersAfterDecisionIsDurable: true,
};

type CommitCoordinatorTimer = 'logWritten' | 'deadline' | 'resend';
type NodeEffect = ProtocolEffect<TwoPhaseCommitMessage, CommitCoordinatorTimer>;
type Transition = readonly [CommitCoordinatorState, ...NodeEffect[]];
type CompletedLogWrite = { readonly tx: string; readonly record: 'started' | 'committed' | 'aborted' };

const UNDECIDED_PHASES: readonly CoordinatorPhase[] = ['starting', 'work', 'vote'];

export function createCommitCoordinatorProtocol(
  rules: CommitCoordinatorRules = CORRECT_COMMIT_COORDINATOR_RULES,
): Protocol<
  CommitCoordinatorState,
  TwoPhaseCommitMessage,
  CommitCoordinatorTimer,
  TwoPhaseCommitParams,
  'Request' | 'Worked' | 'Yes' | 'No' | 'Ack' | 'Inquire'
> {
  const getParticipants = (ctx: NodeContext<TwoPhaseCommitParams>) => ctx.nodesWithRole('participant');
  const replaceTransaction = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
  ): CommitCoordinatorState => ({
    ...state,
    transactions: { ...state.transactions, [tx]: transaction },
  });
  const appendRecord = (
    state: CommitCoordinatorState,
    tx: string,
    record: CompletedLogWrite['record'],
  ): CommitCoordinatorState => ({
    ...state,
    log: { ...state.log, records: { ...state.log.records, [tx]: record } },
  });
  /**
   * After a restart, a request may duplicate one that already committed, so an abort is reported as an
   * unknown outcome.
   */
  const replyToClient = (
    state: CommitCoordinatorState,
    transaction: CoordinatedTransaction,
    isCommitted: boolean,
    tx: string,
  ): NodeEffect[] => {
    if (transaction.client === null) return [];
    const { id, request } = transaction.client;
    if (isCommitted)
      return [sendResponse(id, request.serial, state.log.incarnation === 1 ? null : tx, 'committed')];
    return [state.log.incarnation === 1 ? sendRejection(id, request, null) : sendUnknownOutcome(id, request)];
  };

  const beginWork = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
    ctx: NodeContext<TwoPhaseCommitParams>,
  ): Transition => {
    const participants = getParticipants(ctx);
    return [
      replaceTransaction(state, tx, { ...transaction, phase: 'work', respondedParticipants: [] }),
      setStateLabel('working', tx),
      ...participants.map((participant, i) =>
        send<TwoPhaseCommitMessage>(participant, {
          type: 'Work',
          tx,
          amount: getParticipantBalanceChange(i, participants.length),
        }),
      ),
    ];
  };

  const decideCommit = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
  ): Transition => {
    const logged: CompletedLogWrite = { tx, record: 'committed' };
    const next = replaceTransaction(appendRecord(state, tx, 'committed'), tx, {
      ...transaction,
      phase: 'committing',
      respondedParticipants: [],
    });
    return [
      next,
      setStateLabel('deciding', tx),
      ...(rules.forcesDecisionToDisk
        ? [addTraceNote(`has all the yes votes for ${tx} and logs its decision`)]
        : []),
      ...(rules.answersAfterDecisionIsDurable ? [] : replyToClient(state, transaction, true, tx)),
      ...(rules.forcesDecisionToDisk ? forceLogWrite(next.log, logged) : skipLogWrite(logged)),
    ];
  };

  /**
   * Under presumed abort, an abort is neither logged nor acknowledged, because a missing record means the
   * same.
   */
  const decideAbort = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
    ctx: NodeContext<TwoPhaseCommitParams>,
  ): Transition => {
    if (ctx.params.presume === 'nothing') {
      const next = replaceTransaction(appendRecord(state, tx, 'aborted'), tx, {
        ...transaction,
        phase: 'aborting',
        respondedParticipants: transaction.votedNo,
      });
      return [next, setStateLabel('deciding', tx), ...forceLogWrite(next.log, { tx, record: 'aborted' })];
    }
    return announceAbort(state, tx, transaction, ctx);
  };

  const announceAbort = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
    ctx: NodeContext<TwoPhaseCommitParams>,
  ): Transition => {
    const recipients = getParticipants(ctx).filter((p) => !transaction.votedNo.includes(p));
    return [
      replaceTransaction(state, tx, {
        ...transaction,
        phase: 'aborted',
        respondedParticipants: transaction.votedNo,
        client: null,
      }),
      setStateLabel('aborted', tx),
      addTraceNote(`decides to abort ${tx}`),
      ...broadcast(recipients, { type: 'Abort', tx } as TwoPhaseCommitMessage, tx),
      ...replyToClient(state, transaction, false, tx),
      ...(ctx.params.presume === 'nothing'
        ? [scheduleUncancelableTimer<CommitCoordinatorTimer>('resend', ctx.params.resend * 1000, tx)]
        : []),
    ];
  };

  const announceCommit = (
    state: CommitCoordinatorState,
    tx: string,
    transaction: CoordinatedTransaction,
    ctx: NodeContext<TwoPhaseCommitParams>,
  ): Transition => {
    const effects: NodeEffect[] = [
      setStateLabel('committed', tx),
      addTraceNote(`commits ${tx} and notifies the participants`),
      ...broadcast(getParticipants(ctx), { type: 'Commit', tx } as TwoPhaseCommitMessage, tx),
      ...(rules.answersAfterDecisionIsDurable ? replyToClient(state, transaction, true, tx) : []),
    ];
    if (!rules.waitsForAcks) return [forget(state, tx), ...effects];
    return [
      replaceTransaction(state, tx, { ...transaction, phase: 'committed', client: null }),
      ...effects,
      scheduleUncancelableTimer<CommitCoordinatorTimer>('resend', ctx.params.resend * 1000, tx),
    ];
  };

  /** The end record is not forced. If it is lost, the decision is simply announced again. */
  const forget = (state: CommitCoordinatorState, tx: string): CommitCoordinatorState => {
    const { [tx]: _transaction, ...transactions } = state.transactions;
    const { [tx]: _record, ...records } = state.log.records;
    return { ...state, transactions, log: { ...state.log, records } };
  };

  return {
    start(ctx, disk) {
      const persisted = (disk as CoordinatorLog | undefined) ?? { incarnation: 0, records: {} };
      const log = { ...persisted, incarnation: persisted.incarnation + 1 };
      const participants = getParticipants(ctx);
      const transactions: Record<string, CoordinatedTransaction> = {};
      const effects: NodeEffect[] = [];
      let state: CommitCoordinatorState = { log, transactions, latestAttempts: {} };
      const volatileFields = { respondedParticipants: [], client: null, votedNo: [] };
      for (const [tx, record] of Object.entries(log.records)) {
        if (record === 'started') {
          const [next, ...moreEffects] = decideAbort(state, tx, { phase: 'vote', ...volatileFields }, ctx);
          state = next;
          effects.push(addTraceNote(`finds ${tx} in its log with no decision`), ...moreEffects);
          continue;
        }
        state = replaceTransaction(state, tx, { phase: record, ...volatileFields });
        const type = record === 'committed' ? 'Commit' : 'Abort';
        effects.push(
          setStateLabel(record, tx),
          addTraceNote(`finds in its log that ${tx} was ${record} and resends the decision`),
          ...broadcast(participants, { type, tx } as TwoPhaseCommitMessage, tx),
          scheduleUncancelableTimer<CommitCoordinatorTimer>('resend', ctx.params.resend * 1000, tx),
        );
      }
      if (persisted.incarnation > 0 && effects.length === 0)
        effects.push(setStateLabel('idle'), addTraceNote('recovers and finds no decision in its log'));
      else if (effects.length === 0) effects.push(setStateLabel('idle'));
      return [state, saveToDisk(log, 0), ...effects];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const tx = state.log.incarnation === 1 ? message.key : `${message.key}/${state.log.incarnation}`;
        if (state.transactions[tx]) return [{ ...state, latestAttempts }];
        const { serial, attempt } = message;
        const transaction: CoordinatedTransaction = {
          phase: 'starting',
          respondedParticipants: [],
          client: { id: from, request: { serial, attempt } },
          votedNo: [],
        };
        const deadline = scheduleUncancelableTimer<CommitCoordinatorTimer>(
          'deadline',
          ctx.params.timeout * 1000,
          tx,
        );
        if (ctx.params.presume === 'nothing') {
          const next = replaceTransaction(
            appendRecord({ ...state, latestAttempts }, tx, 'started'),
            tx,
            transaction,
          );
          return [next, deadline, ...forceLogWrite(next.log, { tx, record: 'started' })];
        }
        const [next, ...effects] = beginWork({ ...state, latestAttempts }, tx, transaction, ctx);
        return [next, deadline, ...effects];
      },
      Worked(state, { tx }, from, ctx) {
        const transaction = state.transactions[tx];
        if (transaction?.phase !== 'work' || transaction.respondedParticipants.includes(from)) return [state];
        const respondedParticipants = [...transaction.respondedParticipants, from];
        const participants = getParticipants(ctx);
        if (respondedParticipants.length < participants.length)
          return [replaceTransaction(state, tx, { ...transaction, respondedParticipants })];
        return [
          replaceTransaction(state, tx, { ...transaction, phase: 'vote', respondedParticipants: [] }),
          setStateLabel('voting', tx),
          addTraceNote(`asks the participants to prepare ${tx}`),
          ...broadcast(participants, { type: 'Prepare', tx } as TwoPhaseCommitMessage, tx),
        ];
      },
      Yes(state, { tx }, from, ctx) {
        const transaction = state.transactions[tx];
        // A yes that arrives after the abort is ignored. Its sender has already been told, or will inquire.
        if (transaction?.phase !== 'vote' || transaction.respondedParticipants.includes(from)) return [state];
        const respondedParticipants = [...transaction.respondedParticipants, from];
        const voted = { ...transaction, respondedParticipants };
        return rules.hasEnoughVotes(respondedParticipants.length, getParticipants(ctx).length)
          ? decideCommit(state, tx, voted)
          : [replaceTransaction(state, tx, voted)];
      },
      No(state, { tx }, from, ctx) {
        const transaction = state.transactions[tx];
        if (!transaction || !UNDECIDED_PHASES.includes(transaction.phase)) return [state];
        return decideAbort(state, tx, { ...transaction, votedNo: [...transaction.votedNo, from] }, ctx);
      },
      Ack(state, { tx }, from, ctx) {
        const transaction = state.transactions[tx];
        if (
          !transaction ||
          (transaction.phase !== 'committed' && transaction.phase !== 'aborted') ||
          transaction.respondedParticipants.includes(from)
        )
          return [state];
        const respondedParticipants = [...transaction.respondedParticipants, from];
        if (respondedParticipants.length < getParticipants(ctx).length)
          return [replaceTransaction(state, tx, { ...transaction, respondedParticipants })];
        return [
          forget(state, tx),
          addTraceNote(`has all the acknowledgments for ${tx} and discards its record`),
        ];
      },
      Inquire(state, { tx }, from) {
        const transaction = state.transactions[tx];
        if (transaction?.phase === 'committed')
          return [state, send<TwoPhaseCommitMessage>(from, { type: 'Commit', tx }, tx)];
        if (transaction?.phase === 'aborted')
          return [state, send<TwoPhaseCommitMessage>(from, { type: 'Abort', tx }, tx)];
        // The transaction is still undecided, and the participant will get the decision later.
        if (transaction) return [state];
        return [
          replaceTransaction(state, tx, {
            phase: 'aborted',
            respondedParticipants: [],
            client: null,
            votedNo: [],
          }),
          setStateLabel('aborted', tx),
          addTraceNote(`has no record of ${tx} and presumes that it aborted`),
          send<TwoPhaseCommitMessage>(from, { type: 'Abort', tx }, tx),
        ];
      },
    },
    onTimer: {
      logWritten(state, ctx, data) {
        const { tx, record } = data as CompletedLogWrite;
        const transaction = state.transactions[tx];
        if (record === 'started')
          return transaction?.phase === 'starting' ? beginWork(state, tx, transaction, ctx) : [state];
        if (record === 'committed' && transaction?.phase === 'committing')
          return announceCommit(state, tx, transaction, ctx);
        if (record === 'aborted' && transaction?.phase === 'aborting')
          return announceAbort(state, tx, transaction, ctx);
        return [state];
      },
      deadline(state, ctx, data) {
        const tx = data as string;
        const transaction = state.transactions[tx];
        if (!transaction || !UNDECIDED_PHASES.includes(transaction.phase)) return [state];
        if (rules.onVoteTimeout === 'commit' && transaction.phase === 'vote')
          return decideCommit(state, tx, transaction);
        const silent = getParticipants(ctx).filter((p) => !transaction.respondedParticipants.includes(p));
        const awaited = transaction.phase === 'vote' ? 'vote' : 'response';
        const [next, ...effects] = decideAbort(state, tx, transaction, ctx);
        return [next, addTraceNote(`times out with no ${awaited} from ${silent.join(' and ')}`), ...effects];
      },
      resend(state, ctx, data) {
        const tx = data as string;
        const transaction = state.transactions[tx];
        if (transaction?.phase !== 'committed' && transaction?.phase !== 'aborted') return [state];
        const type = transaction.phase === 'committed' ? 'Commit' : 'Abort';
        const silent = getParticipants(ctx).filter((p) => !transaction.respondedParticipants.includes(p));
        if (silent.length === 0) return [forget(state, tx)];
        return [
          state,
          ...broadcast(silent, { type, tx } as TwoPhaseCommitMessage, tx),
          scheduleUncancelableTimer<CommitCoordinatorTimer>('resend', ctx.params.resend * 1000, tx),
        ];
      },
    },
  };
}
