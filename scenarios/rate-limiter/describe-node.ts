/** What the live simulator shows about each node. */

import { describeNodesByRole, type NodeDescription } from '../../src/sim/node-description.ts';
import { type LimiterSettings, type LimiterState, MICROTOKENS_PER_TOKEN } from './algorithms.ts';
import type { RateLimiterParams } from './params.ts';
import type { RateLimiterStates } from './protocol.ts';

/** A limiter is updated only when a request arrives, so its state is as of the latest one. */
function describeLimiter(
  limiter: LimiterState,
  { algorithm, capacity }: LimiterSettings,
): NodeDescription['fields'] {
  const spentTokens = limiter.spentMicrotokens / MICROTOKENS_PER_TOKEN;
  switch (algorithm) {
    case 'token-bucket':
      return { 'Tokens after the last request': capacity - spentTokens };
    case 'leaky-bucket':
      return { 'Bucket level after the last request': spentTokens };
    case 'fixed-window':
      return { 'Window count': limiter.windowCount };
    case 'sliding-counter':
      return { 'Window count': limiter.windowCount, 'Previous window count': limiter.previousWindowCount };
    case 'sliding-log':
      return { 'Timestamps in the log': limiter.logUs.length };
  }
}

export const describeNode = describeNodesByRole<RateLimiterStates, RateLimiterParams>({
  gateway: ({ limiter, pendingIds, isFallingBack }, params) => ({
    fields:
      params.counters === 'shared'
        ? { 'Waiting for the store': pendingIds.length, 'Falling back': isFallingBack }
        : describeLimiter(limiter, params),
  }),
  store: (limiter, params) => ({ fields: describeLimiter(limiter, params) }),
});
