import type { StatesByRole } from '@quorum/sim';
import { describeList, describeNodesByRole, listAssignments, type NodeLog } from '@quorum/sim';
import {
  CORRECT_CHOREOGRAPHY_RULES,
  createChoreographedServiceProtocol,
  orderServiceProtocol,
  sagaBrokerProtocol,
} from './choreography.ts';
import { sagaCustomerProtocol } from './customer.ts';
import { CORRECT_SAGA_LEDGER_RULES, type SagaLedger } from './ledger.ts';
import {
  CORRECT_SAGA_ORCHESTRATOR_RULES,
  createSagaOrchestratorProtocol,
  type SagaPhase,
} from './orchestrator.ts';
import { formatSagaStepTitle } from './plan.ts';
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

/** What the live simulator shows about each node. */
function formatPhase(phase: SagaPhase): string {
  if (phase.kind === 'forward') return formatSagaStepTitle(phase.step, 'do');
  return phase.kind === 'backward' ? formatSagaStepTitle(phase.step, 'undo') : phase.kind;
}

const describeLedger = ({ entries }: SagaLedger): NodeLog =>
  describeList({ title: 'Local transactions' }, entries, ({ saga, step, kind }) => ({
    label: `${saga} ${formatSagaStepTitle(step, kind === 'undo' ? 'undo' : 'do')}`,
    status: kind === 'do' || kind === 'undo' ? 'committed' : 'rejected',
  }));

export const describeNode = describeNodesByRole<SagaStates>({
  orchestrator: ({ sagas }) => ({
    fields: { Sagas: Object.values(sagas).map(({ id, phase }) => `${id}: ${formatPhase(phase)}`) },
  }),
  service: ({ ledger }) => ({
    fields: { 'Duplicate requests': ledger.duplicateCount },
    log: describeLedger(ledger),
  }),
  member: ({ ledger, outbox }) => ({
    fields: { Outbox: outbox.map(({ name }) => name), 'Duplicate events': ledger.duplicateCount },
    log: describeLedger(ledger),
  }),
  orders: ({ orders, outbox }) => ({
    fields: {
      Orders: listAssignments(orders, ({ result }) => result ?? 'pending'),
      Outbox: outbox.map(({ name }) => name),
    },
  }),
  broker: ({ storedEvents, pendingDeliveries }) => ({
    fields: { 'Unacknowledged deliveries': pendingDeliveries.length },
    log: describeList({ title: 'Events' }, Object.keys(storedEvents), (label) => ({ label })),
  }),
  customer: ({ orderId, result }) => ({ fields: { Order: orderId, Result: result ?? null } }),
});
