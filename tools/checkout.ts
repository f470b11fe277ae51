import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export const PROJECT_ROOT = join(import.meta.dirname, '..');

/**
 * Installs and builds a commit in a temporary folder, passes that folder to `use`, and then deletes it.
 *
 * @param ref Anything that git accepts as the name of a commit, or the folder of a built checkout, which is used as it is.
 * @throws Error if git doesn't know `ref`, or if the installation or the build fails.
 * @example
 * const files = await withCheckout('main', async (root) => readdirSync(root));
 */
export async function withCheckout<T>(ref: string, use: (root: string) => Promise<T>): Promise<T> {
  if (existsSync(join(ref, 'package.json'))) return use(resolve(ref));
  const root = mkdtempSync(join(tmpdir(), 'quorum-checkout-'));
  // Progress goes to stderr, because the caller may print JSON to stdout.
  const run = (cwd: string, command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd, stdio: ['ignore', process.stderr, process.stderr] });
  try {
    run(PROJECT_ROOT, 'git', 'archive', '--output', join(root, 'tree.tar'), ref);
    run(root, 'tar', '-xf', 'tree.tar');
    run(root, 'npm', 'ci', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error');
    run(root, 'npm', 'run', '--silent', 'build');
    return await use(root);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

/** Returns the script that runs a subcommand in a built checkout, followed by the arguments that select the subcommand. */
export function resolveSubcommand(root: string, subcommand: string): [script: string, ...args: string[]] {
  return [join(root, 'dist/bundle/src/main.js'), subcommand];
}
