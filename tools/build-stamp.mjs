/** Decides whether dist/ is up to date. This runs before every command, so it uses only Node's built-in modules. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithError, findNode, PROJECT_ROOT } from './runtime.mjs';

/** Holds the fingerprint of the sources from which dist/ was last built successfully. */
export const STAMP_FILE = join(PROJECT_ROOT, 'dist/.stamp');

const SOURCE_FOLDERS = ['src', 'packages', 'adapters', 'web', 'scenarios', 'content'];
const SOURCE_EXTENSION = /\.(tsx?|json|css|html|svg)$/;
/** These hold tests, golden traces, figures and listed designs. */
const UNBUNDLED_FOLDER =
  /^(packages\/[^/]+\/tests|scenarios\/[^/]+\/golden|content\/.+\/(figures|accepted|rejected|sized|follow-up[-\d]*))$/;
const OTHER_INPUTS = [
  'docs/reference/problem-format.md',
  'tools/build.mjs',
  'tools/bundling.mjs',
  'tools/simulator-plugin.mjs',
  'tsconfig.json',
  'package.json',
  'node_modules/.package-lock.json',
];

/** Lists the files that can end up in a bundle, relative to the project root. Lessons and other prose are read at run time. */
export function listSources() {
  const files = [];
  const folders = [...SOURCE_FOLDERS];
  // Node's own recursive listing takes several times as long, and cannot skip a folder.
  for (const folder of folders)
    for (const entry of readdirSync(`${PROJECT_ROOT}/${folder}`, { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (!entry.isDirectory()) {
        if (SOURCE_EXTENSION.test(entry.name)) files.push(path);
      } else if (!UNBUNDLED_FOLDER.test(path)) folders.push(path);
    }
  return files;
}

/** Lists the name, size and modification time of every input, so that adding, deleting or reverting a file also counts. */
export function computeFingerprint() {
  return [...listSources(), ...OTHER_INPUTS]
    .map((file) => {
      const stats = statSync(`${PROJECT_ROOT}/${file}`, { throwIfNoEntry: false });
      return `${file} ${stats?.size} ${stats?.mtimeMs}\n`;
    })
    .join('');
}

/** A production install (`--omit=dev`) has no bundler, so it trusts the dist/ that was shipped with it. */
export function isBuildStale() {
  if (!existsSync(STAMP_FILE)) return true;
  return isBundlerInstalled() && readFileSync(STAMP_FILE, 'utf8') !== computeFingerprint();
}

function isBundlerInstalled() {
  return existsSync(join(PROJECT_ROOT, 'node_modules/esbuild'));
}

/** Exits with status 1 if the development dependencies are missing. */
export function requireBundler() {
  if (!isBundlerInstalled())
    exitWithError('Building Quorum needs its development dependencies. Run `npm ci` without --omit=dev.');
}

/** Rebuilds dist/ if it is stale, and exits with status 1 if that fails. */
export function ensureBuilt() {
  if (!isBuildStale()) return;
  requireBundler();
  // Build output goes to stderr, because stdout may carry JSON or the MCP protocol.
  const stdio = ['ignore', process.stderr, process.stderr];
  if (spawnSync(findNode(), [join(PROJECT_ROOT, 'tools/build.mjs')], { stdio }).status !== 0) process.exit(1);
}
