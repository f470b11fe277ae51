import type { OperationValue } from '@quorum/sim';
import {
  cancelTimer,
  type NodeContext,
  type Protocol,
  pickRandomElement,
  pickRoundRobin,
  recordInvocation,
  recordReturn,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { S3_OBJECT_KEYS } from '../values.ts';
import type { S3ReadRequest, S3RegionMessage, S3WriteRequest } from './messages.ts';
import type { S3RegionParams } from './params.ts';

/**
 * A client in one Region. The first client is the writer: for one key after another, it puts, overwrites,
 * deletes and then checks that the key is gone. The other clients read and list. A load balancer sends each
 * request to a random front end. Requests are never retried, so a write that times out has an unknown
 * outcome.
 */
interface S3ClientState {
  readonly startedOperationCount: number;
  /** The number of puts so far, which is also the value of the latest one. */
  readonly putCount: number;
  readonly activeOperation: { readonly id: number; readonly f: PlannedS3Operation['f'] } | null;
}

interface PlannedS3Operation {
  readonly f: 'get' | 'head' | 'list' | 'put' | 'delete';
  readonly key: string;
}

type S3ClientTimer = 'think' | 'responseTimeout';
type Context = NodeContext<S3RegionParams>;

/** The operations that the writer runs on one key before it moves to the next. */
const WRITER_CYCLE = ['put', 'put', 'delete', 'head'] as const;

function planOperation(ctx: Context, startedCount: number): PlannedS3Operation {
  const keys = S3_OBJECT_KEYS.slice(0, ctx.params.objects);
  const key = pickRandomElement(ctx, keys);
  const roll = ctx.random();
  if (ctx.nodeId === 'c1')
    return {
      f: pickRoundRobin(WRITER_CYCLE, startedCount),
      key: pickRoundRobin(keys, Math.floor(startedCount / WRITER_CYCLE.length)),
    };
  if (roll < 0.3) return { f: 'list', key: '' };
  return { f: roll < 0.4 ? 'head' : 'get', key };
}

function finishOperation(
  state: S3ClientState,
  outcome: 'ok' | 'fail' | 'unknown',
  value: OperationValue,
  ctx: Context,
) {
  return [
    { ...state, activeOperation: null },
    recordReturn(requireDefined(state.activeOperation, 'the pending operation').id, outcome, value),
    cancelTimer<S3ClientTimer>('responseTimeout'),
    setTimer<S3ClientTimer>('think', ctx.sampleUs(ctx.params.think)),
  ] as const;
}

export const s3ClientProtocol: Protocol<
  S3ClientState,
  S3RegionMessage,
  S3ClientTimer,
  S3RegionParams,
  'Reply' | 'Refused'
> = {
  start(ctx) {
    const state: S3ClientState = { startedOperationCount: 0, putCount: 0, activeOperation: null };
    return [state, setTimer('think', ctx.sampleUs(ctx.params.think))];
  },
  onMessage: {
    Reply: (state, message, _from, ctx) =>
      state.activeOperation?.id === message.serial
        ? finishOperation(state, 'ok', message.value, ctx)
        : [state],
    Refused: (state, message, _from, ctx) =>
      state.activeOperation?.id === message.serial ? finishOperation(state, 'fail', null, ctx) : [state],
  },
  userRequests: {
    timer: 'think',
    operations: ['put', 'get'],
    isIdle: ({ activeOperation }) => !activeOperation,
  },
  onTimer: {
    think(state, ctx, requested) {
      const fronts = ctx.nodesWithRole('front');
      const to = pickRandomElement(ctx, fronts);
      const { f, key } = requested
        ? {
            f: requested === 'put' ? ('put' as const) : ('get' as const),
            key: getElementOrThrow(S3_OBJECT_KEYS, 0),
          }
        : planOperation(ctx, state.startedOperationCount);
      if (!requested && ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * US_PER_MS) return [state];
      const id = ctx.nextId();
      const isWrite = f === 'put' || f === 'delete';
      const putCount = f === 'put' ? state.putCount + 1 : state.putCount;
      const value = f === 'put' ? putCount : null;
      const request: S3ReadRequest | S3WriteRequest = isWrite
        ? { type: 'Write', serial: id, key, value, condition: null }
        : { type: 'Read', serial: id, f, key };
      return [
        {
          ...state,
          startedOperationCount: state.startedOperationCount + 1,
          putCount,
          activeOperation: { id, f },
        },
        recordInvocation(id, f, key, value),
        send<S3RegionMessage>(to, request, value === null ? `${f} ${key}` : `put ${key}=${value}`),
        setTimer('responseTimeout', ctx.params.clientTimeout * US_PER_MS),
      ];
    },
    responseTimeout(state, ctx) {
      if (!state.activeOperation) return [state];
      return finishOperation(
        state,
        state.activeOperation.f === 'put' || state.activeOperation.f === 'delete' ? 'unknown' : 'fail',
        null,
        ctx,
      );
    },
  },
};
