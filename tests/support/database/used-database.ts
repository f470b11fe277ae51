/** Databases as versions 5.0 and 6.0 left them, with activities in progress, and ways to read them with the drivers alone. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import Database from 'better-sqlite3';
import { onTestFinished } from 'vitest';
import { createDeploymentStorage } from '../../../src/infra/backup/index.ts';
import type { SqlDialect } from '../../../src/infra/db/sql/dialect.ts';
import { MIGRATIONS_TABLE, readMigrations } from '../../../src/infra/db/sql/migrations.ts';
import { createTestDatabase, withPostgresClient } from './postgres.ts';
import { postgresBinFolder } from './postgres-server.ts';

type Row = Record<string, unknown>;

type Fixture = 'from-2.0' | 'played' | 'played-6.0';

const LAST_MIGRATION_OF_6_0 = 5;

export const PATH = [postgresBinFolder, process.env.PATH].join(delimiter);
const isSqlite = (url: string) => url.startsWith('file:');

function buildSchemaSql(dialect: SqlDialect, fixture: Fixture): string {
  const { sql, folderMillis } = readMigrations(dialect)[0]!;
  const later = fixture === 'played-6.0' ? readMigrations(dialect).slice(1, LAST_MIGRATION_OF_6_0 + 1) : [];
  // Version 5.0 recorded 13 migrations where a new database records one baseline.
  const journal = Array.from({ length: 13 }, (_, age) => `('', ${folderMillis - age})`).reverse();
  journal.push(...later.map((migration) => `('', ${migration.folderMillis})`));
  // As 6.0 released it, migration 0001 didn't create this table.
  return `${[...sql, ...later.flatMap((migration) => migration.sql)].join('\n')}
    drop table if exists archived_texts;
    create table ${MIGRATIONS_TABLE} (id serial primary key, hash text not null, created_at numeric);
    insert into ${MIGRATIONS_TABLE} (hash, created_at) values ${journal}`;
}

/** Fills an empty database. The fixture is an SQLite dump, so Postgres gets its own baseline and the same rows. */
export async function loadUsedDatabase(url: string, fixture: Fixture = 'from-2.0'): Promise<void> {
  const db = new Database(isSqlite(url) ? url.slice('file:'.length) : ':memory:');
  const rows = readFileSync(`tests/fixtures/upgrade/${fixture}.sql`, 'utf8');
  db.exec(`pragma foreign_keys = off; begin; ${buildSchemaSql('sqlite', fixture)}; ${rows} commit`);
  if (!isSqlite(url))
    await withPostgresClient(url, async (client) => {
      await client.query(buildSchemaSql('postgres', fixture));
      // This suspends the foreign keys, so that the tables can be filled in any order.
      await client.query('set session_replication_role = replica');
      const { rows: tables } = await client.query(
        "select tablename as name from pg_tables where schemaname = 'public' and tablename <> $1",
        [MIGRATIONS_TABLE],
      );
      for (const { name } of tables)
        for (const row of db.prepare<[], Row>(`select * from "${name}"`).all()) {
          const columns = Object.keys(row).map((column) => `"${column}"`);
          const placeholders = columns.map((_, i) => `$${i + 1}`);
          await client.query(
            `insert into "${name}" (${columns}) values (${placeholders})`,
            Object.values(row),
          );
        }
      const { rows: identities } = await client.query(
        "select table_name as name, column_name as id from information_schema.columns where is_identity = 'YES'",
      );
      for (const { name, id } of identities)
        await client.query(
          `select setval(pg_get_serial_sequence('"${name}"', '${id}'), max("${id}")) from "${name}"`,
        );
    });
  db.close();
}

/** Runs statements on one connection, and returns the rows of each. */
export async function query(url: string, ...statements: string[]): Promise<Row[][]> {
  const results: Row[][] = [];
  if (isSqlite(url)) {
    const db = new Database(url.slice('file:'.length));
    for (const text of statements) {
      const statement = db.prepare<[], Row>(text);
      if (statement.reader) results.push(statement.all());
      else statement.run();
    }
    db.close();
  } else
    await withPostgresClient(url, async (client) => {
      for (const statement of statements) results.push((await client.query(statement)).rows);
    });
  return results;
}

export async function readTables(url: string): Promise<Record<string, Row[]>> {
  const [tables] = await query(
    url,
    isSqlite(url)
      ? "select name from sqlite_schema where type = 'table' and name not like 'sqlite%'"
      : "select tablename as name from pg_tables where schemaname = 'public'",
  );
  const names = tables!.map(({ name }) => name).filter((name) => name !== MIGRATIONS_TABLE);
  const rows = await query(url, ...names.map((name) => `select * from "${name}" order by 1, 2`));
  return Object.fromEntries(names.map((name, index) => [name, rows[index]]));
}

export async function readSchema(url: string): Promise<string[]> {
  if (!isSqlite(url))
    return spawnSync('pg_dump', ['--schema-only', url], { env: { PATH }, encoding: 'utf8' })
      .stdout.split('\n')
      .filter((line) => !line.includes('restrict '));
  const [rows] = await query(
    url,
    `select sql from sqlite_schema where tbl_name <> '${MIGRATIONS_TABLE}' order by name`,
  );
  return rows!.map(({ sql }) => String(sql).replace(/\s/g, ''));
}

export async function createEmptyDatabase(engine: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-upgrade-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const postgres = engine === 'Postgres' ? await createTestDatabase({ empty: true }) : undefined;
  onTestFinished(() => postgres?.drop());
  const file = join(folder, 'quorum.db');
  const url = postgres?.url ?? `file:${file}`;
  return { url, folder, file, storage: createDeploymentStorage(url, { PATH }) };
}

export async function createUsedDatabase(engine: string, fixture?: Fixture) {
  const database = await createEmptyDatabase(engine);
  await loadUsedDatabase(database.url, fixture);
  return database;
}
