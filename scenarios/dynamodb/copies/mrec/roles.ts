import type { StatesByRole } from '@quorum/sim';
import { regionalAppProtocol } from '../global-tables.ts';
import { createMrecRegionProtocol } from './protocol.ts';

export const mrecRoles = { region: createMrecRegionProtocol(), 'region app': regionalAppProtocol };

export type MrecStates = StatesByRole<typeof mrecRoles>;
