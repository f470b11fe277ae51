import type { StatesByRole } from '../../src/sim/scenario.ts';
import {
  CORRECT_CHOREOGRAPHY_RULES,
  createChoreographedServiceProtocol,
  orderServiceProtocol,
  sagaBrokerProtocol,
} from './choreography.ts';
import { sagaCustomerProtocol } from './customer.ts';
import { CORRECT_SAGA_LEDGER_RULES } from './ledger.ts';
import { CORRECT_SAGA_ORCHESTRATOR_RULES, createSagaOrchestratorProtocol } from './orchestrator.ts';
import { createOrchestratedServiceProtocol } from './service.ts';

export const sagaRoles = {
  orchestrator: createSagaOrchestratorProtocol(CORRECT_SAGA_ORCHESTRATOR_RULES),
  orders: orderServiceProtocol,
  broker: sagaBrokerProtocol,
  service: createOrchestratedServiceProtocol(CORRECT_SAGA_LEDGER_RULES),
  member: createChoreographedServiceProtocol(CORRECT_CHOREOGRAPHY_RULES),
  customer: sagaCustomerProtocol,
};

export type SagaStates = StatesByRole<typeof sagaRoles>;
