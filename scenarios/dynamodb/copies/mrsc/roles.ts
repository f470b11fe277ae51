import type { StatesByRole } from '@quorum/sim';
import { regionalAppProtocol } from '../global-tables.ts';
import { createMrscRegionProtocol } from './protocol.ts';

export const mrscRoles = { strong: createMrscRegionProtocol(), 'region app': regionalAppProtocol };

export type MrscStates = StatesByRole<typeof mrscRoles>;
