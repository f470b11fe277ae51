/** Runs sequences on PostgreSQL, where a transaction takes a step for each statement and a step can wait for a lock. */
import { type Flow, parseFlowDesign, type TableStatement } from '@quorum/judge/notation';
import type { Fields } from '@quorum/judge/problem';
import { CONTRACTS } from '@quorum/judge/races';
import { sortBy } from 'es-toolkit';
import pg from 'pg';
import { startPrivatePostgres } from '../database/postgres.ts';
import { type Difference, omitEachRefusal, type ServerUnderTest } from './compare.ts';
import { createSlot, enableLogicalDecoding, takeChanges } from './postgres-changes.ts';
import {
  type ConnectionId,
  declareTable,
  generateSequence,
  KEY_REPLIES,
  type Sequence,
  type TableShape,
} from './sequences.ts';
import { translateStatement, translateUniqueKeys } from './sql.ts';
import { listFlowStatements, type Outcome, type Session, type TraceEntry, toNames } from './trace.ts';

const FEATURES = {
  hasNulls: true,
  hasTtls: false,
  hasLocks: true,
  hasQueries: true,
  hasReadsInTransactions: true,
  hasStream: true,
  advancedShare: 1,
};

const isolationLevels = [
  'read committed',
  'repeatable read',
  'repeatable read',
  'serializable',
  'serializable',
];

export const POSTGRES_SHAPES: readonly TableShape[] = [
  { ...FEATURES, name: 'plain', key: ['id'], columns: ['n', 's'] },
  { ...FEATURES, name: 'constrained', key: ['id'], columns: ['n', 'u'] },
  { ...FEATURES, name: 'compound', key: ['id', 'k'], columns: ['n', 's'] },
  { ...FEATURES, name: 'partial', key: ['id'], columns: ['n', 's', 'u'], hasPartialIndex: true },
  { ...FEATURES, name: 'isolated', key: ['id'], columns: ['n', 's'], isolationLevels },
  { ...FEATURES, name: 'isolated_unique', key: ['id'], columns: ['n', 'u'], isolationLevels },
];

const UNIQUE_VIOLATION = '23505';
const SERIALIZATION_FAILURE = '40001';
const FEATURE_NOT_SUPPORTED = '0A000';

class Connection {
  readonly #client: pg.Client;
  /** Another connection, which asks the server about this one. */
  readonly #observer: pg.Client;
  #pid = 0;
  /** The index of the flow's next statement, and what the earlier ones have read. */
  #position = 0;
  #names: Fields = {};
  /** The step in progress, which stays unfinished while it waits for a lock. */
  #step: Promise<Outcome> | undefined;

  constructor(url: string, observer: pg.Client) {
    this.#client = new pg.Client(url);
    this.#observer = observer;
  }

  async open(): Promise<void> {
    await this.#client.connect();
    // A deadlock ends a sequence, so the server must not choose a victim before both waits have been seen.
    await this.#client.query("SET deadlock_timeout = '1h'");
    this.#pid = (await this.#client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid;
  }

  close(): Promise<void> {
    return this.#client.end();
  }

  get canHoldLocks(): boolean {
    return this.#position > 0 || this.#step !== undefined;
  }

  /** Returns once the step has finished, or the server reports that it waits for a lock. No timeout decides that. */
  async advance(sequence: Sequence, flow: Flow, canWait: boolean): Promise<Outcome> {
    this.#step ??= this.#takeStep(sequence, flow);
    const step = this.#step;
    let isRunning = canWait;
    const stopAsking = () => {
      isRunning = false;
    };
    step.then(stopAsking, stopAsking);
    while (isRunning) {
      const { rowCount } = await this.#observer.query(`SELECT unnest(pg_blocking_pids(${this.#pid}))`);
      if (rowCount) return { status: 'waits' };
    }
    this.#step = undefined;
    return step;
  }

  /** Abandons whatever a sequence that ended early has left in progress. */
  async reset(): Promise<void> {
    if (this.#step) await this.#observer.query(`SELECT pg_cancel_backend(${this.#pid})`);
    await this.#step?.catch(() => {});
    this.#step = undefined;
    await this.#endFlow('ROLLBACK');
  }

  async #takeStep(sequence: Sequence, flow: Flow): Promise<Outcome> {
    try {
      return await this.#runStatement(sequence, flow);
    } catch (error) {
      if (!(error instanceof pg.DatabaseError)) throw error;
      if (error.code === FEATURE_NOT_SUPPORTED) return { status: 'refused', reason: error.message };
      if (error.code !== SERIALIZATION_FAILURE) throw error;
      await this.#endFlow('ROLLBACK');
      return { status: 'aborted' };
    }
  }

  async #runStatement(sequence: Sequence, flow: Flow): Promise<Outcome> {
    const { isTransaction, isolation = 'read committed', statements } = listFlowStatements(flow);
    const statement = statements[this.#position];
    if (!statement) return { status: 'done', isFound: true, names: await this.#endFlow('COMMIT') };
    if (isTransaction && this.#position++ === 0)
      await this.#client.query(`BEGIN ISOLATION LEVEL ${isolation}`);
    const { rows, violatedKey } = await this.#execute(sequence, statement);
    // A service can catch a unique violation, but it cannot go on with the transaction.
    if (violatedKey && isTransaction && !statement.exit)
      return { status: 'refused', reason: `(${violatedKey}) is taken.` };
    const isFound = rows.length > 0;
    if (!isFound && statement.exit) {
      await this.#endFlow('ROLLBACK');
      const keyReply = statement.exit[0]?.verb === 'if' && KEY_REPLIES[violatedKey ?? ''];
      return { status: 'done', isFound, names: {}, ...(keyReply && { keyReply }) };
    }
    this.#names = { ...this.#names, ...toNames(statement, rows) };
    return isTransaction
      ? { status: 'continues', isFound, names: this.#names }
      : { status: 'done', isFound, names: await this.#endFlow('COMMIT') };
  }

  /** Returns the statement's rows, or none and the columns of the key that it violates. */
  async #execute(
    { table }: Sequence,
    statement: TableStatement,
  ): Promise<{ rows: Fields[]; violatedKey?: string }> {
    try {
      const { rows } = await this.#client.query<Fields>(translateStatement(table, statement, {}));
      return { rows: statement.verb === 'select' ? rows : sortBy(rows, [...table.key]) };
    } catch (error) {
      if (!(error instanceof pg.DatabaseError && error.code === UNIQUE_VIOLATION)) throw error;
      const unique = table.uniqueKeys.find((_, index) => error.constraint === `${table.name}_${index}`);
      return { rows: [], violatedKey: (unique?.columns ?? table.key).join(', ') };
    }
  }

  /** Ends the transaction if there is one, and returns what the flow has read. */
  async #endFlow(command: 'COMMIT' | 'ROLLBACK'): Promise<Fields> {
    if (this.#position > 0) await this.#client.query(command);
    const names = this.#names;
    this.#position = 0;
    this.#names = {};
    return names;
  }
}

function createTable(shape: TableShape): string {
  const { name, key, columns } = shape;
  const types: Readonly<Record<string, string>> = { n: 'integer', s: 'text', u: 'integer' };
  const definitions = [
    ...key.map((one) => `${one} integer`),
    ...columns.map((one) => `${one} ${types[one]}`),
  ];
  const [table] = parseFlowDesign(declareTable('postgres', shape)).design.tables;
  return [
    `CREATE TABLE ${name} (${definitions}, PRIMARY KEY (${key}))`,
    `ALTER TABLE ${name} REPLICA IDENTITY FULL`,
    ...translateUniqueKeys(table!),
  ].join('; ');
}

/**
 * A statement that waits has already locked the rows that it came to first, and keeps the lock on a row that no longer
 * matches when the wait ends. The other connection then waits for such a row, or skips it, and in the judge it doesn't.
 */
function isCausedByLocksOfWaiter({ sequence, before, server }: Difference): boolean {
  if (!server || !('outcome' in server)) return false;
  const turns = before.filter((entry) => 'outcome' in entry);
  const listOpenTurns = (connection: ConnectionId) => {
    const own = turns.filter((turn) => turn.connection === connection);
    return own.slice(own.findLastIndex(({ outcome }) => ['done', 'aborted'].includes(outcome.status)) + 1);
  };
  const flow = sequence.design.flows.find(({ text }) => text === server.flow)!;
  const position = listOpenTurns(server.connection).filter(
    ({ outcome }) => outcome.status === 'continues',
  ).length;
  const statement = listFlowStatements(flow).statements[position];
  return (
    listOpenTurns(server.connection === 0 ? 1 : 0).some(({ outcome }) => outcome.status === 'waits') &&
    (server.outcome.status === 'waits' ||
      (statement !== undefined && 'skipsLocked' in statement && statement.skipsLocked === true))
  );
}

/** Returns the transaction whose step differs, and the entries since its latest attempt began. */
function findAttempt({ sequence, before, server }: Difference) {
  if (!server || !('outcome' in server)) return undefined;
  const isOwn = (entry: TraceEntry) => 'outcome' in entry && entry.connection === server.connection;
  const end = before.findLastIndex(
    (entry) => isOwn(entry) && 'outcome' in entry && ['done', 'aborted'].includes(entry.outcome.status),
  );
  const start = before.findIndex((entry, index) => index > end && isOwn(entry));
  const flow = sequence.design.flows.find(({ text }) => text === server.flow)!;
  return { ...listFlowStatements(flow), ...server, start: start === -1 ? before.length : start };
}

/** The server can abort a serializable transaction sooner than the judge, or without need, but only beside another one. */
function isCausedByCoarserTest(difference: Difference): boolean {
  const attempt = findAttempt(difference);
  if (attempt?.isolation !== 'serializable' || attempt.outcome.status !== 'aborted') return false;
  return difference.sequence.scripts[attempt.connection === 0 ? 1 : 0].some(
    (flow) =>
      listFlowStatements(flow).isolation === 'serializable' &&
      difference.before.slice(attempt.start).some((entry) => 'flow' in entry && entry.flow === flow.text),
  );
}

/** A row of the snapshot has been deleted, and the transaction may have inserted its key again, so it can see two. */
function isCausedByReusedKey(difference: Difference): boolean {
  const attempt = findAttempt(difference);
  if (!attempt?.isolation || !attempt.statements.slice(0, -1).some(({ verb }) => verb === 'insert'))
    return false;
  const listIds = (entries: readonly TraceEntry[]) =>
    entries.filter((entry) => 'rows' in entry).map(({ rows }) => rows.map(({ id }) => id));
  const visible = listIds(difference.before.slice(0, attempt.start)).at(-1) ?? [];
  return listIds(difference.before.slice(attempt.start)).some((ids) =>
    visible.some((id) => !ids.includes(id)),
  );
}

/** An upsert that waits for a mere lock aborts if the row is then deleted. One that waits for the delete itself inserts. */
function isCausedByDeleteDuringWait(difference: Difference): boolean {
  const attempt = findAttempt(difference);
  if (!attempt?.isolation || attempt.outcome.status !== 'aborted') return false;
  const turns = difference.before.slice(attempt.start).filter((entry) => 'outcome' in entry);
  const own = turns
    .filter(({ connection }) => connection === attempt.connection)
    .map(({ outcome }) => outcome.status);
  const statement = attempt.statements[own.filter((status) => status === 'continues').length];
  const other = difference.sequence.design.flows.find(({ text }) => text === turns.at(-1)?.flow);
  return (
    own.at(-1) === 'waits' &&
    statement?.verb === 'insert' &&
    typeof statement.onConflict === 'object' &&
    listFlowStatements(other!).statements.some(({ verb }) => verb === 'delete')
  );
}

const EXPLANATIONS = {
  'locks of a statement that has waited': isCausedByLocksOfWaiter,
  'an earlier or needless serialization failure': isCausedByCoarserTest,
  'a key that is in the snapshot and inserted again': isCausedByReusedKey,
  'a delete while an upsert waits': isCausedByDeleteDuringWait,
};

const { transactions, nulls, changeStream } = CONTRACTS.postgres;

export const POSTGRES_UNDER_TEST: ServerUnderTest = {
  store: 'postgres',
  generate: (seed) => generateSequence('postgres', POSTGRES_SHAPES, seed),
  mistakes: {
    'null counts as 0': { nulls: { ...nulls!, doPropagate: false } },
    'the sum of no values is 0': { nulls: { ...nulls!, isEmptySumNull: false } },
    'a transaction is one step': { transactions: { ...transactions!, isInteractive: false } },
    'an exit keeps the earlier writes': { transactions: { ...transactions!, canRollBack: false } },
    'a write that changes no value is not in the stream': {
      changeStream: { ...changeStream!, hasEveryWrite: false },
    },
    ...omitEachRefusal('postgres', ['lock on an aggregate']),
  },
  explain: (difference) => Object.entries(EXPLANATIONS).find(([, isCause]) => isCause(difference))?.[0],

  async use(work) {
    const server = await startPrivatePostgres();
    const observer = new pg.Client(server.url);
    const connections = [new Connection(server.url, observer), new Connection(server.url, observer)] as const;

    async function openSession(sequence: Sequence): Promise<Session> {
      const { name, key } = sequence.table;
      for (const connection of connections) await connection.reset();
      // Without a vacuum, every scan would have to pass the rows of all the earlier sequences.
      await observer.query(`${sequence.seed % 100 === 0 ? 'TRUNCATE' : 'DELETE FROM'} ${name}`);
      await takeChanges(observer, sequence.shape);
      return {
        advance: (id, flow) =>
          connections[id].advance(
            sequence,
            flow,
            connections.some((one) => one.canHoldLocks),
          ),
        listRows: async () => (await observer.query(`SELECT * FROM ${name} ORDER BY ${key}`)).rows,
        listChanges: () => takeChanges(observer, sequence.shape),
      };
    }

    try {
      await enableLogicalDecoding(server);
      await observer.connect();
      for (const connection of connections) await connection.open();
      await observer.query(POSTGRES_SHAPES.map(createTable).join('; '));
      await createSlot(observer);
      const { server_version: version } = (await observer.query('SHOW server_version')).rows[0];
      return await work({ name: `PostgreSQL ${version.split(' ')[0]}`, concurrency: 1, openSession });
    } finally {
      await Promise.all([observer.end(), ...connections.map((connection) => connection.close())]);
      await server.close();
    }
  },
};
