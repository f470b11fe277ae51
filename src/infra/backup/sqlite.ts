import { once } from 'node:events';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { link, mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import SqliteClient from 'better-sqlite3';
import { codeRoot } from '../content-loader.ts';
import { openDatabaseForReading } from '../db/inspect.ts';
import { readLastAppliedTime } from '../db/sql/migrations.ts';
import { withSqliteProcessLock } from '../db/sqlite/process-lock.ts';
import { isTooShortForSqlite } from '../db/sqlite/reader.ts';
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
  async load(from, amend) {
    if (path === ':memory:' || statSync(path, { throwIfNoEntry: false })?.isFile() === false)
      throw new BackupError(`${path} is not a file. Set DATABASE_URL to one, such as file:./data/quorum.db.`);
    // SQLite keeps its log beside the file that a symbolic link leads to.
    const file = existsSync(path) ? realpathSync(path) : path;
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    const stagingFolder = `${file}.restoring`;
    const deleteStagingFolder = () => rm(stagingFolder, { recursive: true, force: true });
    const stageAndReplace = async () => {
      // A restore that was killed leaves its copy behind.
      await deleteStagingFolder();
      // Copying comes first, so that a full disk leaves the database where it is.
      const copy = join(stagingFolder, basename(file));
      await copyFileAsOwnerOnly(from, copy);
      await amend?.(`file:${copy}`);
      await syncToDisk(copy);
      const replacedFolder = await replaceDatabase(file, copy);
      await syncToDisk(dirname(file));
      return replacedFolder;
    };
    return withSqliteProcessLock(
      file,
      () => stageAndReplace().finally(deleteStagingFolder),
      () => {
        throw new BackupError(`${path} is in use. Stop the bot and any MCP server, and restore again.`);
      },
    );
  },
});

/**
 * Returns the new folder that holds the previous database, if there was one. The path leads to one whole database at
 * every moment, so a restore that is repeated after a crash still finds the erasures to apply.
 */
async function replaceDatabase(file: string, replacement: string): Promise<string | undefined> {
  checkpointIfReadable(file);
  // A leftover write-ahead log or journal would be replayed into the restored file.
  const logs = ['-wal', '-shm', '-journal'].map((suffix) => file + suffix).filter(existsSync);
  if (logs.length === 0 && !existsSync(file)) return void (await rename(replacement, file));
  const folder = await mkdtemp(join(dirname(file), 'replaced.'));
  const getNewPath = (part: string) => join(folder, basename(part));
  try {
    // Some file systems have no hard links.
    if (existsSync(file))
      await link(file, getNewPath(file)).catch(() => copyFileAsOwnerOnly(file, getNewPath(file)));
    for (const log of logs) await rename(log, getNewPath(log));
    await syncToDisk(folder);
    await rename(replacement, file);
    return folder;
  } catch (error) {
    for (const log of logs) if (existsSync(getNewPath(log))) await rename(getNewPath(log), log);
    await rm(folder, { recursive: true });
    throw error;
  }
}

/** Moves the commits that a killed process left in the write-ahead log into the file itself. */
function checkpointIfReadable(file: string): void {
  if (!existsSync(`${file}-wal`) || isTooShortForSqlite(file)) return;
  let client: SqliteClient.Database | undefined;
  try {
    client = new SqliteClient(file);
    client.pragma('wal_checkpoint(TRUNCATE)');
  } catch {
    // A damaged database is set aside as it is.
  } finally {
    client?.close();
  }
}
