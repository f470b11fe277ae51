import { choiceParam, createNetworkParams, intParam, numberParam } from '@quorum/sim';

/** The node and network parameters that rumor spreading and SWIM share. */
export const sharedGossipParams = {
  mode: choiceParam({
    description:
      'what the nodes gossip about: a rumor that must reach every node, or cluster membership (SWIM)',
    choices: ['rumor', 'membership'],
    default: 'rumor',
  }),
  nodes: intParam({
    description: 'number of nodes (the diagram shows the first 20)',
    unit: 'nodes',
    default: 10,
    min: 3,
    max: 60,
  }),
  ...createNetworkParams({ latency: 'uniform:4:12' }),
  duration: numberParam({
    description: 'length of the run',
    unit: 'ms',
    default: 1900,
    min: 50,
    max: 120000,
  }),
} as const;
