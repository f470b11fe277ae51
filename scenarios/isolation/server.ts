/** The database node, which connects the engine to the network, the clock and the disk. */

import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import {
  copyDatabase,
  createDatabase,
  type Database,
  findTransaction,
  getTransaction,
  listCommittedRows,
} from './database.ts';
import { type ConcurrencyControlRule, Engine, type EngineEvent } from './engine.ts';
import { DEADLOCK_TIMEOUT_MS, type IsolationParams } from './params.ts';
import { type IsolationMessage, logEvent, toEventData } from './protocol.ts';
import type { SqlState, StatementResult } from './sql.ts';

interface DatabaseServerState {
  readonly db: Database;
  /** Why each closed connection was closed, by transaction. */
  readonly closeReasons: Readonly<Record<string, SqlState>>;
}

type DatabaseServerTimer = 'deadlock' | 'idle';
type Context = NodeContext<IsolationParams>;
type Effect = ProtocolEffect<IsolationMessage, DatabaseServerTimer>;
type ServerTransition = HandlerResult<DatabaseServerState, IsolationMessage, DatabaseServerTimer>;

/** A timer's transaction, with the number of its wait or its statements, which shows whether it has moved on since. */
type TimerData = readonly [name: string, progress: number];

const labelTable = (db: Database): Effect =>
  setStateLabel('up', '', toEventData({ eventType: 'committed rows', rows: listCommittedRows(db) }));

/** `before` is the database as it was before the engine ran. */
function reportEvent(event: EngineEvent, before: Database, { params }: Context): Effect[] {
  const { name, client, executions } = event.transaction;
  const execution = executions.at(-1);
  const earlier = findTransaction(before, name);
  const hasWaited = earlier?.lockWait !== undefined;
  const wasIdle = !hasWaited && earlier?.executions.length === executions.length;
  const details = {
    client,
    transaction: name,
    hasWaited,
    ...(!wasIdle && { statement: execution?.statement }),
  };
  if (event.kind === 'wait') {
    const { holder, rowId, queuePosition } = event.wait;
    return [
      logEvent(`makes ${name} wait for ${holder}, which has locked row ${rowId}`, {
        eventType: 'wait',
        holder,
        ...details,
      }),
      scheduleUncancelableTimer('deadlock', DEADLOCK_TIMEOUT_MS * US_PER_MS, [name, queuePosition]),
    ];
  }
  const { result, reason } = event;
  const data = toEventData({ eventType: 'result', result, ...details });
  const explanation = `aborts ${name} because ${reason}`;
  if (wasIdle) return [addTraceNote(explanation, data)];
  const index = executions.length - 1;
  return [
    ...(reason ? [addTraceNote(explanation)] : []),
    send(client, { type: 'Result', transaction: name, index, result }, undefined, data),
    ...(event.transaction.status === 'active' && params.idleTimeout > 0
      ? [scheduleUncancelableTimer('idle', params.idleTimeout * US_PER_MS, [name, executions.length])]
      : []),
  ];
}

export function createServerProtocol(
  removedRule?: ConcurrencyControlRule,
): Protocol<
  DatabaseServerState,
  IsolationMessage,
  DatabaseServerTimer,
  IsolationParams,
  'Query' | 'Disconnect'
> {
  /** Runs the engine on a copy of the database. Nothing is reported before it is on disk. */
  function runEngine(
    state: DatabaseServerState,
    ctx: Context,
    action: (engine: Engine, db: Database) => void,
  ): ServerTransition {
    const db = copyDatabase(state.db);
    const engine = new Engine(db, ctx.params.level, removedRule);
    action(engine, db);
    return [
      { ...state, db },
      saveToDisk(db),
      ...engine.events.flatMap((event) => reportEvent(event, state.db, ctx)),
      ...(db.commitCount > state.db.commitCount ? [labelTable(db)] : []),
    ];
  }

  function closeConnection(
    state: DatabaseServerState,
    ctx: Context,
    name: string,
    error: SqlState,
    reason: string,
  ): ServerTransition {
    if (findTransaction(state.db, name)?.status !== 'active') return [state];
    return runEngine(
      { ...state, closeReasons: { ...state.closeReasons, [name]: error } },
      ctx,
      (engine, db) => engine.abort(getTransaction(db, name), error, reason),
    );
  }

  return {
    start(ctx, disk) {
      const db = disk ? copyDatabase(disk as Database) : createDatabase(ctx.params.workload.rows);
      const interrupted = db.transactions.filter(({ status }) => status === 'active');
      for (const transaction of interrupted)
        Object.assign(transaction, { status: 'aborted', lockWait: undefined });
      return [
        {
          db: { ...db, rowLocks: {} },
          closeReasons: Object.fromEntries(db.transactions.map(({ name }) => [name, '08006' as const])),
        },
        labelTable(db),
        ...interrupted.map(({ name, client }) =>
          logEvent(`aborts ${name} during recovery because it had not committed`, {
            eventType: 'result',
            client,
            transaction: name,
            hasWaited: false,
            result: { error: '08006' },
          }),
        ),
      ];
    },
    onMessage: {
      Query(state, { transaction: name, index, statement }, client, ctx) {
        const reply = (result: StatementResult | undefined): ServerTransition =>
          result
            ? [
                state,
                saveToDisk(state.db),
                send(client, { type: 'Result', transaction: name, index, result }),
              ]
            : [state];
        const error = state.closeReasons[name];
        if (error) return reply({ error });
        const executions = findTransaction(state.db, name)?.executions ?? [];
        // Only a wiped disk makes the database forget a transaction's earlier statements.
        if (index > executions.length) return reply({ error: '08006' });
        if (index < executions.length) return reply(executions[index]?.result);
        return runEngine(state, ctx, (engine, db) =>
          engine.execute(findTransaction(db, name) ?? engine.begin(name, client), statement),
        );
      },
      Disconnect: (state, { transaction }, _client, ctx) =>
        closeConnection(state, ctx, transaction, '08006', 'its connection is closed'),
    },
    onTimer: {
      deadlock(state, ctx, data) {
        const [name, waitNumber] = data as TimerData;
        if (findTransaction(state.db, name)?.lockWait?.queuePosition !== waitNumber) return [state];
        return runEngine(state, ctx, (engine, db) => engine.checkForDeadlock(getTransaction(db, name)));
      },
      idle(state, ctx, data) {
        const [name, statementCount] = data as TimerData;
        if (findTransaction(state.db, name)?.executions.length !== statementCount) return [state];
        return closeConnection(state, ctx, name, '25P03', 'it has been idle for too long');
      },
    },
  };
}
