import type { StatesByRole } from '@quorum/sim';
import { clientProtocol } from './client.ts';
import { createServerProtocol } from './server.ts';

export const isolationRoles = { client: clientProtocol, database: createServerProtocol() };

export type IsolationStates = StatesByRole<typeof isolationRoles>;
