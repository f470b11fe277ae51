import { once } from 'node:events';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { mkdtemp, rename, rm, rmdir } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { codeRoot } from '../content-loader.ts';
import { openDatabaseForReading } from '../db/inspect.ts';
import { readLastAppliedTime } from '../db/sql/migrations.ts';
import { isSqliteFileInUse } from '../db/sqlite/process-lock.ts';
import { BackupError, type DatabaseBackupDriver } from './copier.ts';
import { copyFileAsOwnerOnly, syncToDisk } from './files.ts';

/** The worker pool is not used, because it terminates a slow job, and the command line has none. */
const WORKER_FILE = join(codeRoot, `src/infra/backup/worker${extname(import.meta.url)}`);

export const createSqliteBackupDriver = (path: string): DatabaseBackupDriver => ({
  dialect: 'sqlite',
  fileName: 'quorum.db',
  async save(to) {
    const [failure] = await once(new Worker(WORKER_FILE, { workerData: { from: path, to } }), 'message');
    if (failure) throw new BackupError(failure);
  },
  async readSchemaTime(copy) {
    const database = await openDatabaseForReading(`file:${copy}`);
    return database.read(readLastAppliedTime).finally(() => database.close());
  },
  async load(from) {
    if (path === ':memory:' || statSync(path, { throwIfNoEntry: false })?.isFile() === false)
      throw new BackupError(`${path} is not a file. Set DATABASE_URL to one, such as file:./data/quorum.db.`);
    // SQLite keeps its log beside the file that a symbolic link leads to.
    const file = existsSync(path) ? realpathSync(path) : path;
    const copy = `${file}.${crypto.randomUUID()}`;
    try {
      // Copying comes first, so that a full disk leaves the database where it is.
      await copyFileAsOwnerOnly(from, copy);
      if (isSqliteFileInUse(file, { includesShared: true }))
        throw new BackupError(`${path} is in use. Stop the bot and any MCP server, and restore again.`);
      const replacedFolder = await replaceDatabase(file, copy);
      await syncToDisk(dirname(file));
      return replacedFolder;
    } finally {
      await rm(copy, { force: true });
    }
  },
});

/** Returns the new folder that holds the previous database, if there was one. A failure puts its files back. */
async function replaceDatabase(file: string, replacement: string): Promise<string | undefined> {
  // A leftover write-ahead log or journal would be replayed into the restored file.
  const parts = ['', '-wal', '-shm', '-journal'].map((suffix) => file + suffix).filter(existsSync);
  if (parts.length === 0) return void (await rename(replacement, file));
  const folder = await mkdtemp(join(dirname(file), 'replaced.'));
  const getNewPath = (part: string) => join(folder, basename(part));
  try {
    for (const part of parts) await rename(part, getNewPath(part));
    await syncToDisk(folder);
    await rename(replacement, file);
    return folder;
  } catch (error) {
    for (const part of parts) if (existsSync(getNewPath(part))) await rename(getNewPath(part), part);
    await rmdir(folder);
    throw error;
  }
}
