/** Reads an SQLite file through a connection of its own, which changes nothing. */
import { existsSync, statSync } from 'node:fs';
import SqliteClient from 'better-sqlite3';
import { DatabaseOpenError } from '../index.ts';

const MIN_PAGE_BYTES = 512;

/** Returns whether the file is missing or lacks even one page. Opening such a file would discard its write-ahead log. */
export const isTooShortForSqlite = (path: string): boolean =>
  (statSync(path, { throwIfNoEntry: false })?.size ?? 0) < MIN_PAGE_BYTES;

/**
 * Opens an SQLite file. The connection is read-only if a write-ahead log exists. Without one, a read-only connection
 * would create the log and leave it behind, possibly owned by a different account than the bot's.
 *
 * @throws DatabaseOpenError if the file does not exist.
 */
export function openSqliteForReading(path: string): SqliteClient.Database {
  if (!existsSync(path)) throw new DatabaseOpenError(`there is no database at ${path}`);
  return new SqliteClient(path, { fileMustExist: true, readonly: existsSync(`${path}-wal`) });
}
