/**
 * Lets `npm run task -- test:postgres` run the command tests on Postgres, by mapping each SQLite file URL to a
 * Postgres database.
 */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { sql } from 'drizzle-orm';
import { createStore } from '../../../src/app/store/index.ts';
import { migrateDatabase } from '../../../src/app/store/migrate.ts';
import { openDatabase } from '../../../src/infra/db/open.ts';
import type { Database } from '../../../src/infra/db/sql/index.ts';
import { listTableNames, MIGRATIONS_TABLE } from '../../../src/infra/db/sql/migrations.ts';

const databases = new Map<string, Promise<string>>();

export async function resolveTestDatabaseUrl(url: string): Promise<string> {
  if (process.env.TEST_ENGINE !== 'postgres' || !url.startsWith('file:')) return url;
  const { createTestDatabase } = await import('./postgres.ts');
  if (url === 'file::memory:' || !databases.has(url))
    databases.set(
      url,
      createTestDatabase().then((created) => created.url),
    );
  return databases.get(url)!;
}

/** The statements that recreate the schema of the first migrated SQLite database. */
let schemaStatements: readonly string[] | undefined;

/**
 * Replays the cached schema instead of migrating. Crash tests open hundreds of stores, and SQLite rereads its
 * whole schema after each `alter table`.
 */
async function initialize(database: Database): Promise<void> {
  if (database.dialect !== 'sqlite' || (await database.read(listTableNames)).length > 0)
    return migrateDatabase(database);
  const statements = schemaStatements;
  if (statements)
    return database.transaction(async (tx) => {
      for (const statement of statements) await tx.execute(sql.raw(statement));
    });
  await migrateDatabase(database);
  const rows = await database.read((db) =>
    db.execute<{ sql: string }>(sql`
      select sql from sqlite_master where name not like 'sqlite%' union all
      select format('insert into %s (hash, created_at) values (%Q, %d)', ${MIGRATIONS_TABLE}, hash, created_at)
      from ${sql.identifier(MIGRATIONS_TABLE)}`),
  );
  schemaStatements = rows.map((row) => row.sql);
}

let pendingOperations = 0;

function track<T>(operation: Promise<T>): Promise<T> {
  pendingOperations++;
  return operation.finally(() => pendingOperations--);
}

export async function openStore(url: string) {
  const database = await openDatabase(await resolveTestDatabaseUrl(url), initialize);
  return createStore({
    ...database,
    read: (work) => track(database.read(work)),
    write: (work, options) => track(database.write(work, options)),
    transaction: (work, options) => track(database.transaction(work, options)),
  });
}

/**
 * Waits until no store operation is pending. Tests with a fake clock need this, because a database server
 * responds in real time.
 */
export async function waitForIdleStores(): Promise<void> {
  do await yieldToEventLoop();
  while (pendingOperations > 0);
}
