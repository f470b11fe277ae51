/** What the live simulator shows about each node. */

import { formatPercent } from '../../src/lib/format.ts';
import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { EvictionState } from './eviction/protocol.ts';
import type { CacheState } from './single-key/cache.ts';
import type { AppState, WriterState } from './single-key/clients.ts';
import type { DatabaseState } from './single-key/database.ts';

export const describeNode = describeNodesByRole({
  app: ({ reads }: AppState) => ({
    fields: {
      'Reads in progress': reads.length,
      'Waiting for the database': reads.filter(({ waitsFor }) => waitsFor === 'query').length,
    },
  }),
  cache: ({ entry, lease }: CacheState) => ({
    fields: { 'Cached price': entry?.price ?? null, Expired: entry?.isExpired, Lease: lease },
  }),
  database: ({ price, runningQueries }: DatabaseState) => ({
    fields: { Price: price, 'Running queries': runningQueries },
  }),
  writer: ({ op }: WriterState) => ({ fields: { Writing: op !== undefined } }),
  policies({ caches, hitRatios }: EvictionState) {
    const latest = hitRatios.at(-1);
    return {
      fields: {
        'Cached keys': caches.lru.size,
        'LRU hit ratio': latest && formatPercent(latest.lru),
        'LFU hit ratio': latest && formatPercent(latest.lfu),
        'Sampled LRU hit ratio': latest && formatPercent(latest.sampled),
        'Random hit ratio': latest && formatPercent(latest.random),
      },
    };
  },
});
