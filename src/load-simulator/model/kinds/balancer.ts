import { choiceParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { LOAD_BALANCER_LIMITS } from '@quorum/sim/aws/load-balancer';
import { defineComponentKind } from '../kind.ts';
import { defineRateLimitSetting, toRateLimitSpec } from './capacity-settings.ts';
import { defineServiceTimeSetting } from './shared.ts';

export default defineComponentKind({
  id: 'balancer',
  title: 'Load balancer',
  notationName: 'load balancer',
  description: 'Distributes requests across instances and skips any that fail their health checks.',
  aliases: ['loadbalancer', 'lb', 'alb', 'nlb', 'elb', 'nginx', 'haproxy', 'proxy'],
  settings: {
    algorithm: {
      param: choiceParam({
        description: 'the load balancing algorithm',
        default: 'two-choices',
        choices: ['round-robin', 'least-outstanding', 'two-choices', 'random'],
      }),
      phrase: '#',
    },
    detectionDelay: {
      param: numberParam({
        description: 'how long health checks take to detect that an instance has failed or recovered',
        unit: 'ms',
        default: LOAD_BALANCER_LIMITS.checkInterval.value * LOAD_BALANCER_LIMITS.unhealthyAfter.value,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'health checks #',
    },
    mode: {
      param: choiceParam({
        description: 'whether its arrows share the traffic, or the first healthy one gets all of it',
        default: 'active-active',
        choices: ['active-active', 'active-passive'],
      }),
      phrase: '#',
    },
    processingTime: defineServiceTimeSetting('fixed:0'),
    limit: defineRateLimitSetting(0),
  },
  // Capacity units depend on the size of the responses, so `data-transfer.ts` bills them.
  getBilledUsage: () => [['balancer.hours', toMonthlyInstanceHours(1)]],
  station: (settings) => ({
    isProxy: true,
    choosesOneCall: true,
    isManaged: true,
    ...(settings.processingTime.mean > 0 && { serviceTime: settings.processingTime }),
    ...toRateLimitSpec(settings.limit),
    balancing: { algorithm: settings.algorithm, detectionDelayMs: settings.detectionDelay },
    routing: { policy: settings.mode === 'active-passive' ? 'failover' : 'weighted', ttlMs: 0 },
  }),
});
