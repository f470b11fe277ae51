import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

const BUILD_SCRIPT = join(import.meta.dirname, '../../../tools/build.mjs');

/** The test workers and their child processes share the code that any of them has stripped of types and compiled. */
export const COMPILE_CACHE_FOLDER = join(
  import.meta.dirname,
  '../../../node_modules/.cache/quorum-tests/compiled',
);

function buildIfStale(): void {
  execFileSync(process.execPath, [BUILD_SCRIPT, '--if-stale'], { stdio: 'inherit' });
}

/**
 * Worker threads and child processes load dist/, so it is brought up to date before every test run, including each rerun in
 * watch mode.
 *
 * @throws Error if the build fails, which fails the run.
 */
export default function setup(project: TestProject): void {
  // V8 reports less precise coverage for cached code.
  if (!project.vitest.config.coverage.enabled) process.env.NODE_COMPILE_CACHE = COMPILE_CACHE_FOLDER;
  buildIfStale();
  project.onTestsRerun(buildIfStale);
}
