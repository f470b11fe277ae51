import type { StatesByRole } from '../../../../src/sim/scenario.ts';
import { replicationGroupAppProtocol } from './apps.ts';
import { createPartitionReplicaProtocol } from './protocol.ts';

export const replicationGroupRoles = {
  replica: createPartitionReplicaProtocol(),
  'replica app': replicationGroupAppProtocol,
};

export type ReplicationGroupStates = StatesByRole<typeof replicationGroupRoles>;
