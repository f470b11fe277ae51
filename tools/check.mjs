/**
 * `npm run check` runs every static check and stops at the first failure.
 * `npm run check -- content [ARGS…]` runs only the checks of the questions, lessons and glossary.
 */
import { spawnSync } from 'node:child_process';
import { execNode, findNode } from '../bin/runtime.mjs';
import { installMaintenanceTools } from './maintenance/install.mjs';

const CODE_CHECKS = [
  'tsc -p tsconfig.json',
  'tsc -p tsconfig.sim.json',
  'tsc -p web/tsconfig.json',
  'tsc -p tools/maintenance/tsconfig.json',
  'biome check .',
  'knip',
  'npm run -s task -- check:links',
];

const [part, ...contentArgs] = process.argv.slice(2);
if (part === undefined) {
  // This also makes sure that the commands below find a recent enough Node on the PATH.
  findNode();
  installMaintenanceTools();
  if (spawnSync(CODE_CHECKS.join(' && '), { shell: true, stdio: 'inherit' }).status !== 0) process.exit(1);
} else if (part !== 'content') {
  console.error(`check takes nothing, or \`content\` (see \`content --help\`); got \`${part}\`.`);
  process.exit(2);
}
await execNode(['tools/content/index.ts', ...contentArgs]);
