/** Keeps the bot's data files private to the account that runs it. */
import { chmodSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { getDataFolder } from './config.ts';

const GROUP_AND_OTHER_BITS = 0o077;

/**
 * Removes group and other permissions from the existing database, the keys, and their folder if it is
 * `./data`. Any other folder could be a home directory or `/tmp`, so only the bot's own files in it are
 * changed.
 *
 * @returns The paths that could not be restricted, because another account owns them or the disk is
 *   read-only.
 */
export function restrictDataFilesToOwner(databaseUrl: string): string[] {
  const folder = getDataFolder(databaseUrl);
  // If the bot was started in `/`, this would be the machine's own `/data`.
  if (folder === resolve('data') && dirname(folder) !== '/') return restrictPath(`${folder}/`);
  const databases = databaseUrl.startsWith('file:') ? [basename(databaseUrl.slice('file:'.length))] : [];
  const files = databases.flatMap((name) =>
    ['', '-wal', '-shm', '-journal', '.lock'].map((suffix) => join(folder, name + suffix)),
  );
  return [
    ...files.flatMap((file) => restrictPath(file, false)),
    ...restrictPath(join(folder, 'certificate-keys')),
  ];
}

/** Returns the paths that could not be restricted. Symbolic links are not followed. */
function restrictPath(path: string, isRecursive = true): string[] {
  try {
    const stats = lstatSync(path);
    if (!stats.isFile() && !(isRecursive && stats.isDirectory())) return [];
    const failures = stats.isFile()
      ? []
      : readdirSync(path).flatMap((name) => restrictPath(join(path, name)));
    if (stats.mode & GROUP_AND_OTHER_BITS) chmodSync(path, stats.mode & 0o700);
    return failures;
  } catch (error) {
    return ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '') ? [] : [path];
  }
}
