import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { assertLeaseHeld } from '../../src/chat/lease.ts';
import { recordMeasurement, trackPlatformCall } from '../../src/chat/metrics.ts';
import { createKeyedQueue } from '../../src/chat/ordering.ts';
import { retry } from '../../src/lib/retry.ts';
import { SLACK_LIMITS } from './limits.ts';

/**
 * Handles rate limits per method and workspace, which is how Slack counts them. Slack's client library pauses
 * every method after a 429. Here only the affected method waits, and its calls then run one at a time in
 * order until the backlog clears. See https://docs.slack.dev/apis/web-api/rate-limits#responding.
 */
export interface SlackRateLimiter {
  /** A `fetch` for the client library, which then never sees a 429 that waiting resolved. */
  readonly fetch: typeof fetch;
  /**
   * Returns how many more calls of this method Slack guarantees in the current minute, or Infinity if no
   * limit is configured.
   */
  getRemainingCalls(method: string): number;
}

const MAX_RATE_LIMITED_ATTEMPTS = 8;
/** Time spent waiting in the queue does not count toward this timeout. */
const ATTEMPT_TIMEOUT_MS = 30_000;

/** The least recently used bucket is evicted first. */
const MAX_TRACKED_BUCKETS = 5000;

/** Slack counts a call when it arrives, which is a little after we do. */
const WINDOW_MS = MINUTE_MS + 1000;
/** A group can exhaust these, and their callers have no alternative, so they wait their turn instead of being refused. */
const PACED_METHODS = new Set(['files.getUploadURLExternal', 'files.completeUploadExternal']);

class RateLimitedError extends Error {}

/**
 * Returns a function that gets a workspace's rate limiter. All limiters for the same workspace share their
 * state.
 */
export function createSlackRateLimiters(
  now: () => number = Date.now,
): (workspaceId: string) => SlackRateLimiter {
  const queue = createKeyedQueue();
  const blockedUntil = new Map<string, number>();
  const callTimes = new LRUCache<string, number[]>({ max: MAX_TRACKED_BUCKETS });

  const send = async (bucket: string, url: string | URL | Request, init?: RequestInit) => {
    if (SLACK_LIMITS.perMinute[getApiMethod(url)] !== undefined)
      callTimes.set(bucket, [...getRecentCalls(bucket), now()]);
    await assertLeaseHeld();
    const response = await trackPlatformCall(
      'slack',
      fetch(url, { ...init, signal: AbortSignal.timeout(ATTEMPT_TIMEOUT_MS) }),
    );
    if (response.status === 429) {
      const seconds = Number(response.headers.get('retry-after')) || 1;
      blockedUntil.set(bucket, now() + seconds * 1000);
    }
    return response;
  };
  const getRecentCalls = (bucket: string) =>
    (callTimes.get(bucket) ?? []).filter((at) => now() - at < WINDOW_MS);
  const getPacingDelayMs = (bucket: string, method: string) => {
    const limit = PACED_METHODS.has(method) && SLACK_LIMITS.perMinute[method];
    const oldestAt = limit ? getRecentCalls(bucket).at(-limit) : undefined;
    return oldestAt === undefined ? 0 : oldestAt + WINDOW_MS - now();
  };

  return (workspaceId) => ({
    async fetch(url, init) {
      const method = getApiMethod(url);
      const bucket = `${workspaceId} ${method}`;
      if (!queue.isBusy(bucket) && getPacingDelayMs(bucket, method) === 0) {
        const response = await send(bucket, url, init);
        if (response.status !== 429) return response;
      }
      const sendWhenOpen = async (attempt: number) => {
        const waitMs = Math.max((blockedUntil.get(bucket) ?? 0) - now(), getPacingDelayMs(bucket, method));
        if (waitMs > 0) {
          recordMeasurement({ type: 'rate-limit-wait', platform: 'slack', durationMs: waitMs });
          await sleep(waitMs);
        }
        const response = await send(bucket, url, init);
        if (response.status === 429 && attempt < MAX_RATE_LIMITED_ATTEMPTS) throw new RateLimitedError();
        return response;
      };
      // The policy has no delay because every attempt, including the first, waits for the rate limit to
      // reset.
      const policy = { delayMs: 0, shouldRetry: (error: unknown) => error instanceof RateLimitedError };
      return queue(bucket, '', () => retry(sendWhenOpen, policy)).finally(
        () => queue.isBusy(bucket) || blockedUntil.delete(bucket),
      );
    },
    getRemainingCalls: (method) =>
      (SLACK_LIMITS.perMinute[method] ?? Number.POSITIVE_INFINITY) -
      getRecentCalls(`${workspaceId} ${method}`).length,
  });
}

/** Extracts the method name, such as `chat.update` from `https://slack.com/api/chat.update`. */
const getApiMethod = (url: string | URL | Request) =>
  new URL(typeof url === 'object' && 'url' in url ? url.url : url).pathname.split('/').at(-1) ?? '';
