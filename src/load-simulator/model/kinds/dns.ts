import { choiceParam, numberParam } from '@quorum/sim';
import { defineComponentKind } from '../kind.ts';
import { defineServiceTimeSetting } from './shared.ts';

const LOOKUP_TIME = defineServiceTimeSetting('fixed:0');

/**
 * By default, Route 53 checks an endpoint every 30 seconds and declares it unhealthy after three failures
 * (Amazon Route 53 API Reference, "HealthCheckConfig").
 */
const DEFAULT_DETECTION_DELAY_MS = 3 * 30_000;

/** Resolvers cache answers. We assume that one cached answer serves a request every 600 ms until it expires. */
const MS_PER_CACHED_REQUEST = 600;

/** We assume one health check for each of two endpoints. */
const HEALTH_CHECK_COUNT = 2;

const QUERY_PRICES = {
  weighted: 'route53.queries',
  failover: 'route53.queries',
  latency: 'route53.latency-queries',
} as const;

export default defineComponentKind({
  id: 'dns',
  title: 'DNS',
  notationName: 'DNS',
  description:
    'Directs clients to a healthy endpoint, usually one per Region. Without arrows of its own, it is a cached lookup that adds no latency by default.',
  aliases: [
    'route 53',
    'global load balancer',
    'gslb',
    'traffic manager',
    'cloud dns',
    'dns server',
    'dns resolver',
    'name server',
    'domain name system',
    'global accelerator',
  ],
  settings: {
    routing: {
      param: choiceParam({
        description:
          'the routing policy: by the percentages on its arrows, to the first healthy endpoint, or to the nearest Region',
        default: 'weighted',
        choices: ['weighted', 'failover', 'latency'],
      }),
      phrase: '# routing',
    },
    ttl: {
      // Route 53 recommends 60 seconds or less for records with health checks (Developer Guide, "Values
      // specific for failover records").
      param: numberParam({
        description: 'how long clients keep using a cached answer',
        unit: 'ms',
        default: 60_000,
        min: 0,
        max: 172_800_000,
      }),
      phrase: 'TTL #',
    },
    lookup: {
      // The limit keeps a TTL without its name, such as `60 s`, from passing for a latency.
      param: numberParam({
        description: 'the time that a lookup adds to every request',
        unit: 'ms',
        default: 0,
        min: 0,
        max: 999,
      }),
      phrase: 'lookup #',
    },
    detectionDelay: {
      param: numberParam({
        description: 'how long health checks take to detect that an endpoint has failed or recovered',
        unit: 'ms',
        default: DEFAULT_DETECTION_DELAY_MS,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'health checks #',
    },
  },
  getBilledUsage: ({ routing, ttl }, month) => [
    ['route53.zones', 1],
    ['route53.checks', HEALTH_CHECK_COUNT],
    [QUERY_PRICES[routing], month.requests / Math.max(1, ttl / MS_PER_CACHED_REQUEST)],
  ],
  station: (settings) => ({
    isProxy: true,
    choosesOneCall: true,
    isManaged: true,
    ...(settings.lookup > 0 && {
      serviceTime: LOOKUP_TIME.param.parse(`fixed:${settings.lookup}`, 'lookup time'),
    }),
    balancing: { algorithm: 'round-robin', detectionDelayMs: settings.detectionDelay },
    routing: { policy: settings.routing, ttlMs: settings.ttl },
  }),
});
