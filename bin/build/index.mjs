/**
 * Bundles the server into dist/bundle and the web client into dist/page. Loading a hundred bundled
 * files instead of a thousand modules halves the startup time. Types are checked by `npm run check`, not here.
 *
 *   node bin/build/index.mjs              Build everything.
 *   node bin/build/index.mjs --if-stale   Build only if a source has changed since the last successful build.
 */
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { totalmem } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { execNode, PROJECT_ROOT } from '../runtime.mjs';
import { simulatorPlugin } from './simulator-plugin.mjs';
import {
  computeDigest,
  computeFingerprint,
  DIGEST_FILE,
  isBuildStale,
  KILLED_BUILD_MESSAGE,
  listSources,
  requireBundler,
  STAMP_FILE,
} from './stamp.mjs';

/** Files that are loaded by path at run time instead of being imported. */
const ENTRY_POINTS = [
  /^src\/main\.ts$/,
  /^src\/.*\bworker\.ts$/,
  /^src\/features\/[^/]+\/commands(\/[^/]+)?\/index\.ts$/,
  /^scenarios\/[^/]+\/scenario\.ts$/,
  /^content\/(problems|tutorials)\/[^/]+\/judge\.ts$/,
  /^content\/exercises\/[^/]+\/grader\.ts$/,
];

const EXTERNAL_PACKAGES = [
  // These load native code, WebAssembly or a worker file from their own folder.
  'better-sqlite3',
  'pg',
  'sharp',
  '@jitl/*',
  'piscina',
  // These large clients are loaded only when they are configured.
  'pg-boss',
  'discord.js',
  '@discordjs/ws',
  '@slack/*',
  '@modelcontextprotocol/*',
  'ai',
  '@ai-sdk/*',
];

const CLIENT_FOLDER = path.join(PROJECT_ROOT, 'web');

/** These are the first versions that support the CSS function light-dark(). */
const BROWSER_TARGETS = ['es2022', 'chrome123', 'firefox120', 'safari17.5'];

/** Replaces the chart module with the Vega specifications it produces, so that Vega-Lite is not needed at run time. */
const precompiledCharts = {
  name: 'precompiled-charts',
  setup(build) {
    build.onLoad({ filter: /[\\/]src[\\/]infra[\\/]render[\\/]charts[\\/]index\.ts$/ }, async () => {
      const specs = Object.entries(await import('../../src/infra/render/charts/index.ts'));
      return {
        contents: specs.map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`).join('\n'),
      };
    });
  },
};

/**
 * Generates `virtual:pages` from `adapters/web/pages.json`. The list is data because the server reads it too, and must
 * not import the views.
 */
const pagesPlugin = {
  name: 'pages',
  setup(build) {
    build.onResolve({ filter: /^virtual:pages$/ }, () => ({ path: 'pages', namespace: 'pages' }));
    build.onLoad({ filter: /./, namespace: 'pages' }, () => {
      const entries = JSON.parse(
        fs.readFileSync(path.join(PROJECT_ROOT, 'adapters/web/pages.json'), 'utf8'),
      ).map(({ view, ...page }) => `{ ...${JSON.stringify(page)}, load: () => import('./${view}') }`);
      return { contents: `export default [${entries.join(',')}];`, resolveDir: CLIENT_FOLDER };
    });
  },
};

/**
 * V8 stores a whole file at two bytes per character if a single character needs that. esbuild escapes strings, but not
 * regular expressions or the `String.raw` templates from which they are built, where an escape means the same.
 */
const asciiSources = {
  name: 'ascii-sources',
  setup(build) {
    const escapeCharacter = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
    build.onLoad({ filter: /\.ts$/ }, (file) => ({
      contents: fs.readFileSync(file.path, 'utf8').replace(/[\u0080-\uffff]/g, escapeCharacter),
      loader: 'ts',
    }));
  },
};

/**
 * Vega looks for a canvas library with a top-level await, which makes a worker thread unsafe to terminate: V8 can abort
 * the whole process. The server renders only SVG, so it needs no canvas.
 */
const withoutCanvas = {
  name: 'without-canvas',
  setup(build) {
    build.onLoad({ filter: /[\\/]vega-canvas[\\/]/ }, () => ({
      contents: 'export const canvas = () => null; export const image = () => null;',
    }));
  },
};

/** A server that is already running never reads a partial file. */
async function writeAtomically(file, contents) {
  // This script must get as far as its own messages on Node 20, and before `npm ci`.
  const { writeFileAtomically } = await import('../../src/lib/atomic-file.ts');
  writeFileAtomically(file, contents, { fsync: false });
}

/** Writes esbuild's output files and deletes everything else in `folder`. */
async function writeFolder(folder, files) {
  for (const file of files) await writeAtomically(file.path, file.contents);
  const written = new Set(files.map((file) => file.path));
  // Children come first, so that a folder is seen empty. The content loader would take a leftover folder for a command.
  for (const name of fs.readdirSync(folder, { recursive: true }).sort().reverse()) {
    const entry = path.join(folder, name);
    if (written.has(entry)) continue;
    const isFolder = fs.statSync(entry, { throwIfNoEntry: false })?.isDirectory();
    if (!isFolder || fs.readdirSync(entry).length === 0) fs.rmSync(entry, { recursive: true, force: true });
  }
}

/**
 * Returns the lock file from which a host installs the package's dependencies (docs/operations/hosting.md). npm never
 * packs the original, and ignores a shrinkwrap file in a local tarball (https://github.com/npm/cli/issues/5325).
 */
function createHostLockFile() {
  const lock = JSON.parse(fs.readFileSync(path.join(PROJECT_ROOT, 'package-lock.json'), 'utf8'));
  for (const [folder, entry] of Object.entries(lock.packages)) {
    if (!entry.integrity) continue;
    const name = entry.name ?? folder.split('node_modules/').at(-1);
    // Without an address, npm fetches each package's metadata, and needs twice the memory. Its option
    // `--replace-registry-host always` replaces this placeholder with the configured registry.
    entry.resolved = `https://placeholder.invalid/${name}/-/${name.split('/').at(-1)}-${entry.version}.tgz`;
  }
  return JSON.stringify(lock);
}

async function bundleServer(esbuild, outdir) {
  const { outputFiles } = await esbuild.build({
    absWorkingDir: PROJECT_ROOT,
    entryPoints: listSources().filter((file) => ENTRY_POINTS.some((pattern) => pattern.test(file))),
    outbase: PROJECT_ROOT,
    outdir,
    // The content loader finds the root of the code two folders above the chunk that contains it.
    chunkNames: 'src/chunks/[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node22',
    sourcemap: true,
    // Stack traces need only the positions.
    sourcesContent: false,
    // Every thread keeps the text of its code in memory. Names are kept, so that any stack trace is readable.
    minifyWhitespace: true,
    external: EXTERNAL_PACKAGES,
    plugins: [precompiledCharts, asciiSources, withoutCanvas],
    // write-file-atomic reads this, which an ES module lacks.
    define: { __filename: 'import.meta.filename' },
    // Bundled CommonJS packages still call `require` for Node's built-in modules.
    banner: {
      js: "import { createRequire as nodeRequire } from 'node:module';\nconst require = nodeRequire(import.meta.url);",
    },
    write: false,
    logLevel: 'warning',
  });
  // src/infra/disk-cache.ts ignores whatever another build has cached.
  const buildId = hash('sha256', outputFiles.map((file) => file.hash).join());
  await writeFolder(outdir, [
    ...outputFiles,
    { path: path.join(outdir, 'build-id'), contents: buildId },
    { path: path.join(outdir, 'package-lock.json'), contents: createHostLockFile() },
  ]);
}

/**
 * Asset names contain a content hash so that browsers can cache them forever. The HTML refers to an entry point's
 * script as `{{main.tsx}}` and to its style sheet as `{{main.tsx css}}`.
 */
async function bundleClient(esbuild, outdir) {
  const assetFolder = path.join(outdir, 'assets');
  const { outputFiles, metafile } = await esbuild.build({
    absWorkingDir: CLIENT_FOLDER,
    entryPoints: ['main.tsx', 'gate.ts'],
    entryNames: '[name]-[hash]',
    outdir: assetFolder,
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    loader: { '.md': 'text' },
    plugins: [pagesPlugin, simulatorPlugin],
    target: BROWSER_TARGETS,
    metafile: true,
    write: false,
    logLevel: 'warning',
  });
  await writeFolder(assetFolder, outputFiles);
  const outputs = Object.entries(metafile.outputs);
  for (const name of ['icon.svg', 'gate.html', 'index.html']) {
    const template = fs.readFileSync(path.join(CLIENT_FOLDER, name), 'utf8');
    const contents = template.replace(/\{\{(\S+?)( css)?\}\}/g, (placeholder, entryPoint, isStyleSheet) => {
      const [script, { cssBundle } = {}] =
        outputs.find(([, output]) => output.entryPoint === entryPoint) ?? [];
      const file = isStyleSheet ? cssBundle : script;
      if (!file) throw new Error(`${name} refers to ${placeholder}, which is not an entry point.`);
      return `assets/${path.basename(file)}`;
    });
    await writeAtomically(path.join(outdir, name), contents);
  }
}

const LOCK_FILE = path.join(PROJECT_ROOT, 'dist/.lock');
/** No build takes this long, so an older lock belongs to a killed one whose process ID has been reused. */
const MAX_LOCK_AGE_MS = 5 * 60_000;

function isLockAbandoned() {
  try {
    // Signal 0 only tests whether the process exists. The file is empty for a moment after it has been created.
    process.kill(Number(fs.readFileSync(LOCK_FILE, 'utf8')) || process.pid, 0);
    return Date.now() - fs.statSync(LOCK_FILE).mtimeMs > MAX_LOCK_AGE_MS;
  } catch (error) {
    return error.code !== 'ENOENT';
  }
}

/** Waits until no other build is running, and holds the lock until this process exits. */
async function acquireLock() {
  fs.mkdirSync(path.dirname(LOCK_FILE), { recursive: true });
  const release = () => fs.rmSync(LOCK_FILE, { force: true });
  for (;;)
    try {
      fs.writeFileSync(LOCK_FILE, String(process.pid), { flag: 'wx' });
      return process.on('exit', release);
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
      if (isLockAbandoned()) release();
      else await sleep(100);
    }
}

/** Below this, esbuild is held to a limit that keeps the build within 750 MB, but doubles its CPU time. */
const SMALL_HOST_BYTES = 3 * 2 ** 30;

const STEPS = [
  { name: 'the server', bundle: bundleServer, folder: 'dist/bundle' },
  { name: 'the web app', bundle: bundleClient, folder: 'dist/page' },
];

// The charts are compiled by importing their TypeScript source.
if (!process.features.typescript) await execNode(process.argv.slice(1));

const { values: options } = parseArgs({
  options: { 'if-stale': { type: 'boolean' } },
});
if (options['if-stale'] && !isBuildStale()) process.exit(0);

requireBundler();
// esbuild is written in Go, whose garbage collector reads these variables. A container's limit counts, if there is one.
if (Math.min(totalmem(), process.constrainedMemory() || Infinity) < SMALL_HOST_BYTES)
  process.env.GOMEMLIMIT ??= '300MiB';
else process.env.GOGC ??= '400';
try {
  await acquireLock();
  // The build that this one has waited for may have done its work.
  if (options['if-stale'] && !isBuildStale()) process.exit(0);
  const esbuild = await import('esbuild');
  // The fingerprint is taken first, so that an edit made during the build triggers another one.
  const fingerprint = computeFingerprint();
  const digest = computeDigest();
  // Without this, reverting an edit that broke the build halfway could leave a mixed dist/ that looks current.
  for (const file of [STAMP_FILE, DIGEST_FILE]) fs.rmSync(file, { force: true });
  // Building one bundle at a time, each in a new esbuild process, keeps the peak within a 1 GB host's memory.
  for (const [index, { name, bundle, folder }] of STEPS.entries()) {
    console.error(`Building ${name} (${index + 1} of ${STEPS.length})…`);
    await bundle(esbuild, path.join(PROJECT_ROOT, folder));
    await esbuild.stop();
  }
  await writeAtomically(DIGEST_FILE, digest);
  await writeAtomically(STAMP_FILE, fingerprint);
} catch (error) {
  // esbuild has no error code for the death of its process.
  const isKilled = /The service (was stopped|is no longer running)/.test(error.message);
  console.error(isKilled ? KILLED_BUILD_MESSAGE : `The build failed: ${error.message}`);
  process.exitCode = 1;
}
