import type { Reporter, TestModule } from 'vitest/node';

const MAX_LISTED = 10;
const MIN_DURATION_MS = 500;

/** Lists the longest tests that `npm test` runs, so that whoever adds a slow one sees it. */
export const longestTestsReporter: Reporter = {
  onTestRunEnd(modules: readonly TestModule[]) {
    const lines = modules
      .flatMap((module) => [...module.children.allTests()])
      .map((test) => ({ test, durationMs: test.diagnostic()?.duration ?? 0 }))
      .filter(({ test, durationMs }) => durationMs >= MIN_DURATION_MS && !test.tags.includes('slow'))
      .sort((a, b) => b.durationMs - a.durationMs)
      .slice(0, MAX_LISTED)
      .map(
        ({ test, durationMs }) =>
          `${(durationMs / 1000).toFixed(1).padStart(6)} s  ${test.module.relativeModuleId} > ${test.fullName}`,
      );
    if (lines.length > 0) console.log(['', 'The longest tests without the tag `slow`:', ...lines].join('\n'));
  },
};
