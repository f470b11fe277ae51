/**
 * `npm run package` packs the application into the project root, and the simulator and the judge into dist/packages.
 *
 * In a clone, a workspace exports its TypeScript source, which Node refuses to run from `node_modules`. Each is therefore
 * compiled into a folder of its own, which is what gets packed.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { requireDefined } from '@quorum/util';
import { mapValues, omit } from 'es-toolkit';
import { PROJECT_ROOT } from './checkout.ts';

interface Manifest {
  readonly exports: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
}

const SCOPE = '@quorum/';
const ENGINES = ['sim', 'judge'];
const OUTPUT_FOLDER = join(PROJECT_ROOT, 'dist/packages');
const npmScript = requireDefined(process.env.npm_execpath, 'the path of npm, which `npm run` provides');

const runNode = (cwd: string, ...args: string[]) =>
  execFileSync(process.execPath, args, { cwd, stdio: 'inherit' });
const pack = (folder: string, destination: string) =>
  runNode(folder, npmScript, 'pack', '--loglevel=warn', '--pack-destination', destination);

/**
 * Writes a workspace to `folder` as JavaScript with type declarations. The workspaces that it needs go into its
 * `node_modules`, because the registry has no packages of ours, and might have a stranger's by the same name.
 */
function stage(name: string, folder: string, compiledFolder: string, isBundled = false): void {
  const source = join(PROJECT_ROOT, 'packages', name);
  const manifest: Manifest = JSON.parse(fs.readFileSync(join(source, 'package.json'), 'utf8'));
  const bundled = Object.keys(manifest.dependencies ?? {}).filter((one) => one.startsWith(SCOPE));
  const exports = mapValues(manifest.exports, (path) => path.replace(/\.ts$/, '.js'));
  fs.cpSync(join(compiledFolder, name), folder, { recursive: true });
  // A bundled workspace finds its dependencies in the package around it, which has them all.
  const staged = isBundled
    ? { ...omit(manifest, ['dependencies']), exports }
    : { ...manifest, exports, bundleDependencies: bundled };
  fs.writeFileSync(join(folder, 'package.json'), `${JSON.stringify(staged, null, 2)}\n`);
  if (isBundled) return;
  fs.copyFileSync(join(source, 'README.md'), join(folder, 'README.md'));
  fs.copyFileSync(join(PROJECT_ROOT, 'LICENSE'), join(folder, 'LICENSE'));
  for (const one of bundled)
    stage(one.slice(SCOPE.length), join(folder, 'node_modules', one), compiledFolder, true);
}

fs.rmSync(OUTPUT_FOLDER, { recursive: true, force: true });
const workFolder = join(OUTPUT_FOLDER, 'work');
const compiledFolder = join(workFolder, 'compiled');
runNode(PROJECT_ROOT, 'node_modules/typescript/bin/tsc', '-p', 'packages', '--outDir', compiledFolder);
for (const name of ENGINES) {
  stage(name, join(workFolder, name), compiledFolder);
  pack(join(workFolder, name), OUTPUT_FOLDER);
}
fs.rmSync(workFolder, { recursive: true });
pack(PROJECT_ROOT, PROJECT_ROOT);
