/**
 * Real Postgres for tests and benchmarks. Call `skip(isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE)`, then
 * `createTestDatabase()`, and `drop()` at the end. Set `PG_URL` to use an existing server; its user must be
 * allowed to create databases.
 */
import { hash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { openStore } from '../../../src/app/store/index.ts';
import { readMigrations } from '../../../src/infra/db/sql/migrations.ts';
import {
  getServerFolder,
  postgresBinFolder,
  startPostgresServer,
  type TestPostgresServer,
} from './postgres-server.ts';

const { PG_URL, PG_REQUIRED, VITEST_WORKER_ID } = process.env;

export const POSTGRES_REQUIRED_MESSAGE =
  'needs Postgres: `apt install postgresql` or `brew install postgresql`';
/**
 * Whether tests that need `startPrivatePostgres` should be skipped. With `PG_REQUIRED` set, they fail
 * instead.
 */
export const isPrivatePostgresUnavailable = postgresBinFolder === undefined && !PG_REQUIRED;
/** Whether tests that need `createTestDatabase` should be skipped. */
export const isPostgresUnavailable = isPrivatePostgresUnavailable && !PG_URL;

export interface TestDatabase {
  /** The value for `DATABASE_URL`. */
  readonly url: string;
  /** Runs one statement on a new connection. 64-bit integers are returned as strings. */
  query<Row = Record<string, unknown>>(text: string, values?: unknown[]): Promise<Row[]>;
  /** Drops the database and terminates its remaining connections. */
  drop(): Promise<void>;
}

/**
 * Creates a database with the store's empty tables on the test run's shared server.
 *
 * @param options.empty Creates no tables.
 * @param options.server The URL of a different server to use.
 */
export async function createTestDatabase(
  options: { empty?: boolean; server?: string } = {},
): Promise<TestDatabase> {
  const server = options.server ?? (PG_URL || (await getSharedServerUrl()));
  const name = `quorum_test_${randomBytes(8).toString('hex')}`;
  await withPostgresClient(server, async (client) => {
    await client.query(
      `create database ${name} template ${options.empty ? 'template0' : await ensureTemplateDatabase(server, client)}`,
    );
  });
  const url = getDatabaseUrl(server, name);
  const drop = async () =>
    void (await withPostgresClient(server, (client) =>
      client.query(`drop database if exists ${name} with (force)`),
    ));
  return {
    url,
    query: (text, values) =>
      withPostgresClient(url, async (client) => (await client.query(text, values)).rows),
    drop,
  };
}

/**
 * Returns the name of a migrated template database. The name includes a hash of the migrations, because a
 * `PG_URL` server outlives them.
 */
async function ensureTemplateDatabase(server: string, client: pg.Client): Promise<string> {
  const name = `quorum_template_${hash('sha256', JSON.stringify(readMigrations('postgres'))).slice(0, 12)}`;
  await client.query('select pg_advisory_lock(hashtext($1))', [name]);
  if ((await client.query('select from pg_database where datname = $1', [name])).rowCount === 0) {
    // Use a language collation, as most databases do, to expose comparisons that depend on collation.
    const icu = (await client.query("select from pg_collation where collprovider = 'i' limit 1")).rowCount;
    await client.query(
      `create database ${name} template template0 ${icu ? "locale_provider icu icu_locale 'en-US'" : ''}`,
    );
    await (await openStore(getDatabaseUrl(server, name))).close();
  }
  return name;
}

/**
 * Starts a server that a test may stop and restart, regardless of `PG_URL`. Its `url` can serve as
 * `DATABASE_URL`.
 *
 * @param options.durable Syncs every commit to disk, which benchmarks require.
 */
export async function startPrivatePostgres({ durable = false } = {}): Promise<TestPostgresServer> {
  if (postgresBinFolder === undefined) throw new Error(POSTGRES_REQUIRED_MESSAGE);
  return startPostgresServer(mkdtempSync(getServerFolder(process.pid, '')), process.pid, durable);
}

/**
 * Returns the URL of the run's shared server. The first worker to need it starts it, and the others wait for
 * its URL or error.
 */
async function getSharedServerUrl(): Promise<string> {
  if (postgresBinFolder === undefined) throw new Error(POSTGRES_REQUIRED_MESSAGE);
  const owner = VITEST_WORKER_ID === undefined ? process.pid : process.ppid;
  const folder = getServerFolder(owner, 'shared');
  const outcome = join(folder, 'outcome');
  const isFirst = mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined;
  if (isFirst) {
    writeFileSync(
      `${outcome}.new`,
      await startPostgresServer(folder, owner, false).then(({ url }) => url, String),
    );
    renameSync(`${outcome}.new`, outcome);
  }
  while (!existsSync(outcome)) await sleep(50);
  const urlOrError = readFileSync(outcome, 'utf8');
  if (!urlOrError.startsWith('postgres://')) throw new Error(urlOrError);
  return urlOrError;
}

const getDatabaseUrl = (server: string, database: string) =>
  Object.assign(new URL(server), { pathname: database }).href;

export async function withPostgresClient<T>(
  url: string,
  work: (client: pg.Client) => Promise<T>,
): Promise<T> {
  // A lost connection fails the query too, and without a listener it would end the process.
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}
