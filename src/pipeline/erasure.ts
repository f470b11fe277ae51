/**
 * Cancels a learner's running and waiting requests, in every process, when their data is erased. A canceled
 * request stops its jobs and shows nothing. It cannot save anything either, because its rows would refer to a
 * learner who no longer exists.
 */
import { LRUCache } from 'lru-cache';
import type { ClusterCoordination } from '../chat/cluster.ts';

interface ErasureNotice {
  readonly learnerId: number;
  /** The learner's unanswered events. Those that are still waiting for their turn have no learner yet. */
  readonly unansweredEventKeys: readonly string[];
  /** The event that asked for the erasure, which is still answered. */
  readonly erasureEventKey: string;
}

/** An event waits in memory for much less than an hour. */
const CANCELED_KEY_CACHE_OPTIONS = { max: 10_000, ttl: 3_600_000 };

export function createErasureTracker(cluster: ClusterCoordination) {
  const running = new Map<string, { readonly controller: AbortController; learnerId?: number }>();
  const canceledKeys = new LRUCache<string, true>(CANCELED_KEY_CACHE_OPTIONS);

  function cancelInThisProcess({ learnerId, unansweredEventKeys, erasureEventKey }: ErasureNotice): void {
    for (const key of unansweredEventKeys) if (key !== erasureEventKey) canceledKeys.set(key, true);
    for (const [key, request] of running)
      if (key !== erasureEventKey && (request.learnerId === learnerId || canceledKeys.has(key)))
        request.controller.abort();
  }
  cluster.subscribe('erasure', cancelInThisProcess);

  return {
    /** Runs a request with a signal that aborts when its learner is erased, or is aborted from the start. */
    async track<T>(eventKey: string, work: (erased: AbortSignal) => Promise<T>): Promise<T> {
      const controller = new AbortController();
      if (canceledKeys.has(eventKey)) controller.abort();
      running.set(eventKey, { controller });
      try {
        return await work(controller.signal);
      } finally {
        running.delete(eventKey);
      }
    },
    setLearner(eventKey: string, learnerId: number): void {
      const request = running.get(eventKey);
      if (request) request.learnerId = learnerId;
    },
    async cancelRequests(notice: ErasureNotice): Promise<void> {
      cancelInThisProcess(notice);
      await cluster.publish('erasure', notice);
    },
  };
}
