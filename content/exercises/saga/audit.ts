import type { LiveSimulationState, StatesByRole, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { FaultFreePeriodTracker, US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, requireDefined } from '@quorum/util';
import { listSagasWithStepInEffect, type SagaLedgerEntry } from '../../../scenarios/saga/ledger.ts';
import type { SagaParams } from '../../../scenarios/saga/params.ts';
import {
  getSagaStep,
  SAGA_PIVOT_STEP,
  SAGA_SERVICES,
  SAGA_STEPS,
  type SagaCommand,
} from '../../../scenarios/saga/plan.ts';
import type { OrchestratedServiceState } from '../../../scenarios/saga/service.ts';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { matchEvent, type sagaServiceProtocol } from './service.ts';

type AuditedStates = StatesByRole<{ service: typeof sagaServiceProtocol }> & SubmissionStates;

const MIN_GIVE_UP_US = 1000 * US_PER_MS;
const MAX_NORMAL_LATENCY_MS = 10;
/** The brief requires a retry every 300 ms. The rest is a margin for commands that wait for the disk. */
const MAX_COMMAND_GAP_US = 600 * US_PER_MS;
/** When the orchestrator restarts for the last time. Every order must have ended by then. */
export const FINAL_RESTART_AT_MS = 18_000;

export const SAGA_EXERCISE_RULES = {
  compensate: {
    'steps run in order': 'A step runs only if the previous step has completed and has not been compensated.',
    'no compensation after the pivot': 'No step of an order is compensated after its courier is booked.',
    'compensations run in reverse order':
      'A step is compensated only after all later steps have been compensated.',
    'responses are accurate':
      '`done` means that every step completed. `undone` means that the order failed and no step is still in effect.',
    'all or nothing':
      'Every order ends with either all of its steps in effect or none of them (Garcia-Molina & Salem 1987).',
    'every order gets a response':
      'Every customer gets a response, unless the orchestrator crashes during the order.',
  },
  retry: {
    'stale responses are ignored':
      'Once an order is being compensated, no response or restart makes it run a step again.',
    'commands are retried': 'An unacknowledged command is sent again at least every 300 ms.',
  },
  recover: {},
} as const;

const formatStepNames = (steps: readonly number[]) =>
  steps.map((k) => `"${getSagaStep(k).name}"`).join(', ') || 'nothing';

/** Checks the services' ledgers as they grow. A service emits a trace note for each local transaction. */
export class SagaRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof SAGA_EXERCISE_RULES>>;
  readonly #orders = new Map<string, TraceEventOfKind<'invoke'>>();
  readonly #ledgers = new Map<string, OrchestratedServiceState['ledger']>();
  readonly #refusedSagas = new Set<string>();
  readonly #stablePeriod = new FaultFreePeriodTracker();
  /** Whether a fault, message loss, or a long delay could have kept a reply from arriving in time. */
  #couldLoseReplies: boolean;
  /** Messages are numbered in the order in which they were sent, whatever the order in which they arrive. */
  #deliveredMessageId = 0;
  readonly #firstUndoMessageIds = new Map<string, number>();
  #lastCommandAtUs = 0;

  constructor(
    report: ViolationReporter<ExerciseRuleName<typeof SAGA_EXERCISE_RULES>>,
    { loss, latency }: Pick<SagaParams, 'loss' | 'latency'>,
  ) {
    this.#report = report;
    this.#couldLoseReplies = loss > 0 || latency.mean > MAX_NORMAL_LATENCY_MS;
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<AuditedStates>): void {
    if (event.kind === 'deliver') {
      this.#deliveredMessageId = event.id;
      return;
    }
    if (event.kind === 'send') {
      if (event.from === 'saga' && event.type !== 'Answer') this.#checkCommandGap(world);
      return;
    }
    const received = matchEvent(event, 'receive');
    if (received) {
      this.#checkCommand(received.command);
      return;
    }
    this.#stablePeriod.observe(event);
    if (event.kind === 'fault') this.#couldLoseReplies = true;
    // The last restart must not get the chance to rescue an order that was stuck.
    if (event.kind === 'fault' && event.at === FINAL_RESTART_AT_MS * US_PER_MS && this.hasRecovered(world))
      this.onEnd(world);
    if (event.kind === 'invoke') this.#orders.set(event.key, event);
    if (event.kind === 'return' && event.outcome !== 'unknown') this.#checkReply(event);
    if (event.kind !== 'note' || !SAGA_SERVICES.some((id) => id === event.node)) return;
    const { ledger } = requireDefined(world.getState('service', event.node), 'the running service');
    const seenEntryCount = this.#ledgers.get(event.node)?.entries.length ?? 0;
    this.#ledgers.set(event.node, ledger);
    for (const entry of ledger.entries.slice(seenEntryCount)) this.#checkLedgerEntry(entry, event.node);
  }

  hasRecovered(world: LiveSimulationState<AuditedStates>): boolean {
    const services = world.actors.filter(({ role }) => role === 'service');
    return this.#stablePeriod.getStableSinceUs(world, services) !== undefined;
  }

  onEnd(world: LiveSimulationState<AuditedStates>): void {
    for (const [saga, { op }] of this.#orders) {
      const stepsInEffect = this.#listStepsInEffect(saga);
      if (stepsInEffect.length > 0 && stepsInEffect.length < SAGA_STEPS.length)
        this.#report(
          'all or nothing',
          `An order was left partially complete: ${saga} ended with ${formatStepNames(stepsInEffect)} still in effect`,
          op,
        );
      else if (findNodeOwingReply(world, op))
        this.#report(
          'every order gets a response',
          `A customer never got a response: ${saga} ended with ${formatStepNames(stepsInEffect)} in effect and no reply`,
          op,
        );
    }
  }

  /** An unfinished order always awaits some response, so the orchestrator may not fall silent during one. */
  #checkCommandGap(world: LiveSimulationState<AuditedStates>): void {
    const sinceUs = this.#lastCommandAtUs;
    this.#lastCommandAtUs = world.now;
    if (world.now - sinceUs <= MAX_COMMAND_GAP_US) return;
    const order = [...this.#orders.values()].find(
      ({ at, op }) => at < sinceUs && findNodeOwingReply(world, op),
    );
    if (order)
      this.#report(
        'commands are retried',
        `A retry came too late: the orchestrator sent nothing for ${formatUsAsMs(world.now - sinceUs)} while ${order.key} was unfinished, but it must retry every 300 ms`,
        order.op,
      );
  }

  #listStepsInEffect(saga: string): number[] {
    return SAGA_STEPS.flatMap(({ service }, k) => {
      const ledger = this.#ledgers.get(service);
      return ledger && listSagasWithStepInEffect(ledger, k).includes(saga) ? [k] : [];
    });
  }

  #checkCommand({ type, saga, step }: SagaCommand): void {
    const firstUndoId = this.#firstUndoMessageIds.get(saga) ?? Number.POSITIVE_INFINITY;
    if (type === 'Undo') this.#firstUndoMessageIds.set(saga, Math.min(firstUndoId, this.#deliveredMessageId));
    else if (this.#deliveredMessageId > firstUndoId)
      this.#report(
        'stale responses are ignored',
        `An order moved forward during its compensation: the orchestrator sent Do for ${formatStepNames([step])} after it had sent an Undo for ${saga}`,
        this.#orders.get(saga)?.op,
      );
  }

  #checkLedgerEntry({ saga, step: k, kind }: SagaLedgerEntry, service: string): void {
    const op = this.#orders.get(saga)?.op;
    const stepsInEffect = this.#listStepsInEffect(saga);
    const laterSteps = stepsInEffect.filter((other) => other > k);
    if (kind === 'refuse') this.#refusedSagas.add(saga);
    if (op === undefined || service !== getSagaStep(k).service)
      this.#report(
        'steps run in order',
        `A step was sent incorrectly: ${service} received step ${k} of ${saga}, but that step must go to ${getSagaStep(k).service} with request.key as the saga ID`,
        op,
      );
    else if (kind === 'do' && k > 0 && !stepsInEffect.includes(k - 1))
      this.#report(
        'steps run in order',
        `A step ran out of order: ${formatStepNames([k])} ran for ${saga} while ${formatStepNames([k - 1])} was not in effect`,
        op,
      );
    else if (kind === 'undo' && (k >= SAGA_PIVOT_STEP || stepsInEffect.includes(SAGA_PIVOT_STEP)))
      this.#report(
        'no compensation after the pivot',
        `An order was compensated after the pivot: "${getSagaStep(k).compensationName}" ran for ${saga} after the courier was booked`,
        op,
      );
    else if (kind === 'undo' && laterSteps.length > 0)
      this.#report(
        'compensations run in reverse order',
        `Compensations ran out of order: "${getSagaStep(k).compensationName}" ran for ${saga} with ${formatStepNames(laterSteps)} still in effect`,
        op,
      );
  }

  #checkReply({ op, value, at }: TraceEventOfKind<'return'>): void {
    const order = requireDefined(
      [...this.#orders.values()].find((request) => request.op === op),
      'the order being answered',
    );
    const stepsInEffect = this.#listStepsInEffect(order.key);
    const replyText = `the response to ${order.key} was ${formatSubmissionValue(value)}`;
    const hasReasonToUndo =
      this.#refusedSagas.has(order.key) || (this.#couldLoseReplies && at - order.at >= MIN_GIVE_UP_US);
    if (value !== 'done' && value !== 'undone')
      this.#report(
        'responses are accurate',
        `A customer got an invalid response: ${replyText}, but it must be "done" or "undone"`,
        op,
      );
    else if (stepsInEffect.length !== (value === 'done' ? SAGA_STEPS.length : 0))
      this.#report(
        'responses are accurate',
        `A customer got the wrong outcome: ${replyText}, with ${formatStepNames(stepsInEffect)} in effect`,
        op,
      );
    else if (value === 'undone' && !hasReasonToUndo)
      this.#report(
        'responses are accurate',
        `A valid order was aborted: ${replyText}, but no service had rejected it or been unresponsive for one second`,
        op,
      );
  }
}
