import type { MetricDefinitions } from '@quorum/sim';

/** The metrics that rumor spreading and SWIM both report, each with its own definition. */
export const sharedGossipMetrics = {
  converged_ms: {
    title: 'time to converge',
    unit: 'ms',
    description:
      'time for the first write to reach every node or, in membership mode, for every live member to mark the first crashed node as dead',
  },
  messages_per_node: {
    title: 'messages per node',
    unit: 'messages',
    description:
      'messages sent per node until the rumor reaches every node (or the run ends) or, in membership mode, per second',
  },
} satisfies MetricDefinitions;
