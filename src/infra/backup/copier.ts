import type { SqlDialect } from '../db/sql/dialect.ts';

/** A backup or restore was aborted. The one-line message gives the reason and the remedy. */
export class BackupError extends Error {}

/** Changes a restored database before anything else can use it. The database that it replaces is still in place. */
export type RestoreAmendment = (restoredUrl: string) => Promise<void>;

/** Backs up and restores one database with its engine's own tools. */
export interface DatabaseBackupDriver {
  readonly dialect: SqlDialect;
  /** The name of the database copy inside a backup folder. */
  readonly fileName: string;
  /** Saves a consistent snapshot without blocking other writers. */
  save(to: string): Promise<void>;
  /** Returns the timestamp of the newest migration in a copy, in epoch milliseconds, or 0 if it has none. */
  readSchemaTime(copy: string): Promise<number>;
  /**
   * Restores the copy, or else changes nothing.
   *
   * @returns The folder to which the previous database was moved, if there was one.
   * @throws BackupError if a database is in the way and can't be set aside.
   */
  load(from: string, amend?: RestoreAmendment): Promise<string | undefined>;
}
