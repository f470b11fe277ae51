/** Concurrency and rate limits for the scheduler. */

import { EventEmitter, once } from 'node:events';
import { getOrThrow } from '@quorum/util';
import { limitAsync } from 'es-toolkit/promise';
import type { Messenger } from '../../../../chat/adapter.ts';
import { createRateLimiter } from '../../../../chat/rate-limiter.ts';
import {
  getCallWorkspaceId,
  type MessengerArgs,
  type MessengerMethod,
  wrapMessenger,
} from '../../../../chat/wrap-messenger.ts';

/** The fraction of a platform's rate limit that scheduled posts may use. */
const RATE_LIMIT_FRACTION = 0.95;

/** How many API calls each method may make. Any other method makes one. */
const API_CALL_COUNTS: { readonly [M in MessengerMethod]?: (...args: MessengerArgs[M]) => number } = {
  post: (_channelRef, reply) => (reply.thread ? 3 : 1),
  edit: (_posted, reply) => (reply.thread ? 4 : 2),
  delete: () => 2,
  sendDirect: () => 2,
  checkCanPost: () => 3,
  checkCanNotify: () => 3,
  checkCanListen: () => 3,
  checkMembersCanWrite: (_channelRef, userIds = []) => 2 + userIds.length,
  findWriteRefusal: () => 3,
  getChannelAccess: () => 3,
  isMemberOfAny: (_user, workspaceIds) => workspaceIds.length,
};

/**
 * Wraps a messenger so that it respects the platform's rate limit. Capacity is taken at the moment of the call.
 * If it were taken before an image is rendered, posts would bunch up afterward.
 */
export function createRateLimitedMessenger(messenger: Messenger): Messenger {
  const { maxPostsPerSecond, postLimitScope } = messenger;
  if (maxPostsPerSecond === undefined) return messenger;
  const limiters = new Map<string, ReturnType<typeof createRateLimiter>>();
  return wrapMessenger(messenger, {
    async default(next, method, args) {
      const key = postLimitScope ? getCallWorkspaceId(method, args) : '';
      if (!limiters.has(key)) limiters.set(key, createRateLimiter(maxPostsPerSecond * RATE_LIMIT_FRACTION));
      // A per-workspace limit counts messages, whereas a bot-wide limit counts every API call.
      await getOrThrow(limiters, key)(postLimitScope ? 1 : (API_CALL_COUNTS[method]?.(...args) ?? 1));
      return next(...args);
    },
  });
}

export interface WorkQueues {
  /** Resolves when the caller may add more. `work` must never reject. */
  add(workspaceId: string | undefined, work: () => Promise<unknown>): Promise<void>;
  waitUntilIdle(): Promise<void>;
}

/**
 * Creates one queue per rate limit, each running up to `maxConcurrency` tasks. A platform-wide queue buffers
 * twice as many, so that it stays busy while the next claims are written. With per-workspace limits,
 * `maxConcurrency` workspaces are served at once, so a throttled one does not delay the others.
 *
 * @param isStopped When it returns true, waiting tasks are skipped.
 */
export function createWorkQueues(
  maxConcurrency: number,
  isStopped: () => boolean,
  isLimitPerWorkspace: boolean,
): WorkQueues {
  const runUnlessStopped = async (work: () => Promise<unknown>) => (isStopped() ? undefined : work());
  const createQueue = () => ({ run: limitAsync(runUnlessStopped, maxConcurrency), pendingCount: 0 });
  const queues = new Map<string | undefined, ReturnType<typeof createQueue>>();
  const events = new EventEmitter();
  return {
    async waitUntilIdle() {
      while (queues.size > 0) await once(events, 'finished');
    },
    async add(workspaceId, work) {
      const key = isLimitPerWorkspace ? workspaceId : undefined;
      const queue = queues.get(key) ?? createQueue();
      queues.set(key, queue);
      queue.pendingCount++;
      void queue.run(work).finally(() => {
        if (--queue.pendingCount === 0) queues.delete(key);
        events.emit('finished');
      });
      while (isLimitPerWorkspace ? queues.size >= maxConcurrency : queue.pendingCount >= 3 * maxConcurrency)
        await once(events, 'finished');
    },
  };
}
