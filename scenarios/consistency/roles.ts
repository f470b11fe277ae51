import type { StatesByRole } from '../../src/sim/scenario.ts';
import { sessionClientProtocol } from './client.ts';
import { createLazyReplicaProtocol } from './lazy-replica.ts';
import { createMajorityReplicaProtocol } from './majority-replica.ts';
import { createSequencedReplicaProtocol } from './sequenced-replica.ts';

export const consistencyRoles = {
  majority: createMajorityReplicaProtocol(),
  ordered: createSequencedReplicaProtocol(),
  mailed: createLazyReplicaProtocol(),
  client: sessionClientProtocol,
  visitor: sessionClientProtocol,
};

export type ConsistencyStates = StatesByRole<typeof consistencyRoles>;
