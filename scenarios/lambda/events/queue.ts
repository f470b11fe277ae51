import {
  addTraceNote,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  withDurableState,
} from '@quorum/sim';
import { createInvocationRandomSamplers, type InvocationRandomSamplers } from '../samplers.ts';
import { logEvent } from './event-data.ts';
import type { AsyncInvocationParams } from './params.ts';

/**
 * With asynchronous invocation, Lambda keeps each event in its own queue and invokes the function from there.
 *
 *    Run     queue → function  Invokes the function with an event.
 *    Ok      function → queue  Reports success. The event is deleted.
 *    Error   function → queue  Reports a function error. Lambda retries after 1 and then 2 minutes.
 *    Refused function → queue  Reports a 429. Backoff doubles from 1 s to 5 min, for up to 6 hours.
 *    Dead    queue → dlq       Sends a failed event to the dead-letter queue, if there is one.
 */
export type AsyncInvocationMessage =
  | { readonly type: 'Run'; readonly event: number; readonly attempt: number }
  | { readonly type: 'Ok'; readonly event: number }
  | { readonly type: 'Error'; readonly event: number }
  | { readonly type: 'Refused'; readonly event: number }
  | { readonly type: 'Dead'; readonly event: number };

export interface QueuedAsyncEvent {
  readonly id: number;
  readonly arrivedAtUs: number;
  /** The number of invocations that ended in a function error. */
  readonly errorCount: number;
  readonly throttleCount: number;
  readonly outcome: 'waiting' | 'done' | 'dead' | 'lost';
  /** The total number of invocation attempts, whatever their outcome. */
  readonly attempts: number;
}

interface AsyncEventQueueState {
  readonly samplers: InvocationRandomSamplers;
  readonly events: readonly QueuedAsyncEvent[];
}

/** Each mutant changes one of these rules. */
export interface AsyncEventQueueRules {
  readonly retriesErrors: boolean;
  readonly usesDeadLetters: boolean;
}
export const DEFAULT_ASYNC_EVENT_QUEUE_RULES: AsyncEventQueueRules = {
  retriesErrors: true,
  usesDeadLetters: true,
};

type QueueTimer = 'arrive' | 'retry' | 'responseTimeout';
type QueueStep = HandlerResult<AsyncEventQueueState, AsyncInvocationMessage, QueueTimer>;

export function createAsyncEventQueueProtocol(
  rules: AsyncEventQueueRules,
): Protocol<
  AsyncEventQueueState,
  AsyncInvocationMessage,
  QueueTimer,
  AsyncInvocationParams,
  'Ok' | 'Error' | 'Refused'
> {
  const replaceEvent = (state: AsyncEventQueueState, event: QueuedAsyncEvent): AsyncEventQueueState => ({
    ...state,
    events: state.events.map((x) => (x.id === event.id ? event : x)),
  });
  const findEvent = (state: AsyncEventQueueState, id: number) =>
    state.events.find((event) => event.id === id);
  const showQueueStatus = (state: AsyncEventQueueState): ProtocolEffect<never, never>[] => {
    const pending = state.events.filter((event) => event.outcome === 'waiting');
    const retrying = pending
      .filter((event) => event.errorCount + event.throttleCount > 0)
      .map((event) => `e${event.id}`);
    const detail = retrying.length > 3 ? `${retrying.length} events` : retrying.join(' ');
    return [setStateLabel(detail ? 'retrying' : 'empty', detail), recordSample('queued', pending.length)];
  };
  const invokeFunction = (
    event: QueuedAsyncEvent,
    ctx: NodeContext<AsyncInvocationParams>,
  ): ProtocolEffect<AsyncInvocationMessage, QueueTimer>[] => [
    send(
      'function',
      { type: 'Run', event: event.id, attempt: event.attempts },
      `e${event.id} attempt ${event.attempts}`,
    ),
    scheduleUncancelableTimer('responseTimeout', Math.round(ctx.params.timeout * 1000) + 20_000_000, {
      id: event.id,
      attempts: event.attempts,
    }),
  ];
  const discardEvent = (
    state: AsyncEventQueueState,
    event: QueuedAsyncEvent,
    ctx: NodeContext<AsyncInvocationParams>,
    reason: string,
  ): QueueStep => {
    const isDeadLettered = ctx.params.deadLetters && rules.usesDeadLetters;
    const next = replaceEvent(state, { ...event, outcome: isDeadLettered ? 'dead' : 'lost' });
    return [
      next,
      logEvent(
        isDeadLettered
          ? `sends e${event.id} to the dead-letter queue after ${reason}`
          : `discards e${event.id} after ${reason}, so the event is lost`,
        { eventType: 'give up', event: event.id, arrivedAt: event.arrivedAtUs },
      ),
      ...(isDeadLettered ? [send('dlq', { type: 'Dead', event: event.id } as const, `e${event.id}`)] : []),
      ...showQueueStatus(next),
    ];
  };
  const scheduleRetry = (
    state: AsyncEventQueueState,
    event: QueuedAsyncEvent,
    delayMs: number,
    ctx: NodeContext<AsyncInvocationParams>,
    reason: string,
  ): QueueStep => {
    if ((ctx.uptimeUs - event.arrivedAtUs) / 1000 + delayMs > ctx.params.eventAge)
      return discardEvent(state, event, ctx, `it exceeds the maximum event age (${reason})`);
    const next = replaceEvent(state, event);
    return [
      next,
      ...showQueueStatus(next),
      addTraceNote(
        `will retry e${event.id} in ${delayMs >= 1000 ? `${Math.round(delayMs / 1000)} s` : `${delayMs} ms`} (${reason})`,
      ),
      scheduleUncancelableTimer('retry', Math.round(delayMs * 1000), event.id),
    ];
  };

  return withDurableState({
    start(ctx, disk): QueueStep {
      const stored = disk as AsyncEventQueueState | undefined;
      const samplers = stored?.samplers ?? createInvocationRandomSamplers(ctx);
      // Events that were in flight when the queue crashed may already have run. Delivery is at least once, so
      // they are retried.
      const events = (stored?.events ?? []).map((event) =>
        event.outcome === 'waiting' ? { ...event, attempts: event.attempts + 1 } : event,
      );
      const state: AsyncEventQueueState = { samplers, events };
      const gapUs = samplers.drawArrivalGapUs();
      return [
        state,
        ...showQueueStatus(state),
        ...events
          .filter((event) => event.outcome === 'waiting')
          .flatMap((event) => invokeFunction(event, ctx)),
        ...(gapUs === undefined ? [] : [setTimer('arrive', gapUs)]),
      ];
    },
    onMessage: {
      Ok(state, message) {
        const event = findEvent(state, message.event);
        if (event?.outcome !== 'waiting') return [state];
        const next = replaceEvent(state, { ...event, outcome: 'done' });
        return [next, ...showQueueStatus(next)];
      },
      Error(state, message, _from, ctx) {
        const event = findEvent(state, message.event);
        if (event?.outcome !== 'waiting') return [state];
        const failed = { ...event, errorCount: event.errorCount + 1 };
        const params = ctx.params;
        if (!rules.retriesErrors || failed.errorCount > params.retries)
          return discardEvent(
            state,
            failed,
            ctx,
            `${failed.errorCount} failed ${failed.errorCount === 1 ? 'attempt' : 'attempts'}`,
          );
        return scheduleRetry(
          state,
          failed,
          failed.errorCount === 1 ? params.retryFirst : params.retrySecond,
          ctx,
          'function error',
        );
      },
      Refused(state, message, _from, ctx) {
        const event = findEvent(state, message.event);
        if (event?.outcome !== 'waiting') return [state];
        const params = ctx.params;
        const delayMs = Math.min(
          params.throttleBackoffMax,
          params.throttleBackoff * 2 ** Math.min(event.throttleCount, 30),
        );
        return scheduleRetry(
          state,
          { ...event, throttleCount: event.throttleCount + 1 },
          delayMs,
          ctx,
          'throttled',
        );
      },
    },
    onTimer: {
      arrive(state, ctx) {
        const gapUs = state.samplers.drawArrivalGapUs();
        const event: QueuedAsyncEvent = {
          id: state.events.length + 1,
          arrivedAtUs: ctx.uptimeUs,
          errorCount: 0,
          throttleCount: 0,
          outcome: 'waiting',
          attempts: 1,
        };
        const next = { ...state, events: [...state.events, event] };
        return [
          next,
          ...showQueueStatus(next),
          ...invokeFunction(event, ctx),
          ...(gapUs === undefined ? [] : [setTimer('arrive', gapUs)]),
        ];
      },
      retry(state, ctx, data) {
        const event = findEvent(state, data as number);
        if (event?.outcome !== 'waiting') return [state];
        const next = { ...event, attempts: event.attempts + 1 };
        return [replaceEvent(state, next), ...invokeFunction(next, ctx)];
      },
      /** The function crashed during the invocation. This is a system error, so the event is retried. */
      responseTimeout(state, ctx, data) {
        const { id, attempts } = data as { id: number; attempts: number };
        const event = findEvent(state, id);
        if (event?.outcome !== 'waiting' || event.attempts !== attempts) return [state];
        return scheduleRetry(state, event, ctx.params.throttleBackoff, ctx, 'no response');
      },
    },
  });
}
