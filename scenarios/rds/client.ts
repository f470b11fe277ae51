import {
  type Protocol,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setTimer,
  US_PER_MS,
} from '../../src/sim/protocol.ts';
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
  readonly pending: {
    readonly op: number;
    readonly operation: 'put' | 'get';
    readonly endpoint: 'writer' | 'reader';
    readonly to: string | null;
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
    const { pending } = state;
    if (!pending) return [state];
    const { connection, effects } = connectOrQueryDns(
      state[pending.endpoint],
      pending.endpoint === 'reader',
      ctx,
      rules,
    );
    const next: DbClientState = {
      ...state,
      [pending.endpoint]: connection,
      pending: { ...pending, to: connection.to },
    };
    if (connection.to === null) return [next, ...effects];
    const message: RdsMessage =
      pending.operation === 'put'
        ? {
            type: 'Write',
            op: pending.op,
            transactionCount: 1,
            key: getRowKey(ctx.nodeId),
            value: pending.op,
          }
        : { type: 'Read', op: pending.op, key: getRowKey(ctx.nodeId) };
    return [next, send(connection.to, message, pending.operation)];
  };
  const finishOperation = (state: DbClientState): DbClientState => ({
    ...state,
    pending: null,
    operationCount: state.operationCount + 1,
  });

  return {
    start: (ctx) => [
      {
        operationCount: 0,
        writer: NO_DB_CONNECTION,
        reader: NO_DB_CONNECTION,
        pending: null,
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
        return updated.pending?.endpoint === endpoint && updated.pending.to === null
          ? sendPendingOperation(updated, ctx)
          : [updated];
      },
      Done(state, message, from, ctx): ClientStep {
        if (state.pending?.op !== message.op) return [state];
        const connection = markConnectionVerified(state[state.pending.endpoint], from);
        return [
          { ...finishOperation(state), [state.pending.endpoint]: connection },
          recordReturn(message.op, 'ok'),
          scheduleNextOperation(ctx),
        ];
      },
      Value(state, message, from, ctx): ClientStep {
        if (state.pending?.op !== message.op) return [state];
        const connection = markConnectionVerified(state[state.pending.endpoint], from);
        return [
          { ...finishOperation(state), [state.pending.endpoint]: connection },
          recordReturn(message.op, 'ok', message.value),
          scheduleNextOperation(ctx),
        ];
      },
      Refused(state, message, from, ctx): ClientStep {
        if (state.pending?.op !== message.op) return [state];
        const connection = markConnectionLost(state[state.pending.endpoint], from);
        return [
          { ...finishOperation(state), [state.pending.endpoint]: connection },
          recordReturn(message.op, message.isInDoubt ? 'unknown' : 'fail'),
          scheduleNextOperation(ctx),
        ];
      },
    },
    onTimer: {
      next(state, ctx): ClientStep {
        const op = ctx.nextId();
        const operation = state.operationCount % 2 === 0 ? 'put' : 'get';
        const endpoint = operation === 'get' && ctx.params.reads === 'reader' ? 'reader' : 'writer';
        const [sending, ...effects] = sendPendingOperation(
          { ...state, pending: { op, operation, endpoint, to: null } },
          ctx,
        );
        return [
          sending,
          recordInvocation(op, operation, getRowKey(ctx.nodeId), operation === 'put' ? op : null),
          ...effects,
          scheduleUncancelableTimer('giveUp', getCallerTimeoutMs(ctx.params) * US_PER_MS, op),
        ];
      },
      giveUp(state, ctx, op): ClientStep {
        const { pending } = state;
        if (!pending || pending.op !== op) return [state];
        const connection =
          pending.to === null
            ? state[pending.endpoint]
            : markConnectionLost(state[pending.endpoint], pending.to);
        const outcome = pending.operation === 'put' && pending.to !== null ? 'unknown' : 'fail';
        return [
          { ...finishOperation(state), [pending.endpoint]: connection },
          recordReturn(pending.op, outcome),
          scheduleNextOperation(ctx),
        ];
      },
    },
  };
}
