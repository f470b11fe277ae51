import {
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  pickRandomElement,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
} from '@quorum/sim';
import type { ClocksParams } from './params.ts';
import type { LwwRegisterMessage } from './register.ts';
import { type ClockTimestamp, formatClockTimestamp, isTimestampBefore } from './timestamps.ts';

/**
 * A client runs one operation at a time, each at a random replica, as if behind a load balancer. It sends the
 * highest timestamp it has seen with its next write. With Lamport and hybrid clocks, this orders its writes
 * after everything it has seen, whichever replica accepts them.
 */
interface LwwClientState {
  readonly highestStamp: ClockTimestamp | null;
  /** The id of the operation in progress. */
  readonly operationId: number | null;
  /** The most recently completed operation and the replica that answered it. */
  readonly lastResponse: { readonly operationId: number; readonly replicaId: string } | null;
}

const REQUEST_TIMEOUT_US = 400_000;

type LwwClientTimer = 'next' | 'giveUp';

export const lwwClientProtocol: Protocol<
  LwwClientState,
  LwwRegisterMessage,
  LwwClientTimer,
  ClocksParams,
  'Written' | 'Value'
> = {
  start: (ctx) => [
    { highestStamp: null, operationId: null, lastResponse: null },
    setTimer('next', ctx.sampleUs(ctx.params.think)),
  ],
  onMessage: {
    Written: (state, message, from, ctx) =>
      state.operationId === message.op
        ? finishOperation(
            state,
            message.op,
            from,
            message.stamp,
            `@${formatClockTimestamp(message.stamp, ctx.params.clock)}`,
            ctx,
          )
        : [state],
    Value(state, message, from, ctx) {
      if (state.operationId !== message.op) return [state];
      const { version } = message;
      const text = version
        ? `${version.value} @${formatClockTimestamp(version.stamp, ctx.params.clock)}`
        : null;
      return finishOperation(state, message.op, from, version?.stamp ?? null, text, ctx);
    },
  },
  userRequests: {
    timer: 'next',
    operations: ['put', 'get'],
    isIdle: ({ operationId }) => operationId === null,
  },
  onTimer: {
    next(state, ctx, requested) {
      if (!requested && ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return [state];
      const replicas = ctx.nodesWithRole('replica');
      const to = pickRandomElement(ctx, replicas);
      const operationId = ctx.nextId();
      const isRead = requested ? requested === 'get' : ctx.random() < ctx.params.reads;
      const request: LwwRegisterMessage = isRead
        ? { type: 'Read', op: operationId }
        : { type: 'Write', op: operationId, value: operationId, clientStamp: state.highestStamp };
      return [
        { ...state, operationId },
        recordInvocation(operationId, isRead ? 'get' : 'put', 'x', isRead ? null : operationId),
        send<LwwRegisterMessage>(to, request, isRead ? 'x?' : `x=${operationId}`),
        setTimer<LwwClientTimer>('giveUp', REQUEST_TIMEOUT_US),
      ];
    },
    giveUp(state, ctx) {
      if (state.operationId === null) return [state];
      return [
        { ...state, operationId: null },
        recordReturn(state.operationId, 'unknown'),
        setTimer('next', ctx.sampleUs(ctx.params.think)),
      ];
    },
  },
};

function finishOperation(
  state: LwwClientState,
  operationId: number,
  replicaId: string,
  stamp: ClockTimestamp | null,
  value: string | null,
  ctx: NodeContext<ClocksParams>,
): HandlerResult<LwwClientState, LwwRegisterMessage, LwwClientTimer> {
  const isNewer =
    stamp && (!state.highestStamp || isTimestampBefore(state.highestStamp, stamp, ctx.params.clock));
  return [
    {
      highestStamp: isNewer ? stamp : state.highestStamp,
      operationId: null,
      lastResponse: { operationId, replicaId },
    },
    recordReturn(operationId, 'ok', value),
    cancelTimer<LwwClientTimer>('giveUp'),
    setTimer('next', ctx.sampleUs(ctx.params.think)),
  ];
}
