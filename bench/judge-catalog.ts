/**
 * Checks the order of magnitude of the judge's assumed figures against real PostgreSQL and Valkey servers. It measures
 * the servers' CPU time, which depends far less than the elapsed time on what else the machine is doing.
 */
import { randomInt, randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { CATALOG_FIGURES } from '@quorum/judge/catalog';
import { range } from 'es-toolkit';
import type { Redis as Valkey } from 'iovalkey';
import pg from 'pg';
import { isPrivatePostgresUnavailable, startPrivatePostgres } from '../tests/support/database/postgres.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { runInLab } from '../tests/support/servers/lab.ts';
import { startValkey } from '../tests/support/servers/valkey.ts';
import { valkeyExperiment } from '../tools/lab/experiments/valkey.ts';
import { findServer } from '../tools/lab/servers.ts';

/**
 * A figure should be within a factor of 3 of the median of several runs. One run gets more room, because on a shared
 * machine even CPU time varies by a factor of 2 or more.
 */
const MAX_ERROR_FACTOR = 5;

const ROW_COUNT = 200_000;
const PAYLOAD = 'x'.repeat(200);

/** The sizes of a large request. Its cost beyond that of a small one gives the cost per further key, row or KB. */
const MANY_KEYS = 100;
const MANY_ROWS = 1000;
const MANY_KB = 100;

/** Valkey handles the requests of many clients each time it wakes up, as it does when it is busy. */
const VALKEY_CLIENTS = 20;

function compare(name: keyof typeof CATALOG_FIGURES, measuredMs: number): BenchmarkResult {
  const { value } = CATALOG_FIGURES[name];
  return {
    name,
    value: measuredMs,
    unit: 'ms of CPU',
    target: `within ${MAX_ERROR_FACTOR}x of the catalog's ${value}`,
    ok: measuredMs >= value / MAX_ERROR_FACTOR && measuredMs <= value * MAX_ERROR_FACTOR,
  };
}

function skip(reason: string): BenchmarkResult[] {
  process.stderr.write(`Skipped, because ${reason}.\n`);
  return [];
}

/** Returns the milliseconds that a Linux process's main thread has spent on a CPU. */
const readCpuMs = (pid: number) => Number.parseFloat(readFileSync(`/proc/${pid}/schedstat`, 'utf8')) / 1e6;

/** Returns a process's CPU time per call of `act`, after a warm-up. */
async function measureCpuMs(pid: number, count: number, act: () => Promise<unknown>): Promise<number> {
  for (const _ of range(Math.ceil(count / 10))) await act();
  const startMs = readCpuMs(pid);
  for (const _ of range(count)) await act();
  return (readCpuMs(pid) - startMs) / count;
}

/** The figures leave out the background processes, such as vacuum and the checkpointer, and reads from disk. */
async function measurePostgres(client: pg.Client): Promise<BenchmarkResult[]> {
  await client.query(`CREATE TABLE items (id text PRIMARY KEY, owner int, payload text);
    INSERT INTO items SELECT md5(n::text), n / ${MANY_ROWS}, '${PAYLOAD}' FROM generate_series(0, ${ROW_COUNT - 1}) AS n;
    CREATE INDEX ON items (owner);
    CREATE TABLE events (id text PRIMARY KEY, payload text);
    INSERT INTO events SELECT id, payload FROM items;
    ANALYZE`);
  await client.query('VACUUM');
  const ids = (await client.query('SELECT id FROM items')).rows.map(({ id }) => id);
  const pickId = () => ids[randomInt(ids.length)];
  const { pid } = (await client.query('SELECT pg_backend_pid() AS pid')).rows[0];
  const measure = (count: number, sql: string, createValue: () => unknown) =>
    measureCpuMs(pid, count, () => client.query(sql, [createValue()]));

  const read = await measure(3000, 'SELECT payload FROM items WHERE id = $1', pickId);
  const keys = await measure(300, 'SELECT payload FROM items WHERE id = ANY($1)', () =>
    range(MANY_KEYS).map(pickId),
  );
  const rows = await measure(300, 'SELECT id FROM items WHERE owner = $1', () =>
    randomInt(ROW_COUNT / MANY_ROWS),
  );
  const write = await measure(
    1000,
    `INSERT INTO events VALUES ($1, '${PAYLOAD}') ON CONFLICT DO NOTHING`,
    randomUUID,
  );
  const bulk = await measure(
    200,
    `INSERT INTO events SELECT unnest($1::text[]), '${PAYLOAD}' ON CONFLICT DO NOTHING`,
    () => range(MANY_KEYS).map(() => randomUUID()),
  );
  return [
    compare('postgresReadCpuMs', read),
    compare('postgresKeyCpuMs', (keys - read) / (MANY_KEYS - 1)),
    compare('postgresRowCpuMs', (rows - read) / (MANY_ROWS - 1)),
    compare('postgresWriteCpuMs', write),
    compare('postgresBulkWriteCpuMs', (bulk - write) / (MANY_KEYS - 1)),
  ];
}

async function checkPostgres(): Promise<BenchmarkResult[]> {
  if (isPrivatePostgresUnavailable) return skip('PostgreSQL is not installed');
  const server = await startPrivatePostgres({ durable: true });
  const client = new pg.Client(server.url);
  try {
    await client.connect();
    return await measurePostgres(client);
  } finally {
    await client.end();
    await server.close();
  }
}

async function measureValkey(first: Valkey, clients: readonly Valkey[]): Promise<BenchmarkResult[]> {
  const pid = Number(/process_id:(\d+)/.exec(await first.info('server'))?.[1]);
  for (const start of range(0, ROW_COUNT, MANY_ROWS))
    await first.mset(range(start, start + MANY_ROWS).flatMap((n) => [`item:${n}`, PAYLOAD]));
  await first.zadd('timeline', ...range(MANY_ROWS).flatMap((n) => [n, randomUUID()]));
  await first.set('large', 'x'.repeat(MANY_KB * 1024));
  const pickKey = () => `item:${randomInt(ROW_COUNT)}`;
  const measure = async (rounds: number, send: (client: Valkey) => Promise<unknown>) =>
    (await measureCpuMs(pid, rounds, () => Promise.all(clients.map(send)))) / clients.length;

  const command = await measure(1000, (client) => client.get(pickKey()));
  const keys = await measure(50, (client) =>
    client.pipeline(range(MANY_KEYS).map(() => ['get', pickKey()])).exec(),
  );
  const rows = await measure(30, (client) => client.zrange('timeline', 0, MANY_ROWS));
  const large = await measure(50, (client) => client.getBuffer('large'));
  return [
    compare('redisCommandCpuMs', command),
    compare('redisKeyCpuMs', (keys - command) / (MANY_KEYS - 1)),
    compare('redisRowCpuMs', (rows - command) / (MANY_ROWS - 1)),
    compare('redisKbCpuMs', (large - command) / MANY_KB),
  ];
}

async function checkValkey(): Promise<BenchmarkResult[]> {
  const isInstalled = await findServer(valkeyExperiment.server, process.env).catch(() => undefined);
  if (!isInstalled) return skip('neither Valkey nor Redis is installed');
  return runInLab(valkeyExperiment.server, async (lab) => {
    const connect = await startValkey(lab);
    const first = connect();
    return measureValkey(first, [first, ...range(VALKEY_CLIENTS - 1).map(connect)]);
  });
}

export async function benchmarkJudgeCatalog(): Promise<BenchmarkResult[]> {
  if (!existsSync('/proc/self/schedstat')) return skip("only Linux reports another process's exact CPU time");
  return [...(await checkPostgres()), ...(await checkValkey())];
}
