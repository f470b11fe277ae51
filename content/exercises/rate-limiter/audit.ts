import type { TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, getOrThrow } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { LATE_DEADLINE_TOLERANCE_US } from '../../../src/grader/patterns/request-tracker.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';

const CAPACITY = 5;
const US_PER_TOKEN = 100 * US_PER_MS;
const RECOVERY_US = 500 * US_PER_MS;
export const RESPONSE_DEADLINE_MS = 100;
export const MAX_GATEWAYS = 3;

export const RATE_LIMITER_EXERCISE_RULES = {
  bucket: {
    'every request gets a response': 'Every request is allowed or rejected within 100 ms.',
    'the limit is enforced': 'In any t seconds, a customer spends at most 5 + 10 × t tokens.',
    'no needless rejections': 'A request is rejected only if the customer’s bucket has too few tokens.',
  },
  'retry-after': {
    'Retry-After is accurate': 'A rejection says how long it will take until the bucket has enough tokens.',
  },
  shared: {},
  outage: {
    'the fallback is limited': 'Even during a partition, a customer gets at most three times the limit.',
  },
} as const;

interface TrackedRequest {
  readonly id: number;
  readonly key: string;
  readonly cost: number;
  readonly sentAtUs: number;
  /** This is infinite until the response arrives. */
  answeredAtUs: number;
  isAllowed?: boolean;
}

const sumCosts = (requests: readonly TrackedRequest[]) => requests.reduce((sum, { cost }) => sum + cost, 0);

/**
 * Finds the period ending at `nowUs` in which the allowed requests overdraw the buckets the most.
 * @param allowed The requests in the order in which they were sent. All were answered by `nowUs`.
 * @returns The period's length and tokens, and how much longer it would have had to be to earn them.
 */
function findWorstPeriod(allowed: readonly TrackedRequest[], nowUs: number, buckets = 1) {
  let worst = { tokens: 0, lengthUs: 0, shortfallUs: -Infinity };
  let tokens = 0;
  for (const { cost, sentAtUs } of allowed.toReversed()) {
    tokens += cost;
    const lengthUs = nowUs - sentAtUs;
    const shortfallUs = (tokens / buckets - CAPACITY) * US_PER_TOKEN - lengthUs;
    if (shortfallUs > worst.shortfallUs) worst = { tokens, lengthUs, shortfallUs };
  }
  return worst;
}

/**
 * Returns the longest that `request` could have to wait if all of `others` took their tokens before it, each
 * as late as possible. It is negative if the bucket certainly had tokens to spare.
 */
function computeLongestWaitUs(request: TrackedRequest, others: readonly TrackedRequest[]): number {
  const waitsUs = others.map(({ answeredAtUs: fromUs }) => {
    const tokens = request.cost + sumCosts(others.filter(({ answeredAtUs }) => answeredAtUs >= fromUs));
    return (tokens - CAPACITY) * US_PER_TOKEN - Math.max(0, request.sentAtUs - fromUs);
  });
  return Math.max((request.cost - CAPACITY) * US_PER_TOKEN, ...waitsUs);
}

/**
 * A decision can be made at any moment between a request and its response. Each check assumes the moments
 * that are most favorable to the submission, so it holds for any design.
 */
export class RateLimiterRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof RATE_LIMITER_EXERCISE_RULES>>;
  readonly #requests = new Map<number, TrackedRequest>();
  /** The shared limit applies to the requests sent from this time on. It is infinite during a partition. */
  #sharedFromUs = 0;

  constructor(report: ViolationReporter<ExerciseRuleName<typeof RATE_LIMITER_EXERCISE_RULES>>) {
    this.#report = report;
  }

  onEvent(event: TraceEvent): void {
    if (event.kind === 'fault' && event.fault !== 'message-policy')
      this.#sharedFromUs = event.fault === 'heal' ? event.at + RECOVERY_US : Infinity;
    else if (event.kind === 'return') this.#checkResponse(event);
    else if (event.kind === 'invoke') {
      const { op: id, key, value, at } = event;
      this.#requests.set(id, { id, key, cost: Number(value), sentAtUs: at, answeredAtUs: Infinity });
    }
  }

  #checkResponse({ op, at, outcome, value }: TraceEventOfKind<'return'>): void {
    const request = getOrThrow(this.#requests, op);
    request.answeredAtUs = at;
    request.isAllowed = value === 'allowed';
    const history = [...this.#requests.values()].filter(({ key }) => key === request.key);
    if (request.isAllowed) this.#checkLimit(request, history);
    else if (typeof value === 'number') this.#checkRejection(request, value * US_PER_MS, history);
    else
      this.#report(
        'every request gets a response',
        outcome === 'unknown'
          ? `A request got no response in time: request ${op} was still waiting after ${RESPONSE_DEADLINE_MS} ms`
          : `A response is invalid: request ${op} returned ${formatSubmissionValue(value)} instead of "allowed" or a number`,
        op,
      );
  }

  #checkLimit({ id, key, answeredAtUs }: TrackedRequest, history: readonly TrackedRequest[]): void {
    const allowed = history.filter(({ isAllowed }) => isAllowed);
    const sinceRecovery = allowed.filter(({ sentAtUs }) => sentAtUs >= this.#sharedFromUs);
    for (const [rule, headline, requests, buckets] of [
      ['the limit is enforced', 'The limit was exceeded', sinceRecovery, 1],
      ['the fallback is limited', 'More than three times the limit was allowed', allowed, MAX_GATEWAYS],
    ] as const) {
      const { tokens, lengthUs, shortfallUs } = findWorstPeriod(requests, answeredAtUs, buckets);
      const maximum = Math.floor(buckets * (CAPACITY + lengthUs / US_PER_TOKEN));
      if (shortfallUs > LATE_DEADLINE_TOLERANCE_US)
        this.#report(
          rule,
          `${headline}: with request ${id}, ${key} spent ${tokens} tokens in ${formatUsAsMs(lengthUs)}, but the maximum is ${maximum}`,
          id,
        );
    }
  }

  #checkRejection(request: TrackedRequest, waitUs: number, history: readonly TrackedRequest[]): void {
    const { id, key, cost, sentAtUs, answeredAtUs } = request;
    // A partition can lose the response after one bucket was charged, and another may then reject the request.
    // From then on, even a rejected request may have taken tokens.
    const hasHadPartition = this.#sharedFromUs > 0;
    const possiblyCharged = history.filter(
      (other) => other !== request && (hasHadPartition || other.isAllowed !== false),
    );
    const longestUs = computeLongestWaitUs(request, possiblyCharged);
    if (longestUs < -LATE_DEADLINE_TOLERANCE_US)
      this.#report(
        'no needless rejections',
        `A request within the limit was rejected: request ${id} cost ${formatCountWithNoun(cost, 'token')}, and the bucket for ${key} had at least ${(cost - longestUs / US_PER_TOKEN).toFixed(1)}`,
        id,
      );
    if (hasHadPartition) return;
    const certainlyCharged = history.filter((other) => other.isAllowed && other.answeredAtUs <= sentAtUs);
    const shortestUs = Math.max(
      0,
      findWorstPeriod(certainlyCharged, answeredAtUs).shortfallUs + cost * US_PER_TOKEN,
    );
    const isTooShort = waitUs < shortestUs - LATE_DEADLINE_TOLERANCE_US;
    if (isTooShort || waitUs > longestUs + LATE_DEADLINE_TOLERANCE_US)
      this.#report(
        'Retry-After is accurate',
        `The wait is too ${isTooShort ? 'short' : 'long'}: request ${id} was told to wait ${formatUsAsMs(waitUs)}, but ${key} needed ${isTooShort ? `at least ${formatUsAsMs(shortestUs)}` : `at most ${formatUsAsMs(Math.max(0, longestUs))}`}`,
        id,
      );
  }
}
