/** Concurrency and rate limits for the scheduler. */

import { EventEmitter, once } from 'node:events';
import { getOrThrow } from '@quorum/util';
import { limitAsync } from 'es-toolkit/promise';
import type { Messenger } from '../../chat/adapter.ts';
import { createRateLimiter } from '../../chat/rate-limiter.ts';

/** The fraction of a platform's rate limit that scheduled posts may use. */
const RATE_LIMIT_FRACTION = 0.95;

/**
 * Wraps a messenger so that it respects the platform's rate limit. Capacity is taken at the moment of the call.
 * If it were taken before an image is rendered, posts would bunch up afterward.
 */
export function createRateLimitedMessenger(messenger: Messenger): Messenger {
  const {
    platform,
    maxPostsPerSecond,
    postLimitScope,
    checkCanListen,
    getChannelAccess,
    isWorkspaceMember,
    getChannelUrl,
  } = messenger;
  if (maxPostsPerSecond === undefined) return messenger;
  const limiters = new Map<string, ReturnType<typeof createRateLimiter>>();
  const waitForCapacity = ({ workspaceId }: { readonly workspaceId: string }, calls: number) => {
    const key = postLimitScope ? workspaceId : '';
    if (!limiters.has(key)) limiters.set(key, createRateLimiter(maxPostsPerSecond * RATE_LIMIT_FRACTION));
    // A per-workspace limit counts messages, whereas a bot-wide limit counts every API call.
    return getOrThrow(limiters, key)(postLimitScope ? 1 : calls);
  };
  return {
    platform,
    post: (channelRef, reply) =>
      waitForCapacity(channelRef, reply.thread ? 3 : 1).then(() => messenger.post(channelRef, reply)),
    edit: (posted, reply) =>
      waitForCapacity(posted.channelRef, reply.thread ? 4 : 2).then(() => messenger.edit(posted, reply)),
    delete: (posted) => waitForCapacity(posted.channelRef, 2).then(() => messenger.delete(posted)),
    sendDirect: (user, ...rest) => waitForCapacity(user, 2).then(() => messenger.sendDirect(user, ...rest)),
    findByDedupeKey: (channelRef, dedupeKey) =>
      waitForCapacity(channelRef, 1).then(() => messenger.findByDedupeKey(channelRef, dedupeKey)),
    checkCanPost: (channelRef) =>
      waitForCapacity(channelRef, 3).then(() => messenger.checkCanPost(channelRef)),
    checkCanListen:
      checkCanListen &&
      ((channelRef) => waitForCapacity(channelRef, 3).then(() => checkCanListen(channelRef))),
    getChannelAccess:
      getChannelAccess &&
      ((user, channelRef) => waitForCapacity(channelRef, 3).then(() => getChannelAccess(user, channelRef))),
    isWorkspaceMember:
      isWorkspaceMember && ((user) => waitForCapacity(user, 1).then(() => isWorkspaceMember(user))),
    getChannelUrl,
  };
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
