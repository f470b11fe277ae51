import { choiceParam, distributionParam, numberParam, type ParamValues } from '@quorum/sim';
import { sharedDynamoDbReplicationParams } from '../params.ts';

export const replicationGroupParams = {
  ...sharedDynamoDbReplicationParams,
  consistency: choiceParam({
    description:
      'read consistency, for copies=partition (`read` is eventually consistent and `get` is strongly consistent)',
    choices: ['eventual', 'strong', 'both'],
    default: 'both',
  }),
  heartbeat: numberParam({
    description:
      'interval between leader heartbeats, which also tell replicas what is committed, for copies=partition',
    default: 10,
    min: 0.5,
    max: 60_000,
    unit: 'ms',
  }),
  lease: numberParam({
    description:
      'how long a leader can keep serving after it last heard from a majority, for copies=partition (not documented)',
    default: 60,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  detect: distributionParam({
    description:
      'election timeout after which a replica runs for leader, for copies=partition (not documented)',
    default: 'uniform:25:45',
    max: 60_000,
  }),
} as const;

export type ReplicationGroupParams = ParamValues<typeof replicationGroupParams>;
