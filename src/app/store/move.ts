/**
 * Moves a store from one database to another, on either engine. Rows are copied in key order with one transaction per
 * page, so an interrupted move resumes after the target's last row. Until everything has been verified, the target has a
 * marker table with the source's checksums, and the bot refuses to start on it. Afterward, the source has a marker
 * table instead, so that nothing uses or backs up the outdated copy by accident.
 */
import { existsSync } from 'node:fs';
import { sql } from 'drizzle-orm';
import { getDatabaseUnwritableReason } from '../../chat/index.ts';
import { DatabaseOpenError, isPostgresUrl, redactDatabaseUrl } from '../../infra/db/index.ts';
import { openDatabaseForReading } from '../../infra/db/inspect.ts';
import { openDatabase, toSqlitePath } from '../../infra/db/open.ts';
import { getErrorCode } from '../../infra/db/sql/errors.ts';
import { type Database, fetchFirstRowOrThrow, type Transaction } from '../../infra/db/sql/index.ts';
import {
  assertNotMoved,
  assertUpgradable,
  COPY_IN_PROGRESS_MARKER_TABLE,
  listTableNames,
  MIGRATIONS_TABLE,
  MOVED_MARKER_TABLE,
  readMoveTarget,
} from '../../infra/db/sql/migrations.ts';
import { isSqliteBusyError } from '../../infra/db/sqlite/database.ts';
import {
  computeTableChecksumSummary,
  copyTableIdSequence,
  insertRawTableRows,
  listSchemasInForeignKeyOrder,
  readLastRow,
  readTableRowsInPages,
  type TableChecksumSummary,
} from '../../infra/db/table-copy.ts';
import { assertNotInUse, createInUseError, migrateIdleDatabase, type UpgradeContext } from './migrate.ts';
import { allTables } from './schema.ts';

/** The move was started but is not finished. The message explains how to continue. */
export class StoreCopyIncompleteError extends Error {}

const tables = listSchemasInForeignKeyOrder(allTables);
const markerTable = sql.identifier(COPY_IN_PROGRESS_MARKER_TABLE);
const movedTable = sql.identifier(MOVED_MARKER_TABLE);
const START_OVER = 'stop the bot, recreate the target database, and run the migration again';

type ProgressCallback = (table: string, copiedRows: number) => unknown;

/**
 * Copies every table, verifies the copy and marks the source as moved.
 *
 * @param onProgress Is awaited after each page, with the number of the table's rows that this run has copied.
 * @returns The row count and checksum of each table, which are now the same in both databases.
 * @throws DatabaseOpenError if the move is refused, or StoreCopyIncompleteError if it is interrupted or cannot be verified.
 */
export async function copyStoreToDatabase(
  sourceUrl: string,
  targetUrl: string,
  onProgress: ProgressCallback = () => {},
  upgrade?: UpgradeContext,
): Promise<TableChecksumSummary[]> {
  const locate = (url: string) => (isPostgresUrl(url) ? url : toSqlitePath(url));
  const [sourceLocation, targetLocation] = [locate(sourceUrl), locate(targetUrl)];
  if (sourceLocation === targetLocation)
    throw new DatabaseOpenError('source and target are the same database');
  if (targetLocation === ':memory:')
    throw new DatabaseOpenError(
      'the target cannot be an in-memory database; use a file or a Postgres database',
    );
  if (!isPostgresUrl(sourceUrl) && !existsSync(sourceLocation))
    throw new DatabaseOpenError(`${sourceLocation} does not exist`);
  const targetName = isPostgresUrl(targetUrl) ? redactDatabaseUrl(targetUrl) : `file:${targetLocation}`;
  let source: Database | undefined;
  let target: Database | undefined;
  try {
    source = await openDatabase(sourceUrl, async (database) => {
      if (!(await database.read(listTableNames)).includes(MIGRATIONS_TABLE))
        throw new DatabaseOpenError(`${redactDatabaseUrl(sourceUrl)} is not a Quorum database`);
      // The same move may be repeated, because it can be interrupted just after it has marked its source.
      if ((await database.read(readMoveTarget)) !== targetName)
        await migrateIdleDatabase(database, sourceUrl, upgrade);
    });
    await requireExclusiveUse(source, sourceUrl);
    target = await openDatabase(targetUrl, async (database) => {
      const names = await database.read(listTableNames);
      const isStore = names.includes(MIGRATIONS_TABLE) && names.includes('learners');
      if (names[0] !== undefined && !isStore) throw createNotEmptyError(names[0]);
      if (!names.includes(COPY_IN_PROGRESS_MARKER_TABLE)) await migrateIdleDatabase(database, targetUrl);
    });
    await requireExclusiveUse(target, targetUrl);
    if (
      (await source.read(readMoveTarget)) !== undefined &&
      listDifferences(await summarizeAll(source), await summarizeAll(target))
    )
      await source.read(assertNotMoved);
    const summaries = await copyAndVerify(source, target, onProgress);
    await switchToTarget(source, target, targetName);
    return summaries;
  } catch (error) {
    if (getErrorCode(error) === '') throw error;
    throw new StoreCopyIncompleteError(
      `${getDatabaseUnwritableReason(error) ?? (error as Error).message}; fix that, then run the same command to resume`,
    );
  } finally {
    await source?.close();
    await target?.close();
  }
}

async function copyAndVerify(
  source: Database,
  target: Database,
  onProgress: ProgressCallback,
): Promise<TableChecksumSummary[]> {
  const expected = await summarizeAll(source);
  const claim = await target.transaction((tx) => claimTarget(tx, expected));
  if ('nonEmptyTable' in claim) {
    // The connections of a process that has just exited take a moment to close.
    if (listDifferences(expected, await summarizeAll(target))) throw createNotEmptyError(claim.nonEmptyTable);
    return expected;
  }
  const mismatched = listDifferences(expected, claim.source);
  if (mismatched)
    throw new DatabaseOpenError(
      `the target contains a partial copy of a different database, or the source has changed (${mismatched}); ${START_OVER}`,
    );
  for (const table of tables) {
    let copiedRows = 0;
    for await (const rows of readTableRowsInPages(
      source,
      table,
      await target.read((db) => readLastRow(db, table)),
    )) {
      await target.transaction((tx) => insertRawTableRows(tx, table, rows));
      copiedRows += rows.length;
      await onProgress(table.name, copiedRows);
    }
    await copyTableIdSequence(source, target, table);
  }
  const miscopied = listDifferences(expected, await summarizeAll(target));
  const changedTables = listDifferences(expected, await summarizeAll(source));
  if (changedTables)
    throw new StoreCopyIncompleteError(
      `the source changed during the copy (${changedTables}); ${START_OVER}`,
    );
  if (miscopied)
    throw new StoreCopyIncompleteError(`the copy differs from the source (${miscopied}); ${START_OVER}`);
  return expected;
}

/** The source is marked before the target is released, so an interruption never leaves both of them usable. */
async function switchToTarget(source: Database, target: Database, targetName: string): Promise<void> {
  await source.transaction(async (tx) => {
    if ((await readMoveTarget(tx)) !== undefined) return;
    await tx.execute(sql`create table if not exists ${movedTable} (target text)`);
    await tx.execute(sql`insert into ${movedTable} values (${targetName})`);
  });
  await target.transaction(
    async (tx) => {
      if (tx.dialect === 'postgres')
        for (const { name } of tables) await tx.execute(sql`analyze ${sql.identifier(name)}`);
      await tx.execute(sql`drop table if exists ${markerTable}`);
    },
    { isLongRunning: true },
  );
}

/**
 * Makes a database that was moved usable again.
 *
 * @returns Where it had been moved, or undefined if it had not.
 * @throws DatabaseOpenError if it cannot be opened.
 */
export async function removeMovedMarker(url: string): Promise<string | undefined> {
  const reader = await openDatabaseForReading(url);
  const target = await reader.read(readMoveTarget).finally(() => reader.close());
  if (target === undefined) return undefined;
  const database = await openDatabase(url, (opened) => opened.read(assertUpgradable));
  await database.write((db) => db.execute(sql`drop table ${movedTable}`)).finally(() => database.close());
  return target;
}

/** Marks an empty target as being filled from this source. If it is already marked, returns the source it records. */
async function claimTarget(
  tx: Transaction,
  source: TableChecksumSummary[],
): Promise<{ source: TableChecksumSummary[] } | { nonEmptyTable: string }> {
  if ((await listTableNames(tx)).includes(COPY_IN_PROGRESS_MARKER_TABLE)) {
    const marker = await fetchFirstRowOrThrow(
      tx.execute<{ source: string }>(sql`select source from ${markerTable}`),
    );
    return { source: JSON.parse(marker.source) };
  }
  for (const table of tables) if (await readLastRow(tx, table)) return { nonEmptyTable: table.name };
  await tx.execute(sql`create table ${markerTable} (source text)`);
  await tx.execute(sql`insert into ${markerTable} values (${JSON.stringify(source)})`);
  return { source };
}

const createNotEmptyError = (table: string) =>
  new DatabaseOpenError(
    `the target is not empty (table ${table}) and will not be overwritten; use a new database or file`,
  );

async function summarizeAll(database: Database): Promise<TableChecksumSummary[]> {
  const summarizeTables: TableChecksumSummary[] = [];
  for (const table of tables) summarizeTables.push(await computeTableChecksumSummary(database, table));
  return summarizeTables;
}

/** Returns the names of the tables that differ, separated by commas, or an empty string if none does. */
const listDifferences = (
  expected: readonly TableChecksumSummary[],
  actual: readonly TableChecksumSummary[],
): string =>
  expected
    .filter(
      ({ table, rowCount, checksum }, index) =>
        table !== actual[index]?.table ||
        rowCount !== actual[index].rowCount ||
        checksum !== actual[index].checksum,
    )
    .map(({ table }) => table)
    .join(', ');

/**
 * Refuses a database that another process has open. A bot that is idle now could write after the final check, and that
 * write would be left behind. An SQLite file stays locked until it is closed.
 */
async function requireExclusiveUse(database: Database, url: string): Promise<void> {
  if (database.dialect === 'postgres') return assertNotInUse(database, url);
  try {
    await database.write((db) => db.execute(sql`pragma locking_mode = exclusive`));
    // In this mode, the first write transaction takes a lock that is never released.
    await database.transaction(async () => {});
  } catch (error) {
    throw isSqliteBusyError(error) ? createInUseError(url) : error;
  }
}
