import { KinesisShardWriteLimiter } from '@quorum/sim/aws/shard-limit';
import { getElementOrThrow } from '@quorum/util';
import {
  createEqualRangeShards,
  createUserPartitionKey,
  DEFAULT_RESHARDING_RULES,
  findOpenShardForHashKey,
  findShardCoverageError,
  hashPartitionKey,
  type KinesisShardInfo,
  mergeShardWithUpperNeighbor,
  type ReshardingRules,
  splitShard,
} from '../shards.ts';
import { ShardLimitAuditor } from './audit.ts';
import { hasConsumerSlowdown, type KinesisLoadParams } from './params.ts';

/** Each mutant changes one of these rules. */
export interface KinesisRecordStoreRules extends ReshardingRules {
  /** Whether each record, rather than each call, counts against the write limit. */
  readonly countsRecords: boolean;
  readonly countsReads: boolean;
  /** Whether iterator age is measured from the last record read, rather than from the last call. */
  readonly measuresAgeFromRecord: boolean;
}

export const DEFAULT_RECORD_STORE_RULES: KinesisRecordStoreRules = {
  ...DEFAULT_RESHARDING_RULES,
  countsRecords: true,
  countsReads: true,
  measuresAgeFromRecord: true,
};

/**
 * A shard whose records are stored as parallel arrays of write times and sizes. Expired records are dropped
 * from the front.
 */
export interface ShardWithRecords extends KinesisShardInfo {
  readonly arrivalTimesUs: number[];
  readonly sizes: number[];
  readonly writeLimiter: KinesisShardWriteLimiter;
  readonly counters: {
    /** `oldestIndex` is the array index of the oldest retained record, and `oldestSequence` is its sequence number. */
    oldestIndex: number;
    oldestSequence: number;
    readSecond: number;
    reads: number;
    readBytes: number;
    /** `accepted` and `throttled` count records since the last metrics sample. */
    accepted: number;
    throttled: number;
    totalThrottled: number;
  };
}

export interface GetRecordsResult {
  /** The sequence number of the first record. It is higher than requested if records have expired. */
  readonly from: number;
  /** The write time of each record, in µs. */
  readonly at: readonly number[];
  /** Whether the shard is closed and has been read to its end. */
  readonly end: boolean;
}

const createShardBuffer = (info: KinesisShardInfo, params: KinesisLoadParams): ShardWithRecords => ({
  ...info,
  writeLimiter: new KinesisShardWriteLimiter(params.recordsPerSecond, params.bytesPerSecond),
  arrivalTimesUs: [],
  sizes: [],
  counters: {
    oldestIndex: 0,
    oldestSequence: 0,
    readSecond: -1,
    reads: 0,
    readBytes: 0,
    accepted: 0,
    throttled: 0,
    totalThrottled: 0,
  },
});

export const getNextSequenceNumber = (shard: ShardWithRecords): number =>
  shard.counters.oldestSequence + shard.arrivalTimesUs.length - shard.counters.oldestIndex;
/** Returns `undefined` if the record has expired or does not exist yet. */
export const getRecordWriteTimeUs = (shard: ShardWithRecords, sequence: number): number | undefined =>
  sequence < shard.counters.oldestSequence
    ? undefined
    : shard.arrivalTimesUs[shard.counters.oldestIndex + sequence - shard.counters.oldestSequence];

/** Holds all shards of a stream. It is mutable because millions of records pass through it. */
export class KinesisRecordStore {
  readonly audit: ShardLimitAuditor;
  shards: ShardWithRecords[];
  /** The next sequence number to read and the time of the last read, by consumer and shard. */
  readonly positions = new Map<string, Map<string, { next: number; lastReadUs: number }>>();
  /** Describes the first time that the open shards failed to partition the hash key space. */
  coverageError: string | undefined;
  /**
   * Write counts before and after the split or merge. `hot` counts accepted records of the most frequent key.
   */
  readonly beforeReshard = { attempts: 0, refused: 0, hot: 0 };
  readonly afterReshard = { attempts: 0, refused: 0, hot: 0 };
  throttledReads = 0;
  /** For each consumer, the number of expired records that its reads have skipped so far. */
  readonly #missed = new Map<string, number>();
  reorders = 0;
  wasResharded = false;
  readonly #params: KinesisLoadParams;
  readonly #rules: KinesisRecordStoreRules;
  readonly #hashes: readonly string[];
  #owners: ShardWithRecords[] = [];
  /** The highest ordinal stored for each partition key, used to detect reordering. */
  readonly #highestOrdinalByKey: Int32Array;

  constructor(params: KinesisLoadParams, rules: KinesisRecordStoreRules) {
    this.#params = params;
    this.#rules = rules;
    this.audit = new ShardLimitAuditor(params);
    this.#hashes = Array.from({ length: params.keys }, (_, k) => hashPartitionKey(createUserPartitionKey(k)));
    this.#highestOrdinalByKey = new Int32Array(params.keys);
    this.shards = createEqualRangeShards(params.shards).map((info) => createShardBuffer(info, params));
    this.#rebuildRouting();
  }

  get openShards(): readonly ShardWithRecords[] {
    return this.shards.filter((s) => s.open);
  }

  reshard(operation: 'split' | 'merge'): { readonly parents: string[]; readonly children: string[] } {
    const previousCount = this.shards.length;
    const previouslyOpen = new Set(this.openShards.map((s) => s.id));
    const createChild = (info: KinesisShardInfo) => createShardBuffer(info, this.#params);
    const busiest = this.openShards.reduce((a, b) =>
      b.counters.totalThrottled > a.counters.totalThrottled ? b : a,
    );
    this.shards =
      operation === 'split'
        ? splitShard(this.shards, busiest.id, createChild, this.#rules)
        : mergeShardWithUpperNeighbor(
            this.shards,
            getElementOrThrow(this.shards, 0).id,
            createChild,
            this.#rules,
          );
    this.wasResharded = true;
    this.#rebuildRouting();
    return {
      parents: this.shards.filter((s) => previouslyOpen.has(s.id) && !s.open).map((s) => s.id),
      children: this.shards.slice(previousCount).map((s) => s.id),
    };
  }

  #rebuildRouting(): void {
    this.coverageError ??= findShardCoverageError(this.shards);
    // A key that no shard covers goes to the last shard, so that a broken shard map causes a violation
    // instead of a crash.
    this.#owners = this.#hashes.map(
      (h) => findOpenShardForHashKey(this.shards, h) ?? getElementOrThrow(this.shards, -1),
    );
  }

  /** Stores the records that fit within the shard limits and returns the indexes of the throttled ones. */
  putRecords(
    nowUs: number,
    keys: readonly number[],
    sizes: readonly number[],
    keyOrdinals: readonly number[],
  ): number[] {
    const phase = this.wasResharded ? this.afterReshard : this.beforeReshard;
    const failed: number[] = [];
    const counted = new Set<ShardWithRecords>();
    // biome-ignore-start lint/style/noNonNullAssertion: This loop runs for every record, over parallel arrays of equal length.
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]!;
      const size = sizes[i]!;
      const shard = this.#owners[key]!;
      const { counters } = shard;
      phase.attempts++;
      if (!shard.writeLimiter.fits(nowUs, size)) {
        phase.refused++;
        counters.throttled++;
        counters.totalThrottled++;
        failed.push(i);
        continue;
      }
      if (this.#rules.countsRecords || !counted.has(shard)) {
        shard.writeLimiter.take(size);
        counted.add(shard);
      }
      counters.accepted++;
      if (key === 0) phase.hot++;
      this.audit.recordWrite(nowUs, shard.id, size);
      shard.arrivalTimesUs.push(nowUs);
      shard.sizes.push(size);
      if (keyOrdinals[i]! < this.#highestOrdinalByKey[key]!) this.reorders++;
      else this.#highestOrdinalByKey[key] = keyOrdinals[i]!;
    }
    // biome-ignore-end lint/style/noNonNullAssertion: The per-record loop ends here.
    return failed;
  }

  /** Returns `undefined` if the shard's call limit or byte limit for this second is exhausted. */
  getRecords(nowUs: number, consumer: string, id: string, from: number): GetRecordsResult | undefined {
    const shard = this.shards.find((s) => s.id === id);
    if (!shard) return { from, at: [], end: false };
    const { readsPerSecond, readBytesPerSecond, maxRecords } = this.#params;
    const { counters } = shard;
    const second = Math.floor(nowUs / 1e6);
    if (counters.readSecond !== second) {
      // Bytes that a large response used beyond one second's allowance are deducted from the following
      // seconds.
      const excessBytes = Math.max(
        0,
        counters.readBytes - readBytesPerSecond * (second - counters.readSecond),
      );
      counters.readBytes = counters.readSecond < 0 ? 0 : excessBytes;
      counters.readSecond = second;
      counters.reads = 0;
    }
    if (
      this.#rules.countsReads &&
      (counters.reads >= readsPerSecond || counters.readBytes >= readBytesPerSecond)
    ) {
      this.throttledReads++;
      return undefined;
    }
    counters.reads++;
    this.audit.recordRead(nowUs, id);
    this.expireOldRecords(nowUs);
    const start = Math.max(from, counters.oldestSequence);
    // Rereading from an earlier position must not count the same expired records again.
    const position = this.positions.get(consumer)?.get(id)?.next ?? 0;
    const missed = Math.max(0, start - Math.max(from, position));
    this.#missed.set(consumer, (this.#missed.get(consumer) ?? 0) + missed);
    const writeTimesUs: number[] = [];
    let bytes = 0;
    for (
      let i = counters.oldestIndex + start - counters.oldestSequence;
      i < shard.arrivalTimesUs.length && writeTimesUs.length < maxRecords;
      i++
    ) {
      const size = getElementOrThrow(shard.sizes, i);
      if (bytes + size > MAX_GET_RECORDS_BYTES && writeTimesUs.length > 0) break;
      bytes += size;
      writeTimesUs.push(getElementOrThrow(shard.arrivalTimesUs, i));
    }
    counters.readBytes += bytes;
    this.#advancePosition(consumer, id, start + writeTimesUs.length, nowUs);
    return {
      from: start,
      at: writeTimesUs,
      end: !shard.open && start + writeTimesUs.length >= getNextSequenceNumber(shard),
    };
  }

  /** Drops records older than the retention period, whether or not they have been read. */
  expireOldRecords(nowUs: number): void {
    const cutoffUs = nowUs - this.#params.retentionPeriodHours * 3600e6;
    if (cutoffUs <= 0) return;
    for (const { arrivalTimesUs, sizes, counters } of this.shards) {
      while (
        counters.oldestIndex < arrivalTimesUs.length &&
        getElementOrThrow(arrivalTimesUs, counters.oldestIndex) < cutoffUs
      ) {
        counters.oldestIndex++;
        counters.oldestSequence++;
      }
      if (counters.oldestIndex > 50_000) {
        arrivalTimesUs.splice(0, counters.oldestIndex);
        sizes.splice(0, counters.oldestIndex);
        counters.oldestIndex = 0;
      }
    }
  }

  #advancePosition(consumer: string, shard: string, next: number, nowUs: number): void {
    const byShard = this.positions.get(consumer) ?? new Map<string, { next: number; lastReadUs: number }>();
    this.positions.set(consumer, byShard);
    byShard.set(shard, { next: Math.max(next, byShard.get(shard)?.next ?? 0), lastReadUs: nowUs });
  }

  /**
   * Counts the records that expired before this consumer read them, including those it has not noticed yet.
   */
  countExpiredUnread(consumer: string): number {
    let sum = this.#missed.get(consumer) ?? 0;
    for (const shard of this.shards)
      sum += Math.max(
        0,
        shard.counters.oldestSequence - (this.positions.get(consumer)?.get(shard.id)?.next ?? 0),
      );
    return sum;
  }

  recordPush(consumer: string, shard: string, next: number, nowUs: number): void {
    this.#advancePosition(consumer, shard, next, nowUs);
  }

  /**
   * Returns the time since the last record read was written, for the consumer's worst shard. It is 0 when the
   * consumer is caught up.
   */
  getIteratorAgeUs(nowUs: number, consumer: string): number {
    let maxAgeUs = 0;
    for (const shard of this.shards) {
      const progress = this.positions.get(consumer)?.get(shard.id);
      if ((progress?.next ?? 0) >= getNextSequenceNumber(shard)) continue;
      const since = this.#rules.measuresAgeFromRecord
        ? (getRecordWriteTimeUs(shard, (progress?.next ?? 0) - 1) ??
          getRecordWriteTimeUs(shard, shard.counters.oldestSequence) ??
          nowUs)
        : (progress?.lastReadUs ?? nowUs);
      maxAgeUs = Math.max(maxAgeUs, nowUs - since);
    }
    return maxAgeUs;
  }
}

/** One GetRecords response carries at most 10 MiB. */
const MAX_GET_RECORDS_BYTES = 10_485_760;

/** Longer runs are sampled less often, because the chart has a fixed width. */
export const getChartSampleIntervalUs = (params: KinesisLoadParams): number =>
  1e6 * Math.max(1, Math.ceil(params.simSeconds / (hasConsumerSlowdown(params) ? 240 : 120)));
