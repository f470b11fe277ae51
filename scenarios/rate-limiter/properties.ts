/** The properties look only at the gateways' responses, never at a limiter's own state. */

import { formatCountWithNoun, formatUsAsMs } from '../../src/lib/format.ts';
import type { CorrectnessProperty, PlannedFault } from '../../src/sim/scenario.ts';
import { isBucket } from './algorithms.ts';
import { type RateLimiterParams, WINDOW_US } from './params.ts';
import { matchEvent } from './protocol.ts';

/** A leaky bucket rounds each delay up to a whole microsecond. */
const ROUNDING_US = 1;

/** Tracks the allowed requests, and tells whether one more would exceed the limit. */
class AllowedRequests {
  readonly #params: RateLimiterParams;
  /** The times of the requests that still count against the client, oldest first. */
  #timesUs: number[] = [];

  constructor(params: RateLimiterParams) {
    this.#params = params;
  }

  add(nowUs: number): void {
    this.#timesUs.push(nowUs);
  }

  /** Describes the excess that a request at `nowUs` would cause, or returns undefined if it fits. */
  findExcess(nowUs: number, toleranceUs = 0): string | undefined {
    const { algorithm, limit, capacity } = this.#params;
    const countRefills = (untilUs: number) => ((untilUs - (this.#timesUs[0] ?? nowUs)) * limit) / WINDOW_US;
    let maximum = limit;
    if (isBucket(this.#params)) {
      // Once the rate has paid for every request, the bucket is full and they no longer matter.
      if (countRefills(nowUs) >= this.#timesUs.length) this.#timesUs = [];
      maximum = (algorithm === 'leaky-bucket' ? 1 : capacity) + Math.floor(countRefills(nowUs + toleranceUs));
    } else this.#timesUs = this.#timesUs.filter((atUs) => atUs > nowUs - WINDOW_US);
    const count = this.#timesUs.length + 1;
    const elapsedUs = nowUs - (this.#timesUs[0] ?? nowUs);
    return count > maximum
      ? `first violation: ${count} requests were allowed in ${formatUsAsMs(elapsedUs)}, but the maximum is ${maximum}`
      : undefined;
  }
}

const isStoreOutage = ({ fault, nodes = [] }: Omit<PlannedFault, 'at'>) =>
  ['crash', 'restart', 'pause', 'resume'].includes(fault) && nodes.every((node) => node === 'store');

export const rateLimiterProperties: Record<string, CorrectnessProperty<RateLimiterParams>> = {
  'stays within the limit': {
    kind: 'always',
    description:
      'Across all gateways, a token bucket allows at most capacity + limit × t requests in any t seconds, a leaky bucket spaces them evenly, and a window allows at most the limit in any second.',
    isGuaranteed: ({ algorithm, gateways, counters }, faults) =>
      algorithm !== 'fixed-window' &&
      algorithm !== 'sliding-counter' &&
      (gateways === 1 || counters === 'shared') &&
      faults.length === 0,
    monitor(params) {
      const allowed = new AllowedRequests(params);
      return {
        eventKinds: ['send'],
        event(event) {
          if (!matchEvent(event, 'allow')) return undefined;
          const excess = allowed.findExcess(event.at, ROUNDING_US);
          allowed.add(event.at);
          return excess;
        },
      };
    },
  },
  'no needless rejections': {
    kind: 'always',
    description: 'A request is rejected only if allowing it would exceed the limit.',
    // A leaky bucket's queued requests count against the client before any response shows them.
    isChecked: ({ algorithm }) => algorithm !== 'leaky-bucket',
    isGuaranteed: ({ algorithm }, faults) => algorithm !== 'sliding-counter' && faults.length === 0,
    monitor(params) {
      const allowed = new AllowedRequests(params);
      return {
        eventKinds: ['send'],
        event(event) {
          const response = matchEvent(event, 'allow', 'reject');
          if (!response) return undefined;
          const fits = allowed.findExcess(event.at) === undefined;
          if (response.eventType === 'allow') allowed.add(event.at);
          else if (fits)
            return `${response.node} rejected request ${response.id} at ${formatUsAsMs(event.at)}, although it was within the limit`;
          return undefined;
        },
      };
    },
  },
  'every request gets a response': {
    kind: 'eventually',
    description: 'Every request is allowed or rejected, even while the store is down.',
    isGuaranteed: (_params, faults) => faults.every(isStoreOutage),
    monitor() {
      const waitingIds = new Set<number>();
      return {
        eventKinds: ['send'],
        event(event) {
          const data = matchEvent(event, 'request', 'allow', 'reject');
          if (data?.eventType === 'request') waitingIds.add(data.id);
          else if (data) waitingIds.delete(data.id);
          return undefined;
        },
        end: () =>
          waitingIds.size > 0
            ? `${formatCountWithNoun(waitingIds.size, 'request')} got no response`
            : undefined,
      };
    },
  },
};
