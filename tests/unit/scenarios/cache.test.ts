import { createRandomStream, createRunConfig, simulate } from '@quorum/sim';
import { LRUCache } from 'lru-cache';
import { describe, expect, it } from 'vitest';
import { LfuCache, LruCache } from '../../../scenarios/cache/eviction/policies.ts';
import cache from '../../../scenarios/cache/scenario.ts';

const runPreset = (preset: string, settings: Record<string, string> = {}, seed?: number) =>
  simulate(cache, createRunConfig(cache, preset, { settings, ...(seed && { seed }) }));

describe('cache eviction', () => {
  it('matches the hit ratios of exact LRU and of Valkey 9.1.0 within one percentage point', {
    tags: 'slow',
  }, () => {
    const { metrics } = runPreset('eviction', { keys: '20000', capacity: '2000', reads: '120000' });
    const measured = [
      ['lru_hit_ratio', 0.699],
      ['sampled_hit_ratio', 0.691],
      ['random_hit_ratio', 0.657],
    ] as const;
    for (const [name, hitRatio] of measured)
      expect(Math.abs(metrics[name]! - hitRatio), name).toBeLessThan(0.01);
  });

  it('hits on the same reads as the lru-cache package', () => {
    const random = createRandomStream(1, 'keys');
    const ours = new LruCache(8);
    const reference = new LRUCache<number, true>({ max: 8 });
    for (let i = 0; i < 1000; i++) {
      const key = Math.floor(random() * 20);
      expect(ours.read(key)).toBe(reference.has(key));
      reference.set(key, true);
    }
  });

  it('evicts the least frequent key under LFU, and the oldest one in a tie', () => {
    const lfu = new LfuCache(2);
    const hits = [1, 1, 2, 3, 1, 3, 3, 2, 3, 1].map((key) => Number(lfu.read(key)));
    expect(hits).toEqual([0, 1, 0, 0, 1, 1, 1, 0, 1, 0]);
  });

  it('hits in proportion to its size under every policy when all keys are equally popular', () => {
    for (const hitRatio of Object.values(runPreset('eviction', { popularity: 'uniform' }).metrics))
      expect(Math.abs(hitRatio - 0.1)).toBeLessThan(0.015);
  });
});

describe('a cache stampede', () => {
  it('matches nginx 1.31.1 for 20 simultaneous misses on a new key, with and without proxy_cache_lock', () => {
    const newKey = { interval: '0', expired: 'off' };
    expect(runPreset('stampede', newKey).metrics.db_queries).toBe(20);
    expect(runPreset('lease', newKey).metrics.db_queries).toBe(1);
  });

  it('matches nginx 1.31.1 for an expired key with proxy_cache_use_stale updating', () => {
    const { metrics } = runPreset('stale-while-revalidate', { interval: '0' });
    expect(metrics).toMatchObject({ db_queries: 1, expired_answers: 19 });
    expect(metrics.mean_latency_ms).toBeLessThan(20);
  });

  it.each([1, 3, 8])('sends one query from each of %i servers that coalesce', (servers) => {
    expect(runPreset('coalescing', { servers: String(servers) }).metrics.db_queries).toBe(servers);
  });

  it('never fills the cache if every lease expires before its query finishes', () => {
    const { metrics, events } = runPreset('lease', { leaseTime: '40' });
    expect(metrics.rejected_fills).toBeGreaterThan(1);
    expect(events.some((event) => event.kind === 'note' && event.eventType === 'fill')).toBe(false);
  });
});

describe('the stale-set race', () => {
  const countStaleRuns = (preset: string) =>
    Array.from({ length: 20 }, (_, i) => runPreset(preset, {}, i + 1)).filter(
      ({ metrics }) => metrics.stale_reads! > 0,
    ).length;

  it('depends on timing without leases and never happens with them', () => {
    expect(countStaleRuns('stale-set')).toBeGreaterThan(4);
    expect(countStaleRuns('stale-set')).toBeLessThan(16);
    expect(countStaleRuns('stale-set-lease')).toBe(0);
  });

  it.each(['delete-first', 'lost-invalidation'])('is not the only cause of stale reads: %s', (preset) => {
    expect(runPreset(preset).metrics).toMatchObject({ stale_reads: 2, rejected_fills: 0 });
  });
});
