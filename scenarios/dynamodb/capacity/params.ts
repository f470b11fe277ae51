import {
  arrivalsParam,
  booleanParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  keyDistributionParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import { dynamoDbScenarioChoiceParam } from '../options.ts';

const describeDocumentedLimit = (name: keyof typeof DYNAMODB_CAPACITY_LIMITS) =>
  `${DYNAMODB_CAPACITY_LIMITS[name].description} (${DYNAMODB_CAPACITY_LIMITS[name].source})`;

export const tableCapacityParams = {
  view: dynamoDbScenarioChoiceParam,
  mode: choiceParam({
    description: 'capacity mode of the table',
    choices: ['provisioned', 'on-demand'],
    default: 'provisioned',
  }),
  arrivals: arrivalsParam({
    description: 'arrival pattern and rate of requests to the table',
    default: 'poisson:500',
  }),
  simSeconds: numberParam({
    description: 'duration of the run',
    unit: 's',
    default: 60,
    min: 1,
    max: 1_000_000,
  }),
  warmup: numberParam({
    description: 'warm-up period; requests that arrive during it are excluded from the metrics',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 1e9,
  }),
  writeShare: fractionParam('fraction of requests that are writes', 1),
  reads: choiceParam({
    description:
      'read type; eventually consistent reads cost half as much as strong reads, and transactional reads cost double',
    choices: ['eventual', 'strong', 'transactional'],
    default: 'eventual',
  }),
  writes: choiceParam({
    description: 'write type; transactional writes cost double',
    choices: ['standard', 'transactional'],
    default: 'standard',
  }),
  itemSize: distributionParam({
    description: 'item size, up to 400 KB',
    unit: 'KB',
    default: 'fixed:1',
    max: DYNAMODB_CAPACITY_LIMITS.itemMax.value,
  }),
  keys: intParam({
    description: 'number of distinct partition keys',
    unit: 'keys',
    default: 1000,
    min: 1,
    max: 100_000,
  }),
  skew: keyDistributionParam({
    description: 'distribution of requests across keys, such as uniform, zipf:1 or hot:0.5',
    default: 'uniform',
  }),
  suffixes: intParam({
    description: 'number of write-sharding suffixes per key (key#0, key#1, …); each request uses one of them',
    unit: 'suffixes',
    default: 1,
    min: 1,
    max: 200,
  }),
  partitions: intParam({
    description:
      'initial partition count of a provisioned table; an on-demand table gets enough for its warm throughput',
    unit: 'partitions',
    default: 4,
    min: 1,
    max: 64,
  }),
  readCapacity: numberParam({
    description: 'provisioned read capacity of the table (RCU)',
    unit: 'units per second',
    default: 12_000,
    min: 1,
    max: DYNAMODB_CAPACITY_LIMITS.tableQuota.value,
  }),
  writeCapacity: numberParam({
    description: 'provisioned write capacity of the table (WCU)',
    unit: 'units per second',
    default: 4000,
    min: 1,
    max: DYNAMODB_CAPACITY_LIMITS.tableQuota.value,
  }),
  partitionReads: numberParam({
    description: describeDocumentedLimit('partitionReads'),
    unit: 'units per second',
    default: DYNAMODB_CAPACITY_LIMITS.partitionReads.value,
    min: 1,
    max: 1e6,
  }),
  partitionWrites: numberParam({
    description: describeDocumentedLimit('partitionWrites'),
    unit: 'units per second',
    default: DYNAMODB_CAPACITY_LIMITS.partitionWrites.value,
    min: 1,
    max: 1e6,
  }),
  burstSeconds: numberParam({
    description: `${describeDocumentedLimit('burstSeconds')}; 0 disables burst capacity`,
    unit: 's',
    default: DYNAMODB_CAPACITY_LIMITS.burstSeconds.value,
    min: 0,
    max: DYNAMODB_CAPACITY_LIMITS.burstSeconds.value,
  }),
  burstAtStart: numberParam({
    description: 'seconds of burst capacity available at the start of the run',
    unit: 's',
    default: 0,
    min: 0,
    max: DYNAMODB_CAPACITY_LIMITS.burstSeconds.value,
  }),
  adaptive: booleanParam({
    description:
      "whether adaptive capacity lets a partition use the table's spare capacity, up to the partition limit; if off, each partition gets an equal share",
    default: true,
  }),
  splitAfter: numberParam({
    description: `how long a partition must stay at its limit before it is split; 0 disables splitting. This is an assumption, since AWS documents only that on-demand tables may throttle if traffic more than doubles within ${DYNAMODB_CAPACITY_LIMITS.peakMinutes.value} minutes`,
    unit: 's',
    default: 0,
    min: 0,
    max: 1e6,
  }),
  warmReads: numberParam({
    description: describeDocumentedLimit('warmReads'),
    unit: 'units per second',
    default: DYNAMODB_CAPACITY_LIMITS.warmReads.value,
    min: 1,
    max: 1e6,
  }),
  warmWrites: numberParam({
    description: describeDocumentedLimit('warmWrites'),
    unit: 'units per second',
    default: DYNAMODB_CAPACITY_LIMITS.warmWrites.value,
    min: 1,
    max: 1e6,
  }),
  peakFactor: numberParam({
    description: describeDocumentedLimit('peakFactor'),
    default: DYNAMODB_CAPACITY_LIMITS.peakFactor.value,
    min: 1,
    max: 10,
  }),
  tableQuota: numberParam({
    description: describeDocumentedLimit('tableQuota'),
    unit: 'units per second',
    default: DYNAMODB_CAPACITY_LIMITS.tableQuota.value,
    min: 1,
    max: 1e7,
  }),
  indexes: intParam({
    description: 'number of global secondary indexes (GSIs) that each write updates',
    unit: 'indexes',
    default: 0,
    min: 0,
    max: 1,
  }),
  indexCapacity: numberParam({
    description:
      'provisioned write capacity of the index; a write consumes as many units in the index as in the table',
    unit: 'units per second',
    default: 4000,
    min: 1,
    max: DYNAMODB_CAPACITY_LIMITS.tableQuota.value,
  }),
  indexKeys: intParam({
    description:
      'number of distinct index key values, such as order statuses; 0 spreads updates evenly across the index',
    unit: 'keys',
    default: 0,
    min: 0,
    max: 10_000,
  }),
  indexSkew: keyDistributionParam({
    description: 'distribution of writes across index key values, such as uniform, zipf:1 or hot:0.5',
    default: 'uniform',
  }),
  indexPartitions: intParam({
    description: 'number of index partitions',
    unit: 'partitions',
    default: 4,
    min: 1,
    max: 64,
  }),
  indexBuffer: numberParam({
    description:
      'index backlog at which writes to the table are throttled (an assumption; AWS does not document it)',
    unit: 'units',
    default: 2000,
    min: 0,
    max: 1e9,
  }),
  retries: choiceParam({
    description:
      'whether clients retry throttled requests; sdk uses exponential backoff with full jitter, like the AWS SDKs in standard mode',
    choices: ['none', 'sdk'],
    default: 'none',
  }),
  attempts: intParam({
    description: describeDocumentedLimit('attempts'),
    unit: 'attempts',
    default: DYNAMODB_CAPACITY_LIMITS.attempts.value,
    min: 1,
    max: 20,
  }),
  throttleBase: numberParam({
    description: describeDocumentedLimit('throttleBase'),
    unit: 'ms',
    default: DYNAMODB_CAPACITY_LIMITS.throttleBase.value,
    min: 1,
    max: 60_000,
  }),
  backoffCap: numberParam({
    description: describeDocumentedLimit('backoffCap'),
    unit: 'ms',
    default: DYNAMODB_CAPACITY_LIMITS.backoffCap.value,
    min: 1,
    max: 600_000,
  }),
} as const;

export type TableCapacityParams = ParamValues<typeof tableCapacityParams>;

/** The timeline and the charts show this many partitions one by one, starting with the first. */
const MAX_DISPLAYED_PARTITIONS = 6;

/**
 * Lists the lanes of a table's (`p`) or an index's (`i`) partitions. A hot key can be on any partition, so those that
 * don't fit share a last lane, which shows the busiest of them.
 */
export const listPartitionLanes = (prefix: 'p' | 'i', count = Infinity): string[] =>
  Array.from({ length: Math.min(count, MAX_DISPLAYED_PARTITIONS + 1) }, (_, i) =>
    i < MAX_DISPLAYED_PARTITIONS ? `${prefix}${i + 1}` : `${prefix}Rest`,
  );

/** Reads the counter for a position in `listPartitionLanes`. */
export const readLaneCounter = (byPartition: Float64Array, position: number): number =>
  Math.max(...byPartition.subarray(position, position < MAX_DISPLAYED_PARTITIONS ? position + 1 : undefined));

export const estimateTableRequestCount = (params: TableCapacityParams): number =>
  params.arrivals.rate * params.simSeconds;
