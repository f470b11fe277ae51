import { booleanParam, choiceParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { sharedGossipParams } from '../params.ts';

export const rumorParams = {
  ...sharedGossipParams,
  exchange: choiceParam({
    description:
      'for rumors: push (informed nodes send the update), pull (every node asks for updates) or push-pull (both)',
    choices: ['push', 'pull', 'push-pull'],
    default: 'push',
  }),
  interval: numberParam({
    description: 'for rumors: duration of a gossip round',
    unit: 'ms',
    default: 60,
    min: 5,
    max: 60000,
  }),
  together: booleanParam({
    description:
      'for rumors: all nodes start each round at the same time; when off, each node has its own schedule',
    default: true,
  }),
  interest: intParam({
    description:
      'for rumors with push: a node stops gossiping with probability 1/k after contacting an informed node (0 means never)',
    default: 0,
    min: 0,
    max: 10,
  }),
  story: choiceParam({
    description:
      'for rumors: a single write, a write followed by an overwrite, or a write followed by a delete',
    choices: ['write', 'rewrite', 'delete'],
    default: 'write',
  }),
  gap: numberParam({
    description: 'for rumors: time between the first write and the overwrite or delete',
    unit: 'ms',
    default: 600,
    min: 0,
    max: 60000,
  }),
} as const;

export type RumorParams = ParamValues<typeof rumorParams>;

/**
 * Returns the expected number of rounds for a pushed rumor to reach every node, up to an additive constant
 * (Pittel 1987).
 */
export const estimatePushGossipRounds = (nodes: number): number => Math.log2(nodes) + Math.log(nodes);
