// biome-ignore-all lint/style/noNonNullAssertion: The gate indexes preallocated arrays on every request.

import { intParam, numberParam } from '@quorum/sim';
import { S3BucketKeySpace } from '@quorum/sim/aws/keyspace';
import { S3_LIMITS } from '@quorum/sim/aws/s3';
import { defineComponentKind } from '../kind.ts';
import type { AdmissionGate } from '../mechanisms/gates.ts';
import { OUTCOME_THROTTLED } from '../mechanisms/outcomes.ts';
import { OPERATION_READ, OPERATION_UNSPECIFIED } from '../mechanisms/visits.ts';
import { CATALOG, defineServiceTimeSetting } from './shared.ts';

/** The spread of the latency is our assumption. A lognormal distribution has a mean of exp(μ + σ² / 2). */
const LATENCY_SIGMA = 0.4;
const LATENCY_MU = Math.log(CATALOG.s3LatencyMs) - LATENCY_SIGMA ** 2 / 2;

export default defineComponentKind({
  id: 's3',
  title: 'S3 bucket',
  notationName: 'S3',
  description:
    'Object storage. Each key prefix has a request rate limit, and S3 scales beyond it only gradually.',
  aliases: ['blob', 'blob store', 'object store', 'object storage', 'bucket', 'files'],
  stores: 'data',
  settings: {
    prefixes: {
      param: intParam({
        description: 'the number of partitioned prefixes that share the load',
        unit: 'prefixes',
        default: 1,
        min: 1,
        max: 100_000,
      }),
      phrase: '# prefixes',
    },
    writeShare: {
      param: numberParam({
        description: 'the percentage of requests that are writes',
        unit: 'share',
        default: 0.1,
        min: 0,
        max: 1,
      }),
      phrase: '# writes',
    },
    objectSize: {
      param: numberParam({
        description: 'the object size (the cost estimate includes storage for one month of writes)',
        unit: 'KB',
        default: 100,
        min: 0,
        max: 5e10,
      }),
      phrase: 'objects of #',
    },
    processingTime: defineServiceTimeSetting(`lognormal:${LATENCY_MU.toFixed(3)}:${LATENCY_SIGMA}`),
  },
  // These are the limits that every prefix has.
  sizeSetting: 'objectSize',
  getBilledUsage: (settings, month) => [
    ['s3.writes', month.writes ?? 0],
    ['s3.reads', month.reads ?? 0],
    ['s3.storage', ((month.writes ?? 0) * settings.objectSize) / 1e6],
  ],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    createGate: (rng) => new PrefixGate(settings.prefixes, settings.writeShare, rng),
  }),
});

/**
 * Applies the same limits as the `s3` scenario, with one key space per prefix. A run is too short for a
 * prefix to split.
 */
class PrefixGate implements AdmissionGate {
  /** Encodes the prefix and the operation as an index into `usedCapacity`. */
  resourceId = -1;
  readonly billableUsage = { reads: 0, writes: 0 };
  /** Holds the writes and reads of each prefix. */
  readonly usedCapacity: Float64Array;
  readonly #keySpaces: (S3BucketKeySpace | undefined)[];
  readonly #writeShare: number;
  readonly #rng: () => number;

  constructor(prefixes: number, writeShare: number, rng: () => number) {
    this.#keySpaces = Array.from({ length: prefixes }, () => undefined);
    this.usedCapacity = new Float64Array(prefixes * 2);
    this.#writeShare = writeShare;
    this.#rng = rng;
  }

  admit(nowUs: number, previousResourceId: number, operation: number): number {
    const prefix =
      previousResourceId >= 0 ? previousResourceId >> 1 : Math.floor(this.#rng() * this.#keySpaces.length);
    this.#keySpaces[prefix] ??= new S3BucketKeySpace(S3_LIMITS.writeLimit.value, S3_LIMITS.readLimit.value, {
      enforcesLimits: true,
      splitsWithoutGap: true,
    });
    const isRead = previousResourceId >= 0 ? previousResourceId % 2 === 1 : this.#isRead(operation);
    this.resourceId = prefix * 2 + Number(isRead);
    if (!this.#keySpaces[prefix].tryServe(nowUs, 0, isRead)) return -OUTCOME_THROTTLED;
    if (isRead) this.billableUsage.reads++;
    else this.billableUsage.writes++;
    this.usedCapacity[this.resourceId]! +=
      1 / (isRead ? S3_LIMITS.readLimit.value : S3_LIMITS.writeLimit.value);
    return 0;
  }

  #isRead(operation: number): boolean {
    return operation === OPERATION_UNSPECIFIED
      ? this.#rng() >= this.#writeShare
      : operation === OPERATION_READ;
  }

  leave(): void {}
}
