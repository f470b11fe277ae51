/** What the live simulator shows about each node. */

import { formatPercent } from '../../src/lib/format.ts';
import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { EvictionStates } from './eviction/protocol.ts';
import type { SingleKeyStates } from './single-key/roles.ts';

export const describeNode = describeNodesByRole<EvictionStates & SingleKeyStates>({
  app: ({ reads }) => ({
    fields: {
      'Reads in progress': reads.length,
      'Waiting for the database': reads.filter(({ waitsFor }) => waitsFor === 'query').length,
    },
  }),
  cache: ({ entry, lease }) => ({
    fields: { 'Cached price': entry?.price ?? null, Expired: entry?.isExpired, Lease: lease },
  }),
  database: ({ price, runningQueries }) => ({
    fields: { Price: price, 'Running queries': runningQueries },
  }),
  writer: ({ op }) => ({ fields: { Writing: op !== undefined } }),
  policies({ caches, hitRatios }) {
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
