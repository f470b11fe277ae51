import type { StatesByRole } from '../../src/sim/scenario.ts';
import { flakyDependencyProtocol } from './dependency.ts';
import { CORRECT_BREAKER_RULES, createBreakerCallerProtocol } from './protocol.ts';

export const circuitBreakerRoles = {
  caller: createBreakerCallerProtocol(CORRECT_BREAKER_RULES),
  dependency: flakyDependencyProtocol,
};

export type CircuitBreakerStates = StatesByRole<typeof circuitBreakerRoles>;
