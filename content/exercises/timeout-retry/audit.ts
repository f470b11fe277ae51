import type { TraceEvent } from '@quorum/sim';
import { getBackoffRangeMs, US_PER_MS } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, getElementOrThrow } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import {
  type DownstreamCall,
  EARLY_DEADLINE_TOLERANCE_US,
  ForwardedRequestTracker,
  LATE_DEADLINE_TOLERANCE_US,
  REQUEST_FORWARDING_RULES,
  type TrackedForwardedRequest,
} from '../../../src/grader/patterns/request-tracker.ts';

const TIMEOUT_US = 100 * US_PER_MS;
const MAX_ATTEMPTS = 4;
const BUCKET_CAPACITY = 200;
const TOKENS_PER_RETRY = 5;
/** Waits are reported as not random only if jitter would produce them with a probability below this. */
const SIGNIFICANCE_LEVEL = 1e-9;

/** Returns the longest allowed wait after the given number of failed attempts. */
const getMaxBackoffUs = (failedAttempts: number) =>
  getBackoffRangeMs({ backoff: 'full-jitter', base: 50, cap: 300 }, failedAttempts, 0)[1] * US_PER_MS;

export const RETRY_EXERCISE_RULES = {
  retry: {
    ...REQUEST_FORWARDING_RULES,
    'only failures are retried':
      'A request is retried only after an error or a timeout, with at most 4 attempts in total.',
    'transient failures are retried':
      'The first attempt is immediate, and a failure is retried as long as attempts and tokens remain.',
  },
  jitter: {
    'backoff has jitter': 'Requests that fail together wait for different amounts of time before retrying.',
    'backoff is exponential and capped':
      'The maximum delay grows from 100 ms to 200 ms and is capped at 300 ms.',
  },
  budget: {
    'retries stay within the budget':
      'After the first 40 retries, each additional retry requires 5 successful calls.',
  },
} as const;

/**
 * Bounds the tokens in a correct solution's bucket. The exact number is unknown, because a retry is observed up
 * to 300 ms after it was paid for, and a success in between adds a token only if the bucket was not full.
 */
class TokenBounds {
  /** This assumes that each retry was paid for when it was sent. */
  min = BUCKET_CAPACITY;
  /** This assumes that each retry was paid for as soon as the previous attempt failed. */
  max = BUCKET_CAPACITY;
  /** When successes added nothing to `max` because it was at capacity, oldest first. */
  readonly #overflowsAtUs: number[] = [];
  readonly #successesAtUs: number[] = [];

  /** Returns `min` without the tokens earned since the given time, which a late response may not reflect. */
  getMinBefore(timeUs: number): number {
    return this.min - this.#successesAtUs.filter((atUs) => atUs >= timeUs).length;
  }

  recordSuccess(atUs: number): void {
    this.#successesAtUs.push(atUs);
    this.min = Math.min(BUCKET_CAPACITY, this.min + 1);
    if (this.max < BUCKET_CAPACITY) this.max++;
    else this.#overflowsAtUs.push(atUs);
  }

  recordRetry(failedAtUs: number): void {
    const index = this.#overflowsAtUs.findIndex((atUs) => atUs >= failedAtUs - EARLY_DEADLINE_TOLERANCE_US);
    const refilled = index < 0 ? 0 : this.#overflowsAtUs.splice(index, TOKENS_PER_RETRY).length;
    this.min -= TOKENS_PER_RETRY;
    this.max -= TOKENS_PER_RETRY - refilled;
  }
}

/** Returns whether the request's latest attempt has returned an error or may have timed out. */
function hasFailed({ calls }: TrackedForwardedRequest, nowUs: number): boolean {
  const call = calls.at(-1);
  if (call?.result) return call.result.status === 'error';
  return call !== undefined && nowUs >= call.atUs + TIMEOUT_US - EARLY_DEADLINE_TOLERANCE_US;
}

export class RetryRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof RETRY_EXERCISE_RULES>>;
  readonly #requests: ForwardedRequestTracker;
  readonly #tokens = new TokenBounds();
  #retries = 0;
  /** The observed waits, indexed by the number of attempts that had failed. */
  readonly #waitsUs: number[][] = Array.from({ length: MAX_ATTEMPTS }, () => []);

  constructor(report: ViolationReporter<ExerciseRuleName<typeof RETRY_EXERCISE_RULES>>) {
    this.#report = report;
    this.#requests = new ForwardedRequestTracker(report, TIMEOUT_US, true);
  }

  onEvent(event: TraceEvent): void {
    const request = this.#requests.observe(event);
    if (!request) return;
    const { id, atUs, calls, reply } = request;
    if (reply) this.#checkReply(request, event.at);
    else if (calls.length > 1) this.#checkRetry(request, getElementOrThrow(calls, -2), event.at);
    else if (event.at - atUs > LATE_DEADLINE_TOLERANCE_US)
      this.#report(
        'transient failures are retried',
        `A first attempt was delayed: request ${id} waited ${formatUsAsMs(event.at - atUs)} before it was sent`,
        id,
      );
  }

  /** Short waits end first, so only a finished run shows whether the waits cover their whole range. */
  onEnd(): void {
    const shares = this.#waitsUs.flatMap((waits, failedAttempts) =>
      waits.map((waitUs) => (waitUs + EARLY_DEADLINE_TOLERANCE_US) / getMaxBackoffUs(failedAttempts)),
    );
    const largestShare = Math.max(0, ...shares);
    if (largestShare > 0 && largestShare ** shares.length < SIGNIFICANCE_LEVEL)
      this.#report(
        'backoff is exponential and capped',
        `The delays are too short: none of ${shares.length} retries waited more than ${Math.ceil(largestShare * 100)}% of its maximum delay`,
      );
  }

  #checkReply({ id, calls, reply }: TrackedForwardedRequest, nowUs: number): void {
    if (reply?.value === 'ok') this.#tokens.recordSuccess(nowUs);
    if (reply?.value === 'ok' || reply?.value === 'invalid' || calls.length >= MAX_ATTEMPTS) return;
    // Every other request whose attempt has failed may have paid for a retry that it has not sent yet.
    const failedCount = [...this.#requests.open].filter((other) => hasFailed(other, nowUs)).length;
    const spareTokens =
      this.#tokens.getMinBefore(nowUs - LATE_DEADLINE_TOLERANCE_US) - TOKENS_PER_RETRY * failedCount;
    if (calls.length === 0 || spareTokens >= TOKENS_PER_RETRY)
      this.#report(
        'transient failures are retried',
        `A request was not retried: request ${id} failed after ${formatCountWithNoun(calls.length, 'attempt')}, even though another attempt was allowed`,
        id,
      );
  }

  #checkRetry({ id, calls }: TrackedForwardedRequest, { atUs, result }: DownstreamCall, now: number): void {
    const failedAtUs = result?.atUs ?? atUs + TIMEOUT_US;
    const waitUs = now - failedAtUs;
    if (calls.length > MAX_ATTEMPTS)
      this.#report(
        'only failures are retried',
        `A request was retried too many times: request ${id} made ${calls.length} attempts, but the limit is ${MAX_ATTEMPTS}`,
        id,
      );
    else if (result && result.status !== 'error')
      this.#report(
        'only failures are retried',
        `A request was retried unnecessarily: request ${id} was resent after it returned "${result.status}"`,
        id,
      );
    else if (waitUs < -EARLY_DEADLINE_TOLERANCE_US)
      this.#report(
        'only failures are retried',
        `Two attempts overlapped: request ${id} was resent after ${formatUsAsMs(now - atUs)}, while the previous attempt was still in flight`,
        id,
      );
    else this.#checkBackoff(id, calls.length - 1, waitUs);
    this.#retries++;
    this.#tokens.recordRetry(failedAtUs);
    if (this.#tokens.max >= 0) return;
    // A success may have added its token even though its response has not been sent yet.
    const unreported = [...this.#requests.open].filter(
      (other) => other.calls.at(-1)?.result?.status === 'ok',
    );
    const missingTokens = -this.#tokens.max - unreported.length;
    if (missingTokens > 0)
      this.#report(
        'retries stay within the budget',
        `Retries exceeded the budget: there were ${this.#retries} retries, which is ${Math.ceil(missingTokens / TOKENS_PER_RETRY)} more than the token bucket allows`,
        id,
      );
  }

  #checkBackoff(id: number, failedAttempts: number, waitUs: number): void {
    const maxWaitUs = getMaxBackoffUs(failedAttempts);
    // Both the timeout and the wait that follows it may fire late.
    if (waitUs > maxWaitUs + 2 * LATE_DEADLINE_TOLERANCE_US)
      this.#report(
        'backoff is exponential and capped',
        `A retry waited too long: request ${id} waited ${formatUsAsMs(waitUs)} before attempt ${failedAttempts + 1}, but the maximum is ${formatUsAsMs(maxWaitUs)}`,
        id,
      );
    const comparableWaits = getElementOrThrow(this.#waitsUs, failedAttempts);
    const n = comparableWaits.push(waitUs);
    const [low, high] = [Math.min(...comparableWaits), Math.max(...comparableWaits)];
    // The probability that n uniform samples lie within a fraction s of their range is less than n·s^(n-1).
    // Equal jitter has half the range, and a solution that polls its deadlines can round waits together.
    const spreadUs = Math.max(2 * (high - low), high - low + LATE_DEADLINE_TOLERANCE_US);
    if (n * (spreadUs / maxWaitUs) ** (n - 1) < SIGNIFICANCE_LEVEL)
      this.#report(
        'backoff has jitter',
        `Retries have no jitter: ${n} requests all waited about ${formatUsAsMs(high)} before attempt ${failedAttempts + 1}`,
        id,
      );
    const probability = this.#waitsUs.reduce(
      (p, waits, k) => p * (getMaxBackoffUs(1) / getMaxBackoffUs(k)) ** waits.length,
      1,
    );
    if (probability < SIGNIFICANCE_LEVEL && this.#waitsUs.flat().every((us) => us <= getMaxBackoffUs(1)))
      this.#report(
        'backoff is exponential and capped',
        `Retries do not back off: no delay was longer than ${formatUsAsMs(getMaxBackoffUs(1))}, even before a third or fourth attempt`,
        id,
      );
  }
}
