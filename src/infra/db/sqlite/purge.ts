/**
 * Removes the copies of deleted rows that `secure_delete` misses. The write-ahead log keeps earlier versions of each page
 * until it is truncated. A page that was split or rebalanced can also keep a stale copy of a row in its unused space,
 * which only `VACUUM` clears.
 */
import type { Database as SqliteClient } from 'better-sqlite3';
import type { PurgeReason } from '../sql/connection.ts';
import { getErrorCode } from '../sql/errors.ts';

/** Whatever is deleted or overwritten leaves the log within this time. */
const PURGE_DELAY_MS = 60_000;
/** A backup or another process may still be reading from the log. */
const RETRY_DELAY_MS = 100;
/** A vacuum blocks every request, so a larger file waits for the next start. */
const MAX_LIVE_VACUUM_BYTES = 32e6;
/** The largest file that is vacuumed right after the commit. Deleting text is too common to make its reply wait for that. */
const MAX_VACUUM_BYTES = { request: 0, text: 0, account: MAX_LIVE_VACUUM_BYTES, startup: Infinity };
/** `user_version` says whether a vacuum is due. It commits with the deletion, and earlier versions left it at 0. */
const VACUUM_STATE = { due: 0, done: 1 };

const readPragma = (client: SqliteClient, name: string) => Number(client.pragma(name, { simple: true }));

/** Returns false if another connection is in the way. It never waits, because that would block the thread. */
function truncateLog(client: SqliteClient): boolean {
  const timeoutMs = readPragma(client, 'busy_timeout');
  client.pragma('busy_timeout = 0');
  try {
    return readPragma(client, 'wal_checkpoint(TRUNCATE)') === 0;
  } finally {
    client.pragma(`busy_timeout = ${timeoutMs}`);
  }
}

function vacuumIfDue(client: SqliteClient, maxBytes: number): void {
  if (readPragma(client, 'user_version') !== VACUUM_STATE.due) return;
  if (readPragma(client, 'page_count') * readPragma(client, 'page_size') > maxBytes) return;
  client.exec('pragma temp_store = FILE');
  try {
    client.exec(`vacuum; pragma user_version = ${VACUUM_STATE.done}`);
  } finally {
    client.exec('pragma temp_store = MEMORY');
  }
}

/** Returns false if another connection is in the way. After any other failure, such as a full disk, the next write tries again. */
function runUnlessBusy(step: () => unknown): boolean {
  try {
    return step() !== false;
  } catch (error) {
    return !getErrorCode(error).startsWith('SQLITE_BUSY');
  }
}

export type Purger = ReturnType<typeof createPurger>;

/** @param runExclusively Runs a task while the connection has no open transaction. */
export function createPurger(client: SqliteClient, runExclusively: (task: () => void) => unknown) {
  let timer: NodeJS.Timeout | undefined;
  let isRequested = false;
  /** The largest file that the requested purge may vacuum. */
  let maxVacuumBytes = 0;

  function schedule(delayMs: number, maxBytes: number): void {
    clearTimeout(timer);
    timer = setTimeout(() => runExclusively(() => purge(maxBytes)), delayMs).unref();
  }

  /** The deletion has already committed, so a failure only postpones the purge. */
  function purge(maxBytes: number): void {
    if (!client.open) return;
    const isBlocked = [() => vacuumIfDue(client, maxBytes), () => truncateLog(client)]
      .map(runUnlessBusy)
      .includes(false);
    clearTimeout(timer);
    timer = undefined;
    if (isBlocked) schedule(RETRY_DELAY_MS, Math.min(maxBytes, MAX_LIVE_VACUUM_BYTES));
    else if (maxBytes === 0) schedule(PURGE_DELAY_MS, MAX_LIVE_VACUUM_BYTES);
  }

  return {
    /** See `DatabaseConnection.purgeDeletedRows`. */
    request(reason: PurgeReason): void {
      isRequested = true;
      maxVacuumBytes = Math.max(maxVacuumBytes, MAX_VACUUM_BYTES[reason]);
      if (reason === 'text' || reason === 'account') client.pragma(`user_version = ${VACUUM_STATE.due}`);
    },
    /** Call this after each write, outside its transaction. */
    runOrSchedule(): void {
      if (isRequested) purge(maxVacuumBytes);
      else if (!timer) schedule(PURGE_DELAY_MS, MAX_LIVE_VACUUM_BYTES);
      isRequested = false;
      maxVacuumBytes = 0;
    },
    stop(): void {
      if (timer) purge(MAX_LIVE_VACUUM_BYTES);
      clearTimeout(timer);
    },
  };
}
