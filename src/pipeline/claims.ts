/**
 * Tracks the deliveries that this process has claimed. Each waits for its turn across the cluster, is
 * answered, and is then removed from the inbox.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterCoordination } from '../chat/cluster.ts';
import { getDatabaseUnwritableReason } from '../chat/index.ts';
import { assertLeaseHeld } from '../chat/lease.ts';
import { retryOnDatabaseOutage } from '../chat/outage.ts';
import { runWithWorkClaim } from '../chat/request-context.ts';
import type { DeliveryRepository } from '../infra/db/index.ts';

/**
 * How often to poll for earlier deliveries. One that takes over a second lets others pass, unless its process
 * has died.
 */
const POLL_INTERVAL_MS = { initial: 10, max: 250 };
/** After about twenty seconds behind the same delivery, an out-of-order reply is better than none. */
const MAX_POLLS = 80;
/** The delay before retrying a completion that could not be written. */
const RETRY_DELAY_MS = 1000;

export interface ClaimedChatEvent {
  readonly eventKey: string;
  readonly conversationKey: string;
  readonly ownerProcess: ReturnType<ClusterCoordination['getSelf']>;
  /**
   * The keys of earlier deliveries in the conversation, if they are known from having just claimed this one.
   */
  readonly predecessorKeys?: readonly string[];
  /** Called when later deliveries no longer need to wait for this one. */
  onUnblock?(): void;
}

export type ChatEventClaims = ReturnType<typeof createChatEventClaims>;
export type ErrorReporter = (error: unknown, message: string) => void;

export function createChatEventClaims(
  deliveries: DeliveryRepository,
  { isMultiProcess }: ClusterCoordination,
  reportError: ErrorReporter,
) {
  const inFlight = new Map<string, Promise<unknown>>();
  /** Deliveries that were passed to their adapter, which preserves the order among them. */
  const started = new Set<string>();
  /** Deliveries that were answered while the database rejected writes, mapped to their owners. */
  const pendingCompletions = new Map<string, string>();

  const waitForTurn = async ({ eventKey, conversationKey, predecessorKeys }: ClaimedChatEvent) => {
    const fetchPredecessors = () =>
      retryOnDatabaseOutage(() => deliveries.listPredecessors(eventKey, conversationKey));
    const findBlocker = (keys: readonly string[]) =>
      keys.find((other) => !started.has(other) && !pendingCompletions.has(other));
    let blocker = findBlocker(predecessorKeys ?? (await fetchPredecessors()));
    for (let polls = 0; blocker !== undefined && polls < MAX_POLLS; polls++) {
      await sleep(Math.min(POLL_INTERVAL_MS.initial * 1.5 ** polls, POLL_INTERVAL_MS.max));
      const previousBlocker = blocker;
      blocker = findBlocker(await fetchPredecessors());
      if (blocker !== previousBlocker) polls = -1;
    }
  };

  const retryPendingCompletions = async () => {
    while (pendingCompletions.size > 0) {
      await sleep(RETRY_DELAY_MS, undefined, { ref: false });
      for (const [key, owner] of pendingCompletions) {
        const failureReason = await deliveries
          .removeAnswered(key, owner)
          .then(() => undefined, getDatabaseUnwritableReason);
        if (failureReason !== undefined) break;
        pendingCompletions.delete(key);
      }
    }
  };
  const recordCompletion = (key: string, owner: string) =>
    deliveries.removeAnswered(key, owner).catch((error) => {
      reportError(error, 'failed to record a reply; a restart now would send it again');
      if (getDatabaseUnwritableReason(error) !== undefined && pendingCompletions.set(key, owner).size === 1)
        void retryPendingCompletions();
    });

  return {
    recordCompletion,
    has: (key: string) => inFlight.has(key) || pendingCompletions.has(key),
    /**
     * Runs `work` after any earlier work on the same key has ended, and counts the key as in flight
     * meanwhile.
     */
    runSerialized<T>(key: string, work: () => Promise<T>): Promise<T> {
      const task: Promise<T> = (inFlight.get(key)?.then(work, work) ?? work()).finally(() => {
        if (inFlight.get(key) === task) inFlight.delete(key);
      });
      inFlight.set(key, task);
      return task;
    },
    /**
     * Waits for the delivery's turn and answers it. Rejects if `answer` does, unless another process has
     * taken over by then.
     */
    async answer(claimed: ClaimedChatEvent, answer: () => Promise<void>): Promise<void> {
      const { eventKey, ownerProcess, predecessorKeys } = claimed;
      let isUnblocked = false;
      const unblock = () => {
        if (isUnblocked) return;
        isUnblocked = true;
        claimed.onUnblock?.();
        if (isMultiProcess)
          retryOnDatabaseOutage(() => deliveries.markNonBlocking(eventKey)).catch((error) =>
            reportError(error, 'failed to mark a long request as non-blocking'),
          );
      };
      const waitForStore = () =>
        retryOnDatabaseOutage(() => deliveries.isHandled(eventKey)).catch(() => undefined);
      try {
        await runWithWorkClaim(
          {
            lease: ownerProcess,
            releaseTurn: unblock,
            waitForStore,
            ...(predecessorKeys && { unhandledEventKey: eventKey }),
          },
          async () => {
            await waitForTurn(claimed);
            await assertLeaseHeld();
            started.add(eventKey);
            await answer();
          },
        );
        // An adapter does not report that a call was fenced off, so the lease is checked here.
        if (!ownerProcess.lostSignal.aborted) await recordCompletion(eventKey, ownerProcess.id);
      } catch (error) {
        if (!ownerProcess.lostSignal.aborted) throw error;
      } finally {
        started.delete(eventKey);
      }
    },
  };
}
