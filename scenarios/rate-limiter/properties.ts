/** The properties look only at the gateways' responses, never at a limiter's own state. */

import type { CorrectnessProperty, Exemption, PlannedFault, TraceEvent } from '@quorum/sim';
import { canDelayProgress, getClockRateRatio, mayAffect } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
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

const isNetworkDuplicate = (event: TraceEvent) => event.kind === 'send' && event.copyOf !== undefined;

const isStoreOutage = ({ fault, nodes = [] }: Omit<PlannedFault, 'at'>) =>
  ['crash', 'restart', 'pause', 'resume'].includes(fault) && nodes.every((node) => node === 'store');

const estimatedCount: Exemption<RateLimiterParams> = {
  applies: (params) => params.algorithm === 'sliding-counter',
  reason:
    'A sliding window counter only estimates the count, by assuming that the previous window’s requests were evenly spread.',
};

const disruptedStore: Exemption<RateLimiterParams> = {
  applies: (params, faults) =>
    params.counters === 'shared' &&
    faults.some((fault) => canDelayProgress(fault) && mayAffect(fault, /^(gw|store)/)),
  reason:
    'A shared count is exact only while the store keeps it and every gateway gets the store’s decisions on time.',
};

const clockDrift: Exemption<RateLimiterParams> = {
  applies: (_params, faults) => getClockRateRatio(faults) > 1,
  reason: 'A limiter measures time on its own clock, so drift changes the rate that it enforces.',
};

export const rateLimiterProperties: Record<string, CorrectnessProperty<RateLimiterParams>> = {
  'stays within the limit': {
    kind: 'always',
    description:
      'Across all gateways, a token bucket allows at most capacity + limit × t requests in any t seconds, a leaky bucket spaces them evenly, and a window allows at most the limit in any second.',
    exemptions: [
      {
        applies: (params) => params.algorithm === 'fixed-window',
        reason: 'A fixed window can allow the full limit on each side of a window boundary.',
      },
      estimatedCount,
      {
        applies: (params) => params.gateways > 1 && params.counters === 'local',
        reason: 'Each gateway counts only its own requests, so together they allow more than the limit.',
      },
      {
        applies: (params, faults) =>
          params.counters === 'local' &&
          faults.some((fault) => fault.fault === 'crash' && mayAffect(fault, /^gw/)),
        reason: 'A gateway keeps its count in memory, so a crash resets it.',
      },
      {
        applies: (params, faults) =>
          params.algorithm === 'leaky-bucket' &&
          faults.some((fault) => fault.fault === 'pause' && mayAffect(fault, /^gw/)),
        reason: 'A gateway that resumes releases all of its overdue requests at once.',
      },
      disruptedStore,
      clockDrift,
    ],
    monitor(params) {
      const allowed = new AllowedRequests(params);
      return {
        eventKinds: ['send'],
        event(event) {
          if (!matchEvent(event, 'allow') || isNetworkDuplicate(event)) return undefined;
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
    exemptions: [
      estimatedCount,
      disruptedStore,
      clockDrift,
      {
        applies: (params, faults) =>
          params.counters === 'shared' && faults.some(({ fault }) => fault === 'duplicate'),
        reason: 'The store counts a duplicated check twice.',
      },
    ],
    monitor(params) {
      const allowed = new AllowedRequests(params);
      return {
        eventKinds: ['send'],
        event(event) {
          const response = matchEvent(event, 'allow', 'reject');
          if (!response || isNetworkDuplicate(event)) return undefined;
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
    exemptions: [
      {
        applies: (_params, faults) =>
          faults.some((fault) => canDelayProgress(fault) && !isStoreOutage(fault)),
        reason:
          'The client never retries, so it gets no response if its gateway is down, stalled or out of reach.',
      },
    ],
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
