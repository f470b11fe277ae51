import {
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
} from '../../src/sim/protocol.ts';
import { pickRandomElement } from '../../src/sim/selection.ts';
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
  readonly op: number | null;
  /** The most recently completed operation and the replica that answered it. */
  readonly lastResponse: { readonly op: number; readonly by: string } | null;
}

const REQUEST_TIMEOUT_US = 400_000;

type Timer = 'next' | 'giveUp';

export const lwwClientProtocol: Protocol<
  LwwClientState,
  LwwRegisterMessage,
  Timer,
  ClocksParams,
  'Written' | 'Value'
> = {
  start: (ctx) => [
    { highestStamp: null, op: null, lastResponse: null },
    setTimer('next', ctx.sampleUs(ctx.params.think)),
  ],
  onMessage: {
    Written: (state, message, from, ctx) =>
      state.op === message.op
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
      if (state.op !== message.op) return [state];
      const { version } = message;
      const text = version
        ? `${version.value} @${formatClockTimestamp(version.stamp, ctx.params.clock)}`
        : null;
      return finishOperation(state, message.op, from, version?.stamp ?? null, text, ctx);
    },
  },
  onTimer: {
    next(state, ctx) {
      if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return [state];
      const replicas = ctx.nodesWithRole('replica');
      const to = pickRandomElement(ctx, replicas);
      const op = ctx.nextId();
      const isRead = ctx.random() < ctx.params.reads;
      const request: LwwRegisterMessage = isRead
        ? { type: 'Read', op }
        : { type: 'Write', op, value: op, clientStamp: state.highestStamp };
      return [
        { ...state, op },
        recordInvocation(op, isRead ? 'get' : 'put', 'x', isRead ? null : op),
        send<LwwRegisterMessage>(to, request, isRead ? 'x?' : `x=${op}`),
        setTimer<Timer>('giveUp', REQUEST_TIMEOUT_US),
      ];
    },
    giveUp(state, ctx) {
      if (state.op === null) return [state];
      return [
        { ...state, op: null },
        recordReturn(state.op, 'unknown'),
        setTimer('next', ctx.sampleUs(ctx.params.think)),
      ];
    },
  },
};

function finishOperation(
  state: LwwClientState,
  op: number,
  by: string,
  stamp: ClockTimestamp | null,
  value: string | null,
  ctx: NodeContext<ClocksParams>,
): HandlerResult<LwwClientState, LwwRegisterMessage, Timer> {
  const isNewer =
    stamp && (!state.highestStamp || isTimestampBefore(state.highestStamp, stamp, ctx.params.clock));
  return [
    {
      highestStamp: isNewer ? stamp : state.highestStamp,
      op: null,
      lastResponse: { op, by },
    },
    recordReturn(op, 'ok', value),
    cancelTimer<Timer>('giveUp'),
    setTimer('next', ctx.sampleUs(ctx.params.think)),
  ];
}
