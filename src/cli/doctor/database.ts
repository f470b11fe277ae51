import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { sql } from 'drizzle-orm';
import {
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
} from '../../chat/diagnostics.ts';
import { MAX_POSTGRES_CONNECTIONS } from '../../infra/db/postgres/settings.ts';
import { getErrorCode } from '../../infra/db/sql/errors.ts';
import { type Database, fetchFirstRowOrThrow } from '../../infra/db/sql/index.ts';
import { assertNotRestoring, listPendingMigrations } from '../../infra/db/sql/migrations.ts';
import { formatQuorumCommand } from '../../infra/installation.ts';
import type { ReferenceTimeSource } from './machine.ts';

/**
 * Checks the database's integrity, settings and schema version.
 *
 * @param onSchemaCurrent Called if no migrations are pending, which means that the store can safely read the
 *   tables.
 */
export async function* diagnoseDatabase(database: Database, onSchemaCurrent: () => void): HealthCheck {
  if (database.dialect === 'postgres') yield* diagnosePostgresServer(database);
  else if (await passesQuickCheck(database))
    yield createHealthOkResult('The file passed SQLite’s quick check.');
  else
    return yield createHealthProblemResult(
      'The file is corrupt or is not a SQLite database. If DATABASE_URL is correct, stop the bot and restore a backup with `quorum restore`.',
    );
  await database.read(assertNotRestoring);
  const { length } = await database.read(listPendingMigrations);
  if (length > 0)
    return yield createHealthWarningResult(
      `The schema is out of date and will be migrated at the next start (pending migrations: ${length}). If the database has data, run \`${formatQuorumCommand('backup')}\` first.`,
    );
  onSchemaCurrent();
  yield createHealthOkResult('The schema is up to date.');
}

const passesQuickCheck = (database: Database) =>
  database
    .read((db) => fetchFirstRowOrThrow(db.execute<{ quick_check: string }>(sql`pragma quick_check(1)`)))
    .then(
      (row) => row.quick_check === 'ok',
      (error) => (/^SQLITE_(CORRUPT|NOTADB)/.test(getErrorCode(error)) ? false : Promise.reject(error)),
    );

interface PostgresStatus {
  version: number;
  isReadOnly: boolean;
  canCreateTables: boolean;
  isDurable: boolean;
  freeConnectionCount: number;
}

const STATUS_QUERY = sql`select
  current_setting('server_version_num')::int / 10000 as version,
  current_setting('transaction_read_only') = 'on' as "isReadOnly",
  has_database_privilege(current_database(), 'create') and has_schema_privilege('public', 'create') as "canCreateTables",
  current_setting('fsync') = 'on' and current_setting('synchronous_commit') <> 'off' as "isDurable",
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
    - (select count(*)::int from pg_stat_activity where datname is not null) as "freeConnectionCount"`;

async function* diagnosePostgresServer(database: Database): HealthCheck {
  const { version, isReadOnly, canCreateTables, isDurable, freeConnectionCount } = await database.read((db) =>
    fetchFirstRowOrThrow(db.execute<PostgresStatus>(STATUS_QUERY)),
  );
  yield createHealthOkResult(`Connected to Postgres ${version}.`);
  if (isReadOnly)
    yield createHealthProblemResult(
      'The database is read-only. Point DATABASE_URL at the primary, or turn off default_transaction_read_only.',
    );
  if (!canCreateTables)
    yield createHealthProblemResult(
      'This user cannot create tables or schemas. Make it the owner with `alter database … owner to …`.',
    );
  if (!isDurable)
    yield createHealthWarningResult(
      'A crash could lose acknowledged writes. Turn on fsync and synchronous_commit.',
    );
  if (freeConnectionCount < 2 * MAX_POSTGRES_CONNECTIONS)
    yield createHealthWarningResult(
      `Only ${freeConnectionCount} connections are available. Raise max_connections before starting another process.`,
    );
  const { stdout } = await promisify(execFile)('pg_dump', ['--version']).catch(() => ({ stdout: '' }));
  if (Number(/\d+/.exec(stdout)?.[0] ?? 0) < version)
    yield createHealthWarningResult(
      `\`quorum backup\` needs pg_dump ${version} or later on the PATH. Install it (Debian: postgresql-client-${version}).`,
    );
}

export const createPostgresTimeSource =
  (postgres: Database): ReferenceTimeSource =>
  async () =>
    (
      await postgres.read((db) =>
        fetchFirstRowOrThrow(
          db.execute<{ at: number }>(sql`select extract(epoch from clock_timestamp())::float8 * 1000 as at`),
        ),
      )
    ).at;
