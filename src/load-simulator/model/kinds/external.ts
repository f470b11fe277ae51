import { intParam } from '@quorum/sim';
import { defineComponentKind } from '../kind.ts';
import { defineRateLimitSetting, toRateLimitSpec } from './capacity-settings.ts';
import { defineErrorRateSetting, defineServiceTimeSetting } from './shared.ts';

export default defineComponentKind({
  id: 'external',
  title: 'Third party',
  notationName: 'third party',
  description:
    'An external dependency that you cannot scale or fix. It has its own latency, errors and rate limit.',
  aliases: [
    'partner',
    'payment provider',
    'stripe',
    'bank',
    'email provider',
    'vendor',
    'external api',
    'external service',
    'third party api',
    'third party service',
    '3rd party',
    '3rd party api',
    'psp',
  ],
  isThirdParty: true,
  settings: {
    processingTime: defineServiceTimeSetting('lognormal:5:0.5'),
    errors: defineErrorRateSetting(0.001),
    limit: defineRateLimitSetting(1000),
    concurrency: {
      param: intParam({
        description: 'the maximum number of concurrent requests (0 means no limit)',
        unit: 'requests',
        default: 0,
        min: 0,
        max: 100_000,
      }),
      phrase: 'concurrency #',
    },
  },
  deriveSettings: ({ concurrency }) =>
    concurrency ? [['limit 0/s', 'it is limited by its concurrency']] : [],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    ...(settings.concurrency > 0 && { concurrency: settings.concurrency, queueLimit: 0 }),
    errorRate: settings.errors,
    ...toRateLimitSpec(settings.limit),
  }),
});
