import {
  addTraceNote,
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { MAX_SAGA_ORDERS, type SagaParams } from './params.ts';
import {
  formatSagaStepTitle,
  getSagaStep,
  LAST_SAGA_STEP,
  SAGA_PIVOT_STEP,
  type SagaCommand,
  type SagaCommandReply,
  type SagaCustomerMessage,
} from './plan.ts';

/**
 * An orchestrated saga (Garcia-Molina & Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices Patterns",
 * chapter 4).
 *
 *   Place    customer → orchestrator  Places an order. It is accepted once the saga is on disk.
 *   Do       orchestrator → service   Runs one step. An idempotency key makes retries harmless.
 *   Undo     orchestrator → service   Compensates one step.
 *   Outcome  orchestrator → customer  Reports done, undone, or stuck and escalated to an operator.
 *
 * Every decision is written to disk before the resulting message is sent.
 */
export type SagaPhase =
  | { readonly kind: 'forward'; readonly step: number }
  /** `lastStep` is the last step to compensate. */
  | { readonly kind: 'backward'; readonly step: number; readonly lastStep: number }
  | { readonly kind: 'stuck'; readonly step: number; readonly previous: ActiveSagaPhase }
  | { readonly kind: 'done' }
  | { readonly kind: 'compensated' };

type ActiveSagaPhase =
  | { readonly kind: 'forward'; readonly step: number }
  | { readonly kind: 'backward'; readonly step: number; readonly lastStep: number };

interface SagaInstance {
  readonly id: string;
  readonly customer: string;
  readonly phase: SagaPhase;
  /** The attempt number of the current request, starting at 1. */
  readonly attempt: number;
  /** How often the current request has found the item locked. */
  readonly lockWaits: number;
}

interface SagaOrchestratorState {
  readonly sagas: Readonly<Record<string, SagaInstance>>;
}

/** The orchestrator's rules. A mutant breaks one of them. */
export interface SagaOrchestratorRules {
  readonly persistsSagaState: boolean;
  readonly compensatesTimedOutStep: boolean;
  readonly compensationOrder: 'reverse' | 'forward';
  readonly reportsStuck: boolean;
}

export const CORRECT_SAGA_ORCHESTRATOR_RULES: SagaOrchestratorRules = {
  persistsSagaState: true,
  compensatesTimedOutStep: true,
  compensationOrder: 'reverse',
  reportsStuck: true,
};

type OrchestratorMessage = SagaCustomerMessage | SagaCommandReply | SagaCommand;
/** A saga waits for one thing at a time, so it has one timer, whose data says what it is waiting for. */
type Timer = `wait ${string}`;
type SagaWaitReason = 'answer' | 'lock' | 'operator';
const getTimerName = (saga: string): Timer => `wait ${saga}`;

type NodeEffect = ProtocolEffect<OrchestratorMessage, Timer>;

/** An order eventually stops waiting for a lock, since two orders waiting on each other would deadlock. */
const MAX_LOCK_WAITS = 25;

export function createSagaOrchestratorProtocol(
  rules: SagaOrchestratorRules,
): Protocol<
  SagaOrchestratorState,
  OrchestratorMessage,
  Timer,
  SagaParams,
  'Place' | 'Ask' | 'Done' | 'Refused' | 'Busy' | 'Undone'
> {
  const persist = (sagas: SagaOrchestratorState['sagas']): NodeEffect[] =>
    rules.persistsSagaState ? [saveToDisk(sagas)] : [];

  /** Orders can finish in any sequence, so `changed` identifies the one that finished last. */
  const showState = (sagas: SagaOrchestratorState['sagas'], changed?: SagaInstance): NodeEffect => {
    const all = Object.values(sagas);
    const active =
      all.find((s) => s.phase.kind === 'backward') ?? all.find((s) => s.phase.kind === 'forward');
    const stuck = all.find((s) => s.phase.kind === 'stuck');
    if (active?.phase.kind === 'backward')
      return setStateLabel(`C${active.phase.step + 1}`, getSagaStep(active.phase.step).compensationName);
    if (active?.phase.kind === 'forward')
      return setStateLabel(`T${active.phase.step + 1}`, getSagaStep(active.phase.step).name);
    if (stuck) return setStateLabel('stuck', `${stuck.id} escalated`);
    if (all.length === 0) return setStateLabel('idle');
    const last = changed ?? all.at(-1);
    return last?.phase.kind === 'compensated'
      ? setStateLabel('compensated', last.id)
      : setStateLabel('done', last?.id ?? '');
  };

  /** Sends the request for the saga's current phase and starts its timeout. */
  const sendCurrentRequest = (saga: SagaInstance, ctx: NodeContext<SagaParams>): NodeEffect[] => {
    const { phase } = saga;
    if (phase.kind !== 'forward' && phase.kind !== 'backward') return [];
    const kind = phase.kind === 'forward' ? 'do' : 'undo';
    const timeoutUs = ctx.params.timeout * 1000 * 2 ** Math.min(saga.attempt - 1, 4);
    return [
      send(
        getSagaStep(phase.step).service,
        { type: kind === 'do' ? 'Do' : 'Undo', saga: saga.id, step: phase.step },
        formatSagaStepTitle(phase.step, kind),
      ),
      setTimer(
        getTimerName(saga.id),
        Math.round(timeoutUs + ctx.randomInt(0, Math.round(timeoutUs / 4))),
        'answer' satisfies SagaWaitReason,
      ),
    ];
  };

  const replaceSaga = (state: SagaOrchestratorState, saga: SagaInstance): SagaOrchestratorState => ({
    sagas: { ...state.sagas, [saga.id]: saga },
  });

  const reportOutcome = (saga: SagaInstance): NodeEffect[] => {
    const kind = saga.phase.kind;
    return kind === 'done' || kind === 'compensated' || kind === 'stuck'
      ? [send(saga.customer, { type: 'Outcome', saga: saga.id, result: kind }, kind)]
      : [];
  };

  const enterPhase = (
    state: SagaOrchestratorState,
    saga: SagaInstance,
    phase: SagaPhase,
    ctx: NodeContext<SagaParams>,
    explanation: string,
  ): HandlerResult<SagaOrchestratorState, OrchestratorMessage, Timer> => {
    const next: SagaInstance = { ...saga, phase, attempt: 1, lockWaits: 0 };
    const after = replaceSaga(state, next);
    return [
      after,
      ...persist(after.sagas),
      showState(after.sagas, next),
      ...(explanation ? [addTraceNote(explanation)] : []),
      cancelTimer(getTimerName(saga.id)),
      ...sendCurrentRequest(next, ctx),
      ...reportOutcome(next),
      ...(phase.kind === 'stuck' && ctx.params.operator > 0
        ? [
            setTimer(
              getTimerName(saga.id),
              Math.round(ctx.params.operator * 1000),
              'operator' satisfies SagaWaitReason,
            ),
          ]
        : []),
    ];
  };

  /** Starts compensating. `from` is the last step that ran or may have run. */
  const startCompensation = (
    state: SagaOrchestratorState,
    saga: SagaInstance,
    from: number,
    ctx: NodeContext<SagaParams>,
    reason: string,
  ) => {
    if (from < 0)
      return enterPhase(
        state,
        saga,
        { kind: 'compensated' },
        ctx,
        `aborts ${saga.id} with nothing to compensate because ${reason}`,
      );
    const [first, until] = rules.compensationOrder === 'reverse' ? [from, 0] : [0, from];
    return enterPhase(
      state,
      saga,
      { kind: 'backward', step: first, lastStep: until },
      ctx,
      `starts compensating ${saga.id} because ${reason}`,
    );
  };

  const giveUp = (state: SagaOrchestratorState, saga: SagaInstance, ctx: NodeContext<SagaParams>) => {
    const { phase } = saga;
    if (phase.kind !== 'forward' && phase.kind !== 'backward') return [state] as const;
    if (phase.kind === 'forward' && phase.step < SAGA_PIVOT_STEP)
      return startCompensation(
        state,
        saga,
        rules.compensatesTimedOutStep ? phase.step : phase.step - 1,
        ctx,
        `${formatSagaStepTitle(phase.step, 'do')} timed out and may have run`,
      );
    if (!rules.reportsStuck)
      return enterPhase(state, saga, { kind: phase.kind === 'forward' ? 'done' : 'compensated' }, ctx, '');
    return enterPhase(
      state,
      saga,
      { kind: 'stuck', step: phase.step, previous: phase },
      ctx,
      `escalates ${saga.id} to an operator after ${saga.attempt} attempts at ${formatSagaStepTitle(phase.step, phase.kind === 'forward' ? 'do' : 'undo')}`,
    );
  };

  const findSagaAwaiting = (
    state: SagaOrchestratorState,
    message: { saga: string; step: number },
    kind: SagaPhase['kind'],
  ) => {
    const saga = state.sagas[message.saga];
    return saga && saga.phase.kind === kind && 'step' in saga.phase && saga.phase.step === message.step
      ? saga
      : undefined;
  };

  /**
   * Handles the saga's timer: a response timed out, a lock backoff ended, or an operator asked for a retry.
   */
  const onTimeout = (
    state: SagaOrchestratorState,
    id: string,
    ctx: NodeContext<SagaParams>,
    reason: SagaWaitReason,
  ): HandlerResult<SagaOrchestratorState, OrchestratorMessage, Timer> => {
    const saga = state.sagas[id];
    if (!saga) return [state];
    const { phase } = saga;
    if (phase.kind === 'stuck')
      return reason === 'operator'
        ? enterPhase(state, saga, phase.previous, ctx, `retries ${id} at the operator’s request`)
        : [state];
    if (phase.kind !== 'forward' && phase.kind !== 'backward') return [state];
    if (reason === 'lock') return [state, ...sendCurrentRequest(saga, ctx)];
    const { attempts, compensationAttempts } = ctx.params;
    const limit = phase.kind === 'forward' && phase.step < SAGA_PIVOT_STEP ? attempts : compensationAttempts;
    if (saga.attempt >= limit) return giveUp(state, saga, ctx);
    const retried = { ...saga, attempt: saga.attempt + 1 };
    const name = formatSagaStepTitle(phase.step, phase.kind === 'forward' ? 'do' : 'undo');
    return [
      replaceSaga(state, retried),
      addTraceNote(`times out and retries ${name} (attempt ${retried.attempt})`),
      ...sendCurrentRequest(retried, ctx),
    ];
  };

  return {
    start(ctx, disk) {
      const stored = (disk ?? {}) as SagaOrchestratorState['sagas'];
      const sagas: Record<string, SagaInstance> = {};
      for (const saga of Object.values(stored)) sagas[saga.id] = { ...saga, attempt: 1, lockWaits: 0 };
      const open = Object.values(sagas).filter(
        (saga) => saga.phase.kind === 'forward' || saga.phase.kind === 'backward',
      );
      return [
        { sagas },
        showState(sagas),
        ...(open.length
          ? [addTraceNote(`recovers from its log and resumes ${open.map((saga) => saga.id).join(', ')}`)]
          : []),
        ...Object.values(sagas).flatMap((saga) => [...sendCurrentRequest(saga, ctx), ...reportOutcome(saga)]),
      ];
    },
    onMessage: {
      Place(state, message, from, ctx) {
        if (state.sagas[message.saga])
          return [state, send(from, { type: 'Accepted', saga: message.saga }, 'accepted')];
        const saga: SagaInstance = {
          id: message.saga,
          customer: from,
          phase: { kind: 'forward', step: 0 },
          attempt: 1,
          lockWaits: 0,
        };
        const after = replaceSaga(state, saga);
        return [
          after,
          ...persist(after.sagas),
          send(from, { type: 'Accepted', saga: message.saga }, 'accepted'),
          showState(after.sagas),
          ...sendCurrentRequest(saga, ctx),
        ];
      },
      Ask(state, message) {
        const saga = state.sagas[message.saga];
        return [state, ...(saga ? reportOutcome(saga) : [])];
      },
      Done(state, message, _from, ctx) {
        const saga = findSagaAwaiting(state, message, 'forward');
        if (!saga) return [state];
        return message.step === LAST_SAGA_STEP
          ? enterPhase(state, saga, { kind: 'done' }, ctx, `completes ${saga.id}`)
          : enterPhase(state, saga, { kind: 'forward', step: message.step + 1 }, ctx, '');
      },
      Refused(state, message, from, ctx) {
        const saga = findSagaAwaiting(state, message, 'forward');
        return saga
          ? startCompensation(
              state,
              saga,
              message.step - 1,
              ctx,
              `${from} rejected the step (${message.why})`,
            )
          : [state];
      },
      Busy(state, message, from, ctx) {
        const saga = findSagaAwaiting(state, message, 'forward');
        if (!saga) return [state];
        if (saga.lockWaits >= MAX_LOCK_WAITS)
          return startCompensation(state, saga, message.step - 1, ctx, `${from} is still locked`);
        const waiting = { ...saga, lockWaits: saga.lockWaits + 1 };
        const backoffUs = Math.round(ctx.params.timeout * 500);
        return [
          replaceSaga(state, waiting),
          setTimer(
            getTimerName(saga.id),
            backoffUs + ctx.randomInt(0, backoffUs),
            'lock' satisfies SagaWaitReason,
          ),
        ];
      },
      Undone(state, message, _from, ctx) {
        const saga = findSagaAwaiting(state, message, 'backward');
        if (!saga) return [state];
        if (saga.phase.kind !== 'backward') return [state];
        const { lastStep } = saga.phase;
        if (message.step === lastStep)
          return enterPhase(state, saga, { kind: 'compensated' }, ctx, `finishes compensating ${saga.id}`);
        const next = message.step + (lastStep > message.step ? 1 : -1);
        return enterPhase(state, saga, { kind: 'backward', step: next, lastStep }, ctx, '');
      },
    },
    onTimer: Object.fromEntries(
      Array.from({ length: MAX_SAGA_ORDERS }, (_, i) => `o${i + 1}`).map((id) => [
        getTimerName(id),
        (state: SagaOrchestratorState, ctx: NodeContext<SagaParams>, data: unknown) =>
          onTimeout(state, id, ctx, data as SagaWaitReason),
      ]),
    ),
  };
}
