import { booleanParam, choiceParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { sharedParams } from '../params.ts';

export const replicationParams = {
  ...sharedParams,
  acks: choiceParam({
    description: 'what the producer waits for: nothing (0), the leader (1) or every in-sync replica (all)',
    choices: ['0', '1', 'all'],
    default: 'all',
  }),
  minInsyncReplicas: intParam({
    description: 'smallest ISR that can commit records and accept writes with acks=all (min.insync.replicas)',
    unit: 'replicas',
    default: 2,
    min: 1,
    max: 3,
  }),
  uncleanElection: booleanParam({
    description: 'a replica outside the ISR can become leader (unclean.leader.election.enable)',
    default: false,
  }),
  idempotence: booleanParam({
    description:
      'the leader recognizes retries by sequence number, which needs acks=all (enable.idempotence)',
    default: true,
  }),
  replicaLagTime: numberParam({
    description: 'how long a follower can stay behind before it leaves the ISR (replica.lag.time.max.ms)',
    unit: 'ms',
    default: 300,
    min: 200,
    max: 60_000,
  }),
  requestTimeout: numberParam({
    description: 'how long the producer waits before it retries (request.timeout.ms)',
    unit: 'ms',
    default: 150,
    min: 20,
    max: 60_000,
  }),
};

export type ReplicationParams = ParamValues<typeof replicationParams>;

/** Like the Java client with its default settings, the producer gives up idempotence unless acks=all. */
export const isIdempotent = (params: ReplicationParams): boolean =>
  params.idempotence && params.acks === 'all';
