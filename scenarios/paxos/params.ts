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
  multi: booleanParam({
    description: 'replicate a log of client commands (Multi-Paxos) instead of choosing a single value',
    default: false,
  }),
  proposers: intParam({
    description: 'number of proposers, each with its own value',
    default: 1,
    min: 1,
    max: 5,
    unit: 'nodes',
  }),
  acceptors: intParam({
    description: 'number of acceptors',
    default: 3,
    min: 1,
    max: 9,
    unit: 'nodes',
  }),
  learners: intParam({
    description: 'number of learners',
    default: 1,
    min: 0,
    max: 4,
    unit: 'nodes',
  }),
  phase1: intParam({
    description: 'phase 1 quorum size (0 means a majority of the acceptors)',
    default: 0,
    min: 0,
    max: 9,
    unit: 'acceptors',
  }),
  phase2: intParam({
    description: 'phase 2 quorum size (0 means a majority of the acceptors)',
    default: 0,
    min: 0,
    max: 9,
    unit: 'acceptors',
  }),
  unsafe: booleanParam({
    description: 'allow phase 1 and phase 2 quorums that may not overlap',
    default: false,
  }),
  backoff: choiceParam({
    description: 'whether a rejected proposer retries immediately or uses randomized exponential backoff',
    choices: ['none', 'random'],
    default: 'random',
  }),
  wait: distributionParam({
    description: 'for backoff=random: the initial backoff',
    default: 'uniform:0:80',
  }),
  gap: numberParam({
    description: 'delay between the start of one proposer and the next',
    default: 25,
    min: 0,
    max: 60_000,
    unit: 'ms',
  }),
  timeout: numberParam({
    description: 'how long a proposer waits for a quorum before retrying with a higher ballot',
    default: 100,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  ...createNetworkParams({ latency: 'uniform:8:14' }),
  fsync: distributionParam({
    description: 'time for an acceptor to write a promise or an accepted value to disk',
    default: 'fixed:2',
  }),
  catchUp: numberParam({
    description: 'how long a learner waits before requesting a missing value',
    default: 60,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  electionTimeout: distributionParam({
    description:
      'for multi: how long a proposer waits for the leader before taking over (randomized on every reset)',
    default: 'uniform:120:220',
  }),
  heartbeat: numberParam({
    description: 'for multi: interval between the leader’s heartbeats',
    default: 40,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  clients: intParam({
    description: 'for multi: number of clients, each with one request in flight at a time',
    default: 3,
    min: 0,
    max: 9,
    unit: 'clients',
  }),
  think: distributionParam({
    description: 'for multi: client think time between operations',
    default: 'uniform:60:180',
  }),
  writes: fractionParam('for multi: fraction of operations that are writes', 0.6),
  retry: numberParam({
    description: 'for multi: how long a client waits before retrying on another proposer',
    default: 120,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  clientTimeout: numberParam({
    description: 'for multi: total client timeout for an operation, including retries',
    default: 500,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  duration: numberParam({ description: 'length of the run', default: 180, min: 10, max: 20_000, unit: 'ms' }),
} as const;

export type PaxosParams = ParamValues<typeof params>;

const getMajority = (n: number) => Math.floor(n / 2) + 1;
export const getPhase1QuorumSize = (params: PaxosParams): number =>
  params.phase1 === 0 ? getMajority(params.acceptors) : params.phase1;
export const getPhase2QuorumSize = (params: PaxosParams): number =>
  params.phase2 === 0 ? getMajority(params.acceptors) : params.phase2;

/** Safety requires only that every phase 1 quorum overlaps every phase 2 quorum (Howard et al. 2016). */
export const hasIntersectingQuorums = (params: PaxosParams): boolean =>
  getPhase1QuorumSize(params) + getPhase2QuorumSize(params) > params.acceptors;

export function validatePaxosParams(params: PaxosParams): string | undefined {
  for (const [name, size] of [
    ['phase1', getPhase1QuorumSize(params)],
    ['phase2', getPhase2QuorumSize(params)],
  ] as const)
    if (size > params.acceptors)
      return `${name}=${size} is more than the number of acceptors (${params.acceptors}). Lower it to ${params.acceptors} or less, or set acceptors=${size}.`;
  if (!hasIntersectingQuorums(params) && !params.unsafe)
    return `With phase1=${getPhase1QuorumSize(params)}, phase2=${getPhase2QuorumSize(params)} and ${params.acceptors} acceptors, the quorums may not overlap, so two values could be chosen. Their sum must be greater than ${params.acceptors}. Set unsafe=on to run it anyway.`;
  if (params.multi && params.heartbeat * 2 > params.electionTimeout.mean)
    return `heartbeat (${params.heartbeat} ms) must be at most half of the election timeout (${params.electionTimeout.text} ms), or a healthy leader will be replaced. Try heartbeat=${Math.max(1, Math.floor(params.electionTimeout.mean / 4))}.`;
  return undefined;
}
