import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithError, PROJECT_ROOT } from '../../bin/runtime.mjs';

const FOLDER = join(PROJECT_ROOT, 'tools/maintenance');
const INSTALLED_LOCK_FILE = join(FOLDER, 'node_modules/.installed-lock');

/** Installs this folder's packages unless they are up to date, and exits with status 1 if that fails. */
export function installMaintenanceTools() {
  const lock = readFileSync(join(FOLDER, 'package-lock.json'), 'utf8');
  if (existsSync(INSTALLED_LOCK_FILE) && readFileSync(INSTALLED_LOCK_FILE, 'utf8') === lock) return;
  console.error("Installing the maintainers' tools…");
  // The output goes to stderr, because stdout may carry JSON.
  const stdio = ['ignore', process.stderr, process.stderr];
  if (spawnSync('npm ci', { cwd: FOLDER, shell: true, stdio }).status !== 0)
    exitWithError(`\`npm ci\` failed in ${FOLDER}.`);
  writeFileSync(INSTALLED_LOCK_FILE, lock);
}
