import { defineVariant, parseDistribution } from '@quorum/sim';
import { singleKeyParams } from '../params.ts';
import { createCacheProtocol } from './cache.ts';
import { createSingleKeyMetricsCollector, singleKeyMetrics, singleKeyProperties } from './checks.ts';
import { CACHE_NODE_ID, DATABASE_NODE_ID, hasWriter } from './messages.ts';
import { singleKeyPresentation } from './presentation.ts';
import { nextReadQuestion, stampedeSizeCalculation } from './questions.ts';
import { singleKeyRoles } from './roles.ts';

const NETWORK = { latency: parseDistribution('uniform:3:5', 'latency') };
const FEW_READS = { servers: 2, requests: 3, interval: 120, queryTime: 15, expired: false };
/** The stall can end before or after the delete. With `RACE_SEED`, it ends after. */
const RACE = { ...FEW_READS, writeAt: 55, stall: 'uniform:0:55' };
const RACE_SEED = 6;

/** The variant in which application servers use cache-aside for one key. */
export const singleKeyVariant = defineVariant({
  selectedBy: { mode: 'single-key' },
  params: singleKeyParams,
  presets: {
    stampede: {
      title: 'A hot key expires',
      description:
        'Every read misses until the first query finishes, so the database runs the same query 20 times.',
    },
    'cache-aside': {
      title: 'A miss and then a hit',
      description: 'The first reader loads the value and fills the cache, so the second needs no query.',
      settings: { ...FEW_READS, requests: 2, interval: 70, queryTime: 30 },
    },
    coalescing: {
      title: 'Fix: request coalescing',
      description:
        'Concurrent misses on one server share a query, so the database gets one query from each server.',
      settings: { protection: 'coalescing' },
    },
    lease: {
      title: 'Fix: a lease',
      description: 'The cache lets one reader load the value and tells the others to wait and retry.',
      settings: { protection: 'lease' },
    },
    'stale-while-revalidate': {
      title: 'Fix: serve the expired value during the refresh',
      description: 'One reader refreshes the entry, and the others get the expired value without waiting.',
      settings: { protection: 'stale-while-revalidate' },
    },
    'lease-holder-crash': {
      title: 'The lease holder crashes',
      description: 'The other readers wait until the lease expires, and then one of them loads the value.',
      settings: { protection: 'lease', servers: 3, requests: 3 },
      faults: [{ at: 60, fault: 'crash', nodes: ['app1'] }],
    },
    'stale-set': {
      title: 'A slow reader caches an old value',
      description:
        'app1 reads the old price and stalls. Its fill arrives after the writer’s delete, so the old price stays cached.',
      settings: RACE,
      seed: RACE_SEED,
    },
    'stale-set-lease': {
      title: 'Fix: the delete revokes the lease',
      description: 'app1 still stalls, but the cache rejects its late fill, and app2 loads the new price.',
      settings: { ...RACE, protection: 'lease' },
      seed: RACE_SEED,
    },
    'delete-first': {
      title: 'Deleting before the commit',
      description:
        'A reader refills the cache between the delete and the commit. Its lease is valid, so the old price stays cached.',
      settings: {
        ...FEW_READS,
        interval: 70,
        writeAt: 55,
        requests: 4,
        invalidate: 'before',
        protection: 'lease',
      },
    },
    'lost-invalidation': {
      title: 'The writer crashes before it invalidates',
      description: 'The database has the new price, but the cache serves the old one until its TTL expires.',
      settings: { ...FEW_READS, requests: 4, interval: 80, writeAt: 55, ttl: 170, protection: 'lease' },
      faults: [{ at: 60.5, fault: 'crash', nodes: ['writer'] }],
    },
  },
  roles: singleKeyRoles,
  actors: (params) => [
    ...Array.from({ length: params.servers }, (_, i) => ({ id: `app${i + 1}`, role: 'app' })),
    { id: CACHE_NODE_ID, role: 'cache' },
    { id: DATABASE_NODE_ID, role: 'database' },
    ...(hasWriter(params) ? [{ id: 'writer', role: 'writer' }] : []),
  ],
  // After the last request, there is time for a lease to expire and for another reader to load the value.
  durationMs: ({ requests, interval, writeAt, leaseTime, queryTime, stall }) =>
    Math.max((requests - 1) * interval, writeAt) + leaseTime + queryTime + Math.min(stall.mean, 10_000) + 200,
  network: () => NETWORK,
  properties: singleKeyProperties,
  mutants: {
    'lease-for-every-miss': {
      description: 'the cache grants a new lease on every miss, even while another reader holds one',
      breaks: 'no duplicate queries',
      roles: { cache: createCacheProtocol('exclusive') },
      preset: 'lease',
    },
    'delete-keeps-lease': {
      description: 'a delete removes the value but does not revoke the lease',
      breaks: 'reads see completed writes',
      roles: { cache: createCacheProtocol('revoked by delete') },
      preset: 'stale-set-lease',
    },
    'lease-never-expires': {
      description: 'a lease lasts until its holder fills the cache',
      breaks: 'every read is answered',
      roles: { cache: createCacheProtocol('expires') },
      preset: 'lease-holder-crash',
    },
  },
  metrics: singleKeyMetrics,
  createMetricsCollector: createSingleKeyMetricsCollector,
  presentation: singleKeyPresentation,
  questionGenerators: [nextReadQuestion],
  calculations: [stampedeSizeCalculation],
});
