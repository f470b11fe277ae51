/** The bot and the browser carry on after an internal error, so a test that doesn't look for one could pass despite it. */

/** The lists of the current test file, which `setup.ts` checks after each test. */
export const errorLists = new Set<string[]>();

/** Creates a list that must be empty when a test ends. A test that expects an error removes it with `splice(0)`. */
export function createErrorList(): string[] {
  const errors: string[] = [];
  errorLists.add(errors);
  return errors;
}
