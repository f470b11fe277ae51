import {
  addTraceNote,
  type HandlerResult,
  LatencyHistogram,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { createEqualRangeShards } from '../shards.ts';
import { canDrawEveryKinesisMessage, hasConsumerSlowdown, type KinesisLoadParams } from './params.ts';
import type { KinesisLoadMessage, ShardRecordBatch } from './stream.ts';

/** A consumer's position in one shard. A shard's records are processed one at a time to keep their order. */
interface ShardCursor {
  /** The next sequence number to read. All earlier records have been processed. */
  nextSequence: number;
  /** Identifies the outstanding GetRecords call. Responses to earlier calls are ignored. */
  requestId: number;
  /** The number of records being processed, or 0 when idle. */
  batchSize: number;
  hasEnded: boolean;
  /** Pushes that arrived while a batch was being processed. */
  readonly bufferedPushes: ShardRecordBatch<'Push'>[];
}

/**
 * A consumer application that reads all shards, by polling or with enhanced fan-out. It is mutable for speed.
 */
class StreamConsumer {
  readonly cursors = new Map<string, ShardCursor>();
  processed = 0;
  missed = 0;
  isSlow = false;
  readonly delay = new LatencyHistogram();
  maxDelayUs = 0;
  throttledReads = 0;
  lastBatchDoneUs = 0;

  addShard(shard: string): ShardCursor {
    const cursor: ShardCursor = {
      nextSequence: 0,
      requestId: 0,
      batchSize: 0,
      hasEnded: false,
      bufferedPushes: [],
    };
    this.cursors.set(shard, cursor);
    return cursor;
  }
}

export interface StreamConsumerState {
  readonly consumer: StreamConsumer;
}

type ConsumerTimer = 'poll' | 'responseTimeout' | 'done' | 'slowDown' | 'recover';
type ConsumerStep = HandlerResult<StreamConsumerState, KinesisLoadMessage, ConsumerTimer>;
type ConsumerEffect = ProtocolEffect<KinesisLoadMessage, ConsumerTimer>;

const RESPONSE_TIMEOUT_US = 5_000_000;

export function createStreamConsumerProtocol(
  kind: 'shared' | 'enhanced',
): Protocol<
  StreamConsumerState,
  KinesisLoadMessage,
  ConsumerTimer,
  KinesisLoadParams,
  'Records' | 'Exceeded' | 'Push'
> {
  const requestRecords = (shard: string, cursor: ShardCursor): ConsumerEffect[] => {
    if (kind === 'enhanced')
      return [
        send(
          'stream',
          { type: 'Subscribe', shard, from: cursor.nextSequence },
          `from #${cursor.nextSequence + 1}`,
        ),
      ];
    cursor.requestId++;
    return [
      send(
        'stream',
        { type: 'GetRecords', shard, from: cursor.nextSequence, requestId: cursor.requestId },
        '',
      ),
      scheduleUncancelableTimer('responseTimeout', RESPONSE_TIMEOUT_US, {
        shard,
        requestId: cursor.requestId,
      }),
    ];
  };
  const getPollIntervalUs = (ctx: NodeContext<KinesisLoadParams>) =>
    Math.round(ctx.params.idleTimeBetweenReadsInMillis * 1000);
  const scheduleNextPoll = (shard: string, ctx: NodeContext<KinesisLoadParams>): ConsumerEffect[] =>
    kind === 'shared' ? [scheduleUncancelableTimer('poll', getPollIntervalUs(ctx), shard)] : [];

  const startBatch = (
    state: StreamConsumerState,
    cursor: ShardCursor,
    message: ShardRecordBatch<'Records' | 'Push'>,
    ctx: NodeContext<KinesisLoadParams>,
  ): ConsumerStep => {
    const consumer = state.consumer;
    const expiredCount = message.from - cursor.nextSequence;
    const effects: ConsumerEffect[] = [];
    if (expiredCount > 0) {
      if (consumer.missed === 0)
        effects.push(
          addTraceNote(`finds that records in ${message.shard} expired before it could read them`),
        );
      consumer.missed += expiredCount;
    }
    cursor.nextSequence = message.from;
    cursor.batchSize = message.at.length;
    for (const at of message.at) {
      consumer.delay.add(ctx.uptimeUs - at);
      consumer.maxDelayUs = Math.max(consumer.maxDelayUs, ctx.uptimeUs - at);
    }
    if (message.at.length === 0) {
      if (message.end && !cursor.hasEnded) {
        cursor.hasEnded = true;
        for (const child of message.children)
          if (!consumer.cursors.has(child)) effects.push(...requestRecords(child, consumer.addShard(child)));
        return [state, ...effects];
      }
      return [state, ...scheduleNextPoll(message.shard, ctx)];
    }
    if (canDrawEveryKinesisMessage(ctx.params)) {
      if (cursor.nextSequence === 0) effects.push(addTraceNote(describeFirstRecord(kind, message, ctx)));
      effects.push(
        recordSample(
          kind === 'shared' ? 'polled delay' : 'pushed delay',
          Math.round((ctx.uptimeUs - getElementOrThrow(message.at, 0)) / 1000),
        ),
      );
    }
    const { work, slowWork } = ctx.params;
    const sampler = consumer.isSlow ? slowWork : work;
    let workUs = 0;
    for (let i = 0; i < message.at.length; i++) workUs += ctx.sampleUs(sampler);
    return [state, ...effects, scheduleUncancelableTimer('done', workUs, message.shard)];
  };

  return {
    start(ctx, disk): ConsumerStep {
      const params = ctx.params;
      const state = (disk as StreamConsumerState | undefined) ?? { consumer: new StreamConsumer() };
      const { consumer } = state;
      const nowSeconds = ctx.uptimeUs / 1e6;
      if (consumer.cursors.size === 0)
        for (const s of createEqualRangeShards(params.shards)) consumer.addShard(s.id);
      const effects: ConsumerEffect[] = [];
      for (const [shard, cursor] of consumer.cursors) {
        cursor.batchSize = 0;
        cursor.bufferedPushes.length = 0;
        if (cursor.hasEnded) continue;
        // A random offset keeps applications from polling in lockstep.
        effects.push(
          scheduleUncancelableTimer(
            'poll',
            kind === 'shared' ? ctx.randomInt(0, getPollIntervalUs(ctx)) : 0,
            shard,
          ),
        );
      }
      consumer.isSlow =
        hasConsumerSlowdown(params) && nowSeconds >= params.slowFrom && nowSeconds < params.slowUntil;
      if (hasConsumerSlowdown(params)) {
        if (nowSeconds < params.slowFrom)
          effects.push(setTimer('slowDown', (params.slowFrom - nowSeconds) * 1e6));
        if (nowSeconds < params.slowUntil)
          effects.push(setTimer('recover', (params.slowUntil - nowSeconds) * 1e6));
      }
      return [
        state,
        saveToDisk(state),
        setStateLabel(consumer.isSlow ? 'slow' : kind === 'shared' ? 'polling' : 'subscribed'),
        ...effects,
      ];
    },
    onMessage: {
      Records(state, message, _from, ctx) {
        const cursor = state.consumer.cursors.get(message.shard);
        if (!cursor || cursor.requestId !== message.requestId || cursor.batchSize > 0 || cursor.hasEnded)
          return [state];
        cursor.requestId++;
        return startBatch(state, cursor, message, ctx);
      },
      Exceeded(state, message, _from, ctx) {
        const cursor = state.consumer.cursors.get(message.shard);
        if (!cursor || cursor.requestId !== message.requestId) return [state];
        cursor.requestId++;
        state.consumer.throttledReads++;
        return [state, ...scheduleNextPoll(message.shard, ctx)];
      },
      Push(state, message, _from, ctx) {
        const cursor = state.consumer.cursors.get(message.shard);
        if (!cursor || cursor.hasEnded) return [state];
        if (cursor.batchSize > 0) {
          cursor.bufferedPushes.push(message);
          return [state];
        }
        // An earlier push was lost, so subscribe again from the current position.
        if (message.from > cursor.nextSequence) return [state, ...requestRecords(message.shard, cursor)];
        if (message.from + message.at.length <= cursor.nextSequence && !message.end) return [state];
        const skip = cursor.nextSequence - message.from;
        return startBatch(
          state,
          cursor,
          { ...message, from: cursor.nextSequence, at: message.at.slice(skip) },
          ctx,
        );
      },
    },
    onTimer: {
      poll(state, _ctx, data) {
        const shard = data as string;
        const cursor = state.consumer.cursors.get(shard);
        if (!cursor || cursor.batchSize > 0 || cursor.hasEnded) return [state];
        return [state, ...requestRecords(shard, cursor)];
      },
      responseTimeout(state, _ctx, data) {
        const { shard, requestId } = data as { shard: string; requestId: number };
        const cursor = state.consumer.cursors.get(shard);
        if (!cursor || cursor.requestId !== requestId || cursor.batchSize > 0) return [state];
        return [state, ...requestRecords(shard, cursor)];
      },
      done(state, ctx, data) {
        const shard = data as string;
        const cursor = state.consumer.cursors.get(shard);
        if (!cursor || cursor.batchSize === 0) return [state];
        const { consumer } = state;
        const effects: ConsumerEffect[] = [];
        if (hasConsumerSlowdown(ctx.params)) {
          const seconds = (ctx.uptimeUs - consumer.lastBatchDoneUs) / 1e6;
          effects.push(
            recordSample('worked off', Math.round((100 * cursor.batchSize) / Math.max(1, seconds)) / 100),
          );
          consumer.lastBatchDoneUs = ctx.uptimeUs;
        }
        consumer.processed += cursor.batchSize;
        cursor.nextSequence += cursor.batchSize;
        cursor.batchSize = 0;
        const push = cursor.bufferedPushes.shift();
        if (push && push.from <= cursor.nextSequence) {
          const skip = Math.min(push.at.length, cursor.nextSequence - push.from);
          return startBatch(
            state,
            cursor,
            { ...push, from: cursor.nextSequence, at: push.at.slice(skip) },
            ctx,
          );
        }
        if (push) return [state, ...requestRecords(shard, cursor)];
        return [state, ...effects, ...scheduleNextPoll(shard, ctx)];
      },
      slowDown(state, ctx) {
        state.consumer.isSlow = true;
        return [
          state,
          setStateLabel('slow', `${formatSlowWorkTime(ctx)} per record`),
          addTraceNote(`slows down to an average of ${formatSlowWorkTime(ctx)} per record`),
        ];
      },
      recover(state) {
        state.consumer.isSlow = false;
        return [state, setStateLabel('polling'), addTraceNote('recovers and starts catching up')];
      },
    },
  };
}

const formatSlowWorkTime = (ctx: NodeContext<KinesisLoadParams>): string => {
  const { mean } = ctx.params.slowWork;
  return mean >= 1000 ? `${Math.round(mean / 100) / 10} s` : `${Math.round(mean * 10) / 10} ms`;
};

function describeFirstRecord(
  kind: 'shared' | 'enhanced',
  message: ShardRecordBatch<'Records' | 'Push'>,
  ctx: NodeContext<KinesisLoadParams>,
): string {
  const delayMs = Math.round((ctx.uptimeUs - getElementOrThrow(message.at, 0)) / 1000);
  return kind === 'shared'
    ? `polls ${message.shard} and gets the first record ${delayMs} ms after it was written`
    : `receives the first pushed record from ${message.shard} ${delayMs} ms after it was written`;
}
