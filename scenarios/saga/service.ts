import {
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
} from '@quorum/sim';
import { logEvent } from './event-data.ts';
import {
  compensateSagaStep,
  EMPTY_SAGA_LEDGER,
  executeSagaStep,
  type LocalTransactionResult,
  listSagasWithStepInEffect,
  type SagaLedger,
  type SagaLedgerRules,
} from './ledger.ts';
import type { SagaParams } from './params.ts';
import { formatSagaStepTitle, getSagaStep, type SagaCommand, type SagaCommandReply } from './plan.ts';

export interface OrchestratedServiceState {
  readonly ledger: SagaLedger;
}

interface SagaStepInProgress {
  readonly kind: 'do' | 'undo';
  readonly saga: string;
  readonly step: number;
  readonly senderId: string;
}

/** Labels a service in the diagram with the orders whose steps are in effect there. */
export function setSagaServiceLabel(ledger: SagaLedger): ProtocolEffect<never, never> {
  const sagaIds = [...new Set(ledger.entries.map((e) => e.step))].flatMap((k) =>
    listSagasWithStepInEffect(ledger, k),
  );
  const activeOrders = [...new Set(sagaIds)];
  const last = ledger.entries[ledger.entries.length - 1];
  if (activeOrders.length > 0 && last?.kind === 'refuse' && last.blockingOrders.length > 0)
    return setStateLabel('committed', `${activeOrders.join(' ')} (${last.saga} rejected)`);
  if (activeOrders.length > 0)
    return setStateLabel(
      'committed',
      activeOrders.length > 3 ? `${activeOrders.length} orders` : activeOrders.join(' '),
    );
  if (last?.kind === 'undo') return setStateLabel('compensated', last.saga);
  if (last?.kind === 'block') return setStateLabel('tombstone', last.saga);
  if (last?.kind === 'refuse') return setStateLabel('rejected', last.saga);
  return setStateLabel('idle');
}

export const logLocalTransaction = (
  result: LocalTransactionResult,
  work: Omit<SagaStepInProgress, 'senderId'>,
): ProtocolEffect<never, never> =>
  logEvent(describeLocalTransaction(result, work), {
    eventType: work.kind === 'do' ? 'run step' : 'compensate step',
    saga: work.saga,
    step: work.step,
    outcome: result.outcome,
    isFirstAttempt: result.isFirstAttempt,
  });

function describeLocalTransaction(
  result: LocalTransactionResult,
  work: Omit<SagaStepInProgress, 'senderId'>,
): string {
  const action = work.kind === 'do' ? getSagaStep(work.step).name : getSagaStep(work.step).compensationName;
  if (!result.isFirstAttempt)
    return `ignores a duplicate “${action}” request for ${work.saga} (${result.reason})`;
  if (result.outcome === 'rejected')
    return `rejects the “${action}” request for ${work.saga} (${result.reason})`;
  if (result.outcome === 'busy') return `makes ${work.saga} wait because ${result.reason}`;
  return result.reason
    ? `receives “${action}” for ${work.saga}; ${result.reason}`
    : `commits “${action}” for ${work.saga}`;
}

/**
 * Creates a service that checks the idempotency key, commits the change and the key in one write, and then
 * replies.
 */
export function createOrchestratedServiceProtocol(
  rules: SagaLedgerRules,
): Protocol<OrchestratedServiceState, SagaCommand | SagaCommandReply, 'commit', SagaParams, 'Do' | 'Undo'> {
  const startWork = (
    state: OrchestratedServiceState,
    work: SagaStepInProgress,
    ctx: NodeContext<SagaParams>,
  ): HandlerResult<OrchestratedServiceState, SagaCommand | SagaCommandReply, 'commit'> => [
    state,
    setStateLabel('working', formatSagaStepTitle(work.step, work.kind)),
    scheduleUncancelableTimer('commit', ctx.sampleUs(ctx.params.work), work),
  ];
  return {
    start: (_ctx, disk) => {
      const ledger = (disk as SagaLedger | undefined) ?? EMPTY_SAGA_LEDGER;
      return [{ ledger }, setSagaServiceLabel(ledger)];
    },
    onMessage: {
      Do: (state, message, senderId, ctx) =>
        startWork(state, { kind: 'do', saga: message.saga, step: message.step, senderId }, ctx),
      Undo: (state, message, senderId, ctx) =>
        startWork(state, { kind: 'undo', saga: message.saga, step: message.step, senderId }, ctx),
    },
    onTimer: {
      commit(state, ctx, data) {
        const work = data as SagaStepInProgress;
        const result =
          work.kind === 'do'
            ? executeSagaStep(state.ledger, ctx.nodeId, work.saga, work.step, ctx.params, rules)
            : compensateSagaStep(state.ledger, work.saga, work.step, rules);
        const key = { saga: work.saga, step: work.step };
        const reply: SagaCommandReply =
          result.outcome === 'rejected'
            ? { type: 'Refused', ...key, why: result.reason }
            : {
                type: result.outcome === 'done' ? 'Done' : result.outcome === 'busy' ? 'Busy' : 'Undone',
                ...key,
              };
        return [
          { ledger: result.ledger },
          saveToDisk(result.ledger),
          setSagaServiceLabel(result.ledger),
          logLocalTransaction(result, work),
          send(work.senderId, reply, result.outcome),
        ];
      },
    },
  };
}
