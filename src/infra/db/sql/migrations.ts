/** Applies drizzle-kit's migrations under a lock. drizzle's own migrator lets two processes apply them at once. */
import { join } from 'node:path';
import { sql } from 'drizzle-orm';
import { type MigrationMeta, readMigrationFiles } from 'drizzle-orm/migrator';
import { projectRoot } from '../../../lib/built-path.ts';
import { DatabaseOpenError } from '../index.ts';
import type { DatabaseConnection, Transaction } from './connection.ts';
import type { Database } from './database.ts';
import type { SqlDialect } from './dialect.ts';
import { chooseByDialect } from './expressions.ts';
import { acquireNamedLock } from './locks.ts';
import { fetchFirstRowOrThrow } from './results.ts';

/** The table that records which migrations have been applied. */
export const MIGRATIONS_TABLE = '__drizzle_migrations';
/** This table exists only while `migrate-store` is filling the database. */
export const COPY_IN_PROGRESS_MARKER_TABLE = 'unfinished_move';
/** `migrate-store` leaves this table in its source. Its one row has the `target`'s URL, without credentials. */
export const MOVED_MARKER_TABLE = 'moved_to';
/** This table exists only until a restore into Postgres has applied the erasures that came after its backup. */
export const RESTORE_IN_PROGRESS_MARKER_TABLE = 'unfinished_restore';

const journal = sql.identifier(MIGRATIONS_TABLE);

export const readMigrations = (dialect: SqlDialect): MigrationMeta[] =>
  readMigrationFiles({ migrationsFolder: join(projectRoot, 'migrations', dialect) });

/**
 * Applies all pending migrations in one transaction.
 *
 * @param beforeUpgrade Runs under the lock, before the first migration, unless the database is new.
 * @throws DatabaseOpenError if the database is too old, too new or moved, or if a move into it is unfinished.
 */
export async function applyPendingMigrations(
  database: Database,
  beforeUpgrade?: (tx: Transaction) => Promise<void>,
): Promise<void> {
  if ((await database.read(listPendingMigrations)).length === 0) return;
  await database.transaction(
    async (tx) => {
      await acquireNamedLock(tx, 'migrations');
      await tx.execute(
        sql`create table if not exists ${journal} (id serial primary key, hash text not null, created_at numeric)`,
      );
      // Another process may have applied them while this one waited for the lock.
      const pending = await listPendingMigrations(tx);
      if (pending.length > 0 && pending.length < readMigrations(tx.dialect).length) await beforeUpgrade?.(tx);
      for (const { sql: statements, hash, folderMillis } of pending) {
        for (const statement of statements) await tx.execute(sql.raw(statement));
        await tx.execute(sql`insert into ${journal} (hash, created_at) values (${hash}, ${folderMillis})`);
      }
    },
    { isLongRunning: true },
  );
}

/** Returns where `migrate-store` has moved this database, or undefined if it hasn't. */
export async function readMoveTarget(db: DatabaseConnection): Promise<string | undefined> {
  if (!(await listTableNames(db)).includes(MOVED_MARKER_TABLE)) return undefined;
  const rows = await db.execute<{ target: string }>(
    sql`select target from ${sql.identifier(MOVED_MARKER_TABLE)}`,
  );
  return rows[0]?.target;
}

/** @throws DatabaseOpenError if the database has been moved elsewhere, or if a move into it is unfinished. */
export async function assertNotMoved(db: DatabaseConnection): Promise<void> {
  const target = await readMoveTarget(db);
  if (target !== undefined)
    throw new DatabaseOpenError(
      `this database was moved to ${target}; point DATABASE_URL there, or to use this outdated copy again, run \`quorum migrate-store --reuse URL\` with this copy's URL`,
    );
  if ((await listTableNames(db)).includes(COPY_IN_PROGRESS_MARKER_TABLE))
    throw new DatabaseOpenError(
      'a migration into this database did not finish; run the same `quorum migrate-store` command again',
    );
}

/** @throws DatabaseOpenError if a restore into this database is unfinished, so that it may hold erased data. */
export async function assertNotRestoring(db: DatabaseConnection): Promise<void> {
  if ((await listTableNames(db)).includes(RESTORE_IN_PROGRESS_MARKER_TABLE))
    throw new DatabaseOpenError(
      'a restore into this database did not finish; run the same `quorum restore` command again',
    );
}

/** Returns the timestamp of the newest migration that has been applied, or 0 if none has. */
export async function readLastAppliedTime(db: DatabaseConnection): Promise<number> {
  if (!(await listTableNames(db)).includes(MIGRATIONS_TABLE)) return 0;
  const { lastApplied } = await fetchFirstRowOrThrow(
    db.select({ lastApplied: sql`coalesce(max(created_at), 0)`.mapWith(Number) }).from(sql`${journal}`),
  );
  return lastApplied;
}

/** Says whether this version can use data whose newest migration has this timestamp. An empty database has 0. */
export function classifySchema(
  dialect: SqlDialect,
  lastApplied: number,
): 'too-old' | 'supported' | 'too-new' {
  const times = readMigrations(dialect).map(({ folderMillis }) => folderMillis);
  if (lastApplied > 0 && lastApplied < Math.min(...times)) return 'too-old';
  return lastApplied > Math.max(...times) ? 'too-new' : 'supported';
}

/**
 * Each of these releases upgrades data from the one before it, and refuses anything older. `schemaTime` is the timestamp
 * of its last SQLite migration. The one for Postgres is a few seconds later, so the comparison holds for both. Anything
 * that is refused needs the last release.
 */
const REQUIRED_RELEASES = [
  { commit: '93c149558', version: '2.0', schemaTime: 1798608700824 },
  { commit: '52b8efd11', version: '4.0', schemaTime: 1798855127354 },
  { commit: 'c71354574', version: '5.0', schemaTime: Infinity },
];

/**
 * Explains in one line how to bring older data up to the baseline.
 *
 * @param lastApplied The timestamp of the data's newest migration.
 * @param preparation Commands to run before the first release starts.
 */
export function describeUpgradeSteps(lastApplied: number, ...preparation: string[]): string {
  const releases = REQUIRED_RELEASES.filter(({ schemaTime }) => schemaTime > lastApplied);
  const steps = releases.map(({ commit, version }, index) => {
    const commands =
      index === 0
        ? [`git checkout ${commit}`, 'npm ci', ...preparation]
        : ['git checkout -', `git checkout ${commit}`, 'npm ci'];
    return `\`${commands.join(' && ')} && npm start\`. Once Quorum ${version} is running, stop it and run `;
  });
  return `In your clone, run ${steps.join('')}\`git checkout - && npm ci\`. For Docker, the package and what the upgrades delete, see "From before 5.0" in docs/operations/hosting.md.`;
}

/** @throws DatabaseOpenError if the database is older than the baseline migration. */
export async function assertUpgradable(db: DatabaseConnection): Promise<void> {
  const lastApplied = await readLastAppliedTime(db);
  if (classifySchema(db.dialect, lastApplied) === 'too-old')
    throw new DatabaseOpenError(
      `this database is older than Quorum 5.0, which must upgrade it first. Nothing was changed. ${describeUpgradeSteps(lastApplied)}`,
    );
}

/** @throws DatabaseOpenError if the database is too old, too new or moved, or if a move into it is unfinished. */
export async function listPendingMigrations(db: DatabaseConnection): Promise<MigrationMeta[]> {
  const migrations = readMigrations(db.dialect);
  await assertNotMoved(db);
  await assertUpgradable(db);
  const lastApplied = await readLastAppliedTime(db);
  if (classifySchema(db.dialect, lastApplied) === 'too-new')
    throw new DatabaseOpenError(
      'this database was written by a newer version of Quorum; start that version or use another database',
    );
  return migrations.filter(({ folderMillis }) => folderMillis > lastApplied);
}

/** Lists every table in the database, including those of other programs. */
export async function listTableNames(db: DatabaseConnection): Promise<string[]> {
  const tables = await db.execute<{ name: string }>(
    chooseByDialect(db, {
      sqlite: sql`select name from sqlite_master where type = 'table' and name not like 'sqlite%'`,
      postgres: sql`select tablename as name from pg_tables where schemaname = 'public'`,
    }),
  );
  return tables.map(({ name }) => name);
}
