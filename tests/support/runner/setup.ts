/** Runs before every test file. */
import '../../../tools/scratch-home.mjs';
import { flushCompileCache } from 'node:module';
import fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { TEST_SEED } from './seed.ts';
import { errorLists } from './unexpected-errors.ts';

fc.configureGlobal({ seed: TEST_SEED });

afterEach(() => {
  const unexpected = [...errorLists].flatMap((errors) => errors.splice(0));
  if (unexpected.length > 0) expect.fail(`Unexpected internal errors:\n${unexpected.join('\n')}`);
});
afterAll(() => errorLists.clear());

// Node saves compiled code on a clean exit, which is too late for the other workers, and Vitest kills its workers anyway.
beforeAll(() => flushCompileCache());
afterAll(() => flushCompileCache());
