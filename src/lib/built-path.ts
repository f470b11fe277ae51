import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The launcher has already updated the build that a bundle belongs to. Only code that runs from source must check. */
let isBuildChecked = !import.meta.url.endsWith('.ts');

/** This module runs at different depths from source and from the bundle, so it searches upward. */
function findProjectRoot(): string {
  // drizzle-kit loads the tables as CommonJS, in which `import.meta` has only a `url`.
  let root = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(root, 'package.json')) && root !== dirname(root)) root = dirname(root);
  return root;
}

/** The project's directory, which holds the questions, lessons, migrations and dist/. */
export const projectRoot = findProjectRoot();

/**
 * Builds dist/ unless it is up to date, or waits for a build that another process has started.
 *
 * @throws Error if the build fails.
 */
export function buildIfStale(): void {
  // The progress goes to stderr, because stdout may carry JSON.
  execFileSync(process.execPath, [join(projectRoot, 'bin/build/index.mjs'), '--if-stale'], {
    stdio: ['ignore', 2, 2],
  });
  isBuildChecked = true;
}

/**
 * Returns the absolute path of something in dist/, such as `bundle/src/main.js`. Every use of dist/ goes through here,
 * so that a test builds only if it needs to, and never sees a stale or half-written build.
 *
 * @throws Error if a build is needed and fails.
 */
export function getBuiltPath(relativePath: string): string {
  if (!isBuildChecked) buildIfStale();
  return join(projectRoot, 'dist', relativePath);
}
