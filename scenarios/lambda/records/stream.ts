import {
  addTraceNote,
  createScenarioEventHelpers,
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
import type { EventSourceMappingParams } from './params.ts';

/** Structured data that the event source mapping attaches to trace events. */
type ShardPollerEventData =
  /** The records numbered `from` through `to` were discarded. */
  { readonly eventType: 'discard'; readonly from: number; readonly to: number };

const eventHelpers = createScenarioEventHelpers<ShardPollerEventData>();
const { logEvent } = eventHelpers;
export const { findEvents } = eventHelpers;

/**
 * An event source mapping for Kinesis or DynamoDB Streams processes one batch per shard at a time, in order.
 *
 *    Batch    shard → function  Invokes the function with a range of records.
 *    Ok       function → shard  Reports success. The checkpoint advances.
 *    Failed   function → shard  The batch is retried or bisected until it succeeds or is discarded.
 *    Discard  shard → dlq       Sends the location of a discarded batch, not its contents.
 */
export type EventSourceMappingMessage =
  | {
      readonly type: 'Batch';
      readonly shard: string;
      readonly from: number;
      readonly to: number;
      readonly attempt: number;
    }
  | { readonly type: 'Ok'; readonly from: number; readonly to: number }
  | { readonly type: 'Failed'; readonly from: number; readonly to: number }
  | { readonly type: 'Discard'; readonly shard: string; readonly from: number; readonly to: number };

interface ShardPollerState {
  readonly samplers: InvocationRandomSamplers;
  /** The arrival time of each record. Record numbers start at 1, so record n is at index n - 1. */
  readonly arrivalTimesUs: readonly number[];
  /** Every record up to this number has been processed or discarded. */
  readonly checkpoint: number;
  readonly batch: { readonly from: number; readonly to: number; readonly attempt: number } | undefined;
  /** The last record of the batch being bisected. Until then, its pieces are processed one by one. */
  readonly lastRecordOfBisectedBatch: number;
  readonly discardedRecords: readonly number[];
  readonly lostRecordCount: number;
}

type ShardTimer = 'arrive' | 'poll' | 'retry' | 'responseTimeout' | 'report';
type ShardStep = HandlerResult<ShardPollerState, EventSourceMappingMessage, ShardTimer>;

/** Each mutant changes one of these rules. */
export interface ShardPollerRules {
  readonly retriesFailedBatches: boolean;
}
export const DEFAULT_SHARD_POLLER_RULES: ShardPollerRules = { retriesFailedBatches: true };

/** The default retention period of Kinesis Data Streams, which ends otherwise unlimited retries. */
const RETENTION_US = 24 * 3600 * 1e6;

export function createShardPollerProtocol(
  rules: ShardPollerRules,
): Protocol<
  ShardPollerState,
  EventSourceMappingMessage,
  ShardTimer,
  EventSourceMappingParams,
  'Ok' | 'Failed'
> {
  /**
   * With n shards, each shard draws its own arrivals and keeps every nth one, which gives it its share of the
   * rate.
   */
  const scheduleNextRecord = (
    samplers: InvocationRandomSamplers,
    ctx: NodeContext<EventSourceMappingParams>,
  ): ProtocolEffect<never, ShardTimer>[] => {
    let delayUs = 0;
    for (let i = 0; i < ctx.params.shards; i++) {
      const gap = samplers.drawArrivalGapUs();
      if (gap === undefined) return [];
      delayUs += gap;
    }
    return [setTimer('arrive', delayUs)];
  };

  const invokeWithBatch = (
    batch: NonNullable<ShardPollerState['batch']>,
    ctx: NodeContext<EventSourceMappingParams>,
  ): ProtocolEffect<EventSourceMappingMessage, ShardTimer>[] => [
    send(
      'function',
      { type: 'Batch', shard: ctx.nodeId, from: batch.from, to: batch.to, attempt: batch.attempt },
      batch.to > batch.from ? `#${batch.from}–${batch.to}` : `#${batch.from}`,
    ),
    scheduleUncancelableTimer('responseTimeout', Math.round(ctx.params.timeout * 1000) + 1_000_000, batch),
  ];

  const showShardStatus = (state: ShardPollerState): ProtocolEffect<never, never> => {
    const batch = state.batch;
    return batch && batch.attempt > 1
      ? setStateLabel(
          'blocked',
          batch.to > batch.from ? `records #${batch.from}–${batch.to}` : `record #${batch.from}`,
        )
      : setStateLabel('caught up');
  };

  const startBatch = (
    state: ShardPollerState,
    to: number,
    ctx: NodeContext<EventSourceMappingParams>,
  ): ShardStep => {
    const batch = { from: state.checkpoint + 1, to, attempt: 1 };
    const next = { ...state, batch };
    return [next, showShardStatus(next), ...invokeWithBatch(batch, ctx)];
  };

  const advanceCheckpoint = (
    state: ShardPollerState,
    to: number,
    ctx: NodeContext<EventSourceMappingParams>,
    extraEffects: ProtocolEffect<EventSourceMappingMessage, ShardTimer>[],
  ): ShardStep => {
    const next: ShardPollerState = { ...state, checkpoint: to, batch: undefined };
    // The rest of a bisected batch follows immediately.
    if (next.lastRecordOfBisectedBatch > to) {
      const [started, ...effects] = startBatch(next, next.lastRecordOfBisectedBatch, ctx);
      return [started, ...extraEffects, ...effects];
    }
    return [{ ...next, lastRecordOfBisectedBatch: 0 }, showShardStatus(next), ...extraEffects];
  };

  const checkRecordAge = (
    state: ShardPollerState,
    ctx: NodeContext<EventSourceMappingParams>,
  ): 'age' | 'expired' | undefined => {
    const oldestArrivalUs = state.batch && state.arrivalTimesUs[state.batch.from - 1];
    if (oldestArrivalUs === undefined) return undefined;
    const age = ctx.uptimeUs - oldestArrivalUs;
    if (age > RETENTION_US) return 'expired';
    return ctx.params.recordAge >= 0 && age > ctx.params.recordAge * 1000 ? 'age' : undefined;
  };

  const discardBatch = (
    state: ShardPollerState,
    ctx: NodeContext<EventSourceMappingParams>,
    reason: string,
  ): ShardStep => {
    const batch = state.batch;
    if (!batch) return [state];
    const hasDestination = ctx.params.deadLetters && reason !== 'expired';
    const records = Array.from({ length: batch.to - batch.from + 1 }, (_, i) => batch.from + i);
    const next: ShardPollerState = {
      ...state,
      discardedRecords: hasDestination ? [...state.discardedRecords, ...records] : state.discardedRecords,
      lostRecordCount: state.lostRecordCount + (hasDestination ? 0 : records.length),
    };
    const description =
      batch.to > batch.from ? `records #${batch.from}–${batch.to}` : `record #${batch.from}`;
    return advanceCheckpoint(next, batch.to, ctx, [
      logEvent(`${hasDestination ? 'discards' : 'permanently drops'} ${description} (${reason})`, {
        eventType: 'discard',
        from: batch.from,
        to: batch.to,
      }),
      ...(hasDestination
        ? [
            send(
              'dlq',
              { type: 'Discard', shard: ctx.nodeId, from: batch.from, to: batch.to } as const,
              `#${batch.from}`,
            ),
          ]
        : []),
    ]);
  };

  return withDurableState({
    start(ctx, disk): ShardStep {
      const state: ShardPollerState = (disk as ShardPollerState | undefined) ?? {
        samplers: createInvocationRandomSamplers(ctx),
        arrivalTimesUs: [],
        checkpoint: 0,
        batch: undefined,
        lastRecordOfBisectedBatch: 0,
        discardedRecords: [],
        lostRecordCount: 0,
      };
      return [
        state,
        showShardStatus(state),
        ...(state.batch ? invokeWithBatch(state.batch, ctx) : []),
        ...scheduleNextRecord(state.samplers, ctx),
        setTimer('poll', ctx.randomInt(1, Math.round(ctx.params.pollEvery * 1000))),
        setTimer('report', 500_000),
      ];
    },
    onMessage: {
      Ok(state, message, _from, ctx) {
        const batch = state.batch;
        if (!batch || batch.from !== message.from || batch.to !== message.to) return [state];
        return advanceCheckpoint(
          state,
          batch.to,
          ctx,
          batch.attempt > 1 ? [addTraceNote(`advances past record #${batch.to}`)] : [],
        );
      },
      Failed(state, message, _from, ctx) {
        const batch = state.batch;
        if (!batch || batch.from !== message.from || batch.to !== message.to) return [state];
        const params = ctx.params;
        if (!rules.retriesFailedBatches) return advanceCheckpoint(state, batch.to, ctx, []);
        const ageLimit = checkRecordAge(state, ctx);
        if (ageLimit)
          return discardBatch(state, ctx, ageLimit === 'age' ? 'maximum record age exceeded' : 'expired');
        if (params.bisect && batch.to > batch.from) {
          const half = { from: batch.from, to: batch.from + ((batch.to - batch.from) >> 1), attempt: 1 };
          const next = {
            ...state,
            batch: half,
            lastRecordOfBisectedBatch: Math.max(state.lastRecordOfBisectedBatch, batch.to),
          };
          return [
            next,
            addTraceNote(`bisects batch #${batch.from}–${batch.to}`),
            showShardStatus(next),
            ...invokeWithBatch(half, ctx),
          ];
        }
        if (params.streamRetries >= 0 && batch.attempt > params.streamRetries)
          return discardBatch(state, ctx, `${batch.attempt} failed attempts`);
        const next = { ...state, batch: { ...batch, attempt: batch.attempt + 1 } };
        return [
          next,
          ...(batch.attempt === 1
            ? [
                addTraceNote(
                  batch.to > batch.from
                    ? `is blocked by batch #${batch.from}–${batch.to}`
                    : `is blocked by record #${batch.from}`,
                ),
              ]
            : []),
          showShardStatus(next),
          scheduleUncancelableTimer('retry', Math.round(params.streamBackoff * 1000), next.batch),
        ];
      },
    },
    onTimer: {
      arrive(state, ctx) {
        const next = { ...state, arrivalTimesUs: [...state.arrivalTimesUs, ctx.uptimeUs] };
        return [next, ...scheduleNextRecord(state.samplers, ctx)];
      },
      poll(state, ctx) {
        const pollTimer = setTimer('poll', Math.round(ctx.params.pollEvery * 1000));
        if (state.batch || state.arrivalTimesUs.length === state.checkpoint) return [state, pollTimer];
        const to = Math.min(state.arrivalTimesUs.length, state.checkpoint + ctx.params.batchSize);
        const [next, ...effects] = startBatch(state, to, ctx);
        return [next, ...effects, pollTimer];
      },
      retry(state, ctx, data) {
        const batch = state.batch;
        if (!batch || batch !== data) return [state];
        return [state, ...invokeWithBatch(batch, ctx)];
      },
      /** The function crashed while processing the batch, so the batch is retried. */
      responseTimeout(state, ctx, data) {
        const batch = state.batch;
        if (!batch || batch !== data) return [state];
        const next = { ...state, batch: { ...batch, attempt: batch.attempt + 1 } };
        return [next, showShardStatus(next), ...invokeWithBatch(next.batch, ctx)];
      },
      report(state, ctx) {
        const oldestArrivalUs = state.arrivalTimesUs[state.checkpoint];
        const age = oldestArrivalUs === undefined ? 0 : (ctx.uptimeUs - oldestArrivalUs) / 1e6;
        return [
          state,
          recordSample(`age ${ctx.nodeId}`, Math.round(age * 100) / 100),
          setTimer('report', 500_000),
        ];
      },
    },
  });
}

/** The function records the batches it has processed, in order. */
export interface StreamLambdaState {
  readonly samplers: InvocationRandomSamplers;
  readonly processedBatches: readonly {
    readonly shard: string;
    readonly from: number;
    readonly to: number;
  }[];
  /** The shard with a failing batch. In one mutant it blocks all other shards. */
  readonly blockingShard: string | undefined;
}

export interface StreamLambdaRules {
  readonly isolatesShards: boolean;
}
export const DEFAULT_STREAM_LAMBDA_RULES: StreamLambdaRules = { isolatesShards: true };

export function createStreamLambdaProtocol(
  rules: StreamLambdaRules,
): Protocol<StreamLambdaState, EventSourceMappingMessage, 'done', EventSourceMappingParams, 'Batch'> {
  return {
    start: (ctx) => [
      { samplers: createInvocationRandomSamplers(ctx), processedBatches: [], blockingShard: undefined },
      setStateLabel('ready'),
    ],
    onMessage: {
      Batch(state, message, _from, ctx) {
        const delayUs = Math.min(state.samplers.drawDurationUs(), Math.round(ctx.params.timeout * 1000));
        return [state, scheduleUncancelableTimer('done', delayUs, message)];
      },
    },
    onTimer: {
      done(state, ctx, data) {
        const message = data as Extract<EventSourceMappingMessage, { type: 'Batch' }>;
        const { poison } = ctx.params;
        const hasPoisonRecord =
          message.shard === 'shard1' && poison >= message.from && poison <= message.to && poison > 0;
        const isBlocked =
          !rules.isolatesShards && state.blockingShard !== undefined && state.blockingShard !== message.shard;
        const range = { from: message.from, to: message.to };
        if (hasPoisonRecord || isBlocked) {
          const next = { ...state, blockingShard: hasPoisonRecord ? message.shard : state.blockingShard };
          return [
            next,
            ...(hasPoisonRecord && message.attempt === 1
              ? [addTraceNote(`fails on record #${poison} of ${message.shard}`)]
              : []),
            send(message.shard, { type: 'Failed', ...range }, hasPoisonRecord ? 'error' : 'busy'),
          ];
        }
        const next: StreamLambdaState = {
          ...state,
          blockingShard: state.blockingShard === message.shard ? undefined : state.blockingShard,
          processedBatches: [
            ...state.processedBatches,
            { shard: message.shard, from: message.from, to: message.to },
          ],
        };
        return [next, send(message.shard, { type: 'Ok', ...range }, '')];
      },
    },
  };
}
