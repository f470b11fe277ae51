import type { Actor, OperationOutcome, OperationValue } from '@quorum/sim';
import {
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import {
  type DynamoDbApiMessage,
  type DynamoDbOperationName,
  type DynamoDbRejection,
  type DynamoDbRequest,
  splitMultiItemKey,
} from './messages.ts';
import { type DynamoDbAppParams, isTooLateToStartOperation } from './params.ts';

/** Defines the operations that a scenario's applications run and the servers they send them to. */
export interface DynamoDbAppWorkload<P extends DynamoDbAppParams = DynamoDbAppParams> {
  /**
   * Returns the next operation, or undefined if there are no more. `operationId` is unique in the run, so a write can
   * use it as a value that identifies the write to later reads.
   */
  planNext(ctx: NodeContext<P>, startedCount: number, op: number): PlannedDynamoDbOperation | undefined;
  /** Returns the nodes to send this attempt to. `appIndex` starts at 0. */
  chooseServers(ctx: NodeContext<P>, routing: OperationRoutingInfo, appIndex: number): readonly string[];
  /** True if one server is the leader, which the application discovers and remembers. */
  readonly followsLeader?: boolean;
  /** Returns whether each retry gets a new client request token, which makes it look like a new operation. */
  usesFreshTokens?(params: P): boolean;
}

export interface PlannedDynamoDbOperation {
  readonly f: DynamoDbOperationName;
  readonly key: string;
  readonly value: OperationValue;
}
export const createPlannedDynamoDbOperation = (
  f: DynamoDbOperationName,
  key: string,
  value: OperationValue = null,
): PlannedDynamoDbOperation => ({ f, key, value });

interface OperationRoutingInfo {
  readonly operation: PlannedDynamoDbOperation;
  /** The 1-based number of this attempt. */
  readonly attempt: number;
  /** The items that a `get-each` operation has read so far. */
  readonly itemsRead: Readonly<Record<string, number>>;
  /** The last known leader. */
  readonly leader: string | null;
  readonly timeoutCount: number;
}

export interface DynamoDbAppState {
  readonly leader: string | null;
  /** Counts all timeouts so far, so that the application tries a different replica after each one. */
  readonly timeoutCount: number;
  readonly startedOperationCount: number;
  readonly activeOperation: ActiveOperation | null;
  /** An operation that a conflict canceled. It is retried as a new operation. */
  readonly retryOperation: PlannedDynamoDbOperation | null;
}

interface ActiveOperation {
  readonly operationId: number;
  readonly operation: PlannedDynamoDbOperation;
  readonly attempt: number;
  readonly wasRejected: boolean;
  /** True if an earlier attempt got no response and therefore may have taken effect. */
  readonly hasTimedOut: boolean;
  /** The items that a `get-each` operation has read so far. */
  readonly itemsRead: Readonly<Record<string, number>>;
}

type DynamoDbAppTimer = 'think' | 'responseTimeout' | 'retry' | 'giveUp';
type AppStep = HandlerResult<DynamoDbAppState, DynamoDbApiMessage, DynamoDbAppTimer>;

const BACKOFF_MS = 5;
const MAX_ATTEMPTS = 4;
const WRITE_OPERATIONS: readonly DynamoDbOperationName[] = ['put', 'transfer'];

/**
 * Creates an application that runs one operation at a time. It includes the behavior of the SDK and of the
 * request router, so it follows redirects to the leader. A write that times out has an unknown outcome. It is
 * retried only if it is a transaction, whose client request token makes the retry idempotent.
 */
export function createDynamoDbAppProtocol<P extends DynamoDbAppParams>(
  workload: DynamoDbAppWorkload<P>,
): Protocol<DynamoDbAppState, DynamoDbApiMessage, DynamoDbAppTimer, P, 'Answer' | 'Refusal'> {
  const sendAttempt = (
    state: DynamoDbAppState,
    activeOperation: ActiveOperation,
    ctx: NodeContext<P>,
  ): AppStep => {
    const next: ActiveOperation = {
      ...activeOperation,
      attempt: activeOperation.attempt + 1,
      wasRejected: false,
    };
    const { f, key, value } = activeOperation.operation;
    const usesFreshToken = next.attempt > 1 && workload.usesFreshTokens?.(ctx.params);
    const request: DynamoDbRequest = {
      type: 'Request',
      serial: activeOperation.operationId,
      attempt: next.attempt,
      f,
      key,
      value,
      token: activeOperation.operationId * 100 + (usesFreshToken ? next.attempt : 0),
    };
    const { leader, timeoutCount } = state;
    return [
      { ...state, activeOperation: next },
      ...workload
        .chooseServers(ctx, { ...next, leader, timeoutCount }, Number(ctx.nodeId.slice(3)) - 1)
        .map((to) =>
          send<DynamoDbApiMessage>(to, request, value === null ? `${f} ${key}` : `${f} ${key} ${value}`),
        ),
      setTimer('responseTimeout', ctx.params.clientTimeout * US_PER_MS),
    ];
  };

  const onRejected = (
    state: DynamoDbAppState,
    activeOperation: ActiveOperation,
    message: DynamoDbRejection,
    ctx: NodeContext<P>,
  ): AppStep => {
    const rejected = { ...activeOperation, wasRejected: true };
    const next: DynamoDbAppState = { ...state, leader: message.leader, activeOperation: rejected };
    const outcome =
      activeOperation.hasTimedOut && WRITE_OPERATIONS.includes(activeOperation.operation.f)
        ? 'unknown'
        : 'fail';
    switch (message.reason) {
      case 'elsewhere':
      case 'unavailable':
        // Without a leader, there is no other server to try: an isolated Region's application gets the error.
        if (!workload.followsLeader || activeOperation.attempt >= 3 * MAX_ATTEMPTS)
          return finishOperation(next, outcome, null, ctx);
        if (message.leader !== null) return sendAttempt(next, rejected, ctx);
        return [next, cancelTimer('responseTimeout'), setTimer('retry', BACKOFF_MS * US_PER_MS)];
      case 'unsure':
        return finishOperation(next, 'unknown', null, ctx);
      case 'conflict':
      case 'condition': {
        const retryOperation =
          message.reason === 'conflict' && activeOperation.operation.f !== 'get'
            ? activeOperation.operation
            : null;
        return finishOperation({ ...next, retryOperation }, outcome, null, ctx);
      }
    }
  };

  return {
    start(ctx) {
      const state: DynamoDbAppState = {
        leader: null,
        timeoutCount: 0,
        startedOperationCount: 0,
        activeOperation: null,
        retryOperation: null,
      };
      // An application does not resume its work after a crash.
      return ctx.uptimeUs > 0 ? [state] : [state, setTimer('think', ctx.sampleUs(ctx.params.think))];
    },
    onMessage: {
      Answer(state, message, from, ctx) {
        const { activeOperation } = state;
        if (activeOperation?.operationId !== message.serial) return [state];
        if (activeOperation.operation.f !== 'get-each') {
          const withLeader =
            workload.followsLeader && activeOperation.operation.f !== 'read'
              ? { ...state, leader: from }
              : state;
          return finishOperation(withLeader, 'ok', message.value, ctx);
        }
        if (from in activeOperation.itemsRead) return [state];
        // Each item is read by a separate GetItem call, so the first may change before the last is read.
        const itemsRead = { ...activeOperation.itemsRead, [from]: Number(message.value) };
        const progressed = { ...activeOperation, itemsRead };
        if (Object.keys(itemsRead).length < splitMultiItemKey(activeOperation.operation.key).length)
          return sendAttempt(state, progressed, ctx);
        const total = sum(Object.values(itemsRead));
        return finishOperation({ ...state, activeOperation: progressed }, 'ok', total, ctx);
      },
      Refusal(state, message, _from, ctx) {
        const { activeOperation } = state;
        if (
          activeOperation?.operationId !== message.serial ||
          activeOperation.attempt !== message.attempt ||
          activeOperation.wasRejected
        )
          return [state];
        return onRejected(state, activeOperation, message, ctx);
      },
    },
    // Each application has its own kind of operation, so a user chooses only when it runs.
    userRequests: {
      timer: 'think',
      operations: ['request'],
      isIdle: ({ activeOperation }) => !activeOperation,
    },
    onTimer: {
      think(state, ctx, requested) {
        if (!requested && isTooLateToStartOperation(ctx.uptimeUs, ctx.params)) return [state];
        const operationId = ctx.nextId();
        const planned = state.retryOperation
          ? withFreshValue(state.retryOperation, operationId)
          : workload.planNext(ctx, state.startedOperationCount, operationId);
        // An application that has finished its work starts over for a user.
        const next = planned ?? (requested ? workload.planNext(ctx, 0, operationId) : undefined);
        if (!next) return [state];
        const activeOperation: ActiveOperation = {
          operationId,
          operation: next,
          attempt: 0,
          wasRejected: false,
          hasTimedOut: false,
          itemsRead: {},
        };
        const [attempting, ...effects] = sendAttempt(
          { ...state, retryOperation: null, startedOperationCount: state.startedOperationCount + 1 },
          activeOperation,
          ctx,
        );
        return [
          attempting,
          recordInvocation(operationId, next.f, next.key, next.value),
          ...effects,
          scheduleUncancelableTimer('giveUp', 4 * ctx.params.clientTimeout * US_PER_MS, operationId),
        ];
      },
      responseTimeout(state, ctx) {
        const { activeOperation } = state;
        if (!activeOperation) return [state];
        const next = { ...state, leader: null, timeoutCount: state.timeoutCount + 1 };
        const canRetry = activeOperation.operation.f !== 'put' && activeOperation.attempt < MAX_ATTEMPTS;
        return canRetry
          ? sendAttempt(next, { ...activeOperation, hasTimedOut: true }, ctx)
          : finishOperation(
              next,
              WRITE_OPERATIONS.includes(activeOperation.operation.f) ? 'unknown' : 'fail',
              null,
              ctx,
            );
      },
      retry: (state, ctx) =>
        state.activeOperation ? sendAttempt(state, state.activeOperation, ctx) : [state],
      giveUp(state, ctx, op) {
        const { activeOperation } = state;
        if (!activeOperation || activeOperation.operationId !== op) return [state];
        const isInDoubt =
          WRITE_OPERATIONS.includes(activeOperation.operation.f) &&
          (activeOperation.hasTimedOut || !activeOperation.wasRejected);
        return finishOperation(state, isInDoubt ? 'unknown' : 'fail', null, ctx);
      },
    },
  };
}

/** Gives a retried put a new value, so that every value still identifies exactly one write. */
const withFreshValue = (operation: PlannedDynamoDbOperation, op: number): PlannedDynamoDbOperation =>
  operation.f === 'put' ? { ...operation, value: op } : operation;

function finishOperation(
  state: DynamoDbAppState,
  outcome: OperationOutcome,
  value: OperationValue,
  ctx: NodeContext<DynamoDbAppParams>,
): AppStep {
  const { operationId, operation } = requireDefined(state.activeOperation, 'the active operation');
  const effects: ProtocolEffect<DynamoDbApiMessage, DynamoDbAppTimer>[] = [
    recordReturn(operationId, outcome, WRITE_OPERATIONS.includes(operation.f) ? null : value),
    cancelTimer('responseTimeout'),
    cancelTimer('retry'),
    setTimer('think', ctx.sampleUs(ctx.params.think)),
  ];
  // An operation with an unknown outcome must not be run a second time.
  return [
    { ...state, activeOperation: null, retryOperation: outcome === 'fail' ? state.retryOperation : null },
    ...effects,
  ];
}

export const createNodesWithRole = (role: string, ids: readonly string[]): Actor[] =>
  ids.map((id) => ({ id, role }));

/** Creates the nodes `app1`, `app2` and so on. */
export const createDynamoDbAppNodes = (role: string, params: DynamoDbAppParams): Actor[] =>
  createNodesWithRole(
    role,
    Array.from({ length: params.apps }, (_, i) => `app${i + 1}`),
  );
