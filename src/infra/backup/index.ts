/**
 * A backup is a folder with a database snapshot and a `backup.json` manifest of checksums. The manifest is written
 * last, so a folder without one is an incomplete backup.
 */
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative } from 'node:path';
import * as z from 'zod';
import { deriveKeyFromSecret } from '../../chat/keys.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { isPostgresUrl } from '../db/index.ts';
import { toSqlitePath } from '../db/open.ts';
import { classifySchema, describeUpgradeSteps } from '../db/sql/migrations.ts';
import { quoteForShell } from '../installation.ts';
import { BackupError, type DatabaseBackupDriver, type RestoreAmendment } from './copier.ts';
import { computeFileChecksum, syncToDisk } from './files.ts';
import { createPostgresBackupDriver } from './postgres.ts';
import { createSqliteBackupDriver } from './sqlite.ts';

const MANIFEST_FILE = 'backup.json';

const manifestSchema = z.object({
  made: z.iso.datetime(),
  /** Why Quorum made this backup by itself. It is absent if a person made it. */
  automatic: z.enum(['nightly', 'before-upgrade']).optional(),
  /** The SQLite file that was copied. Its path is relative to the home folder if it is inside that. */
  source: z.string().optional(),
  /** A short fingerprint that detects a changed `SECRET_KEY` without revealing it. */
  secretKey: z.string().optional(),
  /** Maps paths that cannot escape the folder to SHA-256 checksums. A backup that is too old may list subfolders, and must parse to be told how to upgrade. */
  files: z.record(z.string().regex(/^([\w-]+\/)?\w[\w.-]*$/), z.string()),
});

export type Manifest = z.infer<typeof manifestSchema>;

export interface DeploymentStorage {
  readonly backupDriver: DatabaseBackupDriver;
  readonly secretKey: string | undefined;
  readonly source?: Manifest['source'];
}

function shortenPath(path: string): string {
  const fromHome = relative('', path);
  return fromHome.startsWith('..') || isAbsolute(fromHome) ? path : fromHome;
}

/** Describes what to back up or restore for the deployment whose `DATABASE_URL` is `url`. */
export const createDeploymentStorage = (url: string, env: NodeJS.ProcessEnv): DeploymentStorage => ({
  backupDriver: isPostgresUrl(url)
    ? createPostgresBackupDriver(url, env)
    : createSqliteBackupDriver(toSqlitePath(url)),
  source: isPostgresUrl(url) ? undefined : shortenPath(toSqlitePath(url)),
  secretKey: env.SECRET_KEY ? deriveKeyFromSecret(env.SECRET_KEY, 'backup').toString('hex', 0, 4) : undefined,
});

/**
 * Backs up the database.
 *
 * @param folder A folder that does not exist yet. It is removed again if the backup fails.
 * @param now The current time in epoch milliseconds.
 * @throws BackupError if the folder exists or the database cannot be copied.
 */
export async function createBackup(
  { backupDriver, secretKey, source }: DeploymentStorage,
  folder: string,
  now: number,
  automatic?: Manifest['automatic'],
): Promise<void> {
  await mkdir(dirname(folder), { recursive: true, mode: 0o700 });
  if (existsSync(folder))
    throw new BackupError(`${folder} already exists. Choose a new folder for the backup.`);
  await mkdir(folder, { mode: 0o700 });
  try {
    const file = join(folder, backupDriver.fileName);
    await backupDriver.save(file);
    await chmod(file, 0o600);
    await syncToDisk(file);
    const files = { [backupDriver.fileName]: await computeFileChecksum(file) };
    const text = JSON.stringify(
      { made: new Date(now).toISOString(), automatic, source, secretKey, files },
      null,
      2,
    );
    await writeFile(join(folder, MANIFEST_FILE), `${text}\n`, { mode: 0o600, flush: true });
    await syncToDisk(folder);
    await syncToDisk(dirname(folder));
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

/**
 * Restores a backup. Everything is checked before anything is written, and an interrupted restore can be
 * repeated.
 *
 * @returns When the backup was made, whether it used a different `SECRET_KEY`, and the folder to which an existing
 *   SQLite database was moved.
 * @throws BackupError if the backup is damaged, too old, too new or for another engine, if the SQLite file is in use,
 *   or if the Postgres database has tables.
 */
export async function restoreBackup(
  { backupDriver, secretKey }: DeploymentStorage,
  folder: string,
  amend?: RestoreAmendment,
) {
  const { made, files, secretKey: originalSecretKey } = await readVerifiedManifest(folder);
  if (!files[backupDriver.fileName])
    throw new BackupError(
      `This is a ${files['quorum.db'] ? 'SQLite' : 'Postgres'} backup. Restore it to the same engine, then use \`quorum migrate-store\` to switch engines.`,
    );
  const copy = join(folder, backupDriver.fileName);
  const schemaTime = await backupDriver.readSchemaTime(copy);
  if (schemaTime === 0) throw new BackupError(`${copy} is not a Quorum database. Use a different backup.`);
  const schema = classifySchema(backupDriver.dialect, schemaTime);
  if (schema === 'too-new')
    throw new BackupError('This backup is from a newer version of Quorum. Restore it with that version.');
  if (schema === 'too-old')
    throw new BackupError(
      `This backup is older than Quorum 5.0, so an earlier release must restore and upgrade it. Nothing was changed. Move any current database out of the way first. ${describeUpgradeSteps(schemaTime, `node bin/quorum.mjs restore ${quoteForShell(folder)}`)}`,
    );
  const replacedFolder = await backupDriver.load(copy, amend);
  return {
    made,
    replacedFolder,
    hasDifferentSecretKey: originalSecretKey !== undefined && originalSecretKey !== secretKey,
  };
}

/** @throws BackupError if the folder has no valid manifest. */
export function readManifest(folder: string): Promise<Manifest> {
  return readFile(join(folder, MANIFEST_FILE))
    .then((bytes) => manifestSchema.parse(JSON.parse(decodeText(bytes, MANIFEST_FILE))))
    .catch((error) => {
      if (error.code === 'EACCES') throw error;
      throw new BackupError(
        `${folder} has no valid ${MANIFEST_FILE}. Give the path of a complete backup, such as data/backups/NAME or a folder from \`quorum backup\`.`,
      );
    });
}

/** @throws BackupError if the backup is incomplete or a checksum differs. */
async function readVerifiedManifest(folder: string): Promise<Manifest> {
  const manifest = await readManifest(folder);
  for (const [name, expectedChecksum] of Object.entries(manifest.files))
    if (
      !existsSync(join(folder, name)) ||
      expectedChecksum !== (await computeFileChecksum(join(folder, name)))
    )
      throw new BackupError(
        `${join(folder, name)} is missing or has changed since the backup. Use a different backup.`,
      );
  return manifest;
}

/** Returns the first backup whose checksums match. */
export async function findGoodBackup<Backup extends { readonly folder: string }>(
  backups: readonly Backup[],
): Promise<Backup | undefined> {
  for (const backup of backups)
    if (await readVerifiedManifest(backup.folder).catch(() => false)) return backup;
  return undefined;
}
