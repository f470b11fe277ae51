/**
 * The published values of Amazon SQS. Each is the default or the bound of a scenario parameter, so a run can
 * use another value.
 */
import {
  type AwsAssumedValue,
  type AwsPublishedValue,
  createAwsDocsCitationFactory,
  defineAwsPublishedValue,
} from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide',
  '2026',
);
const VISIBILITY = guide('Amazon SQS visibility timeout', 'sqs-visibility-timeout');
const FAIR = guide('How Amazon SQS fair queues work', 'sqs-fair-queues-detailed');
const MESSAGES = guide('Amazon SQS message quotas', 'quotas-messages');

/** The defaults of the scenario parameters with the same names. */
export const SQS_DEFAULTS = {
  visibility: defineAwsPublishedValue(
    30_000,
    'ms',
    'visibility timeout, during which a received message is hidden from other consumers',
    VISIBILITY,
  ),
  wait: defineAwsPublishedValue(
    20_000,
    'ms',
    'maximum wait time for a long poll',
    guide('Amazon SQS short and long polling', 'sqs-short-and-long-polling'),
  ),
  inFlightLimit: defineAwsPublishedValue(
    120_000,
    'messages',
    'maximum in-flight messages, approximate for standard queues and the same for FIFO since late 2024; at the limit, long polls return empty',
    guide('Amazon SQS standard queue quotas; FIFO queue quotas', 'quotas-queues'),
  ),
  dedupWindow: defineAwsPublishedValue(
    300_000,
    'ms',
    'deduplication window, during which a FIFO queue accepts a repeated deduplication ID without storing the message again',
    guide('Using the message deduplication ID', 'using-messagededuplicationid-property'),
  ),
  noisyShare: defineAwsPublishedValue(
    0.1,
    'share',
    'approximate share of recent processing time or in-flight messages above which a fair queue treats a tenant as noisy',
    FAIR,
  ),
  noisyInFlight: defineAwsPublishedValue(
    30,
    'messages',
    'approximate number of in-flight messages that a tenant needs before a fair queue considers its in-flight share',
    FAIR,
  ),
  noisySilence: defineAwsPublishedValue(
    300_000,
    'ms',
    'how long a noisy tenant must send nothing before a fair queue treats it as quiet again',
    FAIR,
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/** The upper bounds of parameters, and one fixed rule that has no parameter. */
export const SQS_VISIBILITY_AND_RECEIVE_LIMITS = {
  visibility: defineAwsPublishedValue(
    43_200_000,
    'ms',
    'maximum visibility timeout (12 h), measured from the receive and including all extensions',
    VISIBILITY,
  ),
  maxReceives: defineAwsPublishedValue(
    1000,
    'receives',
    'highest maxReceiveCount allowed in a redrive policy',
    guide('Using dead-letter queues in Amazon SQS', 'sqs-dead-letter-queues'),
  ),
  toTheBack: defineAwsPublishedValue(
    3,
    'receives',
    'receives after which a standard queue moves an undeleted message to the back and excludes it from the age of the oldest message',
    guide('Available CloudWatch metrics for Amazon SQS', 'sqs-available-cloudwatch-metrics'),
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/** The quotas that apply to a whole queue. */
export const SQS_QUOTAS = {
  retention: defineAwsPublishedValue(
    345_600_000,
    'ms',
    'default message retention period (4 days)',
    MESSAGES,
  ),
  minRetention: defineAwsPublishedValue(60_000, 'ms', 'minimum retention period', MESSAGES),
  maxRetention: defineAwsPublishedValue(1_209_600_000, 'ms', 'maximum retention period (14 days)', MESSAGES),
  batch: defineAwsPublishedValue(
    10,
    'messages',
    'maximum messages per send, receive or delete call',
    MESSAGES,
  ),
  fifoCalls: defineAwsPublishedValue(
    300,
    'calls per second per action',
    'FIFO queue limit for each API action (3,000 messages per second with batches of ten)',
    MESSAGES,
  ),
} as const satisfies Record<string, AwsPublishedValue>;

/**
 * Our assumptions for values that AWS does not publish or leaves to the user. Each is a scenario parameter.
 */
export const SQS_ASSUMPTIONS = {
  maxReceives: {
    value: 3,
    unit: 'receives',
    rationale:
      'the SQS default is 10, reduced here to fit the diagram (AWS recommends at least 5 with Lambda)',
  },
  copies: {
    value: 0,
    unit: 'fraction of deletes',
    rationale: 'AWS says only that this is rare',
  },
  noisyWindow: {
    value: 60_000,
    unit: 'ms',
    rationale: 'AWS does not document its length',
  },
  latency: { value: 'uniform:5:25', unit: 'ms', rationale: 'AWS does not document API latency' },
} as const satisfies Record<string, AwsAssumedValue>;
