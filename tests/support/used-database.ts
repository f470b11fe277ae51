/** A database as version 2.0 left it, with activities in progress and with rows that version 1 wrote. */
import { readFileSync } from 'node:fs';
import Database from 'better-sqlite3';
import { MIGRATIONS_TABLE, readMigrations } from '../../src/infra/db/sql/migrations.ts';
import { withPostgresClient } from './postgres.ts';

type Row = Record<string, unknown>;

/** Fills an empty database. The fixture is an SQLite dump, so Postgres gets the baseline migration and the same rows. */
export async function loadUsedDatabase(url: string): Promise<void> {
  const isSqlite = url.startsWith('file:');
  const dump = readFileSync(new URL('../fixtures/upgrade/2.0.sql', import.meta.url), 'utf8');
  const db = new Database(isSqlite ? url.slice('file:'.length) : ':memory:').exec(dump);
  if (!isSqlite)
    await withPostgresClient(url, async (client) => {
      await client.query(readMigrations('postgres')[0]!.sql.join(''));
      // The timestamp is that of 2.0's last migration.
      await client.query(`create table ${MIGRATIONS_TABLE} (id serial primary key, hash text not null, created_at numeric);
        insert into ${MIGRATIONS_TABLE} values (default, '', 1798608710046)`);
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
