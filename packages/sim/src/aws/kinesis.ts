/**
 * The published values of Kinesis Data Streams, its client library (KCL), and its producer library (KPL).
 * Each is the default of the scenario parameter with the same name, so a run can override it.
 */
import {
  type AwsAssumedValue,
  type AwsPublishedValue,
  createAwsDocsCitationFactory,
  defineAwsPublishedValue,
} from './constant.ts';

const guide = createAwsDocsCitationFactory('https://docs.aws.amazon.com/streams/latest/dev', '2026-11');
const LIMITS = guide('Quotas and limits', 'service-sizes-and-limits');
const KCL = guide('KCL configurations', 'kcl-configuration');
const KPL = {
  source: 'KPL default configuration',
  url: 'https://github.com/awslabs/amazon-kinesis-producer/blob/master/java/amazon-kinesis-producer-sample/default_config.properties',
  accessedOn: '2026-11',
};

export const KINESIS_LIMITS = {
  recordsPerSecond: defineAwsPublishedValue(
    1000,
    'records/s',
    'maximum records written per second per shard',
    LIMITS,
  ),
  bytesPerSecond: defineAwsPublishedValue(
    1_048_576,
    'B/s',
    'maximum bytes written per second per shard: 1 MiB on average, even with large records',
    guide('Handle large records; PutRecords API', 'large-records'),
  ),
  readsPerSecond: defineAwsPublishedValue(
    5,
    'calls/s',
    'maximum GetRecords calls per second per shard, shared by all polling consumers',
    LIMITS,
  ),
  readBytesPerSecond: defineAwsPublishedValue(
    2_097_152,
    'B/s',
    'maximum bytes read per second per shard: 2 MiB, shared by all polling consumers',
    LIMITS,
  ),
  maxRecordSize: defineAwsPublishedValue(
    1_048_576,
    'B',
    'default maximum record size; since October 2025, UpdateMaxRecordSize can raise it to 10 MiB',
    guide('Handle large records', 'large-records'),
  ),
  recordsPerPut: defineAwsPublishedValue(500, 'records', 'maximum records per PutRecords call', {
    source: 'PutRecords API',
    url: 'https://docs.aws.amazon.com/kinesis/latest/APIReference/API_PutRecords.html',
    accessedOn: '2026-11',
  }),
  maxRecords: defineAwsPublishedValue(10_000, 'records', 'maximum records per GetRecords response', KCL),
  retentionPeriodHours: defineAwsPublishedValue(
    24,
    'h',
    'default retention period, which can be extended to 8,760 h',
    LIMITS,
  ),
  idleTimeBetweenReadsInMillis: defineAwsPublishedValue(
    1500,
    'ms',
    'how long the KCL waits between GetRecords calls',
    KCL,
  ),
  failoverTimeMillis: defineAwsPublishedValue(
    10_000,
    'ms',
    'how long a KCL lease can go unrenewed before another worker may take it; owners renew three times per period',
    KCL,
  ),
  recordMaxBufferedTime: defineAwsPublishedValue(
    100,
    'ms',
    'how long the KPL buffers a record to batch it with others',
    KPL,
  ),
  recordTtl: defineAwsPublishedValue(
    30_000,
    'ms',
    'how long the KPL keeps retrying a record before dropping it',
    KPL,
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/**
 * Our assumptions for values that AWS does not publish, or publishes only as an average. Each is a scenario
 * parameter.
 */
export const KINESIS_ASSUMPTIONS = {
  window: {
    value: 'calendar seconds',
    rationale:
      'AWS does not say how it measures per-second limits; burst capacity for records over 1 MiB is not modeled',
  },
  base: { value: 100, unit: 'ms', rationale: 'each producer chooses its own backoff' },
  cap: { value: 5000, unit: 'ms', rationale: 'each producer chooses its own backoff' },
  pushLatency: {
    value: 'normal:68:8',
    unit: 'ms',
    rationale: 'AWS documents only an average of about 70 ms (Develop enhanced fan-out consumers)',
  },
  latency: {
    value: 'uniform:1:3',
    unit: 'ms',
    rationale: 'one-way latency between a client and the service in the same Region',
  },
} as const satisfies Record<string, AwsAssumedValue>;
