/** A client runs one transaction. It sends a statement on each of its turns, unless it is still waiting for a result. */

import {
  addTraceNote,
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { getTurnOrder, type IsolationParams, TURN_MS } from './params.ts';
import { DATABASE_ID, type IsolationMessage, logEvent } from './protocol.ts';
import { formatResult, type SqlStatement, type StatementResult } from './sql.ts';
import { getNextStatement, shouldRetry } from './workloads.ts';

interface SqlClientState {
  /** Counted from 1. */
  readonly attempt: number;
  /** The results of this attempt's statements. */
  readonly results: readonly StatementResult[];
  readonly pendingStatement?: SqlStatement;
  readonly isStalled?: boolean;
  /** It is set once the client has nothing more to send. */
  readonly outcome?: 'committed' | 'rolled back' | 'aborted' | 'in doubt';
}

type SqlClientTimer = 'turn' | 'stall' | 'retransmit';
type Context = NodeContext<IsolationParams>;
type ClientTransition = HandlerResult<SqlClientState, IsolationMessage, SqlClientTimer>;

/** A result that takes longer than this is shown as a wait. */
const STALL_US = 300 * US_PER_MS;
/** Stands in for TCP, which resends what the network loses. */
const RETRANSMIT_US = 5000 * US_PER_MS;

const getTransactionName = (client: string, attempt: number): string =>
  attempt === 1 ? client : `${client}.${attempt}`;

const getIndex = (ctx: Context) => ctx.nodesWithRole('client').indexOf(ctx.nodeId);

/** After the given order runs out, the clients take turns in rotation. */
function scheduleTurn(ctx: Context) {
  const order = getTurnOrder(ctx.params);
  const turnUs = TURN_MS * US_PER_MS;
  const getOwner = (turn: number) =>
    turn < order.length
      ? Number(order[turn]) - 1
      : (turn - order.length) % ctx.params.workload.programs.length;
  // Each turn starts in the middle of its interval.
  let turn = Math.round(ctx.uptimeUs / turnUs + 0.01);
  while (getOwner(turn) !== getIndex(ctx)) turn++;
  return setTimer('turn', (turn + 0.5) * turnUs - ctx.uptimeUs);
}

function sendQuery({ attempt, results }: SqlClientState, statement: SqlStatement, ctx: Context) {
  const transaction = getTransactionName(ctx.nodeId, attempt);
  return [
    send<IsolationMessage>(DATABASE_ID, { type: 'Query', transaction, index: results.length, statement }),
    setTimer('retransmit', RETRANSMIT_US),
  ];
}

function describeResult(statement: SqlStatement, result: StatementResult): string {
  if (result.error) return `aborts: ${formatResult(result)}`;
  switch (statement.kind) {
    case 'select':
      return `${statement.forUpdate ? 'locks and reads' : 'reads'} ${statement.columns.join(', ')}: ${formatResult(result)}`;
    case 'commit':
      return 'commits';
    case 'rollback':
      return 'rolls back';
    default:
      return `${statement.kind}s ${formatResult(result)}`;
  }
}

function getOutcome({ kind }: SqlStatement, { error }: StatementResult): SqlClientState['outcome'] {
  if (error) return error === '08006' && kind === 'commit' ? 'in doubt' : 'aborted';
  return kind === 'commit' ? 'committed' : kind === 'rollback' ? 'rolled back' : undefined;
}

function handleResult(
  state: SqlClientState,
  statement: SqlStatement,
  result: StatementResult,
  ctx: Context,
): ClientTransition {
  const outcome = getOutcome(statement, result);
  const next: SqlClientState =
    shouldRetry(statement, result) && state.attempt <= ctx.params.retries
      ? { attempt: state.attempt + 1, results: [] }
      : { attempt: state.attempt, results: [...state.results, result], outcome };
  return [
    next,
    cancelTimer('stall'),
    cancelTimer('retransmit'),
    addTraceNote(
      outcome === 'in doubt'
        ? 'loses its connection and cannot tell whether it committed'
        : describeResult(statement, result),
    ),
    ...(outcome || state.isStalled ? [setStateLabel(outcome ?? 'open')] : []),
    saveToDisk(next),
  ];
}

/** A transaction belongs to its connection, so a client that restarts cannot continue it. */
function recover(saved: SqlClientState, ctx: Context): ClientTransition {
  if (saved.outcome) return [saved, setStateLabel(saved.outcome)];
  const outcome = saved.pendingStatement?.kind === 'commit' ? 'in doubt' : 'aborted';
  return [
    { ...saved, pendingStatement: undefined, outcome },
    addTraceNote('has lost its connection and abandons its transaction'),
    setStateLabel(outcome),
    send(DATABASE_ID, { type: 'Disconnect', transaction: getTransactionName(ctx.nodeId, saved.attempt) }),
  ];
}

export const clientProtocol: Protocol<
  SqlClientState,
  IsolationMessage,
  SqlClientTimer,
  IsolationParams,
  'Result'
> = {
  start: (ctx, disk) =>
    disk
      ? recover(disk as SqlClientState, ctx)
      : [{ attempt: 1, results: [] }, setStateLabel('idle'), scheduleTurn(ctx)],
  onMessage: {
    Result: (state, { transaction, index, result }, _from, ctx) =>
      state.pendingStatement &&
      transaction === getTransactionName(ctx.nodeId, state.attempt) &&
      index === state.results.length
        ? handleResult(state, state.pendingStatement, result, ctx)
        : [state],
  },
  onTimer: {
    turn(state, ctx) {
      if (state.outcome) return [state];
      if (state.pendingStatement) return [state, scheduleTurn(ctx)];
      const program = getElementOrThrow(ctx.params.workload.programs, getIndex(ctx));
      const pendingStatement = getNextStatement(program, state.results);
      const next = { ...state, pendingStatement };
      const isRetry = state.attempt > 1 && state.results.length === 0;
      return [
        next,
        scheduleTurn(ctx),
        saveToDisk(next),
        ...(isRetry
          ? [logEvent(`retries as ${getTransactionName(ctx.nodeId, state.attempt)}`, { eventType: 'retry' })]
          : []),
        ...(state.results.length === 0 ? [setStateLabel('open')] : []),
        ...sendQuery(state, pendingStatement, ctx),
        setTimer('stall', STALL_US),
      ];
    },
    stall: (state) =>
      state.pendingStatement ? [{ ...state, isStalled: true }, setStateLabel('waiting')] : [state],
    retransmit: (state, ctx) =>
      state.pendingStatement ? [state, ...sendQuery(state, state.pendingStatement, ctx)] : [state],
  },
};
