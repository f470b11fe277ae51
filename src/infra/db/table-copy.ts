/** Reads and writes any table as undecoded values, page by page, in a key order that is the same on both engines. */
import { createHash } from 'node:crypto';
import { desc, getTableColumns, is, type SQL, sql } from 'drizzle-orm';
import { getTableConfig, SQLiteTable } from 'drizzle-orm/sqlite-core';
import { DatabaseOpenError } from './index.ts';
import { replaceUnstorableCharacters } from './sql/encoding.ts';
import {
  buildBatchTableSql,
  chooseByDialect,
  type Database,
  type DatabaseConnection,
  fetchFirstRow,
  joinSqlWithCommas,
  TABLES_WITH_ROWID,
  type TableGroup,
  type Transaction,
} from './sql/index.ts';
import { sqliteSchemaBuilder } from './sqlite/schema-builder.ts';

/** These limit how much is held in memory at once. A single row may exceed the byte limit. */
const MAX_PAGE_ROWS = 2000;
const MAX_PAGE_BYTES = 4_000_000;

type RawRow = Record<string, unknown>;

interface RawColumn {
  readonly name: string;
  /** Booleans are stored as integers and JSON as text. */
  readonly type: 'integer' | 'real' | 'text' | 'blob';
}

export interface SqlTableSchema {
  readonly name: string;
  readonly columns: readonly RawColumn[];
  /** The names of the columns that the rows are ordered by. */
  readonly sortKeyColumns: readonly string[];
  /** The name of the integer key column, whose values the engine may generate. */
  readonly idColumn?: string;
  /** Whether SQLite keeps a sequence for the table, so that it never reuses an ID. */
  readonly hasAutoIncrement: boolean;
}

/** Describes every table, each after the tables that it refers to. */
export function listSchemasInForeignKeyOrder(allTables: TableGroup): SqlTableSchema[] {
  const described = new Map<string, SqlTableSchema>();
  const visit = (table: SQLiteTable) => {
    const { name, foreignKeys } = getTableConfig(table);
    for (const { foreignTable } of foreignKeys.map((key) => key.reference()))
      if (foreignTable !== table) visit(foreignTable);
    if (!described.has(name)) described.set(name, describeTable(table));
  };
  const tables: unknown[] = Object.values(allTables(sqliteSchemaBuilder));
  for (const table of tables) if (is(table, SQLiteTable)) visit(table);
  return [...described.values()];
}

function describeTable(table: SQLiteTable): SqlTableSchema {
  const { name, columns, primaryKeys } = getTableConfig(table);
  const rawColumns = columns.map((column) => ({
    name: column.name,
    type: column.getSQLType() as RawColumn['type'],
  }));
  const hasAutoIncrement = columns.some((column) => 'autoIncrement' in column && column.autoIncrement);
  if (TABLES_WITH_ROWID.includes(name))
    return {
      name,
      columns: [...rawColumns, { name: 'rowid', type: 'integer' }],
      sortKeyColumns: ['rowid'],
      idColumn: 'rowid',
      hasAutoIncrement,
    };
  const key = primaryKeys[0]?.columns ?? columns.filter((column) => column.primary);
  const idColumn = columns.find((column) => column.primary && column.getSQLType() === 'integer')?.name;
  return {
    name,
    columns: rawColumns,
    sortKeyColumns: key.map((column) => column.name),
    idColumn,
    hasAutoIncrement,
  };
}

const listIdentifiers = (names: readonly string[]): SQL =>
  joinSqlWithCommas(names.map((name) => sql.identifier(name)));

/** Selects all columns. pg returns integers as strings, while a string in an SQLite integer column must stay visible. */
function selectRows(db: DatabaseConnection, { name: tableName, columns }: SqlTableSchema) {
  const fields = columns.map(({ name, type }) => {
    const field = sql`${sql.identifier(name)}`;
    return [name, db.dialect === 'postgres' && type === 'integer' ? field.mapWith(Number) : field] as const;
  });
  return db.select(Object.fromEntries(fields)).from(sql`${sql.identifier(tableName)}`);
}

export const readLastRow = (db: DatabaseConnection, table: SqlTableSchema): Promise<RawRow | undefined> =>
  fetchFirstRow(
    selectRows(db, table)
      .orderBy(...table.sortKeyColumns.map((name) => desc(sql.identifier(name))))
      .limit(1),
  );

/** Yields the table's rows in pages, starting after the given row. */
export async function* readTableRowsInPages(
  database: Database,
  table: SqlTableSchema,
  after?: RawRow,
): AsyncGenerator<RawRow[]> {
  let getLastRow = after;
  while (true) {
    const rows = await database.read((db) => readPage(db, table, getLastRow));
    if (rows.length === 0) return;
    getLastRow = rows.at(-1);
    yield rows;
  }
}

async function readPage(db: DatabaseConnection, table: SqlTableSchema, after?: RawRow): Promise<RawRow[]> {
  const key = listIdentifiers(table.sortKeyColumns);
  const isAfter = after && sql`(${key}) > ${table.sortKeyColumns.map((name) => after[name])}`;
  const lengths = table.columns
    .filter(({ type }) => type === 'text' || type === 'blob')
    .map(({ name }) => sql`coalesce(octet_length(${sql.identifier(name)}), 0)`);
  // The sizes are read first, so that a page of large files is never loaded whole.
  const sizes = await db
    .select({ bytes: sql.join([sql`0`, ...lengths], sql` + `).mapWith(Number) })
    .from(sql`${sql.identifier(table.name)}`)
    .where(isAfter)
    .orderBy(key)
    .limit(MAX_PAGE_ROWS);
  let rowCount = 0;
  let totalBytes = 0;
  for (const { bytes } of sizes) {
    if (totalBytes >= MAX_PAGE_BYTES) break;
    totalBytes += bytes;
    rowCount++;
  }
  return rowCount === 0 ? [] : selectRows(db, table).where(isAfter).orderBy(key).limit(rowCount);
}

export async function insertRawTableRows(
  tx: Transaction,
  { name, columns }: SqlTableSchema,
  rows: readonly RawRow[],
): Promise<void> {
  // These columns clean text and round integers, but do not serialize JSON a second time.
  const plainTable = tx.schema.table(
    name,
    Object.fromEntries(columns.map((column) => [column.name, tx.schema[column.type]()])),
  );
  await tx.execute(sql`insert into ${plainTable} (${listIdentifiers(columns.map((column) => column.name))})
    select * from ${buildBatchTableSql(tx, getTableColumns(plainTable), rows)}`);
}

export interface TableChecksumSummary {
  readonly table: string;
  readonly rowCount: number;
  /** The SHA-256 hash of all values, as they will be after copying. */
  readonly checksum: string;
  /** The number of values that only SQLite can store unchanged, such as a fraction in an integer column or U+0000. */
  readonly adjustedValueCount: number;
}

/** @throws DatabaseOpenError if the table has a value that cannot be copied. */
export async function computeTableChecksumSummary(
  database: Database,
  table: SqlTableSchema,
): Promise<TableChecksumSummary> {
  const hash = createHash('sha256');
  let rowCount = 0;
  let adjustedValueCount = 0;
  for await (const readPage of readTableRowsInPages(database, table))
    for (const row of readPage) {
      rowCount++;
      const values = table.columns.map((column) => {
        const value = toPortableValue(table, row, column);
        if (value !== row[column.name]) adjustedValueCount++;
        return Buffer.isBuffer(value) ? value.toString('base64') : value && String(value);
      });
      hash.update(JSON.stringify(values));
    }
  return { table: table.name, rowCount, checksum: hash.digest('hex'), adjustedValueCount };
}

function toPortableValue(table: SqlTableSchema, row: RawRow, column: RawColumn): unknown {
  const value = row[column.name];
  if (value === null || column.type !== 'integer')
    return typeof value === 'string' ? replaceUnstorableCharacters(value) : value;
  if (typeof value === 'number' && Number.isSafeInteger(Math.round(value))) return Math.round(value);
  const rowKey = table.sortKeyColumns.map((name) => `${name} = ${row[name]}`).join(' and ');
  throw new DatabaseOpenError(
    `${table.name}.${column.name} is not an integer where ${rowKey}; fix that row first`,
  );
}

/** Makes the target continue the source's IDs, even past deleted rows, because buttons and certificates refer to those. */
export async function copyTableIdSequence(
  source: Database,
  target: Database,
  { name, idColumn, hasAutoIncrement }: SqlTableSchema,
): Promise<void> {
  if (idColumn === undefined) return;
  const postgresSequence = sql`pg_get_serial_sequence(${`"${name}"`}, ${idColumn})`;
  const lastId = await source.read(async (db) => {
    const readId = async (query: SQL) =>
      Number((await fetchFirstRow(db.execute<{ id: unknown }>(query)))?.id ?? 0);
    const lastGenerated = chooseByDialect(db, {
      sqlite: sql`select seq as id from sqlite_sequence where name = ${name}`,
      postgres: sql`select pg_sequence_last_value(${postgresSequence}) as id`,
    });
    const highestStored = sql`select max(${sql.identifier(idColumn)}) as id from ${sql.identifier(name)}`;
    return Math.max(await readId(lastGenerated), await readId(highestStored));
  });
  await target.transaction(async (tx) => {
    if (tx.dialect === 'postgres') {
      if (lastId > 0) await tx.execute(sql`select setval(${postgresSequence}, ${lastId})`);
    } else if (hasAutoIncrement) {
      await tx.execute(sql`delete from sqlite_sequence where name = ${name}`);
      await tx.execute(sql`insert into sqlite_sequence values (${name}, cast(${lastId} as integer))`);
    }
  });
}
