import { API_GATEWAY_LIMITS } from '../../../sim/aws/api-gateway.ts';
import { intParam, keyDistributionParam, numberParam } from '../../../sim/params.ts';
import { toMonthlyInstanceHours } from '../cost.ts';
import { defineComponentKind } from '../kind.ts';
import { RateLimitGate } from '../mechanisms/gates.ts';
import { PerKeyRateLimitGate } from '../mechanisms/limiter-gate.ts';
import {
  defineConcurrencySetting,
  defineErrorRateSetting,
  defineInstancesSetting,
  defineQueueLimitSetting,
  defineServiceTimeSetting,
} from './shared.ts';

const KEY_NOUNS = ['key', 'user', 'client', 'IP', 'IP address', 'API key', 'tenant', 'customer', 'account'];
/** A limit such as 100 per minute would otherwise allow no burst at all. The figure is our assumption. */
const MIN_DEFAULT_KEY_BURST = 10;

/**
 * The default limit is that of Amazon API Gateway. The other defaults are our assumptions: a proxy that holds
 * many requests open and spends about one round trip to Redis on each.
 */
export default defineComponentKind({
  id: 'limiter',
  title: 'Rate limiter',
  notationName: 'rate limiter',
  description:
    'Throttles requests above a limit on purpose, using a token bucket. Put it in the request path, or call it before doing the work.',
  aliases: [
    'throttler',
    'token bucket',
    'leaky bucket',
    'rate limit',
    'rate limiting',
    'rate limiter service',
    'rate limit service',
    'rate limiting service',
    'quota service',
  ],
  settings: {
    instances: defineInstancesSetting(2),
    atOnce: defineConcurrencySetting(10_000),
    queue: defineQueueLimitSetting(1000),
    work: defineServiceTimeSetting('exp:0.5'),
    limit: {
      param: numberParam({
        description: 'the limit on all requests together, shared by all instances',
        unit: 'per second',
        default: API_GATEWAY_LIMITS.rate.value,
        min: 0.001,
        max: 1e9,
      }),
      phrase: 'limit #',
      alternativePhrases: [
        '#',
        '# limit',
        '# global',
        '# global limit',
        'limited to #',
        'rate #',
        'rate limit #',
        'global limit #',
        'allows #',
        'at most #',
        'max #',
        'refill #',
        'throttles at #',
      ],
    },
    keyLimit: {
      param: numberParam({
        description: 'the limit for each user or other key (0 means no such limit)',
        unit: 'per second',
        default: 0,
        min: 0,
        max: 1e9,
      }),
      phrase: '# per key',
      alternativePhrases: KEY_NOUNS.flatMap((noun) => [
        `# per ${noun}`,
        `# /${noun}`,
        `limit # per ${noun}`,
        `per ${noun} limit #`,
      ]),
    },
    burst: {
      param: intParam({
        description: `the size of the token bucket, which is per key if there is a limit per key (0 means one second of the limit, and at least ${MIN_DEFAULT_KEY_BURST} per key)`,
        unit: 'requests',
        default: 0,
        min: 0,
        max: 1e9,
      }),
      phrase: 'burst #',
      alternativePhrases: ['# burst', 'burst size #', 'bucket size #', 'bucket #', 'capacity #', '# tokens'],
    },
    distinct: {
      param: intParam({
        description: 'the number of users or other keys that send requests',
        unit: 'keys',
        default: 10_000,
        min: 1,
        max: 10_000_000,
      }),
      phrase: '# keys',
      alternativePhrases: KEY_NOUNS.map((noun) => `# ${noun}`),
    },
    keys: {
      param: keyDistributionParam({
        description: 'how requests are spread over the keys',
        default: 'uniform',
      }),
      phrase: 'keys #',
    },
    errors: defineErrorRateSetting(),
  },
  findIneffectiveSettings: ({ keyLimit }) => {
    const reason = 'it has no limit per key (add `10/s per key`)';
    return keyLimit > 0 ? {} : { distinct: reason, keys: reason };
  },
  // The limit is a decision and not a shortage, so raising it is not offered as a fix.
  room: ['instances'],
  getBilledUsage: (_, month) => [['ec2.m7g.large', toMonthlyInstanceHours(month.instances)]],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: settings.atOnce,
    queueLimit: settings.queue,
    serviceTime: settings.work,
    errorRate: settings.errors,
    isProxy: true,
    choosesOne: true,
    throttlesOnPurpose: true,
    createGate: (rng) =>
      settings.keyLimit > 0
        ? new PerKeyRateLimitGate(
            {
              totalPerSecond: settings.limit,
              perSecond: settings.keyLimit,
              burst: settings.burst || Math.max(MIN_DEFAULT_KEY_BURST, settings.keyLimit),
              keys: settings.keys,
              keyCount: settings.distinct,
            },
            rng,
          )
        : new RateLimitGate(settings.limit, settings.burst || settings.limit),
  }),
});
