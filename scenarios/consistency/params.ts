import {
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const CONSISTENCY_LEVELS = [
  'linearizable',
  'sequential',
  'causal',
  'monotonic-reads',
  'read-your-writes',
  'eventual',
] as const;
export type StoreConsistencyLevel = (typeof CONSISTENCY_LEVELS)[number];

export const consistencyParams = {
  level: choiceParam({
    description: 'the consistency model that the store implements',
    choices: CONSISTENCY_LEVELS,
    default: 'linearizable',
  }),
  program: choiceParam({
    description:
      'client workload: random puts and gets (mixed), set a flag and read the next client’s (flags), write a key and read it back (own), or a post, a reply, and readers (reply)',
    choices: ['mixed', 'flags', 'own', 'reply'],
    default: 'mixed',
  }),
  nodes: intParam({ description: 'number of replicas', default: 3, min: 1, max: 7 }),
  clients: intParam({
    description: 'number of clients, each with its own session',
    default: 3,
    min: 1,
    max: 6,
  }),
  operations: intParam({
    description: 'operations per client (ignored with program=reply)',
    default: 4,
    min: 1,
    max: 30,
  }),
  keys: intParam({ description: 'number of keys (with program=mixed)', default: 1, min: 1, max: 4 }),
  writes: fractionParam('fraction of operations that are puts (with program=mixed)', 0.4),
  writers: intParam({
    description: 'number of clients that write (with program=mixed)',
    default: 6,
    min: 1,
    max: 6,
  }),
  roaming: choiceParam({
    description:
      'which clients are load balanced round-robin across replicas: none, read-only clients (with program=mixed), or all; the rest use one replica until it fails',
    choices: ['none', 'readers', 'all'],
    default: 'none',
  }),
  think: distributionParam({
    description: 'client think time between operations',
    default: 'uniform:10:25',
    max: 10_000,
  }),
  clientTimeout: numberParam({
    description: 'client timeout, after which a get is retried on another replica and a put ends the session',
    unit: 'ms',
    default: 90,
    min: 1,
    max: 10_000,
  }),
  latency: latencyParam('uniform:5:15', 'one-way network latency between replicas'),
  near: distributionParam({
    description: 'one-way network latency between a client and a replica',
    default: 'uniform:2:4',
    max: 10_000,
  }),
  lag: distributionParam({
    description:
      'replication lag: how long a replica waits before sending a write to another (ignored with level=linearizable)',
    default: 'uniform:20:80',
    max: 10_000,
  }),
  sync: numberParam({
    description: 'how long a replica waits for an acknowledgment before retransmitting',
    unit: 'ms',
    default: 150,
    min: 1,
    max: 10_000,
  }),
  duration: numberParam({ description: 'length of the run', unit: 'ms', default: 800, min: 10, max: 60_000 }),
};

export type ConsistencyParams = ParamValues<typeof consistencyParams>;

/** Returns whether the client with this zero-based index switches replicas after every operation. */
export const doesClientSwitchReplicas = (params: ConsistencyParams, clientIndex: number): boolean =>
  params.roaming === 'all' || (params.roaming === 'readers' && clientIndex >= params.writers);

/** The consistency models, strongest first, under the names of the properties that check them. */
export const CONSISTENCY_MODELS = [
  'linearizable',
  'sequential consistency',
  'causal consistency',
  'read-your-writes',
  'monotonic reads',
  'monotonic writes',
  'writes-follow-reads',
] as const;
export type ConsistencyModelName = (typeof CONSISTENCY_MODELS)[number];

/**
 * The models that each level guarantees in addition to convergence, including all weaker models that it
 * implies.
 */
export const GUARANTEES_BY_LEVEL: Readonly<Record<StoreConsistencyLevel, readonly ConsistencyModelName[]>> = {
  linearizable: CONSISTENCY_MODELS,
  sequential: CONSISTENCY_MODELS.slice(1),
  causal: CONSISTENCY_MODELS.slice(2),
  'monotonic-reads': ['monotonic reads'],
  'read-your-writes': ['read-your-writes'],
  eventual: [],
};

export function validateConsistencyParams(params: ConsistencyParams): string | undefined {
  if (params.program === 'flags' && params.clients < 2)
    return 'program=flags needs at least 2 clients, because each client reads the next client’s flag.';
  if (params.program === 'reply' && params.clients < 3)
    return 'program=reply needs at least 3 clients: one to post, one to reply, and one to read.';
  return undefined;
}
