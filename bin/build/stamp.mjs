/** Decides whether dist/ is up to date. This runs before every command, so it uses only Node's built-in modules. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithError, findNode, PROJECT_ROOT } from '../runtime.mjs';

/** Holds the fingerprint of the sources from which dist/ was last built successfully. */
export const STAMP_FILE = join(PROJECT_ROOT, 'dist/.stamp');
/** Holds a hash of the same sources' contents. */
export const DIGEST_FILE = join(PROJECT_ROOT, 'dist/.digest');

export const KILLED_BUILD_MESSAGE =
  'The build was killed, most likely because this machine ran out of memory. It needs about 750 MB. Stop other programs or add swap and try again, or install a package built elsewhere (see docs/operations/hosting.md).';

const SOURCE_FOLDERS = ['src', 'packages', 'adapters', 'web', 'scenarios', 'content'];
const SOURCE_EXTENSION = /\.(tsx?|json|css|html|svg)$/;
/** These hold tests, golden traces, figures and listed designs. */
const UNBUNDLED_FOLDER =
  /^(packages\/[^/]+\/tests|scenarios\/[^/]+\/golden|content\/.+\/(figures|accepted|rejected|sized|follow-up[-\d]*))$/;
const OTHER_INPUTS = [
  'content/syllabus.yaml',
  'docs/reference/problem-format.md',
  'bin/build/index.mjs',
  'bin/build/simulator-plugin.mjs',
  'bin/home-path.mjs',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  // Migrations are read at run time, but must be applied only by the code that was written for them.
  'migrations/sqlite/meta/_journal.json',
  'migrations/postgres/meta/_journal.json',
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
  return [...listSources(), ...OTHER_INPUTS, 'node_modules/.package-lock.json']
    .map((file) => {
      const stats = statSync(`${PROJECT_ROOT}/${file}`, { throwIfNoEntry: false });
      return `${file} ${stats?.size} ${stats?.mtimeMs}\n`;
    })
    .join('');
}

/** Hashes the name and contents of every input. This is slower than the fingerprint, but survives copying and pruning. */
export function computeDigest() {
  const digest = createHash('sha256');
  for (const file of [...listSources(), ...OTHER_INPUTS].sort())
    digest.update(`\0${file}\0`).update(readFileSync(join(PROJECT_ROOT, file)));
  return digest.digest('hex');
}

/** A production install (`--omit=dev`) can't rebuild, so there only a change of contents counts. */
export function isBuildStale() {
  const [file, compute] = isBundlerInstalled()
    ? [STAMP_FILE, computeFingerprint]
    : [DIGEST_FILE, computeDigest];
  return !existsSync(file) || readFileSync(file, 'utf8') !== compute();
}

function isBundlerInstalled() {
  return existsSync(join(PROJECT_ROOT, 'node_modules/esbuild'));
}

/** Exits with status 1 if the development dependencies are missing. */
export function requireBundler() {
  if (!isBundlerInstalled())
    exitWithError(
      'This version of Quorum must be built, which needs its development dependencies. Run `npm ci --include=dev`, and try again.',
    );
}

/** Rebuilds dist/ if it is stale, and exits with status 1 if that fails. */
export function ensureBuilt() {
  if (!isBuildStale()) return;
  requireBundler();
  // Build output goes to stderr, because stdout may carry JSON or the MCP protocol.
  const stdio = ['ignore', process.stderr, process.stderr];
  const args = [join(PROJECT_ROOT, 'bin/build/index.mjs'), '--if-stale'];
  const { status, signal } = spawnSync(findNode(), args, { stdio });
  // The kernel sends SIGKILL when memory runs out, and V8 aborts when its heap is full.
  if (signal === 'SIGKILL' || signal === 'SIGABRT') exitWithError(KILLED_BUILD_MESSAGE);
  if (status !== 0) process.exit(1);
}
