/**
 * Waits for every task, so that one failure doesn't hold up the others.
 *
 * @throws The reason of the first task in the list that failed.
 */
export async function settleAll(tasks: readonly Promise<unknown>[]): Promise<void> {
  const failure = (await Promise.allSettled(tasks)).find((result) => result.status === 'rejected');
  if (failure) throw failure.reason;
}
