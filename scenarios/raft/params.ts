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
  nodes: intParam({
    description: 'initial number of servers in the cluster',
    default: 5,
    min: 1,
    max: 15,
    unit: 'nodes',
  }),
  electionTimeout: distributionParam({
    description:
      'how long a follower waits for the leader before starting an election (randomized on every reset)',
    default: 'uniform:150:300',
  }),
  heartbeat: numberParam({
    description: 'interval between the leader’s heartbeats',
    default: 50,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  ...createNetworkParams({ latency: 'uniform:5:15' }),
  voteDelay: distributionParam({
    description: 'time to write a vote to disk before responding',
    default: 'fixed:2',
  }),
  fsync: distributionParam({
    description: 'time to write log entries or a new term to disk',
    default: 'fixed:0.2',
  }),
  preVote: booleanParam({
    description: 'a server checks that it could win an election before incrementing its term',
    default: false,
  }),
  logs: choiceParam({
    description:
      'initial logs: equal (all empty) or distinct (each server has one more entry than the previous one)',
    choices: ['equal', 'distinct'],
    default: 'equal',
  }),
  reads: choiceParam({
    description: 'how the leader confirms that a read is up to date',
    choices: ['read-index', 'lease', 'local'],
    default: 'read-index',
  }),
  lease: numberParam({
    description:
      'for reads=lease: lease duration as a fraction of the minimum election timeout. Values of 1 or more are unsafe. Timeouts with no minimum (exp, normal) leave no time for a lease',
    default: 0.9,
    min: 0,
    max: 10,
    unit: 'share',
  }),
  backtrack: choiceParam({
    description:
      'whether the leader backtracks one entry or one term at a time to find where a follower’s log diverges',
    choices: ['entry', 'term'],
    default: 'entry',
  }),
  batch: intParam({
    description: 'maximum number of entries per AppendEntries request',
    default: 64,
    min: 1,
    max: 1000,
    unit: 'entries',
  }),
  snapshotEvery: intParam({
    description: 'number of applied entries between snapshots (0 disables snapshots)',
    default: 0,
    min: 0,
    max: 100_000,
    unit: 'entries',
  }),
  spare: intParam({
    description: 'extra servers that can be added to the cluster',
    default: 0,
    min: 0,
    max: 4,
    unit: 'nodes',
  }),
  change: choiceParam({
    description: 'membership change to make, one server at a time (remove-leader removes the current leader)',
    choices: ['none', 'grow', 'remove-leader'],
    default: 'none',
  }),
  changeAt: numberParam({
    description: 'when the membership change starts',
    default: 400,
    min: 0,
    max: 600_000,
    unit: 'ms',
  }),
  clients: intParam({
    description: 'number of clients, each with one request in flight at a time',
    default: 2,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  think: distributionParam({
    description: 'client think time between operations',
    default: 'uniform:40:160',
  }),
  readers: intParam({
    description: 'number of clients that only read',
    default: 0,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  writes: fractionParam('fraction of the other clients’ operations that are writes', 0.5),
  keys: intParam({ description: 'number of keys the clients use', default: 1, min: 1, max: 5, unit: 'keys' }),
  retry: numberParam({
    description: 'how long a client waits before retrying on another server',
    default: 100,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  clientTimeout: numberParam({
    description: 'total client timeout for an operation, including retries',
    default: 200,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  duration: numberParam({
    description: 'length of the run',
    default: 1000,
    min: 10,
    max: 3_600_000,
    unit: 'ms',
  }),
} as const;

export type RaftParams = ParamValues<typeof params>;
