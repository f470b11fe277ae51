import type { StatesByRole } from '../../src/sim/scenario.ts';
import { createQuorumCoordinatorProtocol } from './coordinator.ts';
import { createQuorumReplicaProtocol } from './replica.ts';

export const quorumRoles = {
  client: createQuorumCoordinatorProtocol(),
  replica: createQuorumReplicaProtocol(),
  standin: createQuorumReplicaProtocol(),
};

export type QuorumStates = StatesByRole<typeof quorumRoles>;
