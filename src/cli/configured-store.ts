import { createStore, type Store } from '../app/store/index.ts';
import { assertDatabaseIsNotLost } from '../app/store/lost-database.ts';
import { migrateIdleDatabase, type UpgradeContext } from '../app/store/migrate.ts';
import { DatabaseOpenError } from '../infra/db/index.ts';
import { openDatabase } from '../infra/db/open.ts';
import { readConfig } from '../lib/config.ts';
import { UsageError } from './command-line.ts';

export const CLI_UPGRADE_CONTEXT: UpgradeContext = {
  env: process.env,
  report: (_level, message) => process.stderr.write(`${message}\n`),
};

/**
 * Reads only DATABASE_URL, so that a malformed unrelated setting doesn't block a maintenance command.
 *
 * @throws ConfigError if it is malformed.
 */
export function readDatabaseUrl(): string {
  return readConfig({ DATABASE_URL: process.env.DATABASE_URL }).DATABASE_URL;
}

/**
 * Opens the store that DATABASE_URL names, passes it to `use` and closes it afterward.
 *
 * @throws UsageError if the store can't be opened.
 */
export async function withConfiguredStore<T>(use: (store: Store) => Promise<T>): Promise<T> {
  const store = await openConfiguredStore();
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

async function openConfiguredStore(): Promise<Store> {
  try {
    const url = readDatabaseUrl();
    await assertDatabaseIsNotLost(url);
    return createStore(
      await openDatabase(url, (database) => migrateIdleDatabase(database, url, CLI_UPGRADE_CONTEXT)),
    );
  } catch (error) {
    if (error instanceof DatabaseOpenError) throw new UsageError(`DATABASE_URL: ${error.message}`);
    throw error;
  }
}
