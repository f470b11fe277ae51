/** `npm run task -- migrations what-changed` generates the next SQLite and Postgres migrations after a table has changed. */
import { execFileSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { findNode } from '../bin/runtime.mjs';

const [name, ...drizzleArgs] = process.argv.slice(2);
if (!/^\w[\w-]*$/.test(name ?? '')) {
  console.error('expected a name: npm run task -- migrations what-changed [--custom]');
  process.exit(2);
}
for (const engine of ['sqlite', 'postgres']) {
  execFileSync(
    findNode(),
    ['tools/maintenance/node_modules/drizzle-kit/bin.cjs', 'generate', `--name=${name}`, ...drizzleArgs],
    {
      stdio: 'inherit',
      env: { ...process.env, ENGINE: engine },
    },
  );
  // The generator compares the tables only with the newest snapshot.
  const folder = `migrations/${engine}/meta`;
  const snapshots = readdirSync(folder).filter((file) => file.endsWith('_snapshot.json'));
  for (const file of snapshots.sort().slice(0, -1)) rmSync(`${folder}/${file}`);
}
