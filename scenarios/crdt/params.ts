import {
  booleanParam,
  choiceParam,
  DUPLICATE_PARAM,
  distributionParam,
  fractionParam,
  intParam,
  LOSS_PARAM,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const crdtParams = {
  type: choiceParam({
    description: 'the replicated data type',
    choices: ['g-counter', 'pn-counter', 'or-set', 'lww-register'],
    default: 'g-counter',
  }),
  sync: choiceParam({
    description:
      'what a replica sends: its full state, or only the changes that the peer has not acknowledged (delta)',
    choices: ['state', 'delta'],
    default: 'state',
  }),
  nodes: intParam({ description: 'number of replicas', default: 4, min: 2, max: 8, unit: 'nodes' }),
  clients: intParam({
    description: 'number of clients, each connected to its own replica',
    default: 3,
    min: 0,
    max: 8,
    unit: 'clients',
  }),
  think: distributionParam({
    description: 'client think time between operations',
    default: 'uniform:70:170',
  }),
  reads: fractionParam('fraction of operations that are reads', 0.2),
  gossip: numberParam({
    description: 'mean gossip interval, with ±50% jitter; a replica contacts its peers round-robin',
    default: 40,
    min: 1,
    max: 600_000,
    unit: 'ms',
  }),
  latency: latencyParam('uniform:5:20', 'one-way network latency between replicas'),
  near: distributionParam({
    description: 'one-way network latency between a client and its replica',
    default: 'uniform:1:3',
  }),
  loss: LOSS_PARAM,
  duplicate: DUPLICATE_PARAM,
  floor: booleanParam({
    description:
      'whether a replica rejects a decrement that would make its local value negative (pn-counter)',
    default: false,
  }),
  collect: booleanParam({
    description: 'whether tombstones are garbage-collected once every replica is known to have them (or-set)',
    default: true,
  }),
  resolution: numberParam({
    description: 'resolution of the clock that timestamps writes (lww-register)',
    default: 1,
    min: 0.001,
    max: 60_000,
    unit: 'ms',
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run, during which no new operations start',
    default: 650,
    min: 0,
    max: 600_000,
    unit: 'ms',
  }),
  duration: numberParam({
    description: 'length of the run',
    default: 1250,
    min: 10,
    max: 600_000,
    unit: 'ms',
  }),
} as const;

export type CrdtParams = ParamValues<typeof crdtParams>;

export function validateCrdtParams(params: CrdtParams): string | undefined {
  if (params.settle >= params.duration)
    return `settle (${params.settle} ms) must be shorter than duration (${params.duration} ms). Otherwise, no operation can start.`;
  if (params.floor && params.type !== 'pn-counter')
    return `floor=on limits decrements, so it requires type=pn-counter, not ${params.type}.`;
  return undefined;
}
