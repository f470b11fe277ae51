/** Prints a test run's progress and failures, and then a short summary. It reads the same in a terminal and in a log. */

import { groupBy, partition, uniq } from 'es-toolkit';
import { MinimalReporter, type TestCase, type TestModule, type TestSpecification } from 'vitest/node';
import { BROWSER_REQUIRED_MESSAGE, isBrowserUnavailable } from '../tests/support/web/installed-browser.ts';

const PROGRESS_INTERVAL_MS = 15_000;
const MAX_LONGEST_TESTS = 3;
const MAX_NAMED_FILES = 3;
const MIN_LONG_DURATION_MS = 500;

/** `skipIf` takes no reason, so its title ends with one in parentheses. */
const getSkipReason = (test: TestCase): string => {
  if (isBrowserUnavailable && test.tags.includes('browser')) return BROWSER_REQUIRED_MESSAGE;
  const result = test.result();
  return (
    (result.state === 'skipped' && result.note) ||
    (test.options.mode === 'skip' && /\((.+?)\)(?: > |$)/.exec(test.fullName)?.[1]) ||
    'not run'
  );
};

const getDurationMs = (test: TestCase) => test.diagnostic()?.duration ?? 0;

export class TestReporter extends MinimalReporter {
  readonly #isInTier: (tags: readonly string[]) => boolean;
  #modules: TestModule[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** @param isInTier Whether this run includes a test with these tags. Vitest calls the others skipped. */
  constructor(isInTier: (tags: readonly string[]) => boolean) {
    // This leaves the choice to the configuration and `--silent`.
    super({ silent: undefined });
    this.#isInTier = isInTier;
  }

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#modules = [];
    this.#timer = setInterval(
      () => this.log(`${this.#modules.length} of ${files.length} files: ${this.#describeResults()}`),
      PROGRESS_INTERVAL_MS,
    ).unref();
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module);
    this.#modules.push(module);
  }

  override reportTestSummary(_files: unknown, errors: unknown[]): void {
    clearInterval(this.#timer);
    const longest = this.#listTests('passed')
      .filter((test) => getDurationMs(test) >= MIN_LONG_DURATION_MS)
      .sort((a, b) => getDurationMs(b) - getDurationMs(a))
      .slice(0, MAX_LONGEST_TESTS);
    if (longest.length > 0) this.log('\nThe longest tests:');
    for (const test of longest)
      this.log(
        `  ${(getDurationMs(test) / 1000).toFixed(1)} s  ${test.module.relativeModuleId} > ${test.name}`,
      );
    this.log();

    const pattern = this.ctx.config.testNamePattern;
    const [skipped, otherTiers] = partition(
      this.#listTests('skipped').filter(
        ({ fullName }) => pattern?.test(fullName.replaceAll(' > ', ' ')) ?? true,
      ),
      ({ tags }) => this.#isInTier(tags),
    );
    if (otherTiers.length > 0)
      this.log(
        `In other tiers: ${otherTiers.length} of these files' tests. \`npm run test:full\` runs every tier.`,
      );
    for (const [reason, tests] of Object.entries(groupBy(skipped, getSkipReason))) {
      const files = uniq(tests.map(({ module }) => module.relativeModuleId));
      const where = files.length > MAX_NAMED_FILES ? `${files.length} files` : files.join(', ');
      this.log(`Skipped ${tests.length} in ${where}: ${reason}`);
    }
    const { added, updated, unchecked } = this.ctx.snapshot.summary;
    if (added + updated + unchecked > 0)
      this.log(`Snapshots: ${added + updated} written, ${unchecked} obsolete`);
    // A file can fail without a failing test, such as when it can't be imported.
    const failedCount = this.#modules.filter((module) => !module.ok()).length;
    if (errors.length > 0) this.log(`Unhandled errors: ${errors.length}`);
    this.log(`Files: ${this.#modules.length - failedCount} passed, ${failedCount} failed`);
    this.log(`Tests: ${this.#describeResults()}`);
  }

  #listTests(state: 'passed' | 'failed' | 'skipped'): TestCase[] {
    return this.#modules.flatMap((module) => [...module.children.allTests(state)]);
  }

  #describeResults(): string {
    const seconds = Math.round((performance.now() - this.start) / 1000);
    return `${this.#listTests('passed').length} passed, ${this.#listTests('failed').length} failed, in ${seconds} s`;
  }
}
