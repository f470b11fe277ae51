import {
  createRandomStream,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { createUserPartitionKey } from '../shards.ts';
import type { KclMessage } from './messages.ts';
import type { KclParams } from './params.ts';

/** The producer keeps its records in order by sending one at a time and retrying it until it is stored. */
interface OrderedProducerState {
  readonly plannedRecords: readonly {
    readonly sendAtUs: number;
    readonly key: string;
    readonly keyOrdinal: number;
  }[];
  readonly storedCount: number;
  readonly isAwaitingResponse: boolean;
}

const RETRY_DELAY_US = 500_000;
type ProducerTimer = 'sendNext' | 'retry';
type ProducerStep = HandlerResult<OrderedProducerState, KclMessage, ProducerTimer>;

export const orderedProducerProtocol: Protocol<
  OrderedProducerState,
  KclMessage,
  ProducerTimer,
  KclParams,
  'Stored'
> = {
  start(ctx, disk): ProducerStep {
    const state = (disk as OrderedProducerState | undefined) ?? {
      plannedRecords: planRecords(ctx),
      storedCount: 0,
      isAwaitingResponse: false,
    };
    const [next, ...effects] = sendNextRecord({ ...state, isAwaitingResponse: false }, ctx);
    return [next, saveToDisk(next), setStateLabel('producing'), ...effects];
  },
  onMessage: {
    Stored(state, message, _from, ctx) {
      if (message.requestId !== state.storedCount) return [state];
      const [next, ...effects] = sendNextRecord(
        { ...state, storedCount: state.storedCount + 1, isAwaitingResponse: false },
        ctx,
      );
      return [next, saveToDisk(next), ...effects];
    },
  },
  onTimer: {
    sendNext: (state, ctx) => sendNextRecord(state, ctx),
    retry: (state, ctx, requestId) =>
      requestId === state.storedCount && state.isAwaitingResponse
        ? sendNextRecord({ ...state, isAwaitingResponse: false }, ctx)
        : [state],
  },
};

/** Sends the next record if it is due. */
function sendNextRecord(state: OrderedProducerState, ctx: NodeContext<KclParams>): ProducerStep {
  const record = state.plannedRecords[state.storedCount];
  if (!record || state.isAwaitingResponse) return [state];
  if (record.sendAtUs > ctx.uptimeUs) return [state, setTimer('sendNext', record.sendAtUs - ctx.uptimeUs)];
  const { key, keyOrdinal } = record;
  return [
    { ...state, isAwaitingResponse: true },
    send(
      'stream',
      { type: 'PutRecord', key, keyOrdinal, requestId: state.storedCount },
      `${key} ${keyOrdinal}`,
    ),
    scheduleUncancelableTimer('retry', RETRY_DELAY_US, state.storedCount),
  ];
}

function planRecords(ctx: NodeContext<KclParams>): OrderedProducerState['plannedRecords'] {
  const params = ctx.params;
  const seed = ctx.randomInt(0, 2 ** 31 - 1);
  const drawGapUs = params.arrivals.start(createRandomStream(seed, 'arrivals'));
  const keyRng = createRandomStream(seed, 'keys');
  const pick = params.skew.start(params.keys);
  const countByKey = new Map<number, number>();
  const records: { sendAtUs: number; key: string; keyOrdinal: number }[] = [];
  let sendAtUs = 0;
  for (;;) {
    const gapUs = drawGapUs();
    sendAtUs += gapUs ?? Number.POSITIVE_INFINITY;
    if (sendAtUs > params.simSeconds * 1e6 || records.length >= 2000) return records;
    const key = pick(keyRng);
    const keyOrdinal = (countByKey.get(key) ?? 0) + 1;
    countByKey.set(key, keyOrdinal);
    records.push({ sendAtUs, key: createUserPartitionKey(key), keyOrdinal });
  }
}
