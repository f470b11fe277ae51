import { getTableName } from 'drizzle-orm';
import {
  alias,
  bigint,
  customType,
  getTableConfig,
  index,
  type PgColumn,
  type PgColumnBuilderBase,
  type PgTableExtraConfigValue,
  pgTable,
  primaryKey,
  uniqueIndex,
} from 'drizzle-orm/pg-core';
import { type SqlDialect, TABLES_WITH_ROWID } from '../sql/dialect.ts';
import { COLUMN_CODECS } from '../sql/encoding.ts';

/** The "C" collation sorts by bytes, as SQLite does, whatever the database's locale is. */
const TEXT_TYPE = 'text collate "C"';

const boolean = () =>
  customType<{ data: boolean }>({ dataType: () => 'smallint', ...COLUMN_CODECS.boolean })();
const id = () => bigint({ mode: 'number' }).generatedByDefaultAsIdentity().primaryKey();

/**
 * The builders that `defineTables` receives on Postgres. `sqlite/schema-builder.ts` mirrors them. They take no column
 * name, so that a column's name in SQL is always its key in the table definition.
 */
export const postgresSchemaBuilder = {
  dialect: 'postgres' as SqlDialect,
  table: pgTable,
  /** An integer primary key, generated unless it is given. SQLite may reuse the ID of a deleted row. */
  id,
  /** A generated integer primary key that is never reused, even after its row is deleted. */
  permanentId: id,
  /** An integer of up to 53 bits. Fractions are rounded. */
  integer: () => customType<{ data: number }>({ dataType: () => 'bigint', ...COLUMN_CODECS.integer })(),
  /** An integer of up to 15 bits. */
  smallInteger: () =>
    customType<{ data: number }>({ dataType: () => 'smallint', ...COLUMN_CODECS.integer })(),
  real: () => customType<{ data: number }>({ dataType: () => 'double precision', ...COLUMN_CODECS.real })(),
  text: () => customType<{ data: string }>({ dataType: () => TEXT_TYPE, ...COLUMN_CODECS.text })(),
  blob: () => customType<{ data: Buffer }>({ dataType: () => 'bytea' })(),
  json: <Value>() => customType<{ data: Value }>({ dataType: () => TEXT_TYPE, ...COLUMN_CODECS.json })(),
  boolean,
  /** A required boolean that defaults to false. drizzle-kit does not encode defaults, and Postgres needs 0 here. */
  flag: () =>
    boolean()
      .notNull()
      .default(0 as never),
  primaryKey: (...columns: [PgColumn, ...PgColumn[]]) =>
    primaryKey({ name: `${getTableName(columns[0].table)}_pkey`, columns }),
  index,
  uniqueIndex,
  alias,
  getTableConfig,
};

export type SchemaBuilder = typeof postgresSchemaBuilder;

const tableWithRowid = (
  name: string,
  columns: Record<string, PgColumnBuilderBase>,
  extraConfig?: () => PgTableExtraConfigValue[],
) => {
  const rowid = bigint({ mode: 'number' }).generatedByDefaultAsIdentity().unique();
  return pgTable(name, TABLES_WITH_ROWID.includes(name) ? { ...columns, rowid } : columns, extraConfig);
};

/** The builders for drizzle-kit. Only migrations declare `rowid`, so that it is never part of a selected row. */
export const postgresMigrationBuilder = { ...postgresSchemaBuilder, table: tableWithRowid };
