import { VCPUS } from '@quorum/judge/catalog';
import { intParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { formatCountWithNoun } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import { defineCapacitySetting } from './capacity-settings.ts';
import {
  defineCoresSetting,
  defineCpuTimeSetting,
  deriveWorkFromCpuTime,
  describeCpuAssumptions,
  findIneffectiveCpuTime,
  isSpeedStated,
  toOptionalCpuSpec,
} from './cpu-settings.ts';
import {
  APPLICATION_RESPONSE_SIZE_SETTING,
  CATALOG,
  defineConcurrencySetting,
  defineErrorRateSetting,
  defineInstancesSetting,
  defineMeanServiceTimeSetting,
  defineQueueLimitSetting,
  getWaitQueueLimits,
  LOAD_SHEDDING_SETTINGS,
} from './shared.ts';

/** Kubernetes has no default that applies everywhere, so this one is our assumption. */
const DEFAULT_TARGET_UTILIZATION = 0.6;

/**
 * A service that is sized by its cores or capacity should not run out of threads that its author never mentioned.
 * We assume more than the default for large instances, and enough to hold 250 ms of a stated capacity.
 */
const SLOTS_PER_CORE = 32;

export default defineComponentKind({
  id: 'service',
  title: 'Service',
  description:
    'Your application code, running on servers or containers. It handles requests or consumes messages from a queue.',
  aliases: [
    'server',
    'api',
    'app server',
    'backend',
    'web',
    'worker',
    'workers',
    'consumer',
    'microservice',
    'svc',
    'consumer group',
    'worker pool',
    'monolith',
    'processor',
    'scheduler',
    'ecs',
    'fargate',
    'ec2',
    'pod',
    'auth',
  ],
  settings: {
    instances: defineInstancesSetting(2),
    concurrency: defineConcurrencySetting(CATALOG.serviceConcurrency),
    queue: defineQueueLimitSetting(100),
    processingTime: defineMeanServiceTimeSetting(CATALOG.roundTripMs, CATALOG.serviceRunCpuMs),
    cores: defineCoresSetting(0),
    cpuTime: defineCpuTimeSetting(0, 'request'),
    capacity: defineCapacitySetting('instance'),
    errors: defineErrorRateSetting(),
    ...LOAD_SHEDDING_SETTINGS,
    maxInstances: {
      param: intParam({
        description: 'the maximum number of instances for autoscaling (0 disables autoscaling)',
        unit: 'instances',
        default: 0,
        min: 0,
        max: 100_000,
      }),
      phrase: 'scales to #',
    },
    targetUtilization: {
      param: numberParam({
        description:
          'the utilization that autoscaling aims for (of the CPUs if they are modeled, and otherwise of the concurrency limit)',
        unit: 'share',
        default: DEFAULT_TARGET_UTILIZATION,
        min: 0.05,
        max: 0.9,
      }),
      phrase: 'target utilization #',
    },
    startupTime: {
      param: numberParam({
        description: 'how long a new instance takes to start serving requests',
        unit: 'ms',
        default: 180_000,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'ready after #',
    },
    responseSize: APPLICATION_RESPONSE_SIZE_SETTING,
  },
  sizeSetting: 'responseSize',
  listConditionalDefaults: (written) =>
    isSpeedStated(written) ? [] : [`${VCPUS.service} vCPUs`, `${CATALOG.serviceRunCpuMs} ms of CPU`],
  deriveSettings: (written) => {
    const { cores = 0, capacity = 0 } = written;
    const slots = Math.min(100_000, Math.ceil(Math.max(cores * SLOTS_PER_CORE, capacity / 4)));
    const reason = `it is sized by its ${capacity > 0 ? 'capacity' : 'CPUs'} and not by its threads`;
    return [
      ...deriveWorkFromCpuTime(written),
      ...(slots > CATALOG.serviceConcurrency ? [[`concurrency ${slots}`, reason] as const] : []),
    ];
  },
  describeAssumptions: (name, settings) => [
    ...describeCpuAssumptions(name, settings, VCPUS.service),
    ...(settings.targetUtilization !== DEFAULT_TARGET_UTILIZATION &&
    toOptionalCpuSpec(settings, VCPUS.service) === undefined
      ? [
          `\`${name}\` scales on the share of its concurrency limit that is in use. To scale on CPU, add a setting such as \`2 vCPUs\`.`,
        ]
      : []),
  ],
  findIneffectiveSettings: (settings) => {
    const grows = settings.maxInstances > settings.instances;
    return {
      ...findIneffectiveCpuTime(settings),
      ...(settings.maxInstances > 0 &&
        !grows && {
          maxInstances: `it already starts with ${formatCountWithNoun(settings.instances, 'instance')}`,
        }),
      ...(!grows && {
        startupTime: 'autoscaling is off (add `scales to 20`)',
        targetUtilization: 'autoscaling is off (add `scales to 20`)',
      }),
    };
  },
  getBilledUsage: ({ cores }, month) => [
    ['ec2.m7g.vcpu', toMonthlyInstanceHours(month.instances * (cores || VCPUS.service))],
  ],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: settings.concurrency,
    ...getWaitQueueLimits(settings),
    serviceTime: settings.processingTime,
    cpu: toOptionalCpuSpec(settings, VCPUS.service),
    errorRate: settings.errors,
    ...(settings.maxInstances > settings.instances && {
      autoscaling: {
        maxInstances: settings.maxInstances,
        startupTime: settings.startupTime,
        targetUtilization: settings.targetUtilization,
      },
    }),
  }),
});
