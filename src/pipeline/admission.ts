/**
 * Admission control. Every queue behind the inbox (per-conversation ordering, rate limiters, open
 * connections) holds unfinished events, so one limit on unfinished events bounds them all. It applies before
 * an event is acknowledged.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import type { Inbox, OverloadRejection } from '../chat/inbox.ts';
import { type AckMode, type ChatEvent, getChatEventKey } from '../chat/index.ts';
import { type OverloadScope, recordMeasurement } from '../chat/metrics.ts';
import { shouldSkipConversationQueue } from '../chat/ordering.ts';
import { runWithParkingListener } from '../chat/request-context.ts';

/**
 * Limits on in-flight events in one process. Each platform is counted separately, so an outage on one does
 * not starve the others.
 */
export interface AdmissionLimits {
  readonly maxPerUser: number;
  readonly maxTotal: number;
  /** Replaces `maxTotal` while the process is short of CPU. Events that are parked in a queue don't count. */
  readonly maxTotalWhenOverloaded: number;
}

export const DEFAULT_ADMISSION_LIMITS: AdmissionLimits = {
  maxPerUser: 25,
  maxTotal: 1000,
  maxTotalWhenOverloaded: 100,
};
/** How long to wait for the store to say whether a rejected event is a duplicate. */
const DUPLICATE_CHECK_TIMEOUT_MS = 800;

const BUSY_MESSAGES: Record<OverloadScope, string> = {
  person: 'I’m still working on your earlier requests, so I can’t accept this one.',
  space: 'There are too many requests from this workspace, so I can’t accept this one.',
  all: 'I’m handling too many requests right now, so I can’t accept this one.',
};

/** Counts in-flight events per platform, workspace and user. */
export function createInFlightCounter(maxPerUser: number) {
  const counts = new Map<string, number>();
  const getCounterKeys = ({ channelRef, networkId = channelRef.workspaceId, user }: ChatEvent) => [
    channelRef.platform,
    `${channelRef.platform} in ${networkId}`,
    `${channelRef.platform} by ${user.id}`,
  ];
  const adjustCounts = (event: ChatEvent, delta: number) => {
    for (const key of getCounterKeys(event)) {
      const updated = (counts.get(key) ?? 0) + delta;
      if (updated > 0) counts.set(key, updated);
      else counts.delete(key);
    }
  };
  return {
    findExceededLimit(event: ChatEvent, maxTotal: number): OverloadScope | undefined {
      const [total = 0, workspaceCount = 0, userCount = 0] = getCounterKeys(event).map((key) =>
        counts.get(key),
      );
      if (userCount >= maxPerUser) return 'person';
      if (total >= maxTotal) return 'all';
      // A workspace may use no more capacity than remains free. One busy workspace gets half, two get a third
      // each, and a quiet one always gets in (Choudhury & Hahne 1998, “Dynamic queue length thresholds for
      // shared-memory packet switches”).
      return workspaceCount >= maxTotal - total ? 'space' : undefined;
    },
    track<T>(event: ChatEvent, work: Promise<T>): Promise<T> {
      adjustCounts(event, 1);
      return work.finally(() => adjustCounts(event, -1));
    },
  };
}

/**
 * Wraps an inbox so that it rejects events when too many are in flight.
 *
 * @param isOverloaded Reports whether the process is currently short of CPU.
 */
export function withAdmissionControl(
  inbox: Inbox,
  isOverloaded: () => boolean,
  limits = DEFAULT_ADMISSION_LIMITS,
): Inbox {
  const regularEvents = createInFlightCounter(limits.maxPerUser);
  const cancellations = createInFlightCounter(limits.maxPerUser);
  const busyReplies = createInFlightCounter(limits.maxPerUser);
  /** The regular events that are not parked. Shedding load because of the others would free no CPU time. */
  const workingEvents = createInFlightCounter(limits.maxPerUser);
  const trackUntilParked = (event: ChatEvent) => {
    const { promise, resolve: stop } = Promise.withResolvers<void>();
    void workingEvents.track(event, promise);
    return stop;
  };
  /** Cancellations free capacity, so they are counted separately from the work that they cancel. */
  const selectCounter = (ackMode: AckMode) =>
    shouldSkipConversationQueue(ackMode) ? cancellations : regularEvents;
  /**
   * A user who was told to try again will do so, so the platform's redelivery of the rejected event must not
   * run as well.
   */
  const notified = new LRUCache<string, OverloadScope>({ max: 10_000 });

  const rejectEvent = (event: ChatEvent, limit: OverloadScope): OverloadRejection => {
    const key = getChatEventKey(event);
    const { platform } = event.channelRef;
    if (!notified.has(key)) recordMeasurement({ type: 'overload-rejection', platform, limit });
    const notifyUnlessDuplicate = async (sendMessage: (message: string) => Promise<void>) => {
      const isDuplicate = inbox.hasEvent(event).catch(() => false);
      if (await Promise.race([isDuplicate, sleep(DUPLICATE_CHECK_TIMEOUT_MS, false, { ref: false })])) return;
      await sendMessage(`${BUSY_MESSAGES[limit]} Please try again in a minute.`);
    };
    return {
      reason: BUSY_MESSAGES[limit],
      async notifyUser(sendMessage) {
        if (notified.has(key)) return true;
        if (busyReplies.findExceededLimit(event, limits.maxTotal)) {
          recordMeasurement({ type: 'silent-overload-rejection', platform });
          return false;
        }
        notified.set(key, limit);
        await busyReplies.track(event, notifyUnlessDuplicate(sendMessage)).catch((error) => {
          notified.delete(key);
          recordMeasurement({ type: 'silent-overload-rejection', platform });
          throw error;
        });
        return true;
      },
    };
  };

  return {
    ...inbox,
    checkOverload(event, ackMode) {
      if (ackMode.type === 'nothing') return undefined;
      const counter = selectCounter(ackMode);
      const overloadCounter = counter === regularEvents ? workingEvents : counter;
      const limit =
        notified.get(getChatEventKey(event)) ??
        counter.findExceededLimit(event, limits.maxTotal) ??
        (isOverloaded()
          ? overloadCounter.findExceededLimit(event, limits.maxTotalWhenOverloaded)
          : undefined);
      return limit && rejectEvent(event, limit);
    },
    accept(event, ackMode, replyContext, answer) {
      const counter = selectCounter(ackMode);
      const stopWorking = counter === regularEvents ? trackUntilParked(event) : () => {};
      const { persisted, done } = inbox.accept(event, ackMode, replyContext, () =>
        runWithParkingListener(stopWorking, answer),
      );
      return { persisted, done: counter.track(event, done.finally(stopWorking)) };
    },
    resume: (platform, answer) =>
      inbox.resume(platform, (pending) => {
        const stopWorking = trackUntilParked(pending.event);
        const done = runWithParkingListener(stopWorking, () => answer(pending));
        return regularEvents.track(pending.event, done.finally(stopWorking));
      }),
  };
}
