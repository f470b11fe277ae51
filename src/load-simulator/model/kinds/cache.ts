import { intParam, keyDistributionParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { defineComponentKind } from '../kind.ts';
import { FixedHitRateCache, LruCacheModel } from '../mechanisms/cache-models.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineNodesSetting } from './shared.ts';

/** Redis refuses connections beyond `maxclients`, which is 10,000 by default. */
const MAX_CLIENTS = 10_000;

/**
 * As in Redis and Valkey, each node runs commands on one thread, and each key lives on one node. Without
 * pipelining, that thread handles on the order of 100,000 simple commands per second (Redis documentation,
 * "Redis benchmark"). The rest of the processing time is spent on the network, so it does not occupy the
 * thread. The failover time is the `cluster-node-timeout` of Redis Cluster.
 */
export default defineComponentKind({
  id: 'cache',
  title: 'Cache',
  description: 'Serves cached data from memory. Misses go to the backing store.',
  aliases: ['redis', 'memcached', 'valkey', 'elasticache', 'dax', 'varnish'],
  settings: {
    instances: {
      ...defineNodesSetting(1),
      phrase: '# instances',
      alternativePhrases: ['# nodes', '# shards'],
    },
    hitRate: {
      param: numberParam({
        description: 'the hit rate, used when no cache size is set',
        unit: 'share',
        default: 0.9,
        min: 0,
        max: 1,
      }),
      phrase: '# hit rate',
    },
    entries: {
      param: intParam({
        description: 'the cache size, with LRU eviction (0 uses the fixed hit rate)',
        unit: 'entries',
        default: 0,
        min: 0,
        max: 10_000_000,
      }),
      phrase: '# entries',
    },
    keys: {
      param: keyDistributionParam({ description: 'the distribution of requested keys', default: 'zipf:1' }),
      phrase: 'keys #',
    },
    keyCount: {
      param: intParam({
        description: 'the number of distinct keys',
        unit: 'keys',
        default: 100_000,
        min: 1,
        max: 10_000_000,
      }),
      phrase: '# keys',
    },
    ttl: {
      param: numberParam({
        description: 'how long an entry stays cached (0 means it never expires)',
        unit: 'ms',
        default: 0,
        min: 0,
        max: 31_536_000_000,
      }),
      phrase: 'TTL #',
    },
    processingTime: defineMeanServiceTimeSetting(CATALOG.roundTripMs, CATALOG.redisCommandCpuMs),
    throughput: {
      param: numberParam({
        description: 'how many operations the single thread of one node can run',
        unit: 'per second',
        default: 1000 / CATALOG.redisCommandCpuMs,
        min: 1,
        max: 10_000_000,
      }),
      phrase: '# per node',
      alternativePhrases: ['# per instance'],
    },
    replicas: {
      param: intParam({
        description:
          'the number of replicas per node, which serve no reads but take over its keys if it fails',
        unit: 'replicas',
        default: 0,
        min: 0,
        max: 5,
      }),
      phrase: '# replicas',
    },
    failover: {
      param: numberParam({
        description: 'how long a replica takes to replace a failed node',
        unit: 'ms',
        default: 15_000,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'failover in #',
    },
  },
  findIneffectiveSettings: (settings) => ({
    ...(settings.entries > 0 && {
      hitRate: `the hit rate is determined by its ${settings.entries.toLocaleString('en-US')} entries and the key distribution`,
    }),
    ...(settings.replicas === 0 && { failover: 'it has no replicas (add `1 replica`)' }),
  }),
  getBilledUsage: (settings) => [
    ['cache.valkey.m7g.large', toMonthlyInstanceHours(settings.instances * (1 + settings.replicas))],
  ],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: MAX_CLIENTS,
    queueLimit: 0,
    cpu: { cores: 1, timeMs: 1000 / settings.throughput },
    ...(settings.replicas > 0 && {
      primary: { shards: settings.instances, failover: settings.failover },
    }),
    serviceTime: settings.processingTime,
    createCache: (rng) =>
      settings.entries > 0
        ? new LruCacheModel(settings.entries, settings, rng)
        : new FixedHitRateCache(settings.hitRate, settings, rng),
  }),
});
