import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Keeps Vitest's order (projects by name, so the slow end-to-end tests start first) with one exception. The design mutants
 * subclass the design engine, which halves its speed for the rest of the process, so they run last in their project.
 */
class MutantsLastSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = (file: TestSpecification) => Number(file.moduleId.endsWith('/design/mutants.test.ts'));
    return (await super.sort(files)).sort(
      (a, b) => a.project.name.localeCompare(b.project.name) || rank(a) - rank(b),
    );
  }
}

/** Whether a test opens its database through tests/support/engine.ts, so that `TEST_ENGINE` can move it to Postgres. */
function canRunOnPostgres(file: string): boolean {
  return (
    !/infra\/db|java/.test(file) &&
    /support\/(engine|test-app|examinees)\.ts/.test(readFileSync(file, 'utf8'))
  );
}

/** Whether a test file or one of the shared suites that it imports has a sweep, of which `npm test` runs only a sample. */
function hasSweep(file: string): boolean {
  const source = readFileSync(file, 'utf8');
  const sharedSuites = source.match(/(?<=from ')(?:\.\/|[./]+\/contracts\/)[\w-]+\.ts/g) ?? [];
  return (
    source.includes('support/sweep.ts') || sharedSuites.some((path) => hasSweep(join(dirname(file), path)))
  );
}

/** The modes that run some of the test files again with different settings. */
const RERUN_MODES: Record<string, { includes(file: string): boolean; env: Record<string, string> }> = {
  full: { includes: hasSweep, env: { TEST_SWEEPS: 'full' } },
  postgres: { includes: canRunOnPostgres, env: { TEST_ENGINE: 'postgres', PG_URL: '' } },
};

export default defineConfig(({ mode }) => ({
  test: {
    // The experiments on real servers take minutes, so they run only in their own mode.
    projects: (mode === 'lab' ? ['lab'] : ['unit', 'integration', 'e2e']).map((name) => {
      const pattern = `tests/${name}/**/*.test.ts`;
      const rerun = RERUN_MODES[mode];
      return {
        test: {
          name,
          include: rerun ? globSync(pattern).filter(rerun.includes) : [pattern],
          env: rerun?.env ?? {},
          // Test files share a process and its loaded modules, so a test must clean up its globals, servers and settings.
          isolate: false,
          setupFiles: 'tests/support/share-compiled-code.ts',
          // Node runs the sources directly, without Vite's transform, so simulations run at their production speed.
          experimental: { viteModuleRunner: false, nodeLoader: false },
          // The timeouts only catch hangs. They are long because tests also run on heavily loaded machines.
          testTimeout: 600_000,
          hookTimeout: 600_000,
          expect: { poll: { timeout: 60_000 } },
        },
      };
    }),
    globalSetup: 'tests/support/global-setup.ts',
    sequence: { sequencer: MutantsLastSequencer },
    // This is twice the cores of a small machine, because many tests wait for child processes or rate limits.
    maxWorkers: 4,
    coverage: {
      include: ['{src,adapters,scenarios}/**/*.ts'],
      reporter: ['text-summary', 'html'],
    },
  },
}));
