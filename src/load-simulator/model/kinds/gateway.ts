import { API_GATEWAY_LIMITS } from '@quorum/sim/aws/api-gateway';
import { defineComponentKind } from '../kind.ts';
import { defineRateLimitSetting, toRateLimitSpec } from './capacity-settings.ts';
import {
  defineCoresSetting,
  defineCpuTimeSetting,
  deriveWorkFromCpuTime,
  describeCpuAssumptions,
  toOptionalCpuSpec,
} from './cpu-settings.ts';
import {
  defineConcurrencySetting,
  defineErrorRateSetting,
  defineInstancesSetting,
  defineQueueLimitSetting,
  defineResponseSizeSetting,
  defineServiceTimeSetting,
  getWaitQueueLimits,
  LOAD_SHEDDING_SETTINGS,
} from './shared.ts';

export default defineComponentKind({
  id: 'gateway',
  title: 'API gateway',
  notationName: 'API gateway',
  description: 'Authenticates and rate-limits requests before they reach your services.',
  aliases: ['api gateway', 'apigateway', 'api gw', 'edge', 'bff', 'ingress'],
  settings: {
    instances: defineInstancesSetting(2),
    concurrency: defineConcurrencySetting(200),
    queue: defineQueueLimitSetting(1000),
    processingTime: defineServiceTimeSetting('exp:1'),
    cores: defineCoresSetting(0),
    cpuTime: defineCpuTimeSetting(0, 'request'),
    limit: defineRateLimitSetting(API_GATEWAY_LIMITS.rate.value),
    errors: defineErrorRateSetting(),
    ...LOAD_SHEDDING_SETTINGS,
    responseSize: defineResponseSizeSetting(
      0,
      'the response size, for the cost of data transfer (0 passes on the size that the service returns)',
    ),
  },
  // The default two instances then have room for one second of the stated limit.
  deriveSettings: ({ limit = 0, instances, cpuTime }) => [
    ...deriveWorkFromCpuTime({ cpuTime }),
    ...(limit >= API_GATEWAY_LIMITS.rate.value && instances === undefined
      ? [[`concurrency ${Math.min(100_000, Math.ceil(limit / 2))}`, 'it is sized by its rate limit'] as const]
      : []),
  ],
  describeAssumptions: describeCpuAssumptions,
  sizeSetting: 'responseSize',
  getBilledUsage: (_, month) => [['api.http', month.requests]],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: settings.concurrency,
    ...getWaitQueueLimits(settings),
    serviceTime: settings.processingTime,
    cpu: toOptionalCpuSpec(settings),
    errorRate: settings.errors,
    isProxy: true,
    choosesOneCall: true,
    ...toRateLimitSpec(settings.limit),
  }),
});
