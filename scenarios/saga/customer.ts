import {
  addTraceNote,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import type { SagaParams } from './params.ts';
import type { SagaCustomerMessage, SagaResult } from './plan.ts';

/**
 * A customer places one order, retries until it is accepted, and then polls for the result. If there is none
 * by the deadline, the customer raises an alarm, because a crashed orchestrator cannot report its own
 * failure.
 */
export interface SagaCustomerState {
  readonly orderId: string;
  readonly operationId: number;
  readonly phase: 'waiting' | 'placing' | 'accepted' | 'finished' | 'escalated';
  readonly result: SagaResult | undefined;
}

const POLL_INTERVAL_US = 120_000;

const getOrderEndpoint = (ctx: NodeContext<SagaParams>): string =>
  ctx.nodesWithRole('orchestrator')[0] ?? ctx.nodesWithRole('orders')[0] ?? 'orchestrator';

export const sagaCustomerProtocol: Protocol<
  SagaCustomerState,
  SagaCustomerMessage,
  'begin' | 'poll' | 'deadline',
  SagaParams,
  'Accepted' | 'Outcome'
> = {
  start(ctx) {
    const customerNumber = Number(ctx.nodeId.slice(1));
    return [
      { orderId: `o${customerNumber}`, operationId: 0, phase: 'waiting', result: undefined },
      setTimer('begin', Math.round((10 + (customerNumber - 1) * ctx.params.gap) * 1000)),
    ];
  },
  onMessage: {
    Accepted: (state) => [state.phase === 'placing' ? { ...state, phase: 'accepted' } : state],
    Outcome(state, message) {
      if (state.phase !== 'placing' && state.phase !== 'accepted') return [state];
      return [
        { ...state, phase: 'finished', result: message.result },
        recordReturn(state.operationId, OUTCOME_BY_RESULT[message.result], message.result),
      ];
    },
  },
  onTimer: {
    begin(state, ctx) {
      const operationId = ctx.nextId();
      return [
        { ...state, operationId, phase: 'placing' },
        recordInvocation(operationId, 'order', state.orderId),
        send(getOrderEndpoint(ctx), { type: 'Place', saga: state.orderId }, `place ${state.orderId}`),
        setTimer('poll', POLL_INTERVAL_US),
        setTimer('deadline', Math.round(ctx.params.deadline * 1000)),
      ];
    },
    poll(state, ctx) {
      if (state.phase === 'finished' || state.phase === 'escalated') return [state];
      const type = state.phase === 'accepted' ? 'Ask' : 'Place';
      return [
        state,
        send(
          getOrderEndpoint(ctx),
          { type, saga: state.orderId },
          `${type === 'Ask' ? 'poll' : 'place'} ${state.orderId}`,
        ),
        setTimer('poll', POLL_INTERVAL_US),
      ];
    },
    deadline(state, ctx) {
      if (state.phase === 'finished') return [state];
      const effects: ProtocolEffect<never, never>[] = [
        addTraceNote(
          `gets no result for ${state.orderId} within ${ctx.params.deadline} ms and escalates to an operator`,
        ),
        setStateLabel('escalated', state.orderId),
        recordReturn(state.operationId, 'unknown', 'reported'),
      ];
      return [{ ...state, phase: 'escalated' }, ...effects];
    },
  },
};

const OUTCOME_BY_RESULT = { done: 'ok', compensated: 'fail', stuck: 'unknown' } as const;
