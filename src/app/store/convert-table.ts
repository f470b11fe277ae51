/** Converts a table's rows, a page at a time. */
import { type SQL, sql } from 'drizzle-orm';
import { DatabaseOpenError } from '../../infra/db/index.ts';
import { joinSqlWithCommas, type Transaction } from '../../infra/db/sql/index.ts';

type Row = Readonly<Record<string, unknown>>;
export type ColumnConverters = Readonly<Record<string, (stored: unknown, row: Row) => unknown>>;

/** This bounds the memory. The largest rows, which are in the inbox, have a few megabytes. */
const PAGE_SIZE = 100;

export async function convertTable(
  tx: Transaction,
  tableName: string,
  keyNames: readonly string[],
  columns: ColumnConverters,
  condition: SQL = sql`true`,
): Promise<void> {
  const table = sql.identifier(tableName);
  const listColumns = (names: readonly string[]) =>
    joinSqlWithCommas(names.map((name) => sql.identifier(name)));
  const key = listColumns(keyNames);
  const getKey = (row: Row) => keyNames.map((name) => row[name]);
  let last: Row | undefined;
  do {
    const rows = await tx.execute<Row>(sql`select ${key}, ${listColumns(Object.keys(columns))} from ${table}
      where (${condition}) and ${last ? sql`(${key}) > ${getKey(last)}` : sql`true`} order by ${key} limit ${PAGE_SIZE}`);
    for (const row of rows) {
      const changes = Object.entries(columns).flatMap(([name, convert]) => {
        const value = convertOrExplain(`${tableName}.${name}`, getKey(row), () => convert(row[name], row));
        return value === row[name] ? [] : sql`${sql.identifier(name)} = ${value}`;
      });
      if (changes.length > 0)
        await tx.execute(
          sql`update ${table} set ${joinSqlWithCommas(changes)} where (${key}) = ${getKey(row)}`,
        );
    }
    last = rows.at(-1);
  } while (last);
}

/** @throws DatabaseOpenError that says where a damaged value is, but not what it holds, which may be personal. */
function convertOrExplain<Value>(column: string, key: readonly unknown[], convert: () => Value): Value {
  try {
    return convert();
  } catch {
    throw new DatabaseOpenError(
      `the upgrade changed nothing, because ${column} is damaged in the row with the key ${key.join(', ')}; repair or delete that row, and start again`,
    );
  }
}
