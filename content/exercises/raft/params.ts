import { booleanParam, distributionParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { auditParams, defineNetworkAndDiskParams } from '../../../src/grader/scenario-helpers.ts';

export const params = {
  nodes: intParam({ description: 'number of servers', default: 5, min: 1, max: 5, unit: 'nodes' }),
  clients: intParam({
    description: 'number of clients, each running one operation at a time',
    default: 3,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  readers: intParam({
    description: 'number of clients that only read',
    default: 0,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  keys: intParam({ description: 'number of keys', default: 3, min: 1, max: 99, unit: 'keys' }),
  readBack: booleanParam({
    description: 'whether each client alternates between writing and reading a key of its own',
    default: false,
  }),
  think: distributionParam({
    description: 'time that a client waits between operations',
    default: 'uniform:100:400',
  }),
  giveUp: numberParam({
    description: 'client timeout for an operation',
    default: 1000,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  ...defineNetworkAndDiskParams(8000),
  ...auditParams,
  livenessTimeout: numberParam({
    description: 'time allowed to elect a leader after the last fault',
    default: 3000,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
};

export type RaftExerciseParams = ParamValues<typeof params>;
