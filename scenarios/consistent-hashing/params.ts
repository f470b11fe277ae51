import {
  choiceParam,
  distributionParam,
  intParam,
  keyDistributionParam,
  latencyParam,
  type ParamValues,
} from '@quorum/sim';
import { changeParam } from './placement/changes.ts';

const mode = choiceParam({
  description: 'what to simulate: which server owns each key, or moving one range while it is in use',
  choices: ['placement', 'resharding'],
  default: 'placement',
});

export const placementParams = {
  mode,
  algorithm: choiceParam({
    description: 'how keys map to servers: hash mod n, a hash ring, 16,384 hash slots, or jump hash',
    choices: ['modulo', 'ring', 'slots', 'jump'],
    default: 'ring',
  }),
  servers: intParam({ description: 'number of servers before the change', default: 4, min: 2, max: 12 }),
  vnodes: intParam({ description: 'points on the ring per server', default: 160, min: 1, max: 1000 }),
  change: changeParam,
  keys: intParam({ description: 'number of keys', default: 5000, min: 100, max: 100_000 }),
  skew: keyDistributionParam({ description: 'popularity of the keys', default: 'uniform' }),
};

export const reshardingParams = {
  mode,
  strategy: choiceParam({
    description: 'whether the old owner keeps serving during the bulk copy',
    choices: ['live', 'stop-and-copy'],
    default: 'live',
  }),
  copy: intParam({ description: 'duration of the bulk copy', unit: 'ms', default: 250, min: 1, max: 5000 }),
  think: distributionParam({ description: 'a client’s pause between requests', default: 'uniform:40:110' }),
  latency: latencyParam('uniform:12:20'),
};

export type PlacementParams = ParamValues<typeof placementParams>;
export type ReshardingParams = ParamValues<typeof reshardingParams>;
