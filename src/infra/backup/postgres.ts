import { execFile } from 'node:child_process';
import { unescape as unescapeUrl } from 'node:querystring';
import { promisify } from 'node:util';
import { sql } from 'drizzle-orm';
import { redactDatabaseUrl } from '../db/index.ts';
import { openDatabaseForReading } from '../db/inspect.ts';
import { openDatabase } from '../db/open.ts';
import { acquireNamedLock, type Transaction } from '../db/sql/index.ts';
import { listTableNames, MIGRATIONS_TABLE, RESTORE_IN_PROGRESS_MARKER_TABLE } from '../db/sql/migrations.ts';
import { BackupError, type DatabaseBackupDriver } from './copier.ts';

/**
 * These schemas track live processes and their jobs, which would be stale after a restore. The next start
 * recreates them.
 */
const TRANSIENT_SCHEMAS = ['cluster', 'pgboss'];

/** @param env The environment for pg_dump and pg_restore, which are looked up on its PATH. */
export function createPostgresBackupDriver(url: string, env: NodeJS.ProcessEnv): DatabaseBackupDriver {
  const listTables = async () => {
    const database = await openDatabaseForReading(url);
    return database.read(listTableNames).finally(() => database.close());
  };
  const runClientProgram = async (program: string, ...args: string[]) => {
    // A malformed URL is explained when the database is opened.
    const password = URL.canParse(url) && toLibpqConnection(url).password;
    const { stdout } = await promisify(execFile)(
      program,
      ['--no-password', '--no-owner', '--no-acl', ...args],
      {
        env: { ...env, ...(password && { PGPASSWORD: password }) },
      },
    ).catch(({ code, stderr }) => {
      if (code === 'ENOENT' || /version mismatch|unsupported version/.test(stderr))
        throw new BackupError(
          `${program} is ${code === 'ENOENT' ? 'not on the PATH' : 'too old'}. Install the Postgres client tools that match the server's version (postgresql-client on Debian).`,
        );
      // Report only the first line, because later lines may quote user data.
      throw new BackupError(stderr?.split('\n')[0] || `${program} was terminated.`);
    });
    return stdout;
  };
  const formatDatabaseOption = () => `--dbname=${toLibpqConnection(url).address}`;
  return {
    dialect: 'postgres',
    fileName: 'quorum.dump',
    async save(to) {
      if ((await listTables()).length === 0)
        throw new BackupError(
          `${redactDatabaseUrl(url)} has no tables. Check that DATABASE_URL is the one the bot uses.`,
        );
      await runClientProgram(
        'pg_dump',
        formatDatabaseOption(),
        '--format=custom',
        `--file=${to}`,
        ...TRANSIENT_SCHEMAS.map((name) => `--exclude-schema=${name}`),
      );
    },
    async readSchemaTime(copy) {
      const script = await runClientProgram(
        'pg_restore',
        '--data-only',
        `--table=${MIGRATIONS_TABLE}`,
        '--file=-',
        copy,
      );
      // Each row is a line of tab-separated values that ends with the timestamp.
      return Math.max(0, ...(script.match(/(?<=\t)\d+$/gm) ?? []).map(Number));
    },
    async load(from, amend) {
      const database = await openDatabase(url, async () => {});
      const restore = async (lock: Transaction) => {
        await acquireNamedLock(lock, 'restore');
        await database.transaction((tx) => claimForRestore(tx, url));
        try {
          await runClientProgram('pg_restore', formatDatabaseOption(), '--single-transaction', from);
          await amend?.(url);
        } catch (error) {
          // If this fails too, the marker stays.
          await database.transaction(dropAllTables).catch(() => {});
          throw error;
        }
        await database.write((db) => db.execute(sql`drop table ${markerTable}`));
      };
      // This transaction only holds a lock, which keeps a second restore from taking the first for an abandoned one.
      await database.transaction(restore, { isLongRunning: true }).finally(() => database.close());
      return undefined;
    },
  };
}

const markerTable = sql.identifier(RESTORE_IN_PROGRESS_MARKER_TABLE);

/** Marks an empty database as being restored, so that nothing starts on it. It first clears what an unfinished restore left. */
async function claimForRestore(tx: Transaction, url: string): Promise<void> {
  const names = await listTableNames(tx);
  if (names.includes(RESTORE_IN_PROGRESS_MARKER_TABLE)) await dropAllTables(tx);
  else if (names.length > 0)
    throw new BackupError(
      `${redactDatabaseUrl(url)} already has tables and will not be overwritten. Point DATABASE_URL at a new database (createdb), name this one with --replaces, and restore before starting the bot.`,
    );
  await tx.execute(sql`create table ${markerTable} ()`);
}

async function dropAllTables(tx: Transaction): Promise<void> {
  for (const name of await listTableNames(tx))
    await tx.execute(sql`drop table ${sql.identifier(name)} cascade`);
}

/**
 * Removes the password from the URL, because any account can see a program's arguments. Also removes options
 * that only node-postgres understands.
 */
function toLibpqConnection(url: string): { address: string; password: string } {
  const address = new URL(url);
  const { searchParams: query } = address;
  const password = query.get('password') ?? unescapeUrl(address.password);
  address.password = '';
  for (const name of ['password', 'uselibpqcompat']) query.delete(name);
  if (query.get('sslmode') === 'no-verify') query.set('sslmode', 'require');
  address.search = address.search.replaceAll('+', '%20');
  return { address: address.href, password };
}
