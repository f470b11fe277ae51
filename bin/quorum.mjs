#!/usr/bin/env node
/**
 * The `quorum` binary. In a clone, it rebuilds dist/ if a source has changed. It then enters Quorum's home folder and hands
 * over to src/main.ts, running on a recent enough Node. The subcommands are listed in src/cli/program.ts.
 */
import { existsSync, mkdirSync } from 'node:fs';
import module from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expandHomePath } from './home-path.mjs';
import { getMemoryFlags, MALLOC_SETTINGS } from './memory-settings.mjs';
import { execNode, exitWithError, findNode, IS_INSTALLED_PACKAGE, PROJECT_ROOT } from './runtime.mjs';
import { getUserDataFolder } from './user-data-folder.mjs';

const MAIN_SCRIPT = join(PROJECT_ROOT, 'dist/bundle/src/main.js');

/** These store nothing but caches, so they also work without a home folder. */
const STATELESS_SUBCOMMANDS = ['simulate', 'design', 'exercise', 'grade', 'check-history'];

const args = process.argv.slice(2);
const [subcommand] = args;

// npm runs a script such as `npm run simulate` in the project root, and records where it was typed in INIT_CWD.
const isNpmAlias =
  [subcommand, 'quorum'].includes(process.env.npm_lifecycle_event) && process.cwd() === PROJECT_ROOT;
const callerDirectory = (isNpmAlias && process.env.INIT_CWD) || process.cwd();

if (IS_INSTALLED_PACKAGE) {
  // An old Node is reported before anything is written.
  findNode();
  if (!existsSync(MAIN_SCRIPT))
    exitWithError('This package was packed without a build. Create it with `npm run package` in a clone.');
} else (await import('./build/stamp.mjs')).ensureBuilt();

// The defaults ./data and ./backups must be the same folders wherever the command is typed. npm deletes an installed
// package's own folder at every upgrade, so nothing may be kept there.
const homeFolder = resolve(
  callerDirectory,
  expandHomePath(process.env.QUORUM_HOME ?? '') ||
    (IS_INSTALLED_PACKAGE ? getUserDataFolder() : PROJECT_ROOT),
);
const cacheFolder = IS_INSTALLED_PACKAGE
  ? join(homeFolder, 'cache')
  : join(PROJECT_ROOT, 'node_modules/.cache');
try {
  mkdirSync(homeFolder, { recursive: true, mode: 0o700 });
  process.chdir(homeFolder);
  // src/main.ts reads the file, because this Node may be too old to have a parser for it.
  process.env.QUORUM_SETTINGS_FILE = join(homeFolder, '.env');
} catch (error) {
  if (subcommand && !subcommand.startsWith('-') && !STATELESS_SUBCOMMANDS.includes(subcommand))
    exitWithError(
      `Quorum cannot keep its data in ${homeFolder} (${error.message.split(',')[0]}). Set QUORUM_HOME to a folder that you can write to.`,
    );
}

process.env.QUORUM_CACHE_DIR = cacheFolder;
process.env.QUORUM_CALLER_DIR = callerDirectory;
// Node runs without the cache if it cannot write to this folder.
process.env.NODE_COMPILE_CACHE ??= join(cacheFolder, 'quorum-code');

// On Windows, C libraries see only the environment that a process started with, so `configureFonts` in
// src/infra/render/fonts.ts would set these too late. It still writes the file.
const isWindows = process.platform === 'win32';
if (isWindows) {
  process.env.FONTCONFIG_FILE = join(cacheFolder, 'quorum-fonts/fonts.conf');
  process.env.PANGOCAIRO_BACKEND = 'fontconfig';
}

// Starting Node again is a large part of a short command's time, so it happens only where it must.
const flags = getMemoryFlags(subcommand);
if (isWindows || flags.length > 0 || findNode() !== process.execPath)
  await execNode([...flags, MAIN_SCRIPT, ...args], { ...MALLOC_SETTINGS, ...process.env });
module.enableCompileCache();
await import(pathToFileURL(MAIN_SCRIPT).href);
