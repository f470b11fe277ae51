import { NON_BYZANTINE_FAULTS } from '../../src/sim/scenario.ts';
import { mergeVariantsIntoScenario } from '../../src/sim/scenario-group.ts';
import { describeNode } from './describe-node.ts';
import { placementVariant } from './placement/scenario.ts';
import { reshardingVariant } from './resharding/scenario.ts';

export default mergeVariantsIntoScenario(
  {
    id: 'consistent-hashing',
    title: 'Consistent hashing',
    summary: 'Which keys move when a server joins or leaves, and how to move them while serving requests.',
    topic: 'storage',
    sources: [
      'D. Karger et al.: Consistent Hashing and Random Trees, STOC 1997',
      'G. DeCandia et al.: Dynamo, SOSP 2007, §4.2 and §6.2',
      'J. Lamping, E. Veach: A Fast, Minimal Memory, Consistent Hash Algorithm, 2014, arXiv 1406.2294',
      'Valkey cluster specification, https://valkey.io/topics/cluster-spec/',
    ],
    warnings: [
      { metric: 'peak_to_mean', threshold: 1.4, text: 'uneven load' },
      { metric: 'blocked_ms', threshold: 100, text: 'long outage' },
    ],
    faultModel: NON_BYZANTINE_FAULTS,
    describeNode,
  },
  [placementVariant, reshardingVariant],
);
