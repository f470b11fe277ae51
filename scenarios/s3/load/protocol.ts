import type { StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  CompletionTimeHeap,
  createRandomStream,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordSample,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { S3BucketKeySpace, type S3KeySpaceRules } from '@quorum/sim/aws/keyspace';
import { getElementOrThrow } from '@quorum/util';
import type { BucketLoadParams } from './params.ts';

/**
 * Models the request load on a bucket. A single node simulates both the clients and the bucket so that a run
 * can have millions of requests. As in the AWS SDKs, a request that gets 503 Slow Down is retried with
 * exponential backoff and full jitter until it runs out of attempts.
 */
export interface BucketLoadRules extends S3KeySpaceRules {
  /** A request that runs out of attempts is reported as failed. */
  readonly reportsFailure: boolean;
}
export const CORRECT_BUCKET_LOAD_RULES: BucketLoadRules = {
  enforcesLimits: true,
  splitsWithoutGap: true,
  reportsFailure: true,
};

const SAMPLES_PER_RUN = 240;

/**
 * The key space and the counters of a bucket. Mutation is safe because load models are never model-checked.
 */
export class BucketLoadModel {
  readonly keySpace: S3BucketKeySpace;
  readonly violations = new Map<string, string>();
  arrivals = 0;
  attempts = 0;
  served = 0;
  failed = 0;
  throttled = 0;
  /** Counts the attempts and the 503 responses in the last third of the run. */
  readonly lastThird = { arrivals: 0, refused: 0 };
  slice = { arrivals: 0, attempts: 0, served: 0, refused: 0 };
  splits = 0;
  activePartitions = 1;
  maxActivePartitions = 1;
  lastSampledAt: number;
  readonly #params: BucketLoadParams;
  readonly #rules: BucketLoadRules;
  readonly #drawGapUs: () => number | undefined;
  readonly #rng: () => number;
  readonly #keyRng: () => number;
  #nextArrivalAt: number;
  /** The slots of the requests that are backing off, ordered by retry time. */
  readonly #retries = new CompletionTimeHeap();
  readonly #keys: number[] = [];
  readonly #isRead: boolean[] = [];
  readonly #attemptCounts: number[] = [];
  readonly #freeSlots: number[] = [];

  constructor(ctx: NodeContext<BucketLoadParams>, rules: BucketLoadRules) {
    const { params } = ctx;
    const seed = ctx.randomInt(0, 2 ** 31 - 1);
    this.#params = params;
    this.#rules = rules;
    this.keySpace = new S3BucketKeySpace(params.writeLimit, params.readLimit, rules);
    this.#drawGapUs = params.arrivals.start(createRandomStream(seed, 'arrivals'));
    this.#rng = createRandomStream(seed, 'waits');
    this.#keyRng = createRandomStream(seed, 'keys');
    this.lastSampledAt = ctx.uptimeUs;
    this.#nextArrivalAt = ctx.uptimeUs + (this.#drawGapUs() ?? Number.POSITIVE_INFINITY);
  }

  get pendingRetries(): number {
    return this.#retries.size;
  }

  /**
   * Draws a key's position in sort order. With a date prefix, all keys of one day fall into one range after
   * those of all earlier days. With a hash prefix, a key can fall anywhere.
   */
  #drawKey(now: number): number {
    const spread = this.#keyRng();
    if (this.#params.keys === 'hashed') return spread;
    return this.getDateIndex(now) + spread;
  }

  getDateIndex(now: number): number {
    const { newDateEvery } = this.#params;
    return newDateEvery > 0 ? Math.floor(now / (newDateEvery * 1e6)) : 0;
  }

  advance(until: number): void {
    this.slice = { arrivals: 0, attempts: 0, served: 0, refused: 0 };
    for (;;) {
      const nextRetryAt = this.#retries.nextTimeUs;
      if (Math.min(nextRetryAt, this.#nextArrivalAt) > until) break;
      if (nextRetryAt <= this.#nextArrivalAt) {
        const request = this.#retries.nextItem;
        this.#retries.pop();
        this.#attempt(nextRetryAt, request);
      } else {
        const now = this.#nextArrivalAt;
        this.#nextArrivalAt += this.#drawGapUs() ?? Number.POSITIVE_INFINITY;
        const request = this.#freeSlots.pop() ?? this.#keys.length;
        this.#keys[request] = this.#drawKey(now);
        this.#isRead[request] = this.#params.reads > 0 && this.#rng() < this.#params.reads;
        this.#attemptCounts[request] = 0;
        this.arrivals++;
        this.slice.arrivals++;
        this.#attempt(now, request);
      }
    }
  }

  #attempt(now: number, request: number): void {
    const params = this.#params;
    this.attempts++;
    this.slice.attempts++;
    const tries = getElementOrThrow(this.#attemptCounts, request) + 1;
    this.#attemptCounts[request] = tries;
    const isInLastThird = now * 3 > params.simSeconds * 2e6;
    if (isInLastThird) this.lastThird.arrivals++;
    if (
      this.keySpace.tryServe(
        now,
        getElementOrThrow(this.#keys, request),
        getElementOrThrow(this.#isRead, request),
      )
    ) {
      this.served++;
      this.slice.served++;
      this.#freeSlots.push(request);
      return;
    }
    this.throttled++;
    this.slice.refused++;
    if (isInLastThird) this.lastThird.refused++;
    if (tries >= params.attempts) {
      if (this.#rules.reportsFailure) this.failed++;
      this.#freeSlots.push(request);
      return;
    }
    const maxBackoffUs = Math.min(params.cap, params.base * 2 ** (tries - 1)) * 1000;
    const backoffUs = Math.round(this.#rng() * maxBackoffUs);
    this.#retries.push(now + backoffUs, request);
  }

  recordViolation(property: string, description: string): void {
    if (!this.violations.has(property)) this.violations.set(property, description);
  }

  /**
   * Checks that every request is accounted for and that the partitions cover all keys and respect their
   * limits.
   */
  checkInvariants(): void {
    const accountedFor = this.served + this.failed + this.pendingRetries;
    if (accountedFor !== this.arrivals)
      this.recordViolation(
        'every request is accounted for',
        `${this.arrivals - accountedFor} of ${this.arrivals} requests are unaccounted for (${this.served} were served, ${this.failed} failed and ${this.pendingRetries} are waiting for a retry)`,
      );
    const hole = this.keySpace.describeGap();
    if (hole) this.recordViolation('every key has exactly one partition', hole);
    if (this.keySpace.overloadViolation)
      this.recordViolation('partition limits respected', this.keySpace.overloadViolation);
  }
}

interface BucketLoadState {
  readonly load: BucketLoadModel;
  readonly statusLabel: string;
}

type BucketLoadTimer = 'timeSlice';
type Effects = ProtocolEffect<never, BucketLoadTimer>[];
const getSampleIntervalUs = (params: BucketLoadParams) =>
  Math.max(1000, Math.floor((params.simSeconds * 1e6) / SAMPLES_PER_RUN));

export function createBucketLoadProtocol(
  rules: BucketLoadRules = CORRECT_BUCKET_LOAD_RULES,
): Protocol<BucketLoadState, never, BucketLoadTimer, BucketLoadParams> {
  return {
    start: (ctx) => [
      { load: new BucketLoadModel(ctx, rules), statusLabel: 'serving' },
      setStateLabel('serving', '1 partition'),
      setTimer('timeSlice', getSampleIntervalUs(ctx.params)),
    ],
    onMessage: {},
    onTimer: {
      timeSlice(state, ctx) {
        const { load } = state;
        const { params } = ctx;
        const intervalUs = getSampleIntervalUs(params);
        // This exceeds one sample interval if the node was paused and has to catch up.
        const elapsedUs = Math.max(1, ctx.uptimeUs - load.lastSampledAt);
        load.lastSampledAt = ctx.uptimeUs;
        const date = load.getDateIndex(ctx.uptimeUs - elapsedUs);
        load.advance(ctx.uptimeUs);
        const { active, split } = load.keySpace.rebalance(ctx.uptimeUs, elapsedUs, params.splitAfter * 1000);
        load.splits += split;
        load.activePartitions = active;
        load.maxActivePartitions = Math.max(load.maxActivePartitions, active);
        load.checkInvariants();
        const { slice } = load;
        const toRate = (count: number) => Math.round((count * 1e6) / elapsedUs);
        const isThrottling = slice.refused * 100 > slice.attempts;
        const statusLabel = isThrottling ? 'throttling' : 'serving';
        const partitionCount = load.keySpace.partitions.length;
        const effects: Effects = [
          recordSample('attempts', toRate(slice.attempts)),
          recordSample('served', toRate(slice.served)),
          recordSample('503', toRate(slice.refused)),
          recordSample('partitions', partitionCount),
          recordSample('asked', active),
        ];
        const partitionSummary = `${partitionCount} partition${partitionCount === 1 ? '' : 's'}, ${active} receiving traffic`;
        if (split > 0) effects.push(addTraceNote(`splits the hot partition (now ${partitionSummary})`));
        if (params.keys === 'sequential-date' && load.getDateIndex(ctx.uptimeUs) > date)
          effects.push(addTraceNote('sees a new date prefix, which sends every key to the last partition'));
        if (statusLabel !== state.statusLabel)
          effects.push(
            setStateLabel(statusLabel, isThrottling ? '503 Slow Down' : `${partitionCount} partitions`),
            addTraceNote(
              isThrottling
                ? `returns 503 Slow Down because ${toRate(slice.attempts)} requests per second are hitting ${active} partition${active === 1 ? '' : 's'}`
                : `stops throttling now that the load is spread across ${active} partitions`,
            ),
          );
        return [{ ...state, statusLabel }, ...effects, setTimer('timeSlice', intervalUs)];
      },
    },
  };
}

export const bucketLoadRoles = { bucket: createBucketLoadProtocol() };

export type BucketLoadStates = StatesByRole<typeof bucketLoadRoles>;
