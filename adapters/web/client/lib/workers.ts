/** The part of the Trusted Types API that is needed here, which TypeScript's DOM library lacks. */
declare const trustedTypes:
  | {
      createPolicy(
        name: string,
        rules: { createScriptURL(): string },
      ): { createScriptURL(input: ''): string };
    }
  | undefined;

/**
 * Returns a function that starts a Web Worker in a way that the content security policy allows.
 *
 * @param fileName The default export of the worker's `virtual:` module.
 */
export function createWorkerStarter(fileName: string): () => Worker {
  const url = new URL(fileName, import.meta.url).href;
  // The policy ignores its input, so it cannot be used to load any other script.
  const policy =
    typeof trustedTypes === 'undefined'
      ? undefined
      : trustedTypes.createPolicy('worker', { createScriptURL: () => url });
  return () => new Worker(policy?.createScriptURL('') ?? url, { type: 'module' });
}
