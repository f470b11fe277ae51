/**
 * The published limits of Amazon DynamoDB. Each limit is the default of the scenario parameter with the same
 * name, so a run can override it. Units and sizes are fixed.
 */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide',
  '2026-11',
);
const BURST = guide('Burst and adaptive capacity', 'burst-adaptive-capacity');
const UNITS = guide('Read and write operations', 'read-write-operations');
const QUOTAS = guide('Quotas in Amazon DynamoDB', 'ServiceQuotas');
const ON_DEMAND = guide('On-demand capacity mode', 'on-demand-capacity-mode');
const RETRIES = {
  source: 'AWS SDKs and Tools: Retry behavior',
  url: 'https://docs.aws.amazon.com/sdkref/latest/guide/feature-retry-behavior.html',
  accessedOn: '2026-11',
};
const TRANSACTIONS = guide('DynamoDB transactions: how it works', 'transaction-apis');

/** Capacity units, throughput limits, and burst capacity of a table. */
export const DYNAMODB_CAPACITY_LIMITS = {
  partitionReads: defineAwsPublishedValue(
    3000,
    'units per second',
    'maximum read units per partition, regardless of table capacity',
    BURST,
  ),
  partitionWrites: defineAwsPublishedValue(
    1000,
    'units per second',
    'maximum write units per partition, regardless of table capacity',
    BURST,
  ),
  burstSeconds: defineAwsPublishedValue(
    300,
    's',
    'how much unused capacity is retained for bursts, on a best-effort basis',
    BURST,
  ),
  readUnit: defineAwsPublishedValue(
    4,
    'KB',
    'data covered by one read unit, which pays for one strong read, two eventually consistent reads or half a transactional read',
    UNITS,
  ),
  writeUnit: defineAwsPublishedValue(
    1,
    'KB',
    'data covered by one write unit; a transactional write costs two',
    UNITS,
  ),
  itemMax: defineAwsPublishedValue(400, 'KB', 'maximum item size', QUOTAS),
  warmReads: defineAwsPublishedValue(
    12_000,
    'units per second',
    'read units that a new on-demand table can serve immediately',
    ON_DEMAND,
  ),
  warmWrites: defineAwsPublishedValue(
    4000,
    'units per second',
    'write units that a new on-demand table can serve immediately',
    ON_DEMAND,
  ),
  peakFactor: defineAwsPublishedValue(
    2,
    '',
    'multiple of its previous peak that an on-demand table can serve immediately',
    ON_DEMAND,
  ),
  peakMinutes: defineAwsPublishedValue(
    30,
    'minutes',
    'time over which to spread growth beyond twice the previous peak; faster growth may be throttled',
    ON_DEMAND,
  ),
  tableQuota: defineAwsPublishedValue(
    40_000,
    'units per second',
    'default throughput quota per table, applied separately to reads and writes',
    QUOTAS,
  ),
  attempts: defineAwsPublishedValue(
    4,
    'tries',
    'total attempts that an AWS SDK makes for a DynamoDB call in standard mode, as of 2026',
    RETRIES,
  ),
  throttleBase: defineAwsPublishedValue(
    1000,
    'ms',
    'base delay for exponential backoff after throttling, as of 2026; older SDKs use 25 ms',
    RETRIES,
  ),
  backoffCap: defineAwsPublishedValue(20_000, 'ms', 'maximum backoff delay', RETRIES),
} as const satisfies Record<string, AwsPublishedValue>;

/** Limits on replicas, indexes, transactions, and Regions. */
export const DYNAMODB_REPLICATION_LIMITS = {
  transactionItems: defineAwsPublishedValue(
    100,
    'items',
    'maximum number of distinct items in a transaction',
    TRANSACTIONS,
  ),
  transactionSize: defineAwsPublishedValue(
    4,
    'MB',
    'maximum total size of the items in a transaction',
    TRANSACTIONS,
  ),
  tokenMinutes: defineAwsPublishedValue(
    10,
    'minutes',
    'how long a client request token keeps a transaction idempotent',
    TRANSACTIONS,
  ),
  globalIndexes: defineAwsPublishedValue(
    20,
    'indexes',
    'default quota of global secondary indexes per table',
    QUOTAS,
  ),
  localIndexes: defineAwsPublishedValue(
    5,
    'indexes',
    'maximum number of local secondary indexes per table',
    QUOTAS,
  ),
} as const satisfies Record<string, AwsPublishedValue>;
