/** Keeps track of work in progress, so that closing can wait for it. */
export function createPendingWork() {
  const pending = new Set<Promise<unknown>>();
  return {
    /** Returns a promise with the same outcome. */
    track<T>(work: Promise<T>): Promise<T> {
      const tracked = work.finally(() => pending.delete(tracked));
      pending.add(tracked);
      return tracked;
    },
    /** Resolves once nothing is in progress, including work that starts in the meantime. It never rejects. */
    async waitUntilIdle(): Promise<void> {
      while (pending.size > 0) await Promise.allSettled(pending);
    },
  };
}
