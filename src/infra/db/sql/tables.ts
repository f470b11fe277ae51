import type { NotNull, SQL } from 'drizzle-orm';
import type { PgColumn, PgColumnBuilderBase, PgTable } from 'drizzle-orm/pg-core';
import type { SchemaBuilder } from '../postgres/schema-builder.ts';

export type { SchemaBuilder };

/** Anything that determines the engine: a `Database`, a `Connection` or a `SchemaBuilder`. */
type SchemaSource = SchemaBuilder | { readonly schema: SchemaBuilder };

/** Returns a group of tables, by name, as drizzle tables of the source's engine. */
export type TableGroup<Tables = Readonly<Record<string, PgTable>>> = (source: SchemaSource) => Tables;

/** The type of a row that is selected from one table of a group. */
export type RowOf<
  Group extends TableGroup,
  Name extends keyof ReturnType<Group>,
> = ReturnType<Group>[Name]['$inferSelect'];

/**
 * Types a column as required, although SQL allows null in it. A migration has filled it in every row, and SQLite would
 * have to recreate the table to add the constraint.
 */
export const assumeFilled = <Builder extends PgColumnBuilderBase>(column: Builder): NotNull<Builder> =>
  column as NotNull<Builder>;

/**
 * Defines tables once for both engines. drizzle has separate table types for SQLite and Postgres, so `define` is called
 * once per engine, with that engine's column builders.
 *
 * @example
 * export const noteTables = defineTables(({ table, id, text }) => ({
 *   notes: table('notes', { id: id(), text: text().notNull() }),
 * }));
 * const { notes } = noteTables(database);
 */
export function defineTables<Tables extends Record<string, PgTable>>(
  define: (schema: SchemaBuilder) => Tables,
): TableGroup<Tables> {
  const cache = new Map<SchemaBuilder, Tables>();
  return (source) => {
    const schema = 'schema' in source ? source.schema : source;
    const tables = cache.get(schema) ?? define(schema);
    cache.set(schema, tables);
    return tables;
  };
}

/** Returns the columns of a table's primary key, or an empty array if it has none. */
export function getPrimaryKey({ schema }: { readonly schema: SchemaBuilder }, table: PgTable): PgColumn[] {
  const { columns, primaryKeys } = schema.getTableConfig(table);
  const compositeKey = primaryKeys[0]?.columns;
  return compositeKey
    ? compositeKey.flatMap(({ name }) => columns.filter((column) => column.name === name))
    : columns.filter((column) => column.primary);
}

/**
 * Lists a table's primary key, unique columns and unique indexes, except for indexes on expressions.
 *
 * @returns The names of each key's `columns`, and for a partial index, `where` it applies.
 */
export function listUniqueKeys(
  source: { readonly schema: SchemaBuilder },
  table: PgTable,
): { columns: string[]; where?: SQL }[] {
  const { columns, indexes } = source.schema.getTableConfig(table);
  const keys: { columns: readonly object[]; where?: SQL }[] = [
    { columns: getPrimaryKey(source, table) },
    ...columns.filter(({ isUnique }) => isUnique).map((column) => ({ columns: [column] })),
    ...indexes.map(({ config }) => config).filter(({ unique }) => unique),
  ];
  return keys.flatMap(({ columns: parts, where }) =>
    parts.length > 0 && parts.every((part) => 'name' in part)
      ? { columns: parts.map(({ name }) => String(name)), where }
      : [],
  );
}
