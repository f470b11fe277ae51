import { sql } from 'drizzle-orm';
import { createPendingWork } from '../../../lib/pending-work.ts';
import { retry } from '../../../lib/retry.ts';
import { DatabaseConnection, type DatabaseDriver, Transaction } from '../sql/connection.ts';
import type { Database, TransactionOptions } from '../sql/database.ts';
import { DATABASE_RETRY_ATTEMPTS, DATABASE_RETRY_DELAY_MS } from '../sql/errors.ts';
import { POSTGRES_UNREACHABLE_CODE, SanitizedPostgresError } from './errors.ts';
import { PostgresConnectionPool } from './pool.ts';
import { postgresSchemaBuilder } from './schema-builder.ts';
import { LONG_TRANSACTION_SETUP_SQL } from './settings.ts';

/** How often a callback may run when concurrent transactions keep conflicting with it. */
const MAX_CONFLICT_ATTEMPTS = 5;

/** A task calls `beforeCommit` before it sends anything that may commit. */
type Task<T> = (driver: DatabaseDriver, beforeCommit: () => void) => Promise<T>;

/** Returns a database that connects on first use. */
export function createPostgresDatabase(url: string): Database {
  const pool = new PostgresConnectionPool(url);
  const { track, waitUntilIdle } = createPendingWork();
  const run = <T>(task: Task<T>, options?: TransactionOptions) => track(runWithRetries(pool, task, options));

  return {
    dialect: 'postgres',
    schema: postgresSchemaBuilder,
    read: (work) => run((driver) => new DatabaseConnection(driver).lendTo(work)),
    write: (work) =>
      run((driver, beforeCommit) => {
        beforeCommit();
        return new DatabaseConnection(driver).lendTo(work);
      }),
    // drizzle's `transaction()` is not used, because it does not reveal whether the commit was sent, and because a failed
    // rollback would hide the original error (tools/findings/drizzle-rollback-hides-error.sh).
    transaction: (work, options) =>
      run(async (driver, beforeCommit) => {
        await driver.execute(sql`begin`);
        try {
          if (options?.isLongRunning)
            for (const statement of LONG_TRANSACTION_SETUP_SQL) await driver.execute(sql.raw(statement));
          const result = await new Transaction(driver).lendTo(work);
          beforeCommit();
          await driver.execute(sql`commit`);
          return result;
        } catch (error) {
          // The rollback fails only if the connection is lost, and then the server rolls back by itself.
          await driver.execute(sql`rollback`).catch(() => {});
          throw error;
        }
      }, options),
    async close() {
      // A pool that is ending never answers callers that are still waiting for a connection.
      await waitUntilIdle();
      await pool.close();
    },
  };
}

/** Retries after a conflict or an outage, but never when the failed attempt may have committed. */
function runWithRetries<T>(
  pool: PostgresConnectionPool,
  task: Task<T>,
  options?: TransactionOptions,
): Promise<T> {
  const deadline = performance.now() + DATABASE_RETRY_ATTEMPTS * DATABASE_RETRY_DELAY_MS;
  let mayHaveCommitted = false;
  let conflicts = 0;
  const attempt = () => {
    mayHaveCommitted = false;
    const beforeCommit = () => {
      mayHaveCommitted = true;
    };
    return pool.use((driver) => task(driver, beforeCommit), options);
  };
  const shouldRetry = (error: unknown) => {
    if (!(error instanceof SanitizedPostgresError) || (mayHaveCommitted && !error.isRolledBack)) return false;
    conflicts = error.isConflict ? conflicts + 1 : 0;
    if (error.isConflict) return conflicts < MAX_CONFLICT_ATTEMPTS;
    return error.code === POSTGRES_UNREACHABLE_CODE && performance.now() < deadline;
  };
  return retry(attempt, {
    shouldRetry,
    delayMs: () => (conflicts > 0 ? conflicts : DATABASE_RETRY_DELAY_MS),
  });
}
