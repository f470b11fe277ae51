/**
 * Keeps a second bot off an SQLite file, where the two would answer each other's events and post everything twice.
 * The lock is an open transaction on an empty database beside the real one, so the operating system releases it
 * however the process ends.
 */
import { existsSync, mkdirSync, realpathSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import SqliteClient from 'better-sqlite3';
import { getErrorCode } from '../sql/errors.ts';

/** How long to wait for a previous process that is just exiting. */
const STARTUP_WAIT_MS = 2000;

const getLockPath = (databasePath: string) =>
  `${existsSync(databasePath) ? realpathSync(databasePath) : databasePath}.lock`;

const getInode = (path: string) => statSync(path, { throwIfNoEntry: false })?.ino;

export class SqliteProcessLock {
  readonly #path: string;
  readonly #isShared: boolean;
  #held: { readonly client: SqliteClient.Database; readonly inode: number | undefined } | undefined;

  /** @param isShared Whether other holders of a shared lock may use the file too. */
  constructor(databasePath: string, { isShared = false } = {}) {
    this.#path = getLockPath(databasePath);
    this.#isShared = isShared;
  }

  /**
   * Takes the lock, or takes it again if its file has been deleted. Returns false only if another process holds it,
   * so that a full or read-only disk is reported by the database itself.
   */
  tryAcquire(): boolean {
    if (this.#held && this.#held.inode === getInode(this.#path)) return true;
    let client: SqliteClient.Database | undefined;
    try {
      mkdirSync(dirname(this.#path), { recursive: true });
      client = new SqliteClient(this.#path, { timeout: this.#held ? 0 : STARTUP_WAIT_MS });
      client.exec(
        this.#isShared
          ? 'begin; select * from sqlite_schema'
          : 'pragma journal_mode = memory; begin exclusive',
      );
      this.#held?.client.close();
      this.#held = { client, inode: getInode(this.#path) };
      return true;
    } catch (error) {
      client?.close();
      return getErrorCode(error) !== 'SQLITE_BUSY';
    }
  }

  release(): void {
    this.#held?.client.close();
    this.#held = undefined;
  }
}

/**
 * Keeps bots, MCP servers and other restores off the file during `work`, and leaves no new lock file behind.
 *
 * @param onBusy Is called instead of `work` if the file is in use.
 */
export async function withSqliteProcessLock<T>(
  databasePath: string,
  work: () => Promise<T>,
  onBusy: () => never,
): Promise<T> {
  const path = getLockPath(databasePath);
  const isNew = !existsSync(path);
  const lock = new SqliteProcessLock(databasePath);
  if (!lock.tryAcquire()) onBusy();
  try {
    return await work();
  } finally {
    lock.release();
    if (isNew) rmSync(path, { force: true });
  }
}

/**
 * Returns whether a bot is running on the SQLite file. It creates and changes nothing.
 *
 * @param includesShared Whether MCP servers count too. Only taking the lock for a moment reveals those.
 */
export function isSqliteFileInUse(databasePath: string, { includesShared = false } = {}): boolean {
  const path = getLockPath(databasePath);
  if (!existsSync(path)) return false;
  const client = new SqliteClient(path, { readonly: !includesShared, timeout: 0 });
  try {
    client.exec('select * from sqlite_schema');
    if (includesShared) client.exec('pragma journal_mode = memory; begin exclusive');
    return false;
  } catch (error) {
    return getErrorCode(error) === 'SQLITE_BUSY';
  } finally {
    client.close();
  }
}
