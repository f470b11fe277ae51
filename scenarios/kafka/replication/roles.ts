import type { StatesByRole } from '@quorum/sim';
import { createBrokerProtocol } from './broker.ts';
import { createControllerProtocol } from './controller.ts';
import { producerProtocol } from './producer.ts';
import { REPLICATION_RULES } from './protocol.ts';

export const replicationRoles = {
  producer: producerProtocol,
  broker: createBrokerProtocol(REPLICATION_RULES),
  controller: createControllerProtocol(REPLICATION_RULES),
};

export type ReplicationStates = StatesByRole<typeof replicationRoles>;
