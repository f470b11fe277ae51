/**
 * Statements that process a list of rows. The rows travel as a single JSON parameter, so one prepared statement and
 * one round trip serve a list of any length.
 */
import { type Column, getTableColumns, getTableName, is, SQL, sql } from 'drizzle-orm';
import type { PgTable } from 'drizzle-orm/pg-core';
import type { DatabaseConnection } from './connection.ts';
import { encodeColumnValue } from './encoding.ts';
import { joinSqlWithCommas } from './expressions.ts';
import { prepareQuery, type QueryFactory } from './prepare.ts';

/** For each field of the rows, the column whose type and encoding it shares. */
type BatchColumns = Readonly<Record<string, Column>>;

/** Prepares a query that reads from `buildBatchTableSql`. An empty list skips the query. Result rows come in any order. */
export function prepareBatchQuery<Result>(build: QueryFactory<Result>) {
  const run = prepareQuery(build);
  type Rows = Result extends unknown[] ? Result : unknown;
  return async (db: DatabaseConnection, rows: readonly object[]) =>
    (rows.length === 0 ? [] : await run(db, { rows })) as Rows;
}

/**
 * Returns a list of rows as a table named `batch`, for use in a `from` clause.
 *
 * @param rows Omit this inside `prepareBatchQuery`, which supplies the rows on each call.
 */
export function buildBatchTableSql(
  db: DatabaseConnection,
  columns: BatchColumns,
  rows?: readonly object[],
): SQL {
  const fields = Object.entries(columns);
  const encodeRow = (row: object) => {
    const encoded: Record<string, unknown> = {};
    for (const [name, column] of fields) {
      const value = encodeColumnValue(column, Reflect.get(row, name));
      // JSON has no binary type. This is the hex format of a Postgres `bytea`.
      encoded[name] = Buffer.isBuffer(value) ? `\\x${value.toString('hex')}` : value;
    }
    return encoded;
  };
  const json = sql.param(rows ?? sql.placeholder('rows'), {
    mapToDriverValue: (list) => JSON.stringify((list as readonly object[]).map(encodeRow)),
  });
  if (db.dialect === 'postgres') {
    const definitions = fields.map(
      ([name, column]) => sql`${sql.identifier(name)} ${sql.raw(column.getSQLType())}`,
    );
    return sql`json_to_recordset(${json}) as batch (${joinSqlWithCommas(definitions)})`;
  }
  const selections = fields.map(([name, column]) => {
    const value = sql.raw(`value ->> '${name}'`);
    return sql`${column.getSQLType() === 'blob' ? sql`unhex(substr(${value}, 3))` : value} as ${sql.identifier(name)}`;
  });
  return sql`(select ${joinSqlWithCommas(selections)} from jsonb_each(${json})) as batch`;
}

/** Builds an insert of the batch's rows, in order. The engine generates `id`. An `onConflict` clause may follow. */
export function insertBatchInto<Table extends PgTable>(db: DatabaseConnection, table: Table) {
  const { id: _id, ...columns }: BatchColumns = getTableColumns(table);
  const values = Object.fromEntries(
    Object.keys(columns).map((name) => [name, sql`batch.${sql.identifier(name)}`]),
  );
  // Without a `where` clause, SQLite would parse the `on` of `on conflict` as the start of a join condition.
  return db
    .insert(table)
    .select(
      sql`select ${buildInsertSelectList(table, values)} from ${buildBatchTableSql(db, columns)} where true`,
    );
}

/**
 * Returns the select list for `insert(table).select()`, which needs a value for every column in the table's order.
 * Columns that are missing from `values` get their defaults.
 */
export function buildInsertSelectList(table: PgTable, values: Readonly<Record<string, SQL>>): SQL {
  const getDefault = (column: Column): SQL => {
    if (column.generatedIdentity) return sql.raw(`nextval('${getTableName(table)}_${column.name}_seq')`);
    return is(column.default, SQL) ? column.default : sql`${sql.param(column.default ?? null, column)}`;
  };
  const columns: BatchColumns = getTableColumns(table);
  return joinSqlWithCommas(
    Object.entries(columns).map(([name, column]) => values[name] ?? getDefault(column)),
  );
}
