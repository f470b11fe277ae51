/**
 * Builds the MCP bundle and the agent plugin into dist/assistant, and validates both. If the target is this computer, which
 * is the default, it also uses the bundle. It needs Linux or macOS, Python 3.11, `zip`, the npm registry and PyPI.
 *
 *   npm run package:assistant -- [TARGET]
 */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROJECT_ROOT } from '../checkout.ts';
import { run, runClaude, runMcpb, runSkillsRef } from './programs.ts';
import { NODE_PACKAGES, stageBundle, stagePlugin, type Target, VERSION } from './stage.ts';
import { tryBundle } from './try-bundle.ts';

const OUTPUT_FOLDER = join(PROJECT_ROOT, 'dist/assistant');
const HOST = `${process.platform}-${process.arch}`;

const isTarget = (name: string): name is Target => Object.hasOwn(NODE_PACKAGES, name);

async function buildBundle(target: Target, workFolder: string): Promise<string> {
  const file = join(OUTPUT_FOLDER, `quorum-${VERSION}-${target}.mcpb`);
  const staged = join(workFolder, 'staged');
  stageBundle(target, staged);
  runMcpb(workFolder, ['validate', join(staged, 'manifest.json')]);
  runMcpb(workFolder, ['pack', staged, file]);
  console.log(`ok: validated and packed ${file}`);
  if (target === HOST) {
    // On macOS, the real folder has a space in its path too.
    const unpacked = join(workFolder, 'unpacked bundle');
    runMcpb(workFolder, ['unpack', file, unpacked]);
    const isLost = (path: string) => !fs.existsSync(join(unpacked, path));
    const content = fs.globSync('{assets,content,questions,scenarios}/**', { cwd: PROJECT_ROOT });
    assert.deepEqual(content.filter(isLost), [], 'Packing dropped some content.');
    await tryBundle(unpacked, workFolder);
  } else console.log(`skipped: starting the bundle, because this computer is ${HOST}`);
  return file;
}

function buildPlugin(target: Target, bundleFile: string, workFolder: string): void {
  const folder = join(OUTPUT_FOLDER, `quorum-plugin-${VERSION}-${target}`);
  const file = `${folder}.zip`;
  for (const path of [folder, file]) fs.rmSync(path, { recursive: true, force: true });
  stagePlugin(bundleFile, folder);
  // Claude Code accepts skills that break the Agent Skills specification, so both validators run.
  runSkillsRef(workFolder, ['validate', join(folder, 'skills/quorum')]);
  runClaude(workFolder, ['plugin', 'validate', '--strict', join(folder, '.claude-plugin/plugin.json')]);
  runClaude(workFolder, ['plugin', 'validate', '--profile', 'directory', folder]);
  run(folder, 'zip', ['-qr', '-n', '.mcpb', file, '.']);
  console.log(`ok: validated and packed ${file}`);
  if (target !== HOST) return;
  runClaude(workFolder, ['plugin', 'install', 'quorum', '--marketplace', folder]);
  assert.match(runClaude(workFolder, ['mcp', 'list']), /plugin:quorum:quorum: .*start\.sh/);
  console.log('ok: Claude Code installed the plugin and lists its server');
}

const [target = HOST, ...extraArgs] = process.argv.slice(2);
if (!isTarget(target) || extraArgs.length > 0) {
  console.error(`Usage: npm run package:assistant -- [${Object.keys(NODE_PACKAGES).join(' | ')}]`);
  process.exit(2);
}
if (process.platform === 'win32') {
  console.error('This needs Linux or macOS. In WSL, run `npm run package:assistant -- win32-x64`.');
  process.exit(2);
}

fs.mkdirSync(OUTPUT_FOLDER, { recursive: true });
// Inside the clone, Node would find any package that the bundle lacks in the clone's node_modules.
const workFolder = fs.mkdtempSync(join(tmpdir(), 'quorum-assistant-'));
try {
  buildPlugin(target, await buildBundle(target, workFolder), workFolder);
} finally {
  fs.rmSync(workFolder, { recursive: true, force: true });
}
