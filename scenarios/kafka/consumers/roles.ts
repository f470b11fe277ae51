import type { StatesByRole } from '@quorum/sim';
import { createClusterProtocol } from './cluster.ts';
import { consumerProtocol } from './consumer.ts';
import { GROUP_RULES } from './protocol.ts';

export const consumerGroupRoles = { cluster: createClusterProtocol(GROUP_RULES), consumer: consumerProtocol };

export type ConsumerGroupStates = StatesByRole<typeof consumerGroupRoles>;
