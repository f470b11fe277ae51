import {
  type Protocol,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import {
  cacheDnsAnswer,
  connectOrQueryDns,
  type DbDriverConnection,
  type DbDriverRules,
  DEFAULT_DB_DRIVER_RULES,
  isLastNodeOfRole,
  markConnectionLost,
  markConnectionVerified,
  NO_DB_CONNECTION,
} from './driver.ts';
import { getCallerTimeoutMs, type RdsParams } from './params.ts';
import type { RdsMessage, RdsNodeContext, RdsNodeStep } from './protocol.ts';

/**
 * A client writes its own row and reads it back, one operation at a time. The consistency checks use the
 * resulting history.
 */
interface DbClientState {
  readonly operationCount: number;
  readonly writer: DbDriverConnection;
  readonly reader: DbDriverConnection;
  readonly pendingOperation: {
    readonly operationId: number;
    readonly operation: 'put' | 'get';
    readonly endpoint: 'writer' | 'reader';
    readonly targetId: string | null;
  } | null;
}

export type DbClientTimer = 'next' | 'giveUp';

const getRowKey = (self: string) => `r${self.slice(1)}`;

export function createDbClientProtocol(
  rules: DbDriverRules = DEFAULT_DB_DRIVER_RULES,
): Protocol<DbClientState, RdsMessage, DbClientTimer, RdsParams, 'Resolved' | 'Done' | 'Value' | 'Refused'> {
  type ClientStep = RdsNodeStep<DbClientState, DbClientTimer>;
  const scheduleNextOperation = (ctx: RdsNodeContext) =>
    setTimer<DbClientTimer>('next', ctx.sampleUs(ctx.params.think));

  /**
   * Uses the open connection or opens one to the cached address. If there is neither, it sends a DNS query
   * and waits.
   */
  const sendPendingOperation = (state: DbClientState, ctx: RdsNodeContext): ClientStep => {
    const { pendingOperation } = state;
    if (!pendingOperation) return [state];
    const { connection, effects } = connectOrQueryDns(
      state[pendingOperation.endpoint],
      pendingOperation.endpoint === 'reader',
      ctx,
      rules,
    );
    const next: DbClientState = {
      ...state,
      [pendingOperation.endpoint]: connection,
      pendingOperation: { ...pendingOperation, targetId: connection.connectedNodeId },
    };
    if (connection.connectedNodeId === null) return [next, ...effects];
    const message: RdsMessage =
      pendingOperation.operation === 'put'
        ? {
            type: 'Write',
            op: pendingOperation.operationId,
            transactionCount: 1,
            key: getRowKey(ctx.nodeId),
            value: pendingOperation.operationId,
          }
        : { type: 'Read', op: pendingOperation.operationId, key: getRowKey(ctx.nodeId) };
    return [next, send(connection.connectedNodeId, message, pendingOperation.operation)];
  };
  const finishOperation = (state: DbClientState): DbClientState => ({
    ...state,
    pendingOperation: null,
    operationCount: state.operationCount + 1,
  });

  return {
    start: (ctx) => [
      {
        operationCount: 0,
        writer: NO_DB_CONNECTION,
        reader: NO_DB_CONNECTION,
        pendingOperation: null,
      },
      scheduleNextOperation(ctx),
    ],
    onMessage: {
      Resolved(state, message, _from, ctx) {
        const endpoint = message.isReaderEndpoint ? 'reader' : 'writer';
        const updated = {
          ...state,
          [endpoint]: cacheDnsAnswer(
            state[endpoint],
            message.addresses,
            isLastNodeOfRole(ctx, 'client'),
            ctx,
          ),
        };
        return updated.pendingOperation?.endpoint === endpoint && updated.pendingOperation.targetId === null
          ? sendPendingOperation(updated, ctx)
          : [updated];
      },
      Done(state, message, from, ctx): ClientStep {
        if (state.pendingOperation?.operationId !== message.op) return [state];
        const connection = markConnectionVerified(state[state.pendingOperation.endpoint], from);
        return [
          { ...finishOperation(state), [state.pendingOperation.endpoint]: connection },
          recordReturn(message.op, 'ok'),
          scheduleNextOperation(ctx),
        ];
      },
      Value(state, message, from, ctx): ClientStep {
        if (state.pendingOperation?.operationId !== message.op) return [state];
        const connection = markConnectionVerified(state[state.pendingOperation.endpoint], from);
        return [
          { ...finishOperation(state), [state.pendingOperation.endpoint]: connection },
          recordReturn(message.op, 'ok', message.value),
          scheduleNextOperation(ctx),
        ];
      },
      Refused(state, message, from, ctx): ClientStep {
        if (state.pendingOperation?.operationId !== message.op) return [state];
        const connection = markConnectionLost(state[state.pendingOperation.endpoint], from);
        return [
          { ...finishOperation(state), [state.pendingOperation.endpoint]: connection },
          recordReturn(message.op, message.isInDoubt ? 'unknown' : 'fail'),
          scheduleNextOperation(ctx),
        ];
      },
    },
    userRequests: {
      timer: 'next',
      operations: ['put', 'get'],
      isIdle: ({ pendingOperation }) => !pendingOperation,
    },
    onTimer: {
      next(state, ctx, requested): ClientStep {
        const operationId = ctx.nextId();
        const isWrite = requested ? requested === 'put' : state.operationCount % 2 === 0;
        const operation = isWrite ? 'put' : 'get';
        const endpoint = operation === 'get' && ctx.params.reads === 'reader' ? 'reader' : 'writer';
        const [sending, ...effects] = sendPendingOperation(
          { ...state, pendingOperation: { operationId, operation, endpoint, targetId: null } },
          ctx,
        );
        return [
          sending,
          recordInvocation(
            operationId,
            operation,
            getRowKey(ctx.nodeId),
            operation === 'put' ? operationId : null,
          ),
          ...effects,
          scheduleUncancelableTimer('giveUp', getCallerTimeoutMs(ctx.params) * US_PER_MS, operationId),
        ];
      },
      giveUp(state, ctx, op): ClientStep {
        const { pendingOperation } = state;
        if (!pendingOperation || pendingOperation.operationId !== op) return [state];
        const connection =
          pendingOperation.targetId === null
            ? state[pendingOperation.endpoint]
            : markConnectionLost(state[pendingOperation.endpoint], pendingOperation.targetId);
        const outcome =
          pendingOperation.operation === 'put' && pendingOperation.targetId !== null ? 'unknown' : 'fail';
        return [
          { ...finishOperation(state), [pendingOperation.endpoint]: connection },
          recordReturn(pendingOperation.operationId, outcome),
          scheduleNextOperation(ctx),
        ];
      },
    },
  };
}
