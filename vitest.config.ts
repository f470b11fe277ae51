import { globSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { listCompilerFlags } from './bin/memory-settings.mjs';
import { toPosixPath } from './tests/support/runner/paths.ts';
import { isBrowserUnavailable } from './tests/support/web/installed-browser.ts';
import { TestReporter } from './tools/test-reporter.ts';

/** Starts the slow end-to-end tests first, so that short files fill the gaps at the end. */
class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (moduleId.includes('/tests/e2e/') ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** Whether a test opens its database through tests/support/database/engine.ts, so that `TEST_ENGINE` can move it to Postgres. */
function canRunOnPostgres(file: string): boolean {
  return (
    !/infra\/db|java/.test(file) &&
    /support\/(database\/engine|app\/test-app|group\/index|exam\/examinees)\.ts/.test(
      readFileSync(file, 'utf8'),
    )
  );
}

const TEST_FILES = '{packages/*/tests,tests}/**/*.test.ts';

/** Vitest takes these paths as glob patterns, in which a backslash is an escape. */
const listTestFiles = () => globSync(TEST_FILES).map(toPosixPath);

/** Vitest imports a file to learn its tests' tags, which is wasted on a file whose tests are all skipped. */
const listFilesWith = (pattern: RegExp) =>
  listTestFiles().filter((file) => pattern.test(readFileSync(file, 'utf8')));

/** docs/contributing/testing.md describes the tiers. */
function selectTests(mode: string) {
  switch (mode) {
    case 'slow':
      return { include: listFilesWith(/'slow'|@module-tag slow/), tagsFilter: ['slow && !large'] };
    case 'full':
      return { include: [TEST_FILES], env: { TEST_SWEEPS: 'full' } };
    case 'postgres':
      return {
        include: listTestFiles().filter(canRunOnPostgres),
        env: { TEST_ENGINE: 'postgres', PG_URL: '' },
      };
    default:
      return {
        include: [TEST_FILES],
        exclude: listFilesWith(/^\/\/ @module-tag (slow|large)$/m),
        tagsFilter: ['!slow && !large'],
      };
  }
}

/** Tells the reporter which tests the `tagsFilter` above selects. */
const isInTier = (mode: string, tags: readonly string[]) =>
  mode === 'full' ||
  mode === 'postgres' ||
  (!tags.includes('large') && tags.includes('slow') === (mode === 'slow'));

export default defineConfig(({ mode }) => {
  return {
    // Vite would otherwise read the developer's .env.
    envDir: false as const,
    test: {
      // The folders are not separate projects, because Vitest would start new workers for each, which would load and
      // optimize the same code again.
      ...selectTests(mode),
      tags: [
        { name: 'slow', description: 'Runs in CI, but not in `npm test`.' },
        { name: 'large', description: "A sweep that can't be made small. Only `npm run test:full` runs it." },
        { name: 'browser', description: 'Needs an installed browser.', skip: isBrowserUnavailable },
      ],
      reporters: [new TestReporter((tags) => isInTier(mode, tags))],
      silent: 'passed-only' as const,
      // Test files share a process and its loaded modules, so a test must clean up its globals, servers and settings.
      isolate: false,
      // As in the server, these save more time in the optimizing compiler than they cost in slower code.
      execArgv: listCompilerFlags(),
      globalSetup: 'tests/support/runner/global-setup.ts',
      setupFiles: 'tests/support/runner/setup.ts',
      // Node runs the sources directly, without Vite's transform, so simulations run at their production speed.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // The timeouts only catch hangs. They are long because tests also run on heavily loaded machines.
      testTimeout: 600_000,
      hookTimeout: 600_000,
      expect: { poll: { timeout: 180_000 } },
      sequence: { sequencer: SlowFirstSequencer },
      // This is one more than the cores of a small machine, because many tests wait for child processes or rate limits.
      maxWorkers: 3,
      coverage: {
        include: ['{src,packages/*/src,adapters,scenarios}/**/*.ts'],
        reporter: ['text-summary', 'html'],
      },
    },
  };
});
