import type { TraceEvent } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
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

const TIMEOUT_US = 200 * US_PER_MS;
const OPEN_DURATION_US = 1000 * US_PER_MS;
const WINDOW_SIZE = 10;
const FAILURE_THRESHOLD = 5;

export const CIRCUIT_BREAKER_EXERCISE_RULES = {
  timeout: {
    ...REQUEST_FORWARDING_RULES,
    'closed breaker allows calls':
      'Every request is forwarded immediately until 5 of the last 10 calls have failed.',
  },
  open: {
    'open breaker fails fast':
      'Once 5 of the last 10 calls have failed, requests are rejected immediately for 1,000 ms.',
  },
  'half-open': {
    'one probe when half-open': 'After 1,000 ms, the breaker lets exactly one call through.',
    'the probe closes or reopens the breaker':
      'A failed probe reopens the breaker. A successful probe closes it and clears the window.',
  },
} as const;
type Rule = ExerciseRuleName<typeof CIRCUIT_BREAKER_EXERCISE_RULES>;

/**
 * Tracks the state that a correct circuit breaker would be in after the replies so far, and compares the
 * submission's next move with it.
 */
export class CircuitBreakerRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<Rule>;
  readonly #requests: ForwardedRequestTracker;
  #window: boolean[] = [];
  #opened: { readonly at: number; readonly isAfterProbe: boolean } | undefined;
  #probe: TrackedForwardedRequest | undefined;
  #hasRecovered = false;
  /** Once the submission has diverged from the model, further differences carry no information. */
  #hasDiverged = false;

  constructor(report: ViolationReporter<Rule>) {
    this.#report = report;
    this.#requests = new ForwardedRequestTracker(report, TIMEOUT_US);
  }

  onEvent(event: TraceEvent): void {
    const request = this.#requests.observe(event);
    if (!request || this.#hasDiverged) return;
    const { reply, calls, id } = request;
    if (reply && calls.length > 0) {
      this.#recordOutcome(request, reply.value === 'error' || reply.value === 'timeout', event.at);
      return;
    }
    const violation =
      this.#checkDelay(request, event.at) ??
      (reply ? this.#checkRejection(id, event.at) : this.#checkCall(request, event.at));
    if (!violation) return;
    this.#hasDiverged = true;
    this.#report(...violation, id);
  }

  get #failureCount(): number {
    return this.#window.filter(Boolean).length;
  }

  #recordOutcome(request: TrackedForwardedRequest, hasFailed: boolean, at: number): void {
    if (request === this.#probe) {
      this.#probe = undefined;
      this.#window = [];
      this.#hasRecovered = !hasFailed;
      this.#opened = hasFailed ? { at, isAfterProbe: true } : undefined;
    } else if (!this.#opened) {
      this.#window = [...this.#window, hasFailed].slice(-WINDOW_SIZE);
      if (this.#window.length === WINDOW_SIZE && this.#failureCount >= FAILURE_THRESHOLD)
        this.#opened = { at, isAfterProbe: false };
    }
  }

  #checkDelay({ id, atUs: requestedAt }: TrackedForwardedRequest, at: number): [Rule, string] | undefined {
    if (at - requestedAt <= LATE_DEADLINE_TOLERANCE_US) return undefined;
    return [
      this.#opened ? 'open breaker fails fast' : 'closed breaker allows calls',
      `A request was delayed: request ${id} was not forwarded or rejected for ${formatUsAsMs(at - requestedAt)}`,
    ];
  }

  #checkCall(request: TrackedForwardedRequest, at: number): [Rule, string] | undefined {
    if (!this.#opened) return undefined;
    const description = `request ${request.id} was forwarded`;
    if (this.#probe)
      return [
        'one probe when half-open',
        `A second call was allowed while half-open: ${description} while the probe, request ${this.#probe.id}, was still in flight`,
      ];
    const openForUs = at - this.#opened.at;
    if (openForUs < OPEN_DURATION_US - EARLY_DEADLINE_TOLERANCE_US)
      return this.#opened.isAfterProbe
        ? [
            'the probe closes or reopens the breaker',
            `The breaker did not stay open after a failed probe: ${description} ${formatUsAsMs(openForUs)} later, but the required wait is ${formatUsAsMs(OPEN_DURATION_US)}`,
          ]
        : [
            'open breaker fails fast',
            `The breaker kept calling an unhealthy service: ${description} ${formatUsAsMs(openForUs)} after ${this.#failureCount} of the last ${WINDOW_SIZE} calls had failed or timed out`,
          ];
    this.#probe = request;
    return undefined;
  }

  #checkRejection(id: number, at: number): [Rule, string] | undefined {
    if (this.#opened)
      return this.#probe || at - this.#opened.at <= OPEN_DURATION_US + LATE_DEADLINE_TOLERANCE_US
        ? undefined
        : [
            'one probe when half-open',
            `The breaker stayed open too long: request ${id} should have been the probe, but it was rejected ${formatUsAsMs(at - this.#opened.at)} after the breaker opened`,
          ];
    const description = `request ${id} was rejected after ${formatCountWithNoun(this.#failureCount, 'failure')} in a window of ${formatCountWithNoun(this.#window.length, 'call')}, but the threshold is ${FAILURE_THRESHOLD} of ${WINDOW_SIZE}`;
    return this.#hasRecovered && this.#window.length < WINDOW_SIZE
      ? [
          'the probe closes or reopens the breaker',
          `The breaker did not reset after a successful probe: ${description}`,
        ]
      : ['closed breaker allows calls', `The breaker opened too early: ${description}`];
  }
}
