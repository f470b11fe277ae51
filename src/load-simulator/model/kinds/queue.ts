import { intParam, numberParam } from '@quorum/sim';
import { countBillableSqsRequests } from '@quorum/sim/aws/cost';
import { SQS_DEFAULTS, SQS_QUOTAS, SQS_VISIBILITY_AND_RECEIVE_LIMITS } from '@quorum/sim/aws/sqs';
import { defineComponentKind } from '../kind.ts';
import { defineCapacitySetting, toRateLimitSpec } from './capacity-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineMessageRetentionSetting } from './shared.ts';

export default defineComponentKind({
  id: 'queue',
  title: 'SQS queue',
  description:
    'Stores each message until one of its competing consumers processes it. Failed messages are redelivered.',
  aliases: ['sqs', 'rabbitmq', 'message queue', 'mq', 'task queue', 'jobs'],
  stores: 'messages',
  settings: {
    visibilityTimeout: {
      param: numberParam({
        description: 'how long a consumer has to delete a message before it is redelivered',
        unit: 'ms',
        default: SQS_DEFAULTS.visibility.value,
        min: 0,
        max: SQS_VISIBILITY_AND_RECEIVE_LIMITS.visibility.value,
      }),
      phrase: 'visibility timeout #',
    },
    maxReceives: {
      param: intParam({
        description: 'the number of receives before a message moves to the dead-letter queue (0 means never)',
        unit: 'receives',
        default: 5,
        min: 0,
        max: SQS_VISIBILITY_AND_RECEIVE_LIMITS.maxReceives.value,
      }),
      phrase: 'DLQ after #',
    },
    batch: {
      param: intParam({
        description:
          'the number of messages per receive (the visibility timeout keeps running while they wait for a free worker)',
        unit: 'messages',
        default: 1,
        min: 1,
        max: SQS_QUOTAS.batch.value,
      }),
      phrase: 'batch size #',
    },
    retention: defineMessageRetentionSetting(
      SQS_QUOTAS.retention.value,
      SQS_QUOTAS.minRetention.value,
      SQS_QUOTAS.maxRetention.value,
    ),
    processingTime: defineMeanServiceTimeSetting(CATALOG.sendLatencyMs),
    brokers: {
      param: intParam({
        description: 'the number of brokers, which matters only if each has a capacity (they never fail)',
        unit: 'brokers',
        default: 1,
        min: 1,
        max: 10_000,
      }),
      phrase: '# brokers',
      alternativePhrases: ['# instances'],
    },
    capacity: defineCapacitySetting('broker'),
  },
  getBilledUsage: (_, month) => [
    ['sqs.standard', countBillableSqsRequests(month.requests, month.receives ?? 0)],
  ],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    ...toRateLimitSpec(settings.capacity * settings.brokers),
    messageStorage: {
      visibilityTimeout: settings.visibilityTimeout,
      maxReceives: settings.maxReceives,
      retention: settings.retention,
      batch: settings.batch,
    },
  }),
});
