/** Prepared statements. Building a query costs drizzle more than running it costs SQLite, so frequent ones are prepared. */

import { type Column, eq, getTableColumns, type SQL, sql } from 'drizzle-orm';
import type { PgTable } from 'drizzle-orm/pg-core';
import type { DatabaseConnection, DatabaseDriver } from './connection.ts';
import { encodeColumnValue } from './encoding.ts';

interface PreparedStatement<Result> {
  execute(values: Record<string, unknown>): Promise<Result>;
}

/** Builds a query that has placeholders instead of values. */
export type QueryFactory<Result> = (db: DatabaseConnection) => {
  prepare(name: string): PreparedStatement<Result>;
};

let statementCount = 0;

/**
 * Returns a function that runs a query with the given placeholder values. Every placeholder needs a property, although
 * its value may be undefined. The query is built and prepared once per connection, because a statement that was
 * prepared on one connection would run outside the transaction of another.
 */
export function prepareQuery<Result>(
  build: QueryFactory<Result>,
): (db: DatabaseConnection, values?: object) => Promise<Result> {
  const name = `statement_${++statementCount}`;
  const statements = new WeakMap<DatabaseDriver, PreparedStatement<Result>>();
  return (db, values = {}) => {
    let statement = statements.get(db.driver);
    if (!statement) {
      statement = build(db).prepare(name);
      statements.set(db.driver, statement);
    }
    return statement.execute(values as Record<string, unknown>);
  };
}

/** Returns a placeholder whose value is encoded for a column. drizzle sends a bare `sql.placeholder` unencoded. */
export const placeholderFor = (column: Column, name = column.name): SQL =>
  sql`${sql.param(sql.placeholder(name), { mapToDriverValue: (value) => encodeColumnValue(column, value) })}`;

/** Returns a placeholder for each of the named columns, for use in `values()` or `set()`. */
export function placeholdersFor<Table extends PgTable, Name extends keyof Table['_']['columns']>(
  table: Table,
  ...names: Name[]
): Record<Name, SQL> {
  const columns = Object.entries(getTableColumns(table)).filter(([name]) => names.includes(name as Name));
  return Object.fromEntries(columns.map(([name, column]) => [name, placeholderFor(column, name)])) as Record<
    Name,
    SQL
  >;
}

/**
 * Returns the condition `column = placeholder`. IDs come from button arguments and can be any number, so one that is
 * not a safe integer matches no row instead of being rounded to a neighbor.
 */
export function equalsPlaceholder(column: Column, name = column.name): SQL {
  const mapToDriverValue = (value: unknown) =>
    isUnsafeNumericId(value) ? null : encodeColumnValue(column, value);
  return eq(column, sql.param(sql.placeholder(name), { mapToDriverValue }));
}

export const isUnsafeNumericId = (value: unknown): boolean =>
  typeof value === 'number' && !Number.isSafeInteger(value);
