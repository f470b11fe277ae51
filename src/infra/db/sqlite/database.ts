import type { Database as SqliteClient, Statement } from 'better-sqlite3';
import { sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/sqlite-proxy';
import { LRUCache } from 'lru-cache';
import { createPendingWork } from '../../../lib/pending-work.ts';
import { retry } from '../../../lib/retry.ts';
import { DatabaseConnection, type DatabaseDriver, type Orm, Transaction } from '../sql/connection.ts';
import type { Database, TransactionOptions } from '../sql/database.ts';
import {
  DATABASE_RETRY_ATTEMPTS,
  DATABASE_RETRY_DELAY_MS,
  getErrorCode,
  unwrapQueryError,
} from '../sql/errors.ts';
import type { Purger } from './purge.ts';
import { sqliteSchemaBuilder } from './schema-builder.ts';

const MAX_CACHED_STATEMENTS = 1000;

/**
 * The end of the queue of callbacks. They run one at a time, reads included, because they share a connection and would
 * otherwise see or join each other's transactions. One queue serves the whole process: better-sqlite3 is synchronous,
 * so this costs no concurrency, and two connections to the same file never wait for each other's lock.
 */
let queue: Promise<unknown> = Promise.resolve();

export function runExclusively<T>(task: () => T | Promise<T>): Promise<T> {
  const result = queue.then(task);
  queue = result.catch(() => {});
  return result;
}

/** Retries while another process is writing. A busy file rejects the first change, so nothing is applied twice. */
export const retryWhileSqliteBusy = <T>(task: () => Promise<T>): Promise<T> =>
  retry(task, {
    maxAttempts: DATABASE_RETRY_ATTEMPTS,
    delayMs: DATABASE_RETRY_DELAY_MS,
    shouldRetry: isSqliteBusyError,
  });

export const isSqliteBusyError = (error: unknown): boolean => getErrorCode(error).startsWith('SQLITE_BUSY');

/**
 * Wraps an open better-sqlite3 connection. Closing the result closes the connection.
 *
 * @param purger It is needed only to write to a file.
 */
export function createSqliteDatabase(client: SqliteClient, purger?: Purger): Database {
  const driver = { ...createDriver(client), purgeDeletedRows: purger?.request };
  const { track, waitUntilIdle } = createPendingWork();

  const run = <T>(task: () => Promise<T>, { withoutFsync, isLongRunning }: TransactionOptions = {}) =>
    retryWhileSqliteBusy(() =>
      runExclusively(async () => {
        if (withoutFsync) client.exec('pragma synchronous = NORMAL');
        if (isLongRunning) client.exec('pragma temp_store = FILE');
        try {
          return await task();
        } catch (error) {
          throw unwrapQueryError(error);
        } finally {
          if (withoutFsync) client.exec('pragma synchronous = FULL');
          if (isLongRunning) client.exec('pragma temp_store = MEMORY');
        }
      }),
    );

  // drizzle's `transaction()` always sends a rollback. After a full disk SQLite has already rolled back, so that
  // statement fails and its error hides the real one (tools/findings/drizzle-rollback-hides-error.sh).
  async function runTransaction<T>(work: (tx: Transaction) => PromiseLike<T>): Promise<T> {
    await driver.execute(sql`begin immediate`);
    try {
      const result = await new Transaction(driver).lendTo(work);
      await driver.execute(sql`commit`);
      return result;
    } finally {
      if (client.inTransaction) await driver.execute(sql`rollback`);
    }
  }

  return {
    dialect: 'sqlite',
    schema: sqliteSchemaBuilder,
    read: (work) => track(run(() => new DatabaseConnection(driver).lendTo(work))),
    write: (work, options) =>
      track(run(() => new DatabaseConnection(driver).lendTo(work).finally(purger?.runOrSchedule), options)),
    transaction: (work, options) =>
      track(run(() => runTransaction(work).finally(purger?.runOrSchedule), options)),
    async close() {
      // A callback that found the file busy is not in the queue while it waits to try again.
      await waitUntilIdle();
      await runExclusively(() => {
        purger?.stop();
        client.close();
      });
    },
  };
}

/** drizzle's better-sqlite3 driver is synchronous. Its proxy driver offers the same async API as the Postgres one. */
function createDriver(client: SqliteClient): DatabaseDriver {
  const statements = new LRUCache<string, Statement>({
    max: MAX_CACHED_STATEMENTS,
    memoMethod: (text) => client.prepare(text),
  });
  const orm = drizzle(async (text, params, method) => {
    const statement = statements.memo(text);
    if (!statement.reader) {
      statement.run(params);
      return { rows: [] };
    }
    // drizzle maps arrays to the selected fields. It passes the rows of `run` through, so those stay objects.
    return { rows: statement.raw(method !== 'run').all(params) };
  });
  return {
    schema: sqliteSchemaBuilder,
    // The two query builders have the same methods but no common type.
    orm: orm as unknown as Orm,
    execute: async (query) => (await orm.run(query)).rows ?? [],
  };
}
