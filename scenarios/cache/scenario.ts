import { NON_BYZANTINE_FAULTS } from '../../src/sim/scenario.ts';
import { mergeVariantsIntoScenario } from '../../src/sim/scenario-group.ts';
import { describeNode } from './describe-node.ts';
import { evictionVariant } from './eviction/scenario.ts';
import { singleKeyVariant } from './single-key/scenario.ts';

export default mergeVariantsIntoScenario(
  {
    id: 'cache',
    title: 'Caching',
    summary: 'A cache stampede and its remedies, the stale-set race and leases, and eviction policies.',
    topic: 'storage',
    sources: [
      'R. Nishtala et al.: Scaling Memcache at Facebook, NSDI 2013, §3.2.1 (leases)',
      'M. Nottingham: HTTP Cache-Control Extensions for Stale Content, RFC 5861',
      'Valkey documentation: Key eviction, https://valkey.io/topics/lru-cache/',
    ],
    warnings: [
      { metric: 'stale_reads', text: 'stale reads' },
      { metric: 'scan_hit_ratio_drop', threshold: 0.1, text: 'LRU hit ratio fell' },
      { metric: 'shift_hit_ratio_drop', threshold: 0.1, text: 'LFU hit ratio fell' },
    ],
    faultModel: NON_BYZANTINE_FAULTS,
    describeNode,
  },
  [singleKeyVariant, evictionVariant],
);
