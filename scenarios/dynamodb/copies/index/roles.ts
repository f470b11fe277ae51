import type { StatesByRole } from '../../../../src/sim/scenario.ts';
import { orderAppProtocol } from './apps.ts';
import { createBaseTableProtocol, createGsiProtocol } from './protocol.ts';

export const gsiRoles = {
  base: createBaseTableProtocol(),
  gsi: createGsiProtocol(),
  'index app': orderAppProtocol,
};

export type GsiStates = StatesByRole<typeof gsiRoles>;
