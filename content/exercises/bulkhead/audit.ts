import type { TraceEvent } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, getElementOrThrow } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import {
  EARLY_DEADLINE_TOLERANCE_US,
  ForwardedRequestTracker,
  LATE_DEADLINE_TOLERANCE_US,
  REQUEST_FORWARDING_RULES,
  type TrackedForwardedRequest,
} from '../../../src/grader/patterns/request-tracker.ts';

export const BULKHEAD_DEPENDENCY_NAMES = ['catalog', 'reviews'] as const;
const MAX_CONCURRENT_CALLS = 3;
const MAX_QUEUE_LENGTH = 2;
const MAX_WAIT_US = 100 * US_PER_MS;
const TIMEOUT_US = 300 * US_PER_MS;

export const BULKHEAD_EXERCISE_RULES = {
  slots: {
    ...REQUEST_FORWARDING_RULES,
    'at most 3 calls per service': 'No service has more than 3 calls in flight.',
    'free slots are used': 'A request is never queued or rejected while its service has a free slot.',
  },
  queue: {
    'bursts are queued': 'If the queue has room, a request can wait for 100 ms before it is rejected.',
    'the queue is bounded': 'At most 2 requests are queued per service, and none waits longer than 100 ms.',
    'first come, first served': 'A free slot goes to the oldest queued request.',
  },
  leaks: {},
} as const;

export class BulkheadRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof BULKHEAD_EXERCISE_RULES>>;
  readonly #requests: ForwardedRequestTracker;
  /** When each service last had a slot freed. */
  readonly #slotFreedAtUs = new Map<string, number>();
  #nowUs = 0;

  constructor(report: ViolationReporter<ExerciseRuleName<typeof BULKHEAD_EXERCISE_RULES>>) {
    this.#report = report;
    this.#requests = new ForwardedRequestTracker(report, TIMEOUT_US);
  }

  onEvent(event: TraceEvent): void {
    // Slots are counted only when time advances, because within one instant the next call may go out before
    // the previous reply.
    if (event.at > this.#nowUs)
      for (const service of BULKHEAD_DEPENDENCY_NAMES) this.#checkSlots(service, event.at);
    this.#nowUs = event.at;
    const request = this.#requests.observe(event);
    if (!request?.reply) return;
    if (request.calls.length > 0) this.#slotFreedAtUs.set(request.key, event.at);
    else this.#checkRejection(request, event.at);
  }

  #checkSlots(service: string, now: number): void {
    const open = [...this.#requests.open].filter(({ key }) => key === service);
    const running = open.filter(({ calls }) => calls.length > 0);
    const waiting = open.filter(
      ({ calls, atUs }) => calls.length === 0 && now - atUs > LATE_DEADLINE_TOLERANCE_US,
    );
    const newestRunningId = running.at(-1)?.id ?? 0;
    if (running.length > MAX_CONCURRENT_CALLS)
      this.#report(
        'at most 3 calls per service',
        `The concurrency limit was exceeded: ${service} had ${running.length} calls in flight, but the limit is ${MAX_CONCURRENT_CALLS}`,
        newestRunningId,
      );
    if (!waiting[0]) return;
    const { id, atUs } = waiting[0];
    if (
      running.length < MAX_CONCURRENT_CALLS &&
      now - (this.#slotFreedAtUs.get(service) ?? 0) > LATE_DEADLINE_TOLERANCE_US
    )
      this.#report(
        'free slots are used',
        `A request was queued despite a free slot: request ${id} was waiting for ${service}, which was using ${running.length} of its ${MAX_CONCURRENT_CALLS} slots`,
        id,
      );
    if (waiting.length > MAX_QUEUE_LENGTH)
      this.#report(
        'the queue is bounded',
        `The queue grew too long: ${waiting.length} requests were waiting for ${service}, but the limit is ${MAX_QUEUE_LENGTH}`,
        getElementOrThrow(waiting, -1).id,
      );
    if (now - atUs > MAX_WAIT_US + LATE_DEADLINE_TOLERANCE_US)
      this.#report(
        'the queue is bounded',
        `A request stayed in the queue too long: request ${id} waited ${formatUsAsMs(now - atUs)} for ${service}, but the limit is ${formatUsAsMs(MAX_WAIT_US)}`,
        id,
      );
    if (newestRunningId > id)
      this.#report(
        'first come, first served',
        `A newer request skipped the queue: request ${newestRunningId} got a slot for ${service} while request ${id} was still waiting`,
        id,
      );
  }

  #checkRejection({ id, key, atUs }: TrackedForwardedRequest, now: number): void {
    const requestsAhead = [...this.#requests.all.values()].filter(
      (other) => other.key === key && other.id < id && (other.reply?.atUs ?? now) >= atUs,
    ).length;
    if (requestsAhead < MAX_CONCURRENT_CALLS)
      this.#report(
        'free slots are used',
        `A request was rejected despite a free slot: when request ${id} arrived, ${key} was using ${requestsAhead} of its ${MAX_CONCURRENT_CALLS} slots`,
        id,
      );
    else if (
      requestsAhead < MAX_CONCURRENT_CALLS + MAX_QUEUE_LENGTH &&
      now - atUs < MAX_WAIT_US - EARLY_DEADLINE_TOLERANCE_US
    )
      this.#report(
        'bursts are queued',
        `A request was rejected even though the queue had room: request ${id} was rejected after ${formatUsAsMs(now - atUs)}, with ${requestsAhead - MAX_CONCURRENT_CALLS} ahead of it in the queue for ${key}`,
        id,
      );
  }
}
