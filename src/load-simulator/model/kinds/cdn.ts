import { numberParam, parseKeyDistribution } from '@quorum/sim';
import { CLOUDFRONT_LIMITS } from '@quorum/sim/aws/cloudfront';
import { defineComponentKind } from '../kind.ts';
import { FixedHitRateCache } from '../mechanisms/cache-models.ts';
import { defineRateLimitSetting, toRateLimitSpec } from './capacity-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineResponseSizeSetting } from './shared.ts';

/** We assume that file popularity follows Zipf's law (Breslau et al., INFOCOM 1999). */
const FILE_POPULARITY = { keys: parseKeyDistribution('zipf:1'), keyCount: 10_000, ttl: 0 };

const RESPONSE_SIZE = defineResponseSizeSetting(
  0,
  'the response size (0 uses the size that the origin returns)',
);

export default defineComponentKind({
  id: 'cdn',
  title: 'Content delivery network',
  notationName: 'CDN',
  description: 'Serves cached content from edge locations near users. Misses go to the origin.',
  aliases: ['cloudfront', 'akamai', 'fastly', 'cloudflare', 'edge cache'],
  settings: {
    hitRate: {
      param: numberParam({
        description: 'the cache hit rate',
        unit: 'share',
        default: 0.9,
        min: 0,
        max: 1,
      }),
      phrase: '# hit rate',
    },
    objectSize: {
      ...RESPONSE_SIZE,
      phrase: 'objects of #',
      alternativePhrases: [RESPONSE_SIZE.phrase],
    },
    processingTime: defineMeanServiceTimeSetting(CATALOG.cdnLatencyMs),
    limit: defineRateLimitSetting(CLOUDFRONT_LIMITS.rate.value),
  },
  sizeSetting: 'objectSize',
  getBilledUsage: (_, month) => [['cloudfront.requests', month.requests]],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    ...toRateLimitSpec(settings.limit),
    createCache: (rng) => new FixedHitRateCache(settings.hitRate, FILE_POPULARITY, rng),
  }),
});
