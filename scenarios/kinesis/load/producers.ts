// biome-ignore-all lint/style/noNonNullAssertion: These parallel arrays have a slot for every record ID and are read for every record.
import {
  addTraceNote,
  CompletionTimeHeap,
  createRandomStream,
  type HandlerResult,
  LatencyHistogram,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { canDrawEveryKinesisMessage, hasConsumerSlowdown, type KinesisLoadParams } from './params.ts';
import { getChartSampleIntervalUs } from './store.ts';
import type { KinesisLoadMessage } from './stream.ts';

/** Each mutant changes one of these rules. */
export interface KinesisProducerRules {
  /** Whether the producer checks each record's result in a PutRecords response. */
  readonly checksFailedRecords: boolean;
}
export const DEFAULT_KINESIS_PRODUCER_RULES: KinesisProducerRules = { checksFailedRecords: true };

/** A call without a response is retried after this time, so its records may be stored twice. */
const PUT_TIMEOUT_US = 6_000_000;

/**
 * Models all producers together. They buffer records into PutRecords calls and retry throttled records with
 * backoff.
 */
class ProducerFleet {
  offered = 0;
  acknowledged = 0;
  expired = 0;
  /** The number of records that arrived since the last metrics sample. */
  arrivedInSlice = 0;
  awaitingRetry = 0;
  sliceEndUs: number;
  isBacklogged = false;
  readonly latency = new LatencyHistogram();
  readonly calls = new Map<number, { readonly ids: readonly number[]; readonly at: number }>();
  readonly retries = new CompletionTimeHeap();
  readonly #params: KinesisLoadParams;
  readonly #keys: number[] = [];
  readonly #sizes: number[] = [];
  readonly #keyOrdinals: number[] = [];
  readonly #arrivalTimesUs: number[] = [];
  readonly #attempts: number[] = [];
  readonly #countByKey: Int32Array;
  readonly #drawArrivalGapUs: () => number | undefined;
  readonly #drawKey: () => number;
  readonly #drawSize: () => number;
  readonly #drawJitter: () => number;
  #nextArrivalUs: number;
  #lastRequestId = 0;

  constructor(params: KinesisLoadParams, seed: number) {
    this.#params = params;
    this.#countByKey = new Int32Array(params.keys);
    this.sliceEndUs = getChartSampleIntervalUs(params);
    // Each purpose has its own random stream, so that runs with different policies see the same records.
    this.#drawArrivalGapUs = params.arrivals.start(createRandomStream(seed, 'arrivals'));
    const [keys, sizes] = [createRandomStream(seed, 'keys'), createRandomStream(seed, 'sizes')];
    const pick = params.skew.start(params.keys);
    this.#drawKey = () => pick(keys);
    this.#drawSize = () =>
      Math.max(1, Math.min(params.maxRecordSize, Math.round(params.recordSize.sample(sizes))));
    this.#drawJitter = createRandomStream(seed, 'jitter');
    this.#nextArrivalUs = this.#drawArrivalGapUs() ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the ids of the records to send now: timed-out calls, retries whose backoff has ended, then new
   * records.
   */
  takeDueRecords(nowUs: number): number[] {
    const ids: number[] = [];
    for (const [requestId, call] of this.calls)
      if (call.at + PUT_TIMEOUT_US <= nowUs) {
        this.calls.delete(requestId);
        ids.push(...call.ids);
      }
    while (this.retries.nextTimeUs <= nowUs) {
      ids.push(this.retries.nextItem);
      this.retries.pop();
      this.awaitingRetry--;
    }
    while (this.#nextArrivalUs <= nowUs) {
      const key = this.#drawKey();
      ids.push(this.#keys.length);
      this.#keys.push(key);
      this.#sizes.push(this.#drawSize());
      this.#keyOrdinals.push(++this.#countByKey[key]!);
      this.#arrivalTimesUs.push(this.#nextArrivalUs);
      this.#attempts.push(0);
      this.offered++;
      this.arrivedInSlice++;
      this.#nextArrivalUs += this.#drawArrivalGapUs() ?? Number.POSITIVE_INFINITY;
    }
    return ids;
  }

  createPutRequest(
    ids: readonly number[],
    nowUs: number,
  ): Extract<KinesisLoadMessage, { type: 'PutRecords' }> {
    const requestId = ++this.#lastRequestId;
    this.calls.set(requestId, { ids, at: nowUs });
    return {
      type: 'PutRecords',
      requestId,
      keys: ids.map((id) => this.#keys[id]!),
      sizes: ids.map((id) => this.#sizes[id]!),
      keyOrdinals: ids.map((id) => this.#keyOrdinals[id]!),
    };
  }

  handleResponse(requestId: number, failed: readonly number[], nowUs: number): void {
    const call = this.calls.get(requestId);
    if (!call) return;
    this.calls.delete(requestId);
    let failedIndex = 0;
    call.ids.forEach((id, i) => {
      if (failed[failedIndex] !== i) {
        this.acknowledged++;
        this.latency.add(nowUs - this.#arrivalTimesUs[id]!);
        return;
      }
      failedIndex++;
      const attempts = ++this.#attempts[id]!;
      const { base, cap, recordTtl } = this.#params;
      const backoffUs = this.#drawJitter() * Math.min(cap, base * 2 ** Math.min(30, attempts - 1)) * 1000;
      if (nowUs + backoffUs - this.#arrivalTimesUs[id]! > recordTtl * 1000) this.expired++;
      else {
        this.retries.push(nowUs + backoffUs, id);
        this.awaitingRetry++;
      }
    });
  }
}

export interface ProducerFleetState {
  readonly producers: ProducerFleet;
}

type ProducersStep = HandlerResult<ProducerFleetState, KinesisLoadMessage, 'flush'>;

export function createProducerFleetProtocol(
  rules: KinesisProducerRules,
): Protocol<
  ProducerFleetState,
  KinesisLoadMessage,
  'flush',
  KinesisLoadParams,
  'PutRecordsResult' | 'PartialFailure'
> {
  const handlePutResponse = (
    state: ProducerFleetState,
    requestId: number,
    failed: readonly number[],
    nowUs: number,
  ): ProducersStep => {
    state.producers.handleResponse(requestId, rules.checksFailedRecords ? failed : [], nowUs);
    return [state];
  };
  return {
    start(ctx, disk): ProducersStep {
      const state = (disk as ProducerFleetState | undefined) ?? {
        producers: new ProducerFleet(ctx.params, ctx.randomInt(0, 2 ** 31 - 1)),
      };
      return [
        state,
        saveToDisk(state),
        setStateLabel('sending'),
        setTimer('flush', Math.round(ctx.params.recordMaxBufferedTime * 1000)),
      ];
    },
    onMessage: {
      PutRecordsResult: (state, message, _from, ctx) =>
        handlePutResponse(state, message.requestId, [], ctx.uptimeUs),
      PartialFailure: (state, message, _from, ctx) =>
        handlePutResponse(state, message.requestId, message.failed, ctx.uptimeUs),
    },
    onTimer: {
      flush(state, ctx): ProducersStep {
        const { producers } = state;
        const params = ctx.params;
        const nowUs = ctx.uptimeUs;
        const ids = producers.takeDueRecords(nowUs);
        const effects: ProtocolEffect<KinesisLoadMessage, 'flush'>[] = [];
        for (let i = 0; i < ids.length; i += params.recordsPerPut) {
          const batch = ids.slice(i, i + params.recordsPerPut);
          effects.push(
            send(
              'stream',
              producers.createPutRequest(batch, nowUs),
              batch.length === 1 ? `r${batch[0]! + 1}` : `${batch.length}`,
            ),
          );
        }
        if (!canDrawEveryKinesisMessage(params) && nowUs >= producers.sliceEndUs)
          effects.push(...reportSlice(producers, params));
        return [state, ...effects, setTimer('flush', Math.round(params.recordMaxBufferedTime * 1000))];
      },
    },
  };
}

function reportSlice(producers: ProducerFleet, params: KinesisLoadParams): ProtocolEffect<never, never>[] {
  const { arrivedInSlice, awaitingRetry } = producers;
  const intervalUs = getChartSampleIntervalUs(params);
  producers.arrivedInSlice = 0;
  producers.sliceEndUs += intervalUs;
  const isBacklogged =
    awaitingRetry > (producers.isBacklogged ? params.recordsPerSecond / 4 : params.recordsPerSecond);
  const notes =
    isBacklogged && !producers.isBacklogged
      ? [addTraceNote(`buffer ${awaitingRetry} throttled records for retry`)]
      : !isBacklogged && producers.isBacklogged
        ? [addTraceNote('have nearly drained their backlog')]
        : [];
  producers.isBacklogged = isBacklogged;
  return [
    ...notes,
    recordSample('offered', Math.round((arrivedInSlice / (intervalUs / 1e6)) * 100) / 100),
    // With one shard, the backlog is the interesting series. With several, it matters more which shard
    // throttles.
    ...(params.shards === 1 && params.reshard === 'none' && !hasConsumerSlowdown(params)
      ? [recordSample('held back', awaitingRetry)]
      : []),
  ];
}
