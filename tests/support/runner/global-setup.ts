import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { buildIfStale } from '../../../src/lib/built-path.ts';

/** The test workers and their child processes share the code that any of them has stripped of types and compiled. */
export const COMPILE_CACHE_FOLDER = join(
  import.meta.dirname,
  '../../../node_modules/.cache/quorum-tests/compiled',
);

/** Most test files never use dist/, but a larger run almost certainly has one that does. */
const MAX_FILES_WITHOUT_BUILD = 25;

/**
 * A large run builds first, so that a broken build fails once and no worker waits for it. In a small one, the first test
 * that calls `getBuiltPath` builds.
 *
 * @throws Error if the build fails, which fails the run.
 */
export default function setup(project: TestProject): void {
  // V8 reports less precise coverage for cached code.
  if (!project.vitest.config.coverage.enabled) process.env.NODE_COMPILE_CACHE = COMPILE_CACHE_FOLDER;
  if (project.vitest.state.getPaths().length > MAX_FILES_WITHOUT_BUILD) buildIfStale();
}
