const setting = process.env.TEST_SEED || '1';
if (!/^\d{1,9}$/.test(setting))
  throw new Error(`TEST_SEED must be a whole number of up to nine digits; got "${setting}".`);

/** Seeds the property tests, so that a commit always gets the same generated cases unless the setting asks for others. */
export const TEST_SEED = Number(setting);
