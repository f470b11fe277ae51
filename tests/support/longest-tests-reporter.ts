import type { Reporter, TestModule } from 'vitest/node';

const MAX_LISTED = 10;
const MIN_DURATION_MS = 500;

/** Lists the longest tests of a run, so that whoever adds a costly one sees it. */
export const longestTestsReporter: Reporter = {
  onTestRunEnd(modules: readonly TestModule[]) {
    const lines = modules
      .flatMap((module) => [...module.children.allTests()])
      .map((test) => ({ test, durationMs: test.diagnostic()?.duration ?? 0 }))
      .filter(({ durationMs }) => durationMs >= MIN_DURATION_MS)
      .sort((a, b) => b.durationMs - a.durationMs)
      .slice(0, MAX_LISTED)
      .map(
        ({ test, durationMs }) =>
          `${(durationMs / 1000).toFixed(1).padStart(6)} s  ${test.module.relativeModuleId} > ${test.fullName}`,
      );
    if (lines.length > 0) console.log(['', 'The longest tests:', ...lines].join('\n'));
  },
};
