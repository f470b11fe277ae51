import { sql } from 'drizzle-orm';
import { DatabaseOpenError, redactDatabaseUrl } from '../../infra/db/index.ts';
import { toSqlitePath } from '../../infra/db/open.ts';
import { DATABASE_RETRY_ATTEMPTS, DATABASE_RETRY_DELAY_MS } from '../../infra/db/sql/errors.ts';
import { type Database, fetchFirstRowOrThrow, hasRows, type Transaction } from '../../infra/db/sql/index.ts';
import { applyPendingMigrations, listPendingMigrations } from '../../infra/db/sql/migrations.ts';
import { isSqliteFileInUse } from '../../infra/db/sqlite/process-lock.ts';
import { retry } from '../../lib/retry.ts';

/** Brings a database's schema and rows up to date, after backing up an SQLite file. See `applyPendingMigrations`. */
export const migrateDatabase = (database: Database): Promise<void> =>
  applyPendingMigrations(database, backUpSqliteFile);

/** The transaction holds the write lock, so the copy has exactly the rows that are about to be migrated. */
async function backUpSqliteFile(tx: Transaction, isUpgrade: boolean): Promise<void> {
  if (tx.dialect !== 'sqlite') return;
  const { file } = await fetchFirstRowOrThrow(tx.execute<{ file: string }>(sql`pragma database_list`));
  if (file === '') return;
  const { AutomaticBackups } = await import('../../infra/backup/automatic.ts');
  const backups = new AutomaticBackups(file);
  if (!isUpgrade) return backups.keepLastGood(Date.now());
  await backups.backUpBeforeUpgrade(Date.now()).catch((error: Error) => {
    throw new DatabaseOpenError(`the database was not upgraded, because its backup failed. ${error.message}`);
  });
}

/**
 * Migrates for a maintenance command, which may run beside a bot of the previous version that needs the old schema.
 *
 * @throws DatabaseOpenError if a migration is pending while the database is in use.
 */
export async function migrateIdleDatabase(database: Database, url: string): Promise<void> {
  if ((await database.read(listPendingMigrations)).length === 0) return;
  await assertNotInUse(database, url);
  await migrateDatabase(database);
}

export const createInUseError = (url: string): DatabaseOpenError =>
  new DatabaseOpenError(
    `${redactDatabaseUrl(url)} is in use; stop all bot processes and any other migration first`,
  );

/** @throws DatabaseOpenError if a bot or an MCP server is running on the database. */
export async function assertNotInUse(database: Database, url: string): Promise<void> {
  const inUseError = createInUseError(url);
  if (database.dialect === 'sqlite') {
    if (isSqliteFileInUse(toSqlitePath(url), { includesShared: true })) throw inUseError;
    return;
  }
  const selectOtherClients = sql`select 1 from pg_stat_activity
    where datname = current_database() and application_name like 'quorum%' and pid <> pg_backend_pid()`;
  // The connections of a process that has just exited take a moment to disappear.
  await retry(
    async () => {
      if (await database.read((db) => hasRows(db.execute(selectOtherClients)))) throw inUseError;
    },
    {
      maxAttempts: DATABASE_RETRY_ATTEMPTS,
      delayMs: DATABASE_RETRY_DELAY_MS,
      shouldRetry: (error) => error === inUseError,
    },
  );
}
