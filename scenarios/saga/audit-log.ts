import type { StateChange } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import type { SagaLedgerEntry } from './ledger.ts';
import { formatSagaStepTitle, SAGA_STEPS, type SagaResult } from './plan.ts';
import type { SagaStates } from './roles.ts';

/**
 * Everything the services have committed, in order, and the result that each customer received. It is built
 * from the services' ledgers, not from what the orchestrator claims, and is immutable plain data.
 */
export interface SagaAuditLog {
  readonly log: readonly SagaAuditEntry[];
  readonly reportedResults: Readonly<Record<string, SagaResult>>;
}

export interface SagaAuditEntry extends SagaLedgerEntry {
  readonly node: string;
}

export const EMPTY_SAGA_AUDIT_LOG: SagaAuditLog = { log: [], reportedResults: {} };

/**
 * Adds a node's new state to the audit log. A write that was lost in a crash is removed when the node
 * restarts.
 */
export function updateSagaAuditLog(audit: SagaAuditLog, change: StateChange<SagaStates>): SagaAuditLog {
  const { role, node, after } = change;
  if (role === 'customer' && after) {
    const { orderId, phase, result } = after;
    if (phase !== 'finished' || !result || audit.reportedResults[orderId] === result) return audit;
    return { ...audit, reportedResults: { ...audit.reportedResults, [orderId]: result } };
  }
  const entries = getChangedLedger(change)?.entries;
  if (!entries) return audit;
  const knownCount = sumBy(audit.log, (entry) => (entry.node === node ? 1 : 0));
  if (entries.length === knownCount) return audit;
  if (entries.length > knownCount)
    return {
      ...audit,
      log: [...audit.log, ...entries.slice(knownCount).map((entry) => ({ ...entry, node }))],
    };
  let retainedCount = 0;
  return {
    ...audit,
    log: audit.log.filter((entry) => entry.node !== node || retainedCount++ < entries.length),
  };
}

/**
 * Returns executions minus compensations of a step: 1 if it is in effect, 0 if not, and 2 or -1 after a
 * duplicate.
 */
export function countNetSagaStepExecutions(audit: SagaAuditLog, saga: string, index: number): number {
  let count = 0;
  for (const entry of audit.log)
    if (entry.saga === saga && entry.step === index)
      count += entry.kind === 'do' ? 1 : entry.kind === 'undo' ? -1 : 0;
  return count;
}

export const listUncompensatedSteps = (audit: SagaAuditLog, saga: string): number[] =>
  SAGA_STEPS.flatMap((_, i) => (countNetSagaStepExecutions(audit, saga, i) > 0 ? [i] : []));
export const isSagaFullyApplied = (audit: SagaAuditLog, saga: string): boolean =>
  SAGA_STEPS.every((_, i) => countNetSagaStepExecutions(audit, saga, i) === 1);
export const isSagaFullyUndone = (audit: SagaAuditLog, saga: string): boolean =>
  SAGA_STEPS.every((_, i) => countNetSagaStepExecutions(audit, saga, i) === 0);

/** Returns text such as "T1 reserve stock and T2 charge card stand". */
export function describeUncompensatedSteps(audit: SagaAuditLog, saga: string): string {
  const names = listUncompensatedSteps(audit, saga).map((i) => formatSagaStepTitle(i, 'do'));
  return names.length === 0
    ? 'a step was compensated twice'
    : `${names.join(' and ')} ${names.length > 1 ? 'are' : 'is'} in effect`;
}

/** Returns the ledger after a change of a service, whether it is orchestrated or choreographed. */
export const getChangedLedger = ({ role, after }: StateChange<SagaStates>) =>
  role === 'service' || role === 'member' ? after?.ledger : undefined;
