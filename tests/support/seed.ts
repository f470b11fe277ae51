/** Runs before every test file, so that a commit always gets the same generated cases. `TEST_SEED` chooses others. */
import fc from 'fast-check';

const setting = process.env.TEST_SEED || '1';
if (!/^\d{1,9}$/.test(setting))
  throw new Error(`TEST_SEED must be a whole number of up to nine digits; got "${setting}".`);

export const TEST_SEED = Number(setting);

fc.configureGlobal({ seed: TEST_SEED });
