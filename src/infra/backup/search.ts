/** Finds the backups of an SQLite file, whether Quorum or a person made them. */
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { type Manifest, readManifest } from './index.ts';

interface FoundBackup extends Manifest {
  readonly folder: string;
}

/**
 * Lists the file's backups in `backups/` beside it and in the home folder's, newest first. Any that a wrong clock has
 * dated in the future come last. Their checksums are not verified.
 */
export async function listBackups(databaseFile: string, now: number): Promise<FoundBackup[]> {
  const [besideFolder, homeFolder] = [join(dirname(databaseFile), 'backups'), resolve('backups')];
  // Only the name is compared here, because the file and these backups may have been moved together.
  const beside = (await readBackups(besideFolder)).filter((backup) =>
    [undefined, basename(databaseFile, '.db')].includes(getSourceName(backup)),
  );
  // The home folder may serve several databases, and an older backup doesn't name its own.
  const ownsUnnamed = beside.length > 0 || databaseFile === resolve('data/quorum.db');
  const atHome = (homeFolder === besideFolder ? [] : await readBackups(homeFolder)).filter(({ source }) =>
    source === undefined ? ownsUnnamed : resolve(source) === databaseFile,
  );
  const isFuture = ({ made }: FoundBackup) => Number(Date.parse(made) > now);
  return [...beside, ...atHome].sort((a, b) => isFuture(a) - isFuture(b) || b.made.localeCompare(a.made));
}

const getSourceName = ({ source, folder }: FoundBackup): string | undefined =>
  source ? basename(source, '.db') : /\dZ-(.+)-(nightly|before-upgrade)/.exec(basename(folder))?.[1];

/** A name that starts with a dot belongs to a backup that is being written or deleted. */
async function readBackups(parent: string): Promise<FoundBackup[]> {
  const backups: FoundBackup[] = [];
  for (const name of await readdir(parent).catch(() => [])) {
    const folder = join(parent, name);
    const manifest = await readManifest(folder).catch(() => undefined);
    if (manifest?.files['quorum.db'] && !name.startsWith('.')) backups.push({ ...manifest, folder });
  }
  return backups;
}
