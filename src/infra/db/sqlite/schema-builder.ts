import {
  alias,
  customType,
  getTableConfig,
  index,
  integer,
  primaryKey,
  type SQLiteColumn,
  sqliteTable,
  uniqueIndex,
} from 'drizzle-orm/sqlite-core';
import { COLUMN_CODECS } from '../sql/encoding.ts';
import type { SchemaBuilder } from '../sql/tables.ts';

const boolean = () =>
  customType<{ data: boolean }>({ dataType: () => 'integer', ...COLUMN_CODECS.boolean })();

const builders = {
  dialect: 'sqlite',
  table: sqliteTable,
  id: () => integer().primaryKey(),
  permanentId: () => integer().primaryKey({ autoIncrement: true }),
  integer: () => customType<{ data: number }>({ dataType: () => 'integer', ...COLUMN_CODECS.integer })(),
  smallInteger: () => customType<{ data: number }>({ dataType: () => 'integer', ...COLUMN_CODECS.integer })(),
  real: () => customType<{ data: number }>({ dataType: () => 'real', ...COLUMN_CODECS.real })(),
  text: () => customType<{ data: string }>({ dataType: () => 'text', ...COLUMN_CODECS.text })(),
  blob: () => customType<{ data: Buffer }>({ dataType: () => 'blob' })(),
  json: <Value>() => customType<{ data: Value }>({ dataType: () => 'text', ...COLUMN_CODECS.json })(),
  boolean,
  flag: () => boolean().notNull().default(false),
  primaryKey: (...columns: [SQLiteColumn, ...SQLiteColumn[]]) => primaryKey({ columns }),
  index,
  uniqueIndex,
  alias,
  getTableConfig,
} satisfies Record<keyof SchemaBuilder, unknown>;

/**
 * The builders that `defineTables` receives on SQLite. drizzle's two sets of builders have the same methods but no
 * common type, so these are presented with the Postgres types that all tables and queries are written against.
 */
export const sqliteSchemaBuilder = builders as unknown as SchemaBuilder;
