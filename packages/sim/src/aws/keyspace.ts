import { getElementOrThrow } from '@quorum/util';

/**
 * Rules for an S3 bucket's key space, which is partitioned by key range. Each partition serves a limited rate
 * of writes and reads, and one that stays hot is split at the median of its recent keys. AWS says that S3
 * splits gradually and by prefix, but not how ("Best practices design patterns: optimizing Amazon S3
 * performance").
 */
export interface S3KeySpaceRules {
  /** A request beyond the limit gets a 503 response. */
  readonly enforcesLimits: boolean;
  /** The two halves of a split partition leave no gap between them. */
  readonly splitsWithoutGap: boolean;
}

/** The number of recent keys that a partition remembers in order to find its median. */
const KEY_SAMPLE_SIZE = 64;
/**
 * A full token bucket lasts this long. The value is an assumption that lets random clusters of arrivals
 * through.
 */
const BUCKET_DEPTH_SECONDS = 0.25;
/** A partition is hot when its demand exceeds this fraction of a limit. */
const HOT_UTILIZATION = 0.92;
const MAX_S3_PARTITIONS = 4096;

interface S3KeyPartition {
  /** The lowest key. The partition ends at the next partition's lowest key. */
  startKey: number;
  endKey: number;
  writeTokens: number;
  readTokens: number;
  refilledAtUs: number;
  /** The writes and reads requested since the last rebalance. */
  writes: number;
  reads: number;
  /** The time since which demand has exceeded the limit. The two counters below start from that time. */
  overloadedSinceUs: number;
  servedWrites: number;
  servedReads: number;
  hotDurationUs: number;
  readonly recentKeys: Float64Array;
  requestCount: number;
}

export class S3BucketKeySpace {
  readonly partitions: S3KeyPartition[];
  readonly #writeLimit: number;
  readonly #readLimit: number;
  readonly #rules: S3KeySpaceRules;
  /**
   * Describes the first time that a partition served more than its limit allows. The audit reports it as a
   * violation.
   */
  overloadViolation: string | undefined;

  constructor(writeLimit: number, readLimit: number, rules: S3KeySpaceRules) {
    this.#writeLimit = writeLimit;
    this.#readLimit = readLimit;
    this.#rules = rules;
    this.partitions = [this.#createPartition(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY, 0)];
  }

  #createPartition(startKey: number, endKey: number, now: number): S3KeyPartition {
    return {
      startKey,
      endKey,
      // A new partition starts with no tokens.
      writeTokens: 0,
      readTokens: 0,
      refilledAtUs: now,
      writes: 0,
      reads: 0,
      overloadedSinceUs: now,
      servedWrites: 0,
      servedReads: 0,
      hotDurationUs: 0,
      recentKeys: new Float64Array(KEY_SAMPLE_SIZE),
      requestCount: 0,
    };
  }

  // biome-ignore-start lint/style/noNonNullAssertion: This binary search runs per request and stays within the list.
  /** Returns the index of the partition that owns a key, or -1 if none does. */
  find(key: number): number {
    const list = this.partitions;
    let low = 0;
    let high = list.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (list[middle]!.startKey <= key) low = middle;
      else high = middle - 1;
    }
    const found = list[low]!;
    return key >= found.startKey && key < found.endKey ? low : -1;
  }
  // biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.

  /** Returns true if the request is served and false if it gets a 503 response. */
  tryServe(now: number, key: number, isRead: boolean): boolean {
    const partition = this.partitions[this.find(key)];
    if (!partition) return false;
    const seconds = (now - partition.refilledAtUs) / 1e6;
    partition.refilledAtUs = now;
    partition.writeTokens = Math.min(
      this.#writeLimit * BUCKET_DEPTH_SECONDS,
      partition.writeTokens + seconds * this.#writeLimit,
    );
    partition.readTokens = Math.min(
      this.#readLimit * BUCKET_DEPTH_SECONDS,
      partition.readTokens + seconds * this.#readLimit,
    );
    partition.recentKeys[partition.requestCount++ % KEY_SAMPLE_SIZE] = key;
    if (isRead) partition.reads++;
    else partition.writes++;
    const hasToken = (isRead ? partition.readTokens : partition.writeTokens) >= 1;
    if (!hasToken && this.#rules.enforcesLimits) return false;
    if (isRead) {
      partition.readTokens -= 1;
      partition.servedReads++;
    } else {
      partition.writeTokens -= 1;
      partition.servedWrites++;
    }
    return true;
  }

  /**
   * Examines each partition's demand over the last interval and splits those that have been hot for
   * `splitAfterUs`. Returns how many partitions received requests and how many were split.
   */
  rebalance(now: number, intervalUs: number, splitAfterUs: number): { active: number; split: number } {
    let active = 0;
    const hot: number[] = [];
    this.partitions.forEach((partition, i) => {
      const writes = (partition.writes * 1e6) / intervalUs / this.#writeLimit;
      const reads = (partition.reads * 1e6) / intervalUs / this.#readLimit;
      if (partition.writes + partition.reads > 0) active++;
      const seconds = (now - partition.overloadedSinceUs) / 1e6 + BUCKET_DEPTH_SECONDS;
      if (partition.servedWrites > this.#writeLimit * seconds + 1)
        this.overloadViolation ??= describeOverload(
          partition.servedWrites,
          'writes',
          now - partition.overloadedSinceUs,
          this.#writeLimit,
        );
      if (partition.servedReads > this.#readLimit * seconds + 1)
        this.overloadViolation ??= describeOverload(
          partition.servedReads,
          'reads',
          now - partition.overloadedSinceUs,
          this.#readLimit,
        );
      if (writes <= 1 && reads <= 1) {
        partition.overloadedSinceUs = now;
        partition.servedWrites = 0;
        partition.servedReads = 0;
      }
      partition.hotDurationUs =
        writes > HOT_UTILIZATION || reads > HOT_UTILIZATION ? partition.hotDurationUs + intervalUs : 0;
      partition.writes = 0;
      partition.reads = 0;
      if (partition.hotDurationUs >= splitAfterUs && this.partitions.length + hot.length < MAX_S3_PARTITIONS)
        hot.push(i);
    });
    // Splitting from the end keeps the remaining indexes valid.
    for (const i of hot.reverse()) this.#split(i, now);
    return { active, split: hot.length };
  }

  #split(i: number, now: number): void {
    const partition = getElementOrThrow(this.partitions, i);
    const recent = [
      ...partition.recentKeys.subarray(0, Math.min(KEY_SAMPLE_SIZE, partition.requestCount)),
    ].sort((a, b) => a - b);
    const middle = recent[recent.length >> 1];
    if (middle === undefined || !(middle > partition.startKey && middle < partition.endKey)) return;
    const gap = this.#rules.splitsWithoutGap
      ? 0
      : (getElementOrThrow(recent, -1) - getElementOrThrow(recent, 0)) / 50;
    this.partitions.splice(
      i,
      1,
      this.#createPartition(partition.startKey, middle - gap, now),
      this.#createPartition(middle, partition.endKey, now),
    );
  }

  /** Describes a gap between two adjacent partitions, or returns undefined if there is none. */
  describeGap(): string | undefined {
    const i = this.partitions.findIndex(
      (partition, k) => k > 0 && partition.startKey !== getElementOrThrow(this.partitions, k - 1).endKey,
    );
    return i < 0 ? undefined : `no partition owns the keys between partitions ${i} and ${i + 1}`;
  }
}

const describeOverload = (served: number, requestType: string, us: number, limit: number) =>
  `a partition served ${served} ${requestType} in ${Math.round(us / 1000)} ms, but its limit is ${limit} per second`;
