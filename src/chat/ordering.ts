/** Defines the order in which events are answered, which is the same on every platform. */

import { FairQueue } from './fair-queue.ts';
import type { AckMode, ChatEvent } from './index.ts';
import { getCurrentWorkClaim } from './request-context.ts';

/**
 * Runs the events of one conversation sequentially, and different conversations concurrently. A thread is one
 * conversation whose users take turns. In a channel, each user has a separate conversation, so nobody waits
 * for someone else's diagram. A slow task can call `releaseTurn` to let later events proceed, and an event
 * that cancels such a task skips the queue.
 */
export type ConversationQueue = <T>(
  event: Pick<ChatEvent, 'channelRef' | 'user'>,
  ackMode: AckMode,
  task: (releaseTurn: () => void) => Promise<T>,
) => Promise<T>;

export const shouldSkipConversationQueue = (ackMode: AckMode): boolean =>
  ackMode.type === 'update' && ackMode.skipsQueue === true;

/** Creates a queue that orders events within this process. The inbox orders them across processes. */
export function createConversationQueue(): ConversationQueue {
  const enqueue = createKeyedQueue();
  return ({ channelRef, user }, ackMode, task) => {
    if (shouldSkipConversationQueue(ackMode)) return task(() => undefined);
    const claim = getCurrentWorkClaim();
    return enqueue(getConversationKey({ channelRef, user }), user.id, (releaseTurn) =>
      task(() => {
        releaseTurn();
        claim?.releaseTurn?.();
      }),
    );
  };
}

/** Returns the key of the conversation that an event belongs to. */
export const getConversationKey = ({ channelRef, user }: Pick<ChatEvent, 'channelRef' | 'user'>): string =>
  [channelRef.workspaceId, channelRef.channel, channelRef.thread ?? user.id].join(':');

/**
 * Runs tasks with the same key one at a time, round-robin by user. Tasks with different keys run
 * concurrently.
 */
export interface KeyedQueue {
  <T>(key: string, userKey: string, task: (releaseTurn: () => void) => Promise<T>): Promise<T>;
  /** Returns true if a task with this key is running or waiting. */
  isBusy(key: string): boolean;
}

export function createKeyedQueue(): KeyedQueue {
  const queues = new Map<string, FairQueue<() => void>>();
  const startNext = (key: string) => {
    const start = queues.get(key)?.dequeue();
    if (start) start();
    else queues.delete(key);
  };
  const enqueue = async <T>(
    key: string,
    userKey: string,
    task: (releaseTurn: () => void) => Promise<T>,
  ): Promise<T> => {
    const queue = queues.get(key);
    if (queue) await new Promise<void>((start) => queue.enqueue([userKey, userKey], start));
    else queues.set(key, new FairQueue());
    let isReleased = false;
    const releaseTurn = () => {
      if (!isReleased) startNext(key);
      isReleased = true;
    };
    try {
      return await task(releaseTurn);
    } finally {
      releaseTurn();
    }
  };
  return Object.assign(enqueue, { isBusy: (key: string) => queues.has(key) });
}
