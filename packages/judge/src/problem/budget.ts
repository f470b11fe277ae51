/** The limits of memory and time within which a design is run and a problem's rules are checked. */
import type { CounterexampleStep } from '../verdict/index.ts';

/** Counts what a search has stored, and ends it when that is too much. */
export interface SearchBudget {
  /**
   * @param bytes A negative number gives memory back.
   * @throws SearchLimitError once the search has used too much memory or time.
   */
  spend(bytes: number): void;
}

export class SearchLimitError extends Error {
  /** The flows that multiplied the states, which a search adds as the error passes through it. */
  causes: readonly CounterexampleStep[] = [];
}

/**
 * This is an estimate of the heap that a search holds. It doesn't depend on the machine, so neither does the verdict.
 * The limit keeps a busy server under 512 MB, and is about four times what the largest listed design needs.
 */
const MAX_SEARCH_BYTES = 140e6;

export function createSearchBudget(shouldStop?: (searchBytes?: number) => boolean): SearchBudget {
  let spentBytes = 0;
  let calls = 0;
  return {
    spend(bytes) {
      spentBytes += bytes;
      if (bytes < 0) return;
      if (spentBytes > MAX_SEARCH_BYTES)
        throw new SearchLimitError(
          'The design can run in too many orders to try them all. Those that were tried broke no rule. Fewer steps, queues or timers would make the search smaller.',
        );
      if (calls++ % 256 === 0 && shouldStop?.(spentBytes))
        throw new SearchLimitError('The judge ran out of time before it had tried every order of events.');
    },
  };
}
