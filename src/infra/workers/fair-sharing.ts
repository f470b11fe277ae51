/** Shares a fixed amount of compute among users, for work that runs outside the worker pool. */
import { FairQueue } from '../../chat/fair-queue.ts';
import { type MONITORED_QUEUES, trackQueueDepth } from '../../chat/metrics.ts';
import { getCurrentRequester, type Requester } from '../../chat/request-context.ts';
import { BusyError } from '../../chat/user-error.ts';

/** Proof that work was admitted. It says whose turn the work uses, and its signal aborts when the work is no longer wanted. */
export type AdmissionTicket = Required<Pick<Requester, 'fairnessKey' | 'signal'>>;

interface JobAdmissionLimits {
  readonly maxConcurrent: number;
  /** This applies where anyone can create a new identity. */
  readonly maxPerAddress: number;
  /** What to tell a user whose previous task is still running. */
  readonly userBusyMessage: string;
  /** What to tell a user when one of the limits is reached. */
  readonly overloadMessage: string;
}

/**
 * Creates a function that runs the current requester's task, and admits one task per user at a time. Anything that a task
 * leaves running is aborted when it ends. The function rejects with `BusyError` if a task is not admitted.
 */
export function createAdmissionGate(limits: JobAdmissionLimits) {
  const active = new Set<AdmissionTicket>();
  return async <T>(work: (ticket: AdmissionTicket, otherCount: number) => Promise<T>): Promise<T> => {
    const { fairnessKey, signal } = getCurrentRequester();
    const sameAddress =
      fairnessKey[0] === '' ? [] : [...active].filter((other) => other.fairnessKey[0] === fairnessKey[0]);
    if (sameAddress.some((other) => other.fairnessKey[1] === fairnessKey[1]))
      throw new BusyError(limits.userBusyMessage);
    if (active.size >= limits.maxConcurrent || sameAddress.length >= limits.maxPerAddress)
      throw new BusyError(limits.overloadMessage);
    const controller = new AbortController();
    const ticket = { fairnessKey, signal: AbortSignal.any([controller.signal, ...(signal ? [signal] : [])]) };
    active.add(ticket);
    try {
      return await work(ticket, active.size - 1);
    } finally {
      controller.abort();
      active.delete(ticket);
    }
  };
}

/**
 * Creates a function that runs at most `size` tasks at once. Users take turns, and a task whose ticket was aborted while it
 * waited rejects with the signal's reason.
 *
 * @param queueName The label under which the running and waiting tasks are counted in the metrics.
 */
export function createFairSemaphore(size: number, queueName: (typeof MONITORED_QUEUES)[number]) {
  const waiting = new FairQueue<() => void>();
  let runningCount = 0;
  async function runInTurn<T>({ fairnessKey, signal }: AdmissionTicket, work: () => Promise<T>): Promise<T> {
    if (runningCount < size) runningCount++;
    else await new Promise<void>((resolve) => waiting.enqueue(fairnessKey, resolve));
    try {
      signal.throwIfAborted();
      return await work();
    } finally {
      const startNext = waiting.dequeue();
      if (startNext) startNext();
      else runningCount--;
    }
  }
  return <T>(...args: Parameters<typeof runInTurn<T>>) => trackQueueDepth(queueName, runInTurn(...args));
}
