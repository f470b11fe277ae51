import type { AppLogger } from '../../../src/chat/adapter.ts';

export const silentLog: AppLogger = { debug() {}, info() {}, warn() {}, error() {} };

/**
 * Creates a log that appends each error's stack to `stacks`, so that a test can assert that there were none.
 */
export const createErrorCollectingLog = (stacks: string[]): AppLogger => ({
  ...silentLog,
  error: (details, message) => stacks.push((details as { err?: Error }).err?.stack ?? message),
});
