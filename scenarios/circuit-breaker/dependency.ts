import {
  addTraceNote,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import type { CircuitBreakerParams } from './params.ts';
import type { CircuitBreakerMessage } from './protocol.ts';

/**
 * The service behind the circuit breaker. It handles a limited number of calls at once and queues the rest. A
 * call that has started runs to completion even if its caller has timed out. During an outage, calls fail,
 * are slow, or both.
 */
interface FlakyDependencyState {
  readonly isDegraded: boolean;
  readonly activeCalls: number;
  readonly queue: readonly { readonly id: number; readonly callerId: string }[];
}

export const flakyDependencyProtocol: Protocol<
  FlakyDependencyState,
  CircuitBreakerMessage,
  'degrade' | 'heal' | 'done',
  CircuitBreakerParams,
  'Call'
> = {
  start: (ctx) => [
    { isDegraded: false, activeCalls: 0, queue: [] },
    setStateLabel('healthy'),
    ...(ctx.params.degradedUntil > ctx.params.degradedFrom
      ? [setTimer('degrade' as const, ctx.params.degradedFrom * 1000)]
      : []),
  ],
  onMessage: {
    Call: (state, { id }, callerId, ctx) =>
      state.activeCalls < ctx.params.servers
        ? [{ ...state, activeCalls: state.activeCalls + 1 }, startCall(state, id, callerId, ctx)]
        : [{ ...state, queue: [...state.queue, { id, callerId }] }],
  },
  onTimer: {
    degrade(state, ctx) {
      const { flapEvery, degradedUntil } = ctx.params;
      const outageEndsAt = degradedUntil * 1000;
      const healsAt = flapEvery > 0 ? Math.min(outageEndsAt, ctx.uptimeUs + flapEvery * 1000) : outageEndsAt;
      return [
        { ...state, isDegraded: true },
        setStateLabel('degraded'),
        addTraceNote('becomes degraded'),
        setTimer('heal', healsAt - ctx.uptimeUs),
      ];
    },
    heal(state, ctx) {
      const { flapEvery, degradedUntil } = ctx.params;
      const nextOutageAt = ctx.uptimeUs + flapEvery * 1000;
      return [
        { ...state, isDegraded: false },
        setStateLabel('healthy'),
        addTraceNote('recovers'),
        ...(flapEvery > 0 && nextOutageAt < degradedUntil * 1000
          ? [setTimer('degrade' as const, flapEvery * 1000)]
          : []),
      ];
    },
    done(state, ctx, data) {
      const { id, callerId, isDegraded } = data as { id: number; callerId: string; isDegraded: boolean };
      const isClientError = ctx.random() < ctx.params.clientErrors;
      const failed = ctx.random() < ctx.params.degradedErrorRate && isDegraded;
      const [first, ...queue] = state.queue;
      const answer = send<CircuitBreakerMessage>(
        callerId,
        { type: 'Answer', id, result: failed ? 'failed' : isClientError ? 'wrong' : 'done' },
        failed ? 'error' : undefined,
      );
      return first === undefined
        ? [{ ...state, activeCalls: state.activeCalls - 1 }, answer]
        : [{ ...state, queue }, answer, startCall(state, first.id, first.callerId, ctx)];
    },
  },
};

const startCall = (
  state: FlakyDependencyState,
  id: number,
  callerId: string,
  ctx: Parameters<typeof flakyDependencyProtocol.start>[0],
) =>
  scheduleUncancelableTimer(
    'done',
    ctx.sampleUs(state.isDegraded ? ctx.params.degradedService : ctx.params.service),
    {
      id,
      callerId,
      isDegraded: state.isDegraded,
    },
  );
