/** Describes this copy of Quorum, which is either a clone or a package that npm installed. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { projectRoot } from './content-loader.ts';

/** The package leaves out the build script. bin/runtime.mjs makes the same test. */
export const IS_INSTALLED_PACKAGE = !existsSync(join(projectRoot, 'bin/build/index.mjs'));

/** Holds files that can be created again at any time. It may be missing or read-only. bin/quorum.mjs chooses it. */
export const CACHE_FOLDER = process.env.QUORUM_CACHE_DIR ?? join(projectRoot, 'node_modules/.cache');

export const readPackageManifest = (): { version: string; devDependencies: { typescript: string } } =>
  JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));

/** Double quotes also work on Windows, so single quotes are used only where a POSIX shell would expand something. */
export function quoteForShell(word: string): string {
  if (/^[\w./:@=-]+$/.test(word)) return word;
  return process.platform !== 'win32' && /["$`!\\]/.test(word)
    ? `'${word.replaceAll("'", "'\\''")}'`
    : `"${word}"`;
}

/**
 * Returns a command line that works in any folder. A clone isn't on the PATH, and outside it, npx would fetch
 * somebody else's package.
 */
export const formatQuorumCommand = (args: string): string =>
  IS_INSTALLED_PACKAGE
    ? `quorum ${args}`
    : `node ${quoteForShell(join(projectRoot, 'bin/quorum.mjs'))} ${args}`;

/**
 * Returns a command line that reaches this process's SQLite file from another shell. That shell may lack the environment
 * of a service or an assistant, and may not have `quorum` on its PATH.
 *
 * @param settings Further variables that the command needs. An empty one is left out.
 */
export function formatCommandForDatabase(
  args: string,
  databaseFile: string,
  settings: Readonly<Record<string, string | undefined>> = {},
): string {
  const { QUORUM_COMMAND, QUORUM_HOME, QUORUM_SETTINGS_FILE } = process.env;
  if (QUORUM_COMMAND) return `${QUORUM_COMMAND} ${args}`;
  const variables = Object.entries({
    // Only the launcher enters the home folder by itself.
    QUORUM_HOME: (QUORUM_HOME || !QUORUM_SETTINGS_FILE) && process.cwd(),
    DATABASE_URL: databaseFile !== resolve('data/quorum.db') && `file:${databaseFile}`,
    ...settings,
  }).flatMap(([name, value]) => (value ? formatAssignment(name, value) : []));
  return [...variables, 'node', quoteForShell(join(projectRoot, 'bin/quorum.mjs')), args].join(' ');
}

/** Windows gets PowerShell's syntax. */
const formatAssignment = (name: string, value: string): string =>
  process.platform === 'win32'
    ? `$env:${name}='${value.replaceAll("'", "''")}';`
    : `${name}=${quoteForShell(value)}`;
