/**
 * The published values of AWS Lambda. Each is the default of the scenario parameter with the same name, so a
 * run can override it. They describe the default function type (the guide's "Event Function"), which handles
 * one request at a time per environment. Lambda Web Functions and Managed Instances serve several at once and
 * follow different rules.
 */
import {
  type AwsAssumedValue,
  type AwsPublishedValue,
  createAwsDocsCitationFactory,
  defineAwsPublishedValue,
} from './constant.ts';

const guide = createAwsDocsCitationFactory('https://docs.aws.amazon.com/lambda/latest/dg', '2026');
const ASYNC = guide(
  'How Lambda handles errors and retries with asynchronous invocation',
  'invocation-async-error-handling',
);

export const LAMBDA_LIMITS = {
  concurrencyLimit: defineAwsPublishedValue(
    1000,
    'requests in flight',
    'default account concurrency limit per Region; new accounts start lower',
    guide('Lambda quotas', 'gettingstarted-limits', '2026-09'),
  ),
  unreservedFloor: defineAwsPublishedValue(
    100,
    'requests in flight',
    'account concurrency that must remain unreserved',
    guide('Configuring reserved concurrency', 'configuration-concurrency'),
  ),
  scalingRate: defineAwsPublishedValue(
    1000,
    'environments per 10 s',
    'execution environments that one function can add every ten seconds; the allowance refills continuously and does not accumulate beyond this',
    guide('Lambda scaling behavior; Lambda quotas', 'scaling-behavior', '2026-09'),
  ),
  requestsPerConcurrency: defineAwsPublishedValue(
    10,
    'requests per second per unit of concurrency',
    'synchronous requests per second allowed for each unit of concurrency',
    guide('Lambda quotas; Understanding Lambda function scaling', 'lambda-concurrency', '2026-09'),
  ),
  timeout: defineAwsPublishedValue(
    1_800_000,
    'ms',
    'function timeout; the AWS default is 3 s, but the maximum is used here so that long durations are not truncated',
    {
      source:
        'Lambda API, CreateFunction, Timeout: 1,800 s since November 2026 (service model in @aws-sdk/client-lambda 3.1184.0)',
      url: 'https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html',
      accessedOn: '2026-12',
    },
  ),
  retryFirst: defineAwsPublishedValue(
    60_000,
    'ms',
    'delay before the first retry of a failed asynchronous invocation',
    ASYNC,
  ),
  retrySecond: defineAwsPublishedValue(
    120_000,
    'ms',
    'delay before the second and final retry of a failed asynchronous invocation',
    ASYNC,
  ),
  retries: defineAwsPublishedValue(
    2,
    'tries',
    'number of retries, from 0 to 2, after an asynchronous invocation returns a function error',
    guide(
      'Configuring error handling settings for Lambda asynchronous invocations',
      'invocation-async-configuring',
    ),
  ),
  throttleBackoff: defineAwsPublishedValue(
    1000,
    'ms',
    'initial backoff after an asynchronous invocation is throttled; it doubles on each retry',
    ASYNC,
  ),
  throttleBackoffMax: defineAwsPublishedValue(
    300_000,
    'ms',
    'maximum backoff after an asynchronous invocation is throttled',
    ASYNC,
  ),
  eventAge: defineAwsPublishedValue(
    21_600_000,
    'ms',
    'maximum age of an asynchronous event, up to 6 h',
    ASYNC,
  ),
  batchSize: defineAwsPublishedValue(
    100,
    'records',
    'default batch size for a stream event source mapping; can be raised to 10,000',
    guide('CreateEventSourceMapping (Kinesis, DynamoDB Streams)', 'API_CreateEventSourceMapping'),
  ),
  pollEvery: defineAwsPublishedValue(
    1000,
    'ms',
    'how often a stream event source mapping polls each shard',
    guide('How Lambda processes records from stream and queue-based event sources (Kinesis)', 'with-kinesis'),
  ),
  streamRetries: defineAwsPublishedValue(
    -1,
    'tries',
    'maximum retries for a failing stream batch, or -1 to retry until the records expire',
    guide('CreateEventSourceMapping (MaximumRetryAttempts)', 'API_CreateEventSourceMapping'),
  ),
  recordAge: defineAwsPublishedValue(
    -1,
    'ms',
    'age at which a stream record is discarded, or -1 for never',
    guide('CreateEventSourceMapping (MaximumRecordAgeInSeconds)', 'API_CreateEventSourceMapping'),
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/** Our assumptions for values that AWS does not publish. Each is a scenario parameter. */
export const LAMBDA_ASSUMPTIONS = {
  idleLifetime: {
    value: 'fixed:300000',
    unit: 'ms',
    rationale: 'AWS says only that it is nondeterministic',
  },
  coldStart: {
    value: 'lognormal:5.7:0.4',
    unit: 'ms',
    rationale:
      'it ranges from under 100 ms to over a second, depending on the runtime, package and code (AWS Compute Blog, Operating Lambda)',
  },
  reuse: {
    value: 'most recently used first',
    unit: '',
    rationale:
      'this is observed rather than documented, and it lets surplus environments go idle and be reclaimed',
  },
  streamBackoff: {
    value: '500',
    unit: 'ms',
    rationale: 'AWS does not document this delay',
  },
} as const satisfies Record<string, AwsAssumedValue>;
