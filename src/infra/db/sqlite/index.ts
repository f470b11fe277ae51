import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import SqliteClient from 'better-sqlite3';
import { getDatabaseUnwritableReason } from '../../../chat/index.ts';
import { DatabaseOpenError } from '../index.ts';
import { getErrorCode } from '../sql/errors.ts';
import type { Database } from '../sql/index.ts';
import { assertUpgradable } from '../sql/migrations.ts';
import { createSqliteDatabase, retryWhileSqliteBusy, runExclusively } from './database.ts';
import { createPurger } from './purge.ts';
import { openSqliteForReading } from './reader.ts';

const STARTUP_BUSY_TIMEOUT_MS = 5000;
/** SQLite blocks the event loop while it waits for another process, so longer waits happen in `retryWhileSqliteBusy`. */
const BUSY_TIMEOUT_MS = 50;

/**
 * Opens an SQLite file, creating it and its folder if necessary.
 *
 * @param initialize Runs with foreign keys turned off. It normally applies the migrations.
 * @throws DatabaseOpenError with a one-line explanation if the file cannot be used.
 */
export async function openSqlite(
  path: string,
  initialize: (database: Database) => Promise<void>,
): Promise<Database> {
  let client: SqliteClient.Database | undefined;
  try {
    if (path !== ':memory:') mkdirSync(dirname(path), { recursive: true });
    // Even opening a file for writing can change it, and one that is too old must stay as it is.
    if (existsSync(path)) {
      const reader = createSqliteDatabase(openSqliteForReading(path));
      await reader.read(assertUpgradable).finally(() => reader.close());
    }
    client = new SqliteClient(path, { timeout: STARTUP_BUSY_TIMEOUT_MS });
    // If two processes open a new file together, this fails in one of them without waiting for the busy timeout.
    await retryWhileSqliteBusy(async () => client?.pragma('journal_mode = WAL'));
    // A confirmed answer must survive a power failure, and by default WAL mode syncs only at checkpoints.
    client.pragma('synchronous = FULL');
    // Checkpoint every 32 MB. In a large database each answer changes different pages, and more frequent checkpoints
    // halve the throughput.
    client.pragma('wal_autocheckpoint = 8000');
    // Statement journals stay in memory. Otherwise every answer would write a temporary file.
    client.pragma('temp_store = MEMORY');
    client.pragma('cache_size = -65536');
    // Deleted rows are overwritten with zeros. `FAST` would leave the pages that become free as they are.
    client.pragma('secure_delete = ON');
    const purger = client.memory ? undefined : createPurger(client, runExclusively);
    const database = createSqliteDatabase(client, purger);
    // A migration that rebuilds a table drops the old one, which would cascade to the tables that refer to it. Foreign
    // keys cannot be turned off inside its transaction (tools/findings/drizzle-migration-empties-child-tables.sh).
    client.pragma('foreign_keys = OFF');
    await initialize(database);
    client.pragma('foreign_keys = ON');
    client.pragma(`busy_timeout = ${BUSY_TIMEOUT_MS}`);
    return database;
  } catch (error) {
    client?.close();
    if (error instanceof DatabaseOpenError) throw error;
    throw new DatabaseOpenError(`cannot open ${path}: ${describeOpenError(error)}`);
  }
}

const OPEN_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOTDIR: 'part of the path is a file, not a folder',
  EEXIST: 'part of the path is a file, not a folder',
  ENOSPC: 'the disk is full',
  SQLITE_CANTOPEN: 'the path is a folder or is not writable',
  SQLITE_NOTADB:
    'the file is not a SQLite database; if it was damaged, `quorum restore` replaces it with a backup',
};

const describeOpenError = (error: unknown): string =>
  getDatabaseUnwritableReason(error) ??
  OPEN_ERROR_MESSAGES[getErrorCode(error)] ??
  (error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error));
