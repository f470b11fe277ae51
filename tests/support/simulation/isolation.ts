/** Runs the same transactions in the isolation scenario and on a real PostgreSQL server, so that they can be compared. */

import { createRandomStream, createRunConfig, pickRandom, shuffleList, simulate } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import pg from 'pg';
import type { IsolationLevel } from '../../../scenarios/isolation/database.ts';
import { isolationParams } from '../../../scenarios/isolation/params.ts';
import { findEvents } from '../../../scenarios/isolation/protocol.ts';
import scenario from '../../../scenarios/isolation/scenario.ts';
import {
  formatResult,
  formatSql,
  type Row,
  type RowPredicate,
  type SqlState,
  type SqlStatement,
  type StatementResult,
  selectColumns,
  sortById,
} from '../../../scenarios/isolation/sql.ts';
import {
  getClientId,
  getNextStatement,
  type IsolationWorkload,
  shouldRetry,
  WORKLOADS,
} from '../../../scenarios/isolation/workloads.ts';

export interface Interleaving {
  readonly name: string;
  readonly workload: IsolationWorkload;
  readonly level: IsolationLevel;
  readonly retries: number;
}

export interface Observation {
  /** For each statement sent, a line with the statements that then finished and the clients that were left waiting. */
  readonly steps: readonly string[];
  readonly rows: readonly Row[];
  /** How the application's invariant is broken, if it is. */
  readonly violation: string | false;
}

export const POSTGRES_LEVELS = ['read-committed', 'repeatable-read', 'serializable'] as const;

export const getPresetInterleaving = (name: string, level: IsolationLevel): Interleaving => {
  const { workload, retries = 0 } = scenario.presets[name]?.settings ?? {};
  return { name, level, workload: WORKLOADS[workload as keyof typeof WORKLOADS], retries: Number(retries) };
};

/** Generates two or three transactions of up to four statements on a small table, in a random order. */
export function generateInterleaving(seed: number, level: IsolationLevel): Interleaving {
  const random = createRandomStream(seed, 'interleaving');
  const pick = <T>(...items: T[]) => requireDefined(pickRandom(items, random), 'a choice');
  const pickPredicate = (): RowPredicate => {
    const [id, value] = [pick('a', 'a', 'b', 'b', 'c', 'd'), { atLeast: pick(10, 20, 30) }];
    return pick<RowPredicate>({ id }, { id }, { id }, { id, value }, { value });
  };
  const pickStatement = (): SqlStatement => {
    const where = pickPredicate();
    const select = { kind: 'select', columns: ['id', 'value'], where } as const;
    return pick<SqlStatement>(
      select,
      select,
      select,
      { ...select, forUpdate: true },
      { kind: 'update', set: { value: { add: pick(-10, 10) } }, where },
      { kind: 'update', set: { value: pick(5, 15, 25, 35) }, where },
      { kind: 'insert', row: { id: pick('d', 'e', 'f'), value: pick(5, 25) } },
    );
  };
  const programs = Array.from({ length: pick(2, 3, 3) }, (): SqlStatement[] => [
    ...Array.from({ length: pick(1, 2, 3, 3, 4) }, pickStatement),
    { kind: random() < 0.1 ? 'rollback' : 'commit' },
  ]);
  const turns = programs.flatMap((program, i) => program.map(() => i + 1));
  const workload: IsolationWorkload = {
    table: 'items',
    rows: ['a', 'b', 'c'].map((id, i) => ({ id, value: 10 * (i + 1) })),
    programs,
    turnOrder: shuffleList(turns, random).join(''),
    weakestSafeLevel: 'serializable',
    findViolation: () => false,
  };
  return { name: `seed ${seed}`, workload, level, retries: 0 };
}

const formatStep = (client: string, finished: readonly string[], waiting: Iterable<string>) =>
  [`${client}'s turn`, ...finished.toSorted(), ...[...waiting].sort().map((one) => `${one} waits`)].join(
    '; ',
  );

const formatFinished = (client: string, sql: string, result: StatementResult) =>
  `${client}: ${sql} -> ${formatResult(result)}`;

/** Simulates the interleaving. `senders` lists the client of each statement, in order. */
export function observeSimulation({ workload, level, retries }: Interleaving) {
  const params = { ...scenario.params, workload: { ...isolationParams.workload, parse: () => workload } };
  const custom = { ...scenario, params, durationMs: () => 200_000 };
  const settings = { level, retries: String(retries), idleTimeout: '0' };
  const run = simulate(custom, createRunConfig(custom, undefined, { settings }));
  // A statement that is new to the database either finishes or waits. Every other event is a consequence of one.
  const turns: { client: string; finished: string[]; waiting: string[] }[] = [];
  const waiting = new Set<string>();
  for (const event of findEvents(run, 'wait', 'result')) {
    if (!event.hasWaited) turns.push({ client: event.client, finished: [], waiting: [] });
    const turn = getElementOrThrow(turns, -1);
    if (event.eventType === 'wait') waiting.add(event.client);
    else {
      waiting.delete(event.client);
      const sql = formatSql(requireDefined(event.statement, 'the statement'), workload.table);
      turn.finished.push(formatFinished(event.client, sql, event.result));
    }
    turn.waiting = [...waiting];
  }
  const broken = run.verdicts.find(({ property, holds }) => property === 'application invariant' && !holds);
  const observation: Observation = {
    steps: turns.map((turn) => formatStep(turn.client, turn.finished, turn.waiting)),
    rows: findEvents(run, 'committed rows').at(-1)?.rows ?? [],
    violation: broken?.detail ?? false,
  };
  return {
    run,
    observation,
    senders: turns.map(({ client }) => client),
    /** PostgreSQL's backends race when two of them wake up together, so such a run has several correct outcomes. */
    hasRace: hasSimultaneousWakeups(findEvents(run, 'wait', 'result')),
  };
}

function hasSimultaneousWakeups(
  events: readonly { at: number; hasWaited: boolean; result?: StatementResult }[],
) {
  const times = events
    .filter(({ hasWaited, result }) => hasWaited && result?.error !== '40P01')
    .map(({ at }) => at);
  return new Set(times).size < times.length;
}

interface Session {
  readonly id: string;
  readonly client: pg.Client;
  readonly pid: number;
  attempt: number;
  results: StatementResult[];
  outcome?: 'committed' | 'aborted';
  pending?: Promise<void>;
}

const COLUMN_TYPES: Readonly<Record<string, string>> = { string: 'text', number: 'int', boolean: 'boolean' };
/** A wait that might close a cycle is checked for a deadlock after this long, so that the test need not wait 1 s. */
const SHORT_DEADLOCK_TIMEOUT_MS = 10;

/** Opens one connection for each of three clients, and one that watches them. */
export async function connectToPostgres(url: string) {
  const connect = async () => {
    const client = new pg.Client(url);
    await client.connect();
    return { client, pid: Number((await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid) };
  };
  const [{ client: monitor }, ...connections] = await Promise.all([
    connect(),
    connect(),
    connect(),
    connect(),
  ]);

  async function createTable({ table, rows }: IsolationWorkload): Promise<void> {
    const columns = Object.entries(getElementOrThrow(rows, 0)).map(
      ([name, value]) => `${name} ${COLUMN_TYPES[typeof value]}`,
    );
    await monitor.query(
      `DROP TABLE IF EXISTS ${table};
       CREATE TABLE ${table} (${columns.join(', ')}, PRIMARY KEY (id)) WITH (autovacuum_enabled = false);
       ${rows.map((row) => formatSql({ kind: 'insert', row }, table)).join(';')}`,
    );
  }

  /** Returns once every running statement has finished or is blocked for good, which rules out a pending deadlock. */
  async function settle(sessions: readonly Session[]): Promise<void> {
    for (;;) {
      const running = sessions.filter(({ pending }) => pending);
      if (running.length === 0) return;
      const { rows } = await monitor.query<{ pid: number; blockers: number[]; is_checked: boolean }>(
        `SELECT pid, pg_blocking_pids(pid) AS blockers, clock_timestamp() - waitstart > $2 AS is_checked
         FROM pg_locks WHERE NOT granted AND pid = ANY($1)`,
        [running.map(({ pid }) => pid), `${10 * SHORT_DEADLOCK_TIMEOUT_MS} ms`],
      );
      const isBlocked = (pid: number, path: readonly number[] = []): boolean => {
        const blockers = rows.find((row) => row.pid === pid)?.blockers ?? [];
        const isStuck = (other: number) =>
          running.some((session) => session.pid === other)
            ? isBlocked(other, [...path, pid])
            : sessions.some((session) => session.pid === other);
        return !path.includes(pid) && blockers.length > 0 && blockers.every(isStuck);
      };
      // With two waiters, the deadlock check of the second must be over before a third can close a cycle.
      const isChecked = running.length === 1 || rows.every((row) => row.is_checked);
      if (isChecked && running.every(({ pid, pending }) => pending && isBlocked(pid))) return;
    }
  }

  /** Runs the clients' programs, which choose their statements from PostgreSQL's own results. */
  async function observe(
    { workload, level, retries }: Interleaving,
    senders: readonly string[],
  ): Promise<Observation> {
    await createTable(workload);
    const sessions = workload.programs.map(
      (_, i): Session => ({
        id: getClientId(i),
        ...getElementOrThrow(connections, i),
        attempt: 1,
        results: [],
      }),
    );
    const finished: string[] = [];
    async function runStatement(session: Session, statement: SqlStatement): Promise<void> {
      const sql = formatSql(statement, workload.table);
      const result = await queryPostgres(session.client, statement, sql);
      finished.push(formatFinished(session.id, sql, result));
      session.results.push(result);
      if (shouldRetry(statement, result) && session.attempt++ <= retries) session.results = [];
      else if (result.error || statement.kind === 'rollback') session.outcome = 'aborted';
      else if (statement.kind === 'commit') session.outcome = 'committed';
      session.pending = undefined;
    }
    const steps: string[] = [];
    for (const sender of senders) {
      const index = sessions.findIndex(({ id }) => id === sender);
      const session = getElementOrThrow(sessions, index);
      if (!session.pending && !session.outcome) {
        if (session.results.length === 0)
          await session.client.query(`BEGIN ISOLATION LEVEL ${level.replace('-', ' ')}`);
        // In the simulation, the earlier waits have been checked by now, so the wait that closes a cycle finds it.
        const timeoutMs = sessions.some(({ pending }) => pending) ? SHORT_DEADLOCK_TIMEOUT_MS : 1000;
        await session.client.query(`SET deadlock_timeout = ${timeoutMs}`);
        const statement = getNextStatement(getElementOrThrow(workload.programs, index), session.results);
        session.pending = runStatement(session, statement);
        await settle(sessions);
      }
      const waiting = sessions.filter(({ pending }) => pending).map(({ id }) => id);
      steps.push(formatStep(sender, finished.splice(0), waiting));
    }
    // If the runs have diverged, some transactions are still open.
    await Promise.all(
      sessions.map(({ client, pending }) => Promise.resolve(pending).then(() => client.query('ROLLBACK'))),
    );
    const rows = sortById((await monitor.query<Row>(`SELECT * FROM ${workload.table}`)).rows);
    const committed = sessions.filter(({ outcome }) => outcome === 'committed');
    const results = Object.fromEntries(committed.map((session) => [session.id, session.results]));
    return { steps, rows, violation: workload.findViolation({ rows, results }) };
  }

  return {
    observe,
    version: String((await monitor.query('SHOW server_version')).rows[0].server_version),
    close: () =>
      Promise.all([monitor, ...connections.map(({ client }) => client)].map((client) => client.end())),
  };
}

async function queryPostgres(
  client: pg.Client,
  statement: SqlStatement,
  sql: string,
): Promise<StatementResult> {
  try {
    const { rows, rowCount } = await client.query<Row>(sql);
    if (statement.kind === 'select') return { rows: selectColumns(rows, statement.columns) };
    return rowCount === null ? {} : { count: rowCount };
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error;
    await client.query('ROLLBACK');
    return { error: error.code as SqlState };
  }
}
