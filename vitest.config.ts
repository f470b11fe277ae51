import { globSync, readFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Starts the slow end-to-end tests first, so that short files fill the gaps at the end. */
class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (moduleId.includes('/tests/e2e/') ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** Whether a test opens its database through tests/support/engine.ts, so that `TEST_ENGINE` can move it to Postgres. */
function canRunOnPostgres(file: string): boolean {
  return (
    !/infra\/db|java/.test(file) &&
    /support\/(engine|test-app|examinees)\.ts/.test(readFileSync(file, 'utf8'))
  );
}

const toProjectPath = (file: string) => relative('.', file).replaceAll('\\', '/');

/** Whether a test has a sweep, which means that it imports a tests/support/sweep.ts, directly or through other test code. */
function hasSweep(testFile: string): boolean {
  const files = new Set([resolve(testFile)]);
  for (const file of files)
    for (const path of readFileSync(file, 'utf8').match(/(?<=^(?:import .*|\}) from ')\.[^']+/gm) ?? []) {
      const imported = resolve(dirname(file), path);
      if (/^(packages\/[^/]+\/)?tests\//.test(toProjectPath(imported))) files.add(imported);
    }
  return [...files].some((file) => toProjectPath(file).endsWith('tests/support/sweep.ts'));
}

/** The modes that run some of the test files again with different settings. */
const RERUN_MODES: Record<string, { includes(file: string): boolean; env: Record<string, string> }> = {
  full: { includes: hasSweep, env: { TEST_SWEEPS: 'full' } },
  postgres: { includes: canRunOnPostgres, env: { TEST_ENGINE: 'postgres', PG_URL: '' } },
};

export default defineConfig(({ mode }) => {
  // The experiments on real servers and the documented commands take minutes, so they run only in their own modes.
  const pattern =
    mode === 'lab' || mode === 'docs'
      ? `tests/${mode}/**/*.test.ts`
      : '{packages/*/tests,tests/{unit,integration,e2e}}/**/*.test.ts';
  const rerun = RERUN_MODES[mode];
  return {
    test: {
      // The folders are not separate projects, because Vitest would start new workers for each, which would load and
      // optimize the same code again.
      include: rerun ? globSync(pattern).filter(rerun.includes) : [pattern],
      env: rerun?.env ?? {},
      // Test files share a process and its loaded modules, so a test must clean up its globals, servers and settings.
      isolate: false,
      globalSetup: 'tests/support/global-setup.ts',
      setupFiles: 'tests/support/share-compiled-code.ts',
      // Node runs the sources directly, without Vite's transform, so simulations run at their production speed.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // The timeouts only catch hangs. They are long because tests also run on heavily loaded machines.
      testTimeout: 600_000,
      hookTimeout: 600_000,
      expect: { poll: { timeout: 60_000 } },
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
