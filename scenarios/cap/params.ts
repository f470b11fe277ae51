import {
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  LOSS_PARAM,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const capParams = {
  mode: choiceParam({
    description: 'cp requires a majority for every operation; ap lets any replica respond on its own',
    choices: ['cp', 'ap'],
    default: 'cp',
  }),
  nodes: intParam({ description: 'number of replicas', default: 5, min: 1, max: 9, unit: 'nodes' }),
  merge: choiceParam({
    description: 'how AP mode resolves concurrent writes: lww is last write wins, and siblings keeps both',
    choices: ['lww', 'siblings'],
    default: 'lww',
  }),
  latency: latencyParam('uniform:5:15', 'one-way network latency between replicas'),
  near: distributionParam({
    description: 'one-way network latency between a client and its replica',
    default: 'uniform:1:3',
  }),
  loss: LOSS_PARAM,
  sync: numberParam({
    description: 'anti-entropy interval in AP mode: how often a replica sends its data to the others',
    default: 120,
    min: 1,
    max: 600_000,
    unit: 'ms',
  }),
  quorumTimeout: numberParam({
    description: 'how long a replica in CP mode waits for a majority before it rejects the request',
    default: 80,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  clients: intParam({
    description: 'number of clients, each connected to its own replica',
    default: 3,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  think: distributionParam({
    description: 'client think time between operations',
    default: 'uniform:30:110',
  }),
  writes: fractionParam('fraction of operations that are writes', 0.5),
  keys: intParam({ description: 'number of keys', default: 1, min: 1, max: 3, unit: 'keys' }),
  clientTimeout: numberParam({
    description: 'how long a client waits for a response before it times out',
    default: 150,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run, during which no new operations start',
    default: 300,
    min: 0,
    max: 600_000,
    unit: 'ms',
  }),
  duration: numberParam({
    description: 'length of the run',
    default: 1150,
    min: 10,
    max: 3_600_000,
    unit: 'ms',
  }),
} as const;

export type CapParams = ParamValues<typeof capParams>;
