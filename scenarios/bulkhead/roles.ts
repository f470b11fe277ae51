import type { StatesByRole } from '../../src/sim/scenario.ts';
import { createBulkheadProtocol, dependencyHealthDisplayProtocol } from './protocol.ts';
import { CORRECT_BULKHEAD_RULES } from './service.ts';

export const bulkheadRoles = {
  service: createBulkheadProtocol(CORRECT_BULKHEAD_RULES),
  dependency: dependencyHealthDisplayProtocol,
};

export type BulkheadStates = StatesByRole<typeof bulkheadRoles>;
