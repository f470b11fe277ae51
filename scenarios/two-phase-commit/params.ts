import {
  booleanParam,
  choiceParam,
  createNetworkParams,
  distributionParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const params = {
  participants: intParam({
    description: 'number of participating databases',
    unit: 'nodes',
    default: 3,
    min: 1,
    max: 8,
  }),
  clients: intParam({
    description: 'number of clients that start transactions',
    unit: 'clients',
    default: 1,
    min: 1,
    max: 4,
  }),
  transactions: intParam({
    description: 'number of transactions each client runs, one at a time',
    default: 1,
    min: 1,
    max: 20,
  }),
  readers: intParam({
    description: 'number of local clients, each reading the row that transactions write at one participant',
    unit: 'clients',
    default: 1,
    min: 0,
    max: 4,
  }),
  noVoter: intParam({
    description: 'which participant votes no (0 for none)',
    default: 0,
    min: 0,
    max: 8,
  }),
  noRate: fractionParam('fraction of votes that are no'),
  presume: choiceParam({
    description:
      'what the coordinator presumes when it has no record: abort (aborts need no forced write) or nothing (every decision is forced to disk and acknowledged)',
    choices: ['abort', 'nothing'],
    default: 'abort',
  }),
  cooperative: booleanParam({
    description:
      'cooperative termination: an in-doubt participant also asks the other participants for the decision',
    default: false,
  }),
  timeout: numberParam({
    description: 'how long the coordinator waits for all the votes before aborting',
    unit: 'ms',
    default: 130,
    min: 1,
    max: 60000,
  }),
  unasked: numberParam({
    description: 'how long a participant that has not voted waits before aborting unilaterally',
    unit: 'ms',
    default: 85,
    min: 1,
    max: 60000,
  }),
  doubt: numberParam({
    description: 'interval at which an in-doubt participant asks for the decision',
    unit: 'ms',
    default: 60,
    min: 1,
    max: 60000,
  }),
  resend: numberParam({
    description: 'how long the coordinator waits for an acknowledgment before resending its decision',
    unit: 'ms',
    default: 60,
    min: 1,
    max: 60000,
  }),
  ...createNetworkParams({ latency: 'uniform:4:9' }),
  disk: distributionParam({
    description: 'latency of a forced log write',
    default: 'uniform:3:6',
    max: 10000,
  }),
  work: distributionParam({
    description: 'time for a participant to do its work before voting',
    default: 'uniform:8:16',
    max: 10000,
  }),
  think: distributionParam({
    description: 'client think time before each transaction',
    default: 'uniform:10:25',
    max: 60000,
  }),
  readEvery: distributionParam({
    description: 'reader think time between reads',
    default: 'uniform:40:90',
    max: 60000,
  }),
  clientTimeout: numberParam({
    description: 'how long a client waits for a response',
    unit: 'ms',
    default: 600,
    min: 1,
    max: 60000,
  }),
  duration: numberParam({ description: 'length of the run', unit: 'ms', default: 260, min: 50, max: 60000 }),
};

export type TwoPhaseCommitParams = ParamValues<typeof params>;
