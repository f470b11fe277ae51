import {
  booleanParam,
  choiceParam,
  createNetworkParams,
  distributionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const params = {
  servers: intParam({
    description: 'number of lock servers that replicate the lock',
    unit: 'nodes',
    default: 1,
    min: 1,
    max: 5,
  }),
  quorum: choiceParam({
    description:
      'quorum a lock server needs to make a decision: majority, or none (a backup takes over on its own after a timeout)',
    choices: ['majority', 'none'],
    default: 'majority',
  }),
  clients: intParam({
    description: 'number of clients competing for the lock',
    unit: 'clients',
    default: 2,
    min: 1,
    max: 4,
  }),
  fencing: booleanParam({
    description: 'storage rejects any token lower than the highest it has seen',
    default: true,
  }),
  lease: numberParam({
    description: 'lease duration',
    unit: 'ms',
    default: 150,
    min: 20,
    max: 60000,
  }),
  margin: numberParam({
    description: 'fraction of the lease that a client leaves unused to allow for clock drift',
    unit: 'share',
    default: 0.05,
    min: 0,
    max: 0.9,
  }),
  drift: numberParam({
    description:
      'worst-case clock drift, with server clocks fast and client clocks slow (quartz drifts by tens of ppm)',
    unit: 'ppm',
    default: 0,
    min: 0,
    max: 200000,
  }),
  renew: booleanParam({
    description: 'a client renews its lease after each third of the lease duration',
    default: false,
  }),
  renewedBy: choiceParam({
    description:
      'who confirms a lease renewal: a majority of the servers, or the leader alone from its own memory (as in etcd 3.4)',
    choices: ['majority', 'leader'],
    default: 'majority',
  }),
  rounds: intParam({
    description: 'number of read-modify-write cycles a client runs while holding the lock',
    default: 2,
    min: 1,
    max: 100,
  }),
  compute: distributionParam({
    description: 'time between a client’s read and its next lease check',
    default: 'uniform:15:30',
    max: 60000,
  }),
  gap: distributionParam({
    description: 'time between the lease check and sending the write',
    default: 'uniform:6:10',
    max: 60000,
  }),
  guard: numberParam({
    description: 'minimum remaining lease time needed to start a write',
    unit: 'ms',
    default: 25,
    min: 0,
    max: 60000,
  }),
  retry: numberParam({
    description: 'how long a waiting client waits before requesting the lock again',
    unit: 'ms',
    default: 40,
    min: 1,
    max: 60000,
  }),
  think: distributionParam({
    description: 'client think time before requesting the lock',
    default: 'uniform:20:70',
    max: 60000,
  }),
  heartbeat: numberParam({
    description: 'interval between the leader’s heartbeats',
    unit: 'ms',
    default: 40,
    min: 1,
    max: 10000,
  }),
  election: distributionParam({
    description: 'how long a server waits for the leader before starting an election',
    default: 'uniform:100:180',
    max: 60000,
  }),
  ...createNetworkParams({ latency: 'uniform:3:8' }),
  disk: distributionParam({ description: 'latency of a durable write', default: 'uniform:1:3', max: 10000 }),
  duration: numberParam({ description: 'length of the run', unit: 'ms', default: 600, min: 50, max: 60000 }),
};

export type LockParams = ParamValues<typeof params>;

/**
 * Returns the fraction of the lease that a client must give up when its clock runs slow and the server's runs
 * fast, both at rate d (Gray & Cheriton 1989).
 */
export function getLeaseDriftMarginFraction(params: LockParams): number {
  const d = params.drift / 1e6;
  return (2 * d) / (1 + d);
}

/** Checks that split brain is impossible, because there is one server or decisions need a majority. */
export const isLockSplitBrainImpossible = (params: LockParams): boolean =>
  params.servers === 1 || params.quorum === 'majority';

/** Checks whether a leader that has been replaced can still extend a lease. */
export const canDeposedLeaderRenew = (params: LockParams): boolean =>
  params.servers > 1 && params.renew && params.renewedBy === 'leader';
