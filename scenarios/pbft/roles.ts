import type { StatesByRole } from '@quorum/sim';
import { createPbftClient } from './client.ts';
import { createPbftReplica } from './protocol.ts';
import { DEFAULT_PBFT_RULES } from './rules.ts';

export const pbftRoles = { replica: createPbftReplica(), client: createPbftClient(DEFAULT_PBFT_RULES) };

export type PbftStates = StatesByRole<typeof pbftRoles>;
