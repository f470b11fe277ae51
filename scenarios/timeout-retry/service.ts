import {
  addTraceNote,
  computeBackoffMs,
  createRandomStream,
  flushPercentileSamples,
  getBackoffRangeMs,
  type HandlerResult,
  LatencyHistogram,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  scheduleUncancelableTimer,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { formatUsAsMs, getElementOrThrow } from '@quorum/util';
import {
  getAttemptNumberAtRetryingLayer,
  getMaxAttemptsPerRequest,
  type TimeoutRetryParams,
} from './params.ts';

/**
 * Models requests to a service with a queue. A single node simulates both the callers and the service so that
 * runs can be large.
 *
 * A request makes one or more attempts. The service keeps working on an attempt that has timed out unless the
 * deadline was propagated with it, and this wasted work is what sustains a retry storm. See Bronson et al.,
 * "Metastable Failures in Distributed Systems" (HotOS 2021), and Brooker, "Timeouts, retries, and backoff
 * with jitter" (Amazon Builders' Library).
 */
interface RetriableRequest {
  readonly arrivedAtUs: number;
  attempt: number;
  lastBackoffMs: number;
  /** True once the request has succeeded or failed for good. */
  isFinished: boolean;
}

interface RequestAttempt {
  readonly request: RetriableRequest;
  /** The 1-based position of this attempt within its request. */
  readonly attemptNumber: number;
  /** The time in µs at which the caller times out. */
  readonly deadlineUs: number;
}

/** The rules that correct callers and a correct service follow. Each mutant turns one of them off. */
export interface RetryRules {
  readonly respectsBudget: boolean;
  readonly dropsExpiredRequests: boolean;
  readonly boundsAttempts: boolean;
  readonly capsBackoff: boolean;
  /** A response that arrives after its request has finished is discarded. */
  readonly ignoresLateResponses: boolean;
}
export const CORRECT_RETRY_RULES: RetryRules = {
  respectsBudget: true,
  dropsExpiredRequests: true,
  boundsAttempts: true,
  capsBackoff: true,
  ignoresLateResponses: true,
};

/**
 * The queue and the counters of the service. Mutation is safe because load models are never model-checked.
 */
class RetryLoadModel {
  arrivals = 0;
  attempts = 0;
  ok = 0;
  failed = 0;
  activeAttempts = 0;
  queue: RequestAttempt[] = [];
  queueHead = 0;
  /** The number of attempts that the service completed after their caller had stopped waiting. */
  wasted = 0;
  retryTokens = 0;
  readonly latency = new LatencyHistogram();
  /** How long callers in the current time slice waited until they got a response or gave up. */
  readonly sliceLatency = new LatencyHistogram();
  lastFinishedAt = 0;
  /** The time in µs since which requests have been succeeding again after the slowdown. */
  recoveredAt: number | undefined;
  unhealthySince: number | undefined;
  readonly violations = new Map<string, string>();
  countsAtLastSample = { arrivals: 0, attempts: 0, ok: 0 };
  /** The arrivals and successes in each time slice of roughly the last second. */
  readonly recentSlices: { arrivals: number; ok: number }[] = [];
  readonly drawGapUs: () => number | undefined;
  readonly drawServiceMs: () => number;

  constructor(drawGapUs: () => number | undefined, drawServiceMs: () => number) {
    this.drawGapUs = drawGapUs;
    this.drawServiceMs = drawServiceMs;
  }
  get queued(): number {
    return this.queue.length - this.queueHead;
  }
  recordViolation(property: string, description: string): void {
    if (!this.violations.has(property)) this.violations.set(property, description);
  }
}

type RetryLoadTimer = 'arrive' | 'done' | 'timeout' | 'retry' | 'timeSlice';
type Effects = ProtocolEffect<never, RetryLoadTimer>[];
interface RetryLoadState {
  readonly model: RetryLoadModel;
  readonly statusLabel: string;
}

const SAMPLES_PER_RUN = 120;
const RECENT_SLICE_COUNT = 6;
/** A drop in the success rate that is shorter than this does not count as a relapse. */
const TRANSIENT_DIP_US = 2_000_000;
export const MAX_RETRY_TOKENS = 20;

export function createRetryLoadProtocol(
  rules: RetryRules,
): Protocol<RetryLoadState, never, RetryLoadTimer, TimeoutRetryParams> {
  const startAttempt = (
    model: RetryLoadModel,
    attempt: RequestAttempt,
    now: number,
    params: TimeoutRetryParams,
  ): Effects => {
    model.activeAttempts++;
    if (params.deadline && now >= attempt.deadlineUs)
      model.recordViolation(
        'expired requests are dropped',
        `at ${formatUsAsMs(now)}, the service started a request whose caller had timed out ${formatUsAsMs(now - attempt.deadlineUs)} earlier`,
      );
    const serviceUs = Math.max(
      1,
      Math.round(model.drawServiceMs() * (isSlow(params, now) ? params.slowdown : 1) * 1000),
    );
    return [scheduleUncancelableTimer('done', serviceUs, attempt)];
  };
  /** Starts the next queued attempt that is still worth running. */
  const startNextQueued = (model: RetryLoadModel, now: number, params: TimeoutRetryParams): Effects => {
    while (model.queueHead < model.queue.length) {
      const attempt = getElementOrThrow(model.queue, model.queueHead++);
      if (model.queueHead > 1024 && model.queueHead * 2 > model.queue.length) {
        model.queue = model.queue.slice(model.queueHead);
        model.queueHead = 0;
      }
      // The service knows its mean service time, so it drops attempts that would probably miss their
      // deadline.
      if (
        params.deadline &&
        rules.dropsExpiredRequests &&
        now + params.service.mean * 1000 >= attempt.deadlineUs
      )
        continue;
      return startAttempt(model, attempt, now, params);
    }
    return [];
  };
  const submitAttempt = (
    model: RetryLoadModel,
    request: RetriableRequest,
    now: number,
    params: TimeoutRetryParams,
  ): Effects => {
    model.attempts++;
    if (params.attempts > 0 && request.attempt > getMaxAttemptsPerRequest(params))
      model.recordViolation(
        'bounded retries',
        `a request made attempt ${request.attempt}, but the limit is ${getMaxAttemptsPerRequest(params)}`,
      );
    const deadlineUs = params.timeout > 0 ? now + params.timeout * 1000 : Number.POSITIVE_INFINITY;
    const attempt: RequestAttempt = { request, attemptNumber: request.attempt, deadlineUs };
    const effects: Effects =
      params.timeout > 0 ? [scheduleUncancelableTimer('timeout', params.timeout * 1000, attempt)] : [];
    if (model.activeAttempts < params.servers) effects.push(...startAttempt(model, attempt, now, params));
    else model.queue.push(attempt);
    return effects;
  };
  const finishRequest = (
    model: RetryLoadModel,
    request: RetriableRequest,
    isSuccess: boolean,
    now: number,
  ): void => {
    if (request.isFinished)
      model.recordViolation(
        'one outcome per request',
        'a request that had already finished was completed a second time',
      );
    request.isFinished = true;
    model.lastFinishedAt = now;
    model.sliceLatency.add(now - request.arrivedAtUs);
    if (isSuccess) {
      model.ok++;
      model.latency.add(now - request.arrivedAtUs);
    } else model.failed++;
  };

  /** Handles an attempt that timed out or returned an error. */
  const retryOrFail = (
    state: RetryLoadState,
    request: RetriableRequest,
    ctx: NodeContext<TimeoutRetryParams>,
  ): HandlerResult<RetryLoadState, never, RetryLoadTimer> => {
    const { model } = state;
    const { params } = ctx;
    const hasAttemptsLeft =
      params.attempts === 0 || request.attempt < getMaxAttemptsPerRequest(params) || !rules.boundsAttempts;
    if (!hasAttemptsLeft || (params.budget > 0 && rules.respectsBudget && model.retryTokens < 1)) {
      finishRequest(model, request, false, ctx.uptimeUs);
      return [state];
    }
    if (params.budget > 0) {
      model.retryTokens -= 1;
      if (model.retryTokens < 0)
        model.recordViolation(
          'retry budget respected',
          `at ${formatUsAsMs(ctx.uptimeUs)}, a retry was sent with no tokens left`,
        );
    }
    const attemptNumber = getAttemptNumberAtRetryingLayer(params, request.attempt);
    const backoffMs = computeBackoffMs(
      params,
      attemptNumber,
      request.lastBackoffMs,
      () => ctx.random(),
      rules.capsBackoff,
    );
    const [minBackoffMs, maxBackoffMs] = getBackoffRangeMs(params, attemptNumber, request.lastBackoffMs);
    if (backoffMs < minBackoffMs - 1e-6 || backoffMs > maxBackoffMs + 1e-6)
      model.recordViolation(
        'correct backoff',
        `the backoff after attempt ${attemptNumber} was ${Math.round(backoffMs)} ms, outside the allowed range of ${Math.round(minBackoffMs)} to ${Math.round(maxBackoffMs)} ms`,
      );
    request.attempt++;
    request.lastBackoffMs = backoffMs;
    return [state, scheduleUncancelableTimer('retry', Math.round(backoffMs * 1000), request)];
  };

  return {
    start(ctx) {
      const { params } = ctx;
      const seed = ctx.randomInt(0, 2 ** 31 - 1);
      const serviceRng = createRandomStream(seed, 'work');
      const model = new RetryLoadModel(params.arrivals.start(createRandomStream(seed, 'arrivals')), () =>
        params.service.sample(serviceRng),
      );
      const gapUs = model.drawGapUs();
      return [
        { model, statusLabel: 'healthy' },
        setStateLabel('healthy'),
        ...(gapUs === undefined ? [] : [setTimer('arrive' as const, gapUs)]),
        setTimer('timeSlice', getSampleIntervalUs(params)),
      ];
    },
    onMessage: {},
    onTimer: {
      arrive(state, ctx) {
        const { model } = state;
        const { params } = ctx;
        model.arrivals++;
        model.retryTokens = Math.min(MAX_RETRY_TOKENS, model.retryTokens + params.budget);
        const request: RetriableRequest = {
          arrivedAtUs: ctx.uptimeUs,
          attempt: 1,
          lastBackoffMs: 0,
          isFinished: false,
        };
        const gapUs = model.drawGapUs();
        return [
          state,
          ...submitAttempt(model, request, ctx.uptimeUs, params),
          ...(gapUs === undefined ? [] : [setTimer('arrive' as const, gapUs)]),
        ];
      },
      done(state, ctx, data) {
        const { model } = state;
        const { params } = ctx;
        const attempt = data as RequestAttempt;
        model.activeAttempts--;
        const isInTime = ctx.uptimeUs < attempt.deadlineUs;
        // The caller never sees this response: it is too late, or a later attempt has already succeeded.
        if (!isInTime || attempt.request.isFinished) {
          model.wasted++;
          if (!rules.ignoresLateResponses) finishRequest(model, attempt.request, true, ctx.uptimeUs);
        } else if (params.errors > 0 && ctx.random() < params.errors) {
          const [, ...effects] = retryOrFail(state, attempt.request, ctx);
          return [state, ...effects, ...startNextQueued(model, ctx.uptimeUs, params)];
        } else finishRequest(model, attempt.request, true, ctx.uptimeUs);
        return [state, ...startNextQueued(model, ctx.uptimeUs, params)];
      },
      timeout(state, ctx, data) {
        const { request, attemptNumber } = data as RequestAttempt;
        return request.isFinished || attemptNumber !== request.attempt
          ? [state]
          : retryOrFail(state, request, ctx);
      },
      retry(state, ctx, data) {
        return [state, ...submitAttempt(state.model, data as RetriableRequest, ctx.uptimeUs, ctx.params)];
      },
      timeSlice(state, ctx) {
        const { model } = state;
        const { params } = ctx;
        const perSecond = 1e6 / getSampleIntervalUs(params);
        const arrivals = model.arrivals - model.countsAtLastSample.arrivals;
        const ok = model.ok - model.countsAtLastSample.ok;
        const attempts = model.attempts - model.countsAtLastSample.attempts;
        model.countsAtLastSample = { arrivals: model.arrivals, attempts: model.attempts, ok: model.ok };
        const isAfterSlowdown = ctx.uptimeUs > params.triggerUntil * 1000 && hasSlowdown(params);
        model.recentSlices.push({ arrivals, ok });
        if (model.recentSlices.length > RECENT_SLICE_COUNT) model.recentSlices.shift();
        const recent = model.recentSlices.reduce((sum, counts) => ({
          arrivals: sum.arrivals + counts.arrivals,
          ok: sum.ok + counts.ok,
        }));
        const isHealthy =
          model.recentSlices.length < RECENT_SLICE_COUNT || recent.ok >= 0.85 * recent.arrivals;
        if (!isAfterSlowdown || isHealthy) model.unhealthySince = undefined;
        else model.unhealthySince ??= ctx.uptimeUs;
        // A brief dip is caused by random variation in arrivals and does not mean that the retry storm is
        // back.
        if (isAfterSlowdown && isHealthy) model.recoveredAt ??= ctx.uptimeUs;
        else if (
          model.unhealthySince !== undefined &&
          ctx.uptimeUs - model.unhealthySince >= TRANSIENT_DIP_US
        )
          model.recoveredAt = undefined;
        const statusLabel = isHealthy
          ? 'healthy'
          : recent.ok < 0.3 * recent.arrivals
            ? 'overloaded'
            : 'degraded';
        return [
          { ...state, statusLabel },
          recordSample('requests', Math.round(arrivals * perSecond)),
          recordSample('attempts', Math.round(attempts * perSecond)),
          recordSample('goodput', Math.round(ok * perSecond)),
          recordSample('queue', model.queued),
          ...flushPercentileSamples(model.sliceLatency),
          setTimer('timeSlice', getSampleIntervalUs(params)),
          ...(statusLabel === state.statusLabel
            ? []
            : [setStateLabel(statusLabel), addTraceNote(STATUS_NOTES[statusLabel])]),
        ];
      },
    },
  };
}

/**
 * Shows the slowdown in its own timeline lane. The slowdown starts and ends regardless of what callers do.
 */
export const slowdownIndicatorProtocol: Protocol<
  { readonly slow: boolean },
  never,
  'slowDown' | 'recover',
  TimeoutRetryParams
> = {
  start({ params }) {
    return [
      { slow: false },
      setStateLabel('normal'),
      ...(hasSlowdown(params)
        ? [setTimer('slowDown', params.triggerFrom * 1000), setTimer('recover', params.triggerUntil * 1000)]
        : []),
    ];
  },
  onMessage: {},
  onTimer: {
    slowDown: (_state, { params }) => [
      { slow: true },
      setStateLabel('slow', `${params.slowdown}×`),
      addTraceNote(`slows down by a factor of ${params.slowdown}`),
    ],
    recover: () => [{ slow: false }, setStateLabel('normal'), addTraceNote('returns to normal speed')],
  },
};

const hasSlowdown = (params: TimeoutRetryParams): boolean =>
  params.triggerUntil > params.triggerFrom && params.triggerFrom < params.simSeconds * 1000;
const isSlow = (params: TimeoutRetryParams, now: number): boolean =>
  now >= params.triggerFrom * 1000 && now < params.triggerUntil * 1000;

const STATUS_NOTES = {
  healthy: 'completes nearly every request in time',
  degraded: 'is too slow for many requests',
  overloaded: 'is too slow for almost every request',
};

const getSampleIntervalUs = (params: TimeoutRetryParams) =>
  Math.max(1000, Math.floor((params.simSeconds * 1e6) / SAMPLES_PER_RUN));
