import {
  addTraceNote,
  createRandomStream,
  getFirstNodeIdWithRole,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import type { CircuitBreakerParams } from './params.ts';

/**
 * A circuit breaker (Nygard, Release It!, 2nd ed., 2018, ch. 5) that follows the rules of resilience4j's
 * count-based sliding window.
 *
 * Messages:
 * - Call (caller → dependency) is sent only while the breaker is closed, or as a probe while it is half-open.
 * - Answer (dependency → caller) reports a success, a failure or a client error.
 *
 * Transitions:
 * - Closed → open: the window has the minimum number of calls, and the failure rate or the slow-call rate
 *   reaches its threshold.
 * - Open → half-open: a call arrives after `openFor` has elapsed. Until then, calls are rejected immediately.
 * - Half-open → closed or open: the probes are evaluated together, against the same thresholds.
 *
 * A timeout counts as a failure. Rejected calls and client errors do not.
 *
 * An optional bulkhead sits between the breaker and the dependency. Its rejections say nothing about the
 * dependency's health, so the breaker ignores them unless `bulkheadRejections` is `counted`.
 */
type CircuitBreakerState =
  | { readonly status: 'closed'; readonly window: readonly BreakerCallOutcome[] }
  | { readonly status: 'open'; readonly openUntilUs: number }
  | {
      readonly status: 'half-open';
      readonly permittedCalls: number;
      readonly results: readonly BreakerCallOutcome[];
    };

export interface BreakerCallOutcome {
  readonly failed: boolean;
  readonly slow: boolean;
  readonly isBulkheadRejection?: boolean;
}

export type CircuitBreakerMessage =
  | { readonly type: 'Call'; readonly id: number }
  | { readonly type: 'Answer'; readonly id: number; readonly result: 'done' | 'failed' | 'wrong' };

export interface BreakerCallerState {
  readonly breaker: CircuitBreakerState;
  /**
   * Counts the breaker's state transitions, so that results of calls made in an earlier state can be ignored.
   */
  readonly generation: number;
  readonly inFlight: Readonly<Record<number, { readonly sentAtUs: number; readonly generation: number }>>;
  readonly callCount: number;
  /** The number of outcomes recorded so far. When it grows, monitors read `lastOutcome`. */
  readonly outcomeCount: number;
  readonly lastOutcome: BreakerCallOutcome | null;
  readonly counts: BreakerCallCounts;
  /** The counts when the charts were last sampled, from which the rates are computed. */
  readonly countsAtLastSample: BreakerCallCounts;
  /** Draws the time until the next call in µs. The closure remembers its position in the arrival process. */
  readonly drawArrivalGapUs: () => number | undefined;
}

interface BreakerCallCounts {
  readonly ok: number;
  readonly failed: number;
  readonly rejected: number;
  readonly clientErrors: number;
  /** Calls that timed out. They are also included in `failed`. */
  readonly timedOut: number;
}

/** The rules that a correct circuit breaker follows. Each mutant changes one of them. */
export interface CircuitBreakerRules {
  readonly entersHalfOpen: boolean;
  readonly waitsForMinimumCalls: boolean;
  readonly limitsProbes: boolean;
  readonly countsTimeouts: boolean;
  readonly rejectsWhileOpen: boolean;
  readonly countsRejections: boolean;
  readonly releasesIgnoredProbes: boolean;
}
export const CORRECT_BREAKER_RULES: CircuitBreakerRules = {
  entersHalfOpen: true,
  waitsForMinimumCalls: true,
  limitsProbes: true,
  countsTimeouts: true,
  rejectsWhileOpen: true,
  countsRejections: false,
  releasesIgnoredProbes: true,
};

const SAMPLE_INTERVAL_US = 150_000;
type BreakerCallerTimer = 'arrive' | 'timeout' | 'timeSlice';
type Effects = ProtocolEffect<CircuitBreakerMessage, BreakerCallerTimer>[];
type Context = NodeContext<CircuitBreakerParams>;

/** Returns whether the failure rate or the slow-call rate of these calls has reached its threshold. */
export const hasReachedFailureOrSlowRate = (
  results: readonly BreakerCallOutcome[],
  params: CircuitBreakerParams,
): boolean =>
  results.length > 0 &&
  (results.filter((outcome) => outcome.failed).length >= params.failureThreshold * results.length ||
    results.filter((outcome) => outcome.slow).length >= params.slowThreshold * results.length);

/** Creates the protocol of a web service that calls its dependency through a circuit breaker. */
export function createBreakerCallerProtocol(
  rules: CircuitBreakerRules,
): Protocol<BreakerCallerState, CircuitBreakerMessage, BreakerCallerTimer, CircuitBreakerParams, 'Answer'> {
  const scheduleNextCall = (state: BreakerCallerState): Effects => {
    const gapUs = state.drawArrivalGapUs();
    return gapUs === undefined ? [] : [setTimer('arrive', gapUs)];
  };

  const finishCall = (
    state: BreakerCallerState,
    id: number,
    outcome: BreakerCallOutcome | null,
    counts: BreakerCallCounts,
    ctx: Context,
  ): [BreakerCallerState, ...Effects] => {
    const call = state.inFlight[id];
    if (!call) return [state];
    const { [id]: _, ...inFlight } = state.inFlight;
    const next: BreakerCallerState = { ...state, inFlight, counts };
    if (outcome !== null) return recordOutcome(next, outcome, call.generation, ctx);
    // An ignored probe releases its permit. Otherwise a half-open breaker would wait for its result forever.
    const { breaker } = state;
    if (
      breaker.status !== 'half-open' ||
      call.generation !== state.generation ||
      !rules.releasesIgnoredProbes
    )
      return [next];
    return [{ ...next, breaker: { ...breaker, permittedCalls: breaker.permittedCalls - 1 } }];
  };

  const recordOutcome = (
    state: BreakerCallerState,
    outcome: BreakerCallOutcome,
    generation: number,
    ctx: Context,
  ): [BreakerCallerState, ...Effects] => {
    const { params } = ctx;
    const recorded: BreakerCallerState = {
      ...state,
      outcomeCount: state.outcomeCount + 1,
      lastOutcome: outcome,
    };
    const { breaker } = state;
    if (params.breaker === 'off' || generation !== state.generation) return [recorded];
    if (breaker.status === 'closed') {
      const window = [...breaker.window, outcome].slice(-params.window);
      const hasMinimumCalls =
        window.length >= Math.min(params.minimumCalls, params.window) || !rules.waitsForMinimumCalls;
      if (!hasMinimumCalls || !hasReachedFailureOrSlowRate(window, params))
        return [{ ...recorded, breaker: { status: 'closed', window } }];
      return openBreaker(recorded, ctx, `opens the breaker because ${describeTripReason(window)}`);
    }
    if (breaker.status === 'half-open') {
      const results = [...breaker.results, outcome];
      if (results.length < params.halfOpenCalls) return [{ ...recorded, breaker: { ...breaker, results } }];
      if (hasReachedFailureOrSlowRate(results, params))
        return openBreaker(recorded, ctx, `reopens the breaker because ${describeTripReason(results)}`);
      return [
        { ...recorded, generation: state.generation + 1, breaker: { status: 'closed', window: [] } },
        setStateLabel('closed'),
        addTraceNote(
          `closes the breaker after ${results.length} probes show that the dependency has recovered`,
        ),
      ];
    }
    return [recorded];
  };

  const openBreaker = (
    state: BreakerCallerState,
    ctx: Context,
    reason: string,
  ): [BreakerCallerState, ...Effects] => [
    {
      ...state,
      generation: state.generation + 1,
      breaker: { status: 'open', openUntilUs: ctx.uptimeUs + ctx.params.openFor * 1000 },
    },
    setStateLabel('open'),
    addTraceNote(reason),
  ];

  /** Decides whether the breaker permits another call. This may move it from open to half-open. */
  const tryAcquirePermission = (
    state: BreakerCallerState,
    ctx: Context,
  ): [BreakerCallerState, boolean, ...Effects] => {
    const { breaker } = state;
    if (ctx.params.breaker === 'off' || breaker.status === 'closed') return [state, true];
    if (breaker.status === 'open') {
      if (!rules.rejectsWhileOpen) return [state, true];
      if (ctx.uptimeUs < breaker.openUntilUs || !rules.entersHalfOpen) return [state, false];
      const halfOpen: BreakerCallerState = {
        ...state,
        generation: state.generation + 1,
        breaker: { status: 'half-open', permittedCalls: 1, results: [] },
      };
      return [
        halfOpen,
        true,
        setStateLabel('half-open'),
        addTraceNote(`moves the breaker to half-open and allows ${ctx.params.halfOpenCalls} probes`),
      ];
    }
    if (breaker.permittedCalls >= ctx.params.halfOpenCalls && rules.limitsProbes) return [state, false];
    return [{ ...state, breaker: { ...breaker, permittedCalls: breaker.permittedCalls + 1 } }, true];
  };

  /** Ends a call that the breaker permitted but the bulkhead has no room for. The call is never sent. */
  const rejectAtBulkhead = (
    state: BreakerCallerState,
    id: number,
    ctx: Context,
  ): [BreakerCallerState, ...Effects] => {
    const outcome =
      ctx.params.bulkheadRejections === 'counted'
        ? { failed: true, slow: false, isBulkheadRejection: true }
        : null;
    return finishCall(state, id, outcome, { ...state.counts, rejected: state.counts.rejected + 1 }, ctx);
  };

  return {
    start(ctx) {
      // Arrivals use their own random stream so that every configuration sees the same calls.
      const drawArrivalGapUs = ctx.params.arrivals.start(
        createRandomStream(ctx.randomInt(0, 2 ** 31 - 1), 'arrivals'),
      );
      const zeroCounts: BreakerCallCounts = { ok: 0, failed: 0, rejected: 0, clientErrors: 0, timedOut: 0 };
      const state: BreakerCallerState = {
        breaker: { status: 'closed', window: [] },
        generation: 0,
        inFlight: {},
        callCount: 0,
        outcomeCount: 0,
        lastOutcome: null,
        counts: zeroCounts,
        countsAtLastSample: zeroCounts,
        drawArrivalGapUs,
      };
      return [
        state,
        setStateLabel(ctx.params.breaker === 'off' ? 'no breaker' : 'closed'),
        ...scheduleNextCall(state),
        setTimer('timeSlice', SAMPLE_INTERVAL_US),
      ];
    },
    onMessage: {
      Answer(state, { id, result }, _from, ctx) {
        const call = state.inFlight[id];
        if (!call) return [state];
        const slow = ctx.uptimeUs - call.sentAtUs >= ctx.params.slowCall * 1000;
        if (result === 'wrong')
          return finishCall(
            state,
            id,
            null,
            { ...state.counts, clientErrors: state.counts.clientErrors + 1 },
            ctx,
          );
        const failed = result === 'failed';
        const counts = failed
          ? { ...state.counts, failed: state.counts.failed + 1 }
          : { ...state.counts, ok: state.counts.ok + 1 };
        return finishCall(state, id, { failed, slow }, counts, ctx);
      },
    },
    onTimer: {
      arrive(state, ctx) {
        const [admitted, isPermitted, ...effects] = tryAcquirePermission(state, ctx);
        const id = state.callCount + 1;
        if (!isPermitted) {
          const counts = { ...state.counts, rejected: state.counts.rejected + 1 };
          const rejected: BreakerCallerState = { ...admitted, callCount: id, counts };
          if (!rules.countsRejections) return [rejected, ...effects, ...scheduleNextCall(state)];
          // This mutant counts a rejection as a failure, which keeps an open breaker open forever.
          const openUntilUs = ctx.uptimeUs + ctx.params.openFor * 1000;
          return [
            { ...rejected, breaker: { status: 'open', openUntilUs } },
            ...effects,
            ...scheduleNextCall(state),
          ];
        }
        const started: BreakerCallerState = {
          ...admitted,
          callCount: id,
          inFlight: {
            ...admitted.inFlight,
            [id]: { sentAtUs: ctx.uptimeUs, generation: admitted.generation },
          },
        };
        if (ctx.params.bulkhead > 0 && Object.keys(state.inFlight).length >= ctx.params.bulkhead) {
          const [rejected, ...breakerEffects] = rejectAtBulkhead(started, id, ctx);
          return [rejected, ...effects, ...breakerEffects, ...scheduleNextCall(state)];
        }
        const dependency = getFirstNodeIdWithRole(ctx, 'dependency');
        return [
          started,
          ...effects,
          send(dependency, { type: 'Call', id }),
          scheduleUncancelableTimer('timeout', ctx.params.timeout * 1000, id),
          ...scheduleNextCall(state),
        ];
      },
      timeout(state, ctx, data) {
        const counts = {
          ...state.counts,
          failed: state.counts.failed + 1,
          timedOut: state.counts.timedOut + 1,
        };
        const outcome = rules.countsTimeouts ? { failed: true, slow: true } : { failed: false, slow: false };
        return finishCall(state, data as number, outcome, counts, ctx);
      },
      timeSlice(state) {
        const getRate = (select: (counts: BreakerCallCounts) => number) =>
          ((select(state.counts) - select(state.countsAtLastSample)) * 1e6) / SAMPLE_INTERVAL_US;
        return [
          { ...state, countsAtLastSample: state.counts },
          recordSample(
            'succeeded',
            getRate((counts) => counts.ok),
          ),
          recordSample(
            'failed',
            getRate((counts) => counts.failed),
          ),
          recordSample(
            'rejected',
            getRate((counts) => counts.rejected),
          ),
          recordSample('waiting', Object.keys(state.inFlight).length),
          setTimer('timeSlice', SAMPLE_INTERVAL_US),
        ];
      },
    },
  };
}

const describeTripReason = (results: readonly BreakerCallOutcome[]): string => {
  const failed = results.filter((outcome) => outcome.failed).length;
  const slow = results.filter((outcome) => outcome.slow).length;
  if (failed > slow && results.every((outcome) => !outcome.failed || outcome.isBulkheadRejection))
    return `the bulkhead rejected ${failed} of the last ${results.length} calls`;
  return failed >= slow || failed === results.length
    ? `${failed} of the last ${results.length} calls failed`
    : `${slow} of the last ${results.length} calls were slow`;
};
