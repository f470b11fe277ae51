/**
 * Gives the same statements to pgbench and to the judge, and compares their CPU time and the bytes that they log. Times
 * are relative to a read by key, so that the speed of the machine cancels out. Vacuum and checkpoints are left out.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { getCatalog } from '@quorum/judge/catalog';
import type { Specification } from '@quorum/judge/problem';
import { getAccessCost } from '@quorum/judge/races';
import { getElementOrThrow } from '@quorum/util';
import { range, sum, sumBy } from 'es-toolkit';
import type pg from 'pg';
import { startPrivatePostgres, withPostgresClient } from '../tests/support/database/postgres.ts';
import { postgresBinFolder } from '../tests/support/database/postgres-server.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';
import { estimateAccesses } from '../tests/support/servers/judge-accesses.ts';
import { createEmptyProblem } from '../tests/support/servers/sequences.ts';

const PGBENCH = join(postgresBinFolder ?? '', 'pgbench');
const MAX_ERROR_FACTOR = 3;
const ROUNDS = 3;
const ROWS = 200_000;
const OWNERS = ROWS / 1000;
const LIST_LENGTH = 100;
const BODY_BYTES = 100;

/** Only one of the two tables has an index on each of these. */
const TAGS = ['a', 'b', 'c', 'd', 'e'];
const TABLES = ['plain', 'indexed'];
const SCHEMA = [
  ...TABLES.flatMap((table) => [
    `CREATE TABLE ${table} (id BIGINT PRIMARY KEY, owner BIGINT, n BIGINT, body TEXT, ${TAGS.map((tag) => `${tag} BIGINT`)});`,
    `CREATE INDEX ON ${table} (owner);`,
  ]),
  ...TAGS.map((tag) => `CREATE INDEX ON indexed (${tag});`),
].join('\n');

const insertInto = (table: string) =>
  `INSERT INTO ${table} VALUES (:new_id, :owner, 0, :body, ${TAGS.map(() => ':tag')})`;

/** Each count takes about a third of a second of CPU time. The first is the unit, and the reads come before rows have moved. */
const WORKLOADS: readonly (readonly [name: string, count: number, statement: string])[] = [
  ['read by key', 4000, 'SELECT body FROM plain WHERE id = :id'],
  ['100 keys in a list', 400, 'SELECT body FROM plain WHERE id IN (:ids)'],
  ['range of 1,000 rows', 400, 'SELECT id FROM plain WHERE owner = :owner'],
  ['scan of 200,000 rows', 12, 'SELECT id FROM plain WHERE a = :tag'],
  ['insert', 800, insertInto('plain')],
  ['insert with five more indexes', 800, insertInto('indexed')],
  ['update of an unindexed column', 800, 'UPDATE indexed SET n = n + 1 WHERE id = :id'],
  ['update of an indexed column', 800, 'UPDATE indexed SET a = :tag WHERE id = :id'],
  ['update of 1,000 rows', 25, 'UPDATE plain SET a = :tag WHERE owner = :owner'],
  ['update of 1,000 rows with five more indexes', 10, 'UPDATE indexed SET a = :tag WHERE owner = :owner'],
];

const FIELDS: Specification['fields'] = {
  id: { distinct: ROWS, bytes: 8 },
  new_id: { distinct: ROWS, bytes: 8 },
  ids: { distinct: ROWS, list: { of: 'id', length: LIST_LENGTH } },
  owner: { distinct: OWNERS, bytes: 8 },
  tag: { distinct: ROWS, bytes: 8 },
  body: { distinct: ROWS, bytes: BODY_BYTES },
};

const PROBLEM: Specification = {
  ...createEmptyProblem([]),
  fields: FIELDS,
  operations: {
    load: { description: '', fields: ['id', 'owner', 'tag', 'body'] },
    run: { description: '', fields: Object.keys(FIELDS) },
  },
  traffic: [{ name: 'runs', perSecond: 0.001, before: [['A', 'load']], clients: [['A', 'run']] }],
};

interface Cost {
  readonly cpuMs: number;
  readonly logBytes: number;
}

function predictCost(statement: string): Cost {
  const load = TABLES.map((table) => `  ${insertInto(table).replace(':new_id', ':id')};`);
  const design = [SCHEMA, 'on load:', ...load, 'on run:', `  ${statement};`].join('\n');
  const accesses = estimateAccesses(PROBLEM, design, 'run');
  return {
    cpuMs: sumBy(accesses, (access) => getAccessCost(access, getCatalog()).cpuMs),
    logBytes: sumBy(accesses, (access) => access.logBytes ?? 0),
  };
}

/** Returns a pgbench script that draws only the values that the statement uses. */
function toScript(statement: string): string {
  const keys = range(LIST_LENGTH).map((index) => `:id${index}`);
  const sql = statement.replace(':ids', keys.join()).replace(':body', `'${'x'.repeat(BODY_BYTES)}'`);
  const getBounds = (name: string) =>
    ({ new_id: [ROWS, 1e15], owner: [0, OWNERS - 1] })[name] ?? [0, ROWS - 1];
  const names = new Set(sql.match(/(?<=:)\w+/g));
  return [...[...names].map((name) => `\\set ${name} random(${getBounds(name)})`), `${sql};\n`].join('\n');
}

/** Returns the fields of /proc/PID/stat, numbered as in proc(5). */
const readStat = (pid: number) => ['', ...readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')].map(Number);
const MS_PER_TICK = 10;

async function measureCosts(client: pg.Client, url: string): Promise<Cost[]> {
  const read = async (value: string) => Number((await client.query(`SELECT ${value} AS n`)).rows[0].n);
  for (const setting of ['autovacuum = off', "max_wal_size = '10GB'", 'max_parallel_workers_per_gather = 0'])
    await client.query(`ALTER SYSTEM SET ${setting}`);
  await client.query(`SELECT pg_reload_conf(); ${SCHEMA}`);
  // The free space stands for what pruning leaves in a table that is in use, and allows heap-only updates.
  for (const table of TABLES)
    await client.query(`ALTER TABLE ${table} SET (fillfactor = 90);
      INSERT INTO ${table} SELECT n, n / ${ROWS / OWNERS}, 0, repeat('x', ${BODY_BYTES}), ${TAGS.map(() => `random() * ${ROWS}`)}
      FROM generate_series(0, ${ROWS - 1}) AS n`);
  await client.query('VACUUM ANALYZE');
  const postmaster = getElementOrThrow(readStat(await read('pg_backend_pid()')), 4);
  const countChildren = () =>
    readFileSync(`/proc/${postmaster}/task/${postmaster}/children`, 'utf8').split(' ').length;
  const readTotals = async (): Promise<Cost> => ({
    // The time of a backend is added to that of the postmaster's children once it has exited.
    cpuMs: MS_PER_TICK * sum(readStat(postmaster).slice(16, 18)),
    logBytes: await read("pg_current_wal_insert_lsn() - '0/0'"),
  });

  async function runPgbench(statement: string, count: number): Promise<Cost> {
    const [before, children] = [await readTotals(), countChildren()];
    const options = [
      '--no-vacuum',
      '--protocol=extended',
      '--random-seed=rand',
      '--file=-',
      `--transactions=${count}`,
    ];
    execFileSync(PGBENCH, [...options, url], {
      input: toScript(statement),
      stdio: 'pipe',
    });
    while (countChildren() > children) await sleep(10);
    const after = await readTotals();
    return { cpuMs: after.cpuMs - before.cpuMs, logBytes: after.logBytes - before.logBytes };
  }

  const costs: Cost[] = [];
  const { cpuMs: connectionMs } = await runPgbench('SELECT 1', 1);
  for (const [, count, statement] of WORKLOADS) {
    const runs: Cost[] = [];
    for (const _ of range(ROUNDS)) runs.push(await runPgbench(statement, count));
    costs.push({
      cpuMs: computeUpperMedian(runs.map(({ cpuMs }) => cpuMs - connectionMs)) / count,
      logBytes: computeUpperMedian(runs.map(({ logBytes }) => logBytes)) / count,
    });
  }
  return costs;
}

export async function benchmarkPostgresWorkloads(): Promise<BenchmarkResult[]> {
  if (!existsSync('/proc/self/stat') || !existsSync(PGBENCH)) {
    process.stderr.write('Skipped, because it needs Linux, PostgreSQL and pgbench.\n');
    return [];
  }
  const predicted = WORKLOADS.map(([, , statement]) => predictCost(statement));
  const server = await startPrivatePostgres({ durable: true });
  const measured = await withPostgresClient(server.url, (client) => measureCosts(client, server.url)).finally(
    server.close,
  );
  return WORKLOADS.flatMap(([name], index) => {
    const [real, judged] = [getElementOrThrow(measured, index), getElementOrThrow(predicted, index)];
    const realReads = real.cpuMs / getElementOrThrow(measured, 0).cpuMs;
    const judgedReads = judged.cpuMs / getElementOrThrow(predicted, 0).cpuMs;
    const factor = Math.max(realReads / judgedReads, judgedReads / realReads);
    const cpu = {
      name,
      value: realReads,
      unit: `reads (${real.cpuMs.toPrecision(2)} ms)`,
      target: `within ${MAX_ERROR_FACTOR}x of the judge's ${Number(judgedReads.toPrecision(3))} (${factor.toFixed(1)}x)`,
      ok: factor <= MAX_ERROR_FACTOR,
    };
    const log = {
      name: `${name}, WAL`,
      value: real.logBytes,
      unit: 'bytes',
      target: `the judge has ${Math.round(judged.logBytes)}`,
    };
    return real.logBytes >= 10 ? [cpu, log] : [cpu];
  });
}
