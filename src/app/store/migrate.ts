import { sql } from 'drizzle-orm';
import { DatabaseOpenError, redactDatabaseUrl } from '../../infra/db/index.ts';
import { toSqlitePath } from '../../infra/db/open.ts';
import { DATABASE_RETRY_ATTEMPTS, DATABASE_RETRY_DELAY_MS } from '../../infra/db/sql/errors.ts';
import { type Database, fetchFirstRowOrThrow, hasRows, type Transaction } from '../../infra/db/sql/index.ts';
import {
  applyPendingMigrations,
  assertNotRestoring,
  listPendingMigrations,
} from '../../infra/db/sql/migrations.ts';
import { isSqliteFileInUse } from '../../infra/db/sqlite/process-lock.ts';
import { retry } from '../../lib/retry.ts';

/** What it takes to back up Postgres before a migration. An SQLite file is backed up without it. */
export interface UpgradeContext {
  /** The environment for pg_dump. */
  readonly env: NodeJS.ProcessEnv;
  report(level: 'info' | 'warn', message: string): void;
}

/** Brings a database's schema and rows up to date, after backing it up. See `applyPendingMigrations`. */
export async function migrateDatabase(
  database: Database,
  upgrade?: UpgradeContext & { readonly url: string },
): Promise<void> {
  await database.read(assertNotRestoring);
  await applyPendingMigrations(database, async (tx) => {
    if (tx.dialect === 'sqlite') await backUpSqliteFile(tx);
    else if (upgrade) await backUpPostgres(upgrade.url, upgrade);
  });
  await database.write(async (db) => db.purgeDeletedRows('startup'));
}

const loadAutomaticBackups = async () => (await import('../../infra/backup/automatic.ts')).AutomaticBackups;

/** The transaction holds the write lock, so the copy has exactly the rows that are about to be migrated. */
async function backUpSqliteFile(tx: Transaction): Promise<void> {
  const { file } = await fetchFirstRowOrThrow(tx.execute<{ file: string }>(sql`pragma database_list`));
  if (file === '') return;
  const AutomaticBackups = await loadAutomaticBackups();
  await new AutomaticBackups(file).backUpBeforeUpgrade(Date.now()).catch((error: Error) => {
    throw new DatabaseOpenError(`the database was not upgraded, because its backup failed. ${error.message}`);
  });
}

/**
 * Only the process that holds the migration lock gets here. A failure doesn't stop the upgrade, because the host of a bot
 * need not have pg_dump, a writable disk or the right to read every schema.
 */
async function backUpPostgres(url: string, { env, report }: UpgradeContext): Promise<void> {
  const AutomaticBackups = await loadAutomaticBackups();
  await AutomaticBackups.forPostgres(url, env)
    .backUpBeforeUpgrade(Date.now())
    .then(
      (folder) => report('info', `Backed up the database to ${folder} before upgrading it.`),
      (error: Error) => report('warn', `Upgrading the database without a backup. ${error.message}`),
    );
}

/**
 * Migrates for a maintenance command, which may run beside a bot of the previous version that needs the old schema.
 *
 * @throws DatabaseOpenError if a migration is pending while the database is in use.
 */
export async function migrateIdleDatabase(
  database: Database,
  url: string,
  upgrade?: UpgradeContext,
): Promise<void> {
  await database.read(assertNotRestoring);
  if ((await database.read(listPendingMigrations)).length === 0) return;
  await assertNotInUse(database, url);
  await migrateDatabase(database, upgrade && { ...upgrade, url });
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
