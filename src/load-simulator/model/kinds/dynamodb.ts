// biome-ignore-all lint/style/noNonNullAssertion: The gate indexes preallocated arrays on every request.

import type { KeyDistribution } from '@quorum/sim';
import { booleanParam, choiceParam, keyDistributionParam, numberParam } from '@quorum/sim';
import {
  DYNAMODB_ADMISSION_RULES,
  DYNAMODB_READ,
  DYNAMODB_WRITE,
  DynamoDbAdmissionController,
} from '@quorum/sim/aws/admission';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import { computeDynamoDbReadUnits, computeDynamoDbWriteUnits } from '@quorum/sim/aws/units';
import { defineComponentKind } from '../kind.ts';
import type { AdmissionGate } from '../mechanisms/gates.ts';
import { countEvenlySpreadKeys } from '../mechanisms/key-space.ts';
import { OUTCOME_THROTTLED } from '../mechanisms/outcomes.ts';
import type { UsualRequestsPerSecond } from '../mechanisms/station.ts';
import { OPERATION_UNSPECIFIED, OPERATION_WRITE } from '../mechanisms/visits.ts';
import { CATALOG, defineMeanServiceTimeSetting } from './shared.ts';

export default defineComponentKind({
  id: 'dynamodb',
  title: 'DynamoDB table',
  notationName: 'DynamoDB',
  description:
    'A partitioned key-value store. Requests that exceed a partition’s throughput limit are throttled.',
  aliases: ['dynamo', 'nosql', 'key-value store'],
  stores: 'data',
  settings: {
    capacity: {
      param: choiceParam({
        description: 'the capacity mode',
        default: 'on-demand',
        choices: ['on-demand', 'provisioned'],
      }),
      phrase: '#',
    },
    reads: {
      param: numberParam({
        description: 'provisioned read capacity units (RCUs)',
        unit: 'units',
        default: 1000,
        min: 1,
        max: 1e9,
      }),
      phrase: '# read units',
      implies: { capacity: 'provisioned' },
    },
    writes: {
      param: numberParam({
        description: 'provisioned write capacity units (WCUs)',
        unit: 'units',
        default: 1000,
        min: 1,
        max: 1e9,
      }),
      phrase: '# write units',
      implies: { capacity: 'provisioned' },
    },
    writeShare: {
      param: numberParam({
        description: 'the percentage of requests that are writes',
        unit: 'share',
        default: 0.2,
        min: 0,
        max: 1,
      }),
      phrase: '# writes',
    },
    itemSize: {
      param: numberParam({
        description: 'the item size',
        unit: 'KB',
        default: 1,
        min: 0.001,
        max: DYNAMODB_CAPACITY_LIMITS.itemMax.value,
      }),
      phrase: 'items of #',
    },
    keys: {
      param: keyDistributionParam({ description: 'the distribution of partition keys', default: 'uniform' }),
      phrase: 'keys #',
    },
    processingTime: defineMeanServiceTimeSetting(CATALOG.dynamodbLatencyMs),
    isNew: {
      param: booleanParam({
        description:
          'an on-demand table has not yet grown to fit its traffic (if you omit it, it has partitions for twice its usual peak)',
        default: false,
      }),
      phrase: 'new table',
    },
    quota: {
      param: numberParam({
        description:
          'the adjustable limit on an on-demand table’s read units and on its write units (0 means 40,000, or twice its usual peak if that is more)',
        unit: 'units',
        default: 0,
        min: 0,
        max: 1e9,
      }),
      phrase: 'quota of # units',
    },
  },
  describeAssumptions: (name, { capacity, isNew, quota }) =>
    capacity === 'on-demand' && !isNew
      ? [
          `\`${name}\` is assumed to have grown to twice its usual peak${quota === 0 ? ', with its 40,000-unit quota raised if that is needed' : ''}. Add \`new table\` if it has not.`,
        ]
      : [],
  findIneffectiveSettings: ({ capacity }) =>
    capacity === 'provisioned'
      ? { isNew: 'its capacity is provisioned', quota: 'its capacity is provisioned' }
      : {},
  sizeSetting: 'itemSize',
  getBilledUsage: (settings, month) =>
    settings.capacity === 'on-demand'
      ? [
          ['dynamodb.writes', month.writes ?? 0],
          ['dynamodb.reads', month.reads ?? 0],
        ]
      : [
          ['dynamodb.write-hours', toMonthlyInstanceHours(settings.writes)],
          ['dynamodb.read-hours', toMonthlyInstanceHours(settings.reads)],
        ],
  station: (settings, getUsualTraffic) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    createGate: (rng) => new TableGate(settings, settings.isNew ? undefined : getUsualTraffic?.(), rng),
  }),
});

interface TableSettings {
  readonly capacity: 'provisioned' | 'on-demand';
  readonly reads: number;
  readonly writes: number;
  readonly writeShare: number;
  readonly itemSize: number;
  readonly keys: KeyDistribution;
  readonly quota: number;
}

/** This bounds the memory and time that a table takes to simulate. */
const MAX_PARTITIONS = 100_000;

/**
 * Applies the same admission control as the `dynamodb` scenario. Reads are eventually consistent. A run is
 * too short for a partition to split, so an on-demand table keeps the partitions that it starts with. They fit
 * twice its previous peak (DynamoDB Developer Guide, "On-demand capacity mode").
 */
class TableGate implements AdmissionGate {
  /** Encodes the partition and the operation as an index into `usedCapacity`. */
  resourceId = -1;
  readonly billableUsage = { reads: 0, writes: 0 };
  /** Holds the reads and writes of each partition, followed by those of the whole table. */
  readonly usedCapacity: Float64Array;
  readonly #partitionLimits: readonly [number, number];
  readonly #capacity: readonly [number, number];
  readonly #admission: DynamoDbAdmissionController;
  readonly #partitionCount: number;
  readonly #sampleKey: (rng: () => number) => number;
  readonly #rng: () => number;
  readonly #writeShare: number;
  readonly #unitsPerRequest: readonly [number, number];
  #currentSecond = 0;

  constructor(
    { capacity, reads, writes, writeShare, itemSize, keys, quota }: TableSettings,
    usual: UsualRequestsPerSecond | undefined,
    rng: () => number,
  ) {
    const { partitionReads, partitionWrites, tableQuota, burstSeconds, warmReads, warmWrites } =
      DYNAMODB_CAPACITY_LIMITS;
    const isOnDemand = capacity === 'on-demand';
    const partitionsNeeded =
      Math.max(reads, isOnDemand ? warmReads.value : 0) / partitionReads.value +
      Math.max(writes, isOnDemand ? warmWrites.value : 0) / partitionWrites.value;
    this.#unitsPerRequest = [
      computeDynamoDbReadUnits(itemSize, 'eventual'),
      computeDynamoDbWriteUnits(itemSize, 'standard'),
    ];
    const { reads: readRate = 0, writes: writeRate = 0, unclassified = 0 } = usual ?? {};
    const grownReads = 2 * (readRate + unclassified * (1 - writeShare)) * this.#unitsPerRequest[0];
    const grownWrites = 2 * (writeRate + unclassified * writeShare) * this.#unitsPerRequest[1];
    const grownPartitions = grownReads / partitionReads.value + grownWrites / partitionWrites.value;
    const unitQuota = quota || Math.max(tableQuota.value, grownReads, grownWrites);
    const count = Math.min(
      MAX_PARTITIONS,
      Math.ceil(isOnDemand ? Math.max(partitionsNeeded / 2, grownPartitions) : partitionsNeeded),
    );
    this.#partitionCount = count;
    this.#admission = new DynamoDbAdmissionController(
      {
        mode: capacity,
        readCapacity: reads,
        writeCapacity: writes,
        partitionReads: partitionReads.value,
        partitionWrites: partitionWrites.value,
        tableQuota: unitQuota,
        burstSeconds: burstSeconds.value,
        // A peak would otherwise be carried for longer than a run lasts.
        burstAtStart: 0,
        adaptive: true,
      },
      DYNAMODB_ADMISSION_RULES,
      count,
    );
    this.usedCapacity = new Float64Array(count * 2 + 2);
    this.#partitionLimits = [partitionReads.value, partitionWrites.value];
    this.#capacity = isOnDemand ? [unitQuota, unitQuota] : [reads, writes];
    this.#sampleKey = keys.start(countEvenlySpreadKeys(count));
    this.#rng = rng;
    this.#writeShare = writeShare;
  }

  admit(nowUs: number, previousResourceId: number, requested: number): number {
    for (const second = Math.floor(nowUs / 1e6); this.#currentSecond < second; this.#currentSecond++)
      this.#admission.tick();
    const partition =
      previousResourceId >= 0 ? previousResourceId >> 1 : this.#sampleKey(this.#rng) % this.#partitionCount;
    const operation = (
      previousResourceId >= 0
        ? previousResourceId % 2 === DYNAMODB_WRITE
        : requested === OPERATION_UNSPECIFIED
          ? this.#rng() < this.#writeShare
          : requested === OPERATION_WRITE
    )
      ? DYNAMODB_WRITE
      : DYNAMODB_READ;
    this.resourceId = partition * 2 + operation;
    const units = this.#unitsPerRequest[operation];
    if (this.#admission.getThrottleReason(partition, operation, units) !== undefined)
      return -OUTCOME_THROTTLED;
    this.#admission.take(partition, operation, units);
    this.billableUsage[operation === DYNAMODB_WRITE ? 'writes' : 'reads'] += units;
    this.usedCapacity[this.resourceId]! += units / this.#partitionLimits[operation];
    this.usedCapacity[this.#partitionCount * 2 + operation]! += units / this.#capacity[operation];
    return 0;
  }

  leave(): void {}
}
