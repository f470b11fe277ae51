import type { StatesByRole } from '../../src/sim/scenario.ts';
import { createContendedRowProtocol, createContendingClientProtocol } from './contention.ts';
import { CORRECT_RETRY_RULES, createRetryLoadProtocol, slowdownIndicatorProtocol } from './service.ts';

export const timeoutRetryRoles = {
  service: createRetryLoadProtocol(CORRECT_RETRY_RULES),
  backend: slowdownIndicatorProtocol,
  table: createContendedRowProtocol(true),
  client: createContendingClientProtocol(true),
};

export type TimeoutRetryStates = StatesByRole<typeof timeoutRetryRoles>;
