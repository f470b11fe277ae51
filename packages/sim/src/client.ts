import { getElementOrThrow, requireDefined } from '@quorum/util';
import type { NodeDescription } from './node-description.ts';
import {
  cancelTimer,
  type DistributionSampler,
  type NodeContext,
  type Protocol,
  type ProtocolMessage,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setTimer,
  US_PER_MS,
} from './protocol.ts';
import { formatOperationCall } from './summary.ts';
import type { OperationOutcome, OperationValue } from './trace.ts';

/**
 * The messages of the standard client. It runs one operation at a time with think time in between, retries
 * after silence or a rejection, and gives up after a timeout.
 *
 * The checkers need each operation's outcome. `ok` means it was answered. `fail` means every attempt was
 * rejected by a server that guarantees it did nothing. `unknown` means some attempt went unanswered, so the
 * operation may have happened, may happen later, or may never happen.
 *
 *   Request  client → server   (client, serial) identifies the operation; retries reuse the serial
 *   Answer   server → client   the operation succeeded, with its result
 *   Refusal  server → client   this server did not run it, and may name one that can
 */
export type ClientMessage = OperationRequest | OperationResponse | OperationRejection;

export interface OperationRequest extends ProtocolMessage {
  readonly type: 'Request';
  readonly serial: number;
  /**
   * Numbers this operation's attempts from 1, so that a server can tell a duplicate of an old attempt from a
   * new one.
   */
  readonly attempt: number;
  readonly f: string;
  readonly key: string;
  readonly value: OperationValue;
}

export interface OperationResponse extends ProtocolMessage {
  readonly type: 'Answer';
  readonly serial: number;
  readonly value: OperationValue;
}

export interface OperationRejection extends ProtocolMessage {
  readonly type: 'Refusal';
  readonly serial: number;
  readonly attempt: number;
  /** The server that can handle the request, if known. */
  readonly leader: string | null;
  /** Set when the server cannot guarantee that the operation had no effect. */
  readonly unsure?: boolean;
}

export const sendResponse = (to: string, serial: number, value: OperationValue, label?: string) =>
  send<OperationResponse>(to, { type: 'Answer', serial, value }, label);

export const sendRejection = (
  to: string,
  request: Pick<OperationRequest, 'serial' | 'attempt'>,
  leader: string | null,
) =>
  send<OperationRejection>(to, { type: 'Refusal', serial: request.serial, attempt: request.attempt, leader });

/** Tells the client that the server started the operation but does not know its outcome. */
export const sendUnknownOutcome = (to: string, request: Pick<OperationRequest, 'serial' | 'attempt'>) =>
  send<OperationRejection>(to, {
    type: 'Refusal',
    serial: request.serial,
    attempt: request.attempt,
    leader: null,
    unsure: true,
  });

export interface ClientOperationCall {
  readonly f: string;
  readonly key: string;
  readonly value: OperationValue;
}

export interface RetryingClientOptions<P> {
  /** Lists the servers that the client may contact, in order. */
  servers(ctx: NodeContext<P>): readonly string[];
  /** Returns the server that the client uses when it boots. By default, clients are spread over the servers. */
  initialServer?(ctx: NodeContext<P>): string;
  /** Returns the server for each operation's first attempt. By default, the client stays with the last one. */
  serverForOperation?(ctx: NodeContext<P>): string | undefined;
  /**
   * Returns the delay in ms before each operation, from the end of the previous one or the start of the run.
   */
  thinkTime(params: P): DistributionSampler;
  /** Returns how long to wait before retrying an unanswered attempt. */
  retryMs(params: P): number;
  /** Returns how long to keep trying before the operation is abandoned. */
  timeoutMs(params: P): number;
  /**
   * Returns this client's operation number `index` (from 0), or undefined to stop. `op` is unique within the
   * run, which makes it a good value to write.
   */
  nextOperation(ctx: NodeContext<P>, index: number, op: number): ClientOperationCall | undefined;
  /** The operations that a user can request, by name. The arguments are those of `nextOperation`. */
  readonly userOperations?: Readonly<
    Record<string, (ctx: NodeContext<P>, index: number, op: number) => ClientOperationCall>
  >;
  /**
   * What to do after silence or a rejection that names no leader: try the `next` server (the default), retry
   * the `same` one, or give `up`.
   */
  failover?: 'next' | 'same' | 'up';
}

/** The `userOperations` of a key-value store. */
export const GET_AND_PUT: NonNullable<RetryingClientOptions<unknown>['userOperations']> = {
  put: (_ctx, _index, op) => ({ f: 'put', key: 'x', value: op }),
  get: () => ({ f: 'get', key: 'x', value: null }),
};

export interface RetryingClientState {
  /** The index of the server that the client is currently using. */
  readonly server: number;
  /** The number of operations started since the client booted. */
  readonly startedCount: number;
  readonly pending: PendingOperation | null;
}

interface PendingOperation {
  /** Identifies the operation in the history. Servers see it as the serial number. */
  readonly op: number;
  readonly operation: ClientOperationCall;
  readonly attempt: number;
  /** True if the latest attempt has not been rejected. */
  readonly isAwaitingReply: boolean;
  /** True if an earlier attempt went unanswered. */
  readonly mayHaveHappened: boolean;
}

export type RetryingClientTimer = 'nextOperation' | 'retry' | 'giveUp';

/**
 * A rejection that names no leader suggests that an election is in progress, so an immediate retry would only
 * add load.
 */
const BACKOFF_MS = 30;

export function createRetryingClient<P>(
  options: RetryingClientOptions<P>,
): Protocol<RetryingClientState, ClientMessage, RetryingClientTimer, P, 'Answer' | 'Refusal'> {
  const getClientIndex = (ctx: NodeContext<P>) => [...ctx.peers, ctx.nodeId].sort().indexOf(ctx.nodeId);
  const sendAttempt = (
    state: RetryingClientState,
    pending: PendingOperation,
    server: number,
    ctx: NodeContext<P>,
  ) => {
    const next = { ...pending, attempt: pending.attempt + 1, isAwaitingReply: true };
    const { f, key, value } = pending.operation;
    const request: OperationRequest = {
      type: 'Request',
      serial: pending.op,
      attempt: next.attempt,
      f,
      key,
      value,
    };
    return [
      { ...state, server, pending: next },
      send<ClientMessage>(
        getElementOrThrow(options.servers(ctx), server),
        request,
        value === null ? f : `${f} ${value}`,
      ),
      setTimer<RetryingClientTimer>('retry', options.retryMs(ctx.params) * US_PER_MS),
    ] as const;
  };
  const finishOperation = (
    state: RetryingClientState,
    outcome: OperationOutcome,
    value: OperationValue,
    ctx: NodeContext<P>,
  ) =>
    [
      { ...state, pending: null },
      recordReturn(requireDefined(state.pending, 'the pending operation').op, outcome, value),
      cancelTimer<RetryingClientTimer>('retry'),
      setTimer<RetryingClientTimer>('nextOperation', ctx.sampleUs(options.thinkTime(ctx.params))),
    ] as const;
  const pickNextServer = (server: number, ctx: NodeContext<P>) =>
    options.failover === 'same' ? server : (server + 1) % options.servers(ctx).length;

  return {
    userRequests: {
      timer: 'nextOperation',
      operations: Object.keys(options.userOperations ?? {}),
      isIdle: ({ pending }) => pending === null,
    },
    start(ctx) {
      const servers = options.servers(ctx);
      const home = options.initialServer?.(ctx);
      const server =
        home === undefined ? getClientIndex(ctx) % servers.length : Math.max(0, servers.indexOf(home));
      return [
        { server, startedCount: 0, pending: null },
        setTimer<RetryingClientTimer>('nextOperation', ctx.sampleUs(options.thinkTime(ctx.params))),
      ];
    },
    onMessage: {
      Answer(state, message, _from, ctx) {
        return state.pending?.op === message.serial
          ? finishOperation(state, 'ok', message.value, ctx)
          : [state];
      },
      Refusal(state, message, _from, ctx) {
        const pending = state.pending;
        if (pending?.op !== message.serial || pending.attempt !== message.attempt || !pending.isAwaitingReply)
          return [state];
        const rejected = {
          ...pending,
          isAwaitingReply: false,
          mayHaveHappened: pending.mayHaveHappened || message.unsure === true,
        };
        const leaderIndex = message.leader === null ? -1 : options.servers(ctx).indexOf(message.leader);
        if (leaderIndex >= 0 && leaderIndex !== state.server)
          return sendAttempt(state, rejected, leaderIndex, ctx);
        if (options.failover === 'up')
          return finishOperation(state, rejected.mayHaveHappened ? 'unknown' : 'fail', null, ctx);
        return [
          { ...state, server: pickNextServer(state.server, ctx), pending: rejected },
          setTimer<RetryingClientTimer>('retry', BACKOFF_MS * US_PER_MS),
        ];
      },
    },
    onTimer: {
      nextOperation(state, ctx, requested) {
        const op = ctx.nextId();
        const createOperation =
          typeof requested === 'string' ? options.userOperations?.[requested] : options.nextOperation;
        const operation = createOperation?.(ctx, state.startedCount, op);
        if (!operation) return [state];
        const pending = { op, operation, attempt: 0, isAwaitingReply: false, mayHaveHappened: false };
        const first = options.serverForOperation?.(ctx);
        const [nextState, ...effects] = sendAttempt(
          { ...state, startedCount: state.startedCount + 1 },
          pending,
          first === undefined ? state.server : options.servers(ctx).indexOf(first),
          ctx,
        );
        return [
          nextState,
          recordInvocation(op, operation.f, operation.key, operation.value),
          ...effects,
          scheduleUncancelableTimer<RetryingClientTimer>(
            'giveUp',
            options.timeoutMs(ctx.params) * US_PER_MS,
            op,
          ),
        ];
      },
      retry(state, ctx) {
        const pending = state.pending;
        if (!pending) return [state];
        if (!pending.isAwaitingReply) return sendAttempt(state, pending, state.server, ctx);
        if (options.failover === 'up') return finishOperation(state, 'unknown', null, ctx);
        return sendAttempt(
          state,
          { ...pending, mayHaveHappened: true },
          pickNextServer(state.server, ctx),
          ctx,
        );
      },
      giveUp(state, ctx, op) {
        const pending = state.pending;
        if (!pending || pending.op !== op) return [state];
        return finishOperation(
          state,
          pending.isAwaitingReply || pending.mayHaveHappened ? 'unknown' : 'fail',
          null,
          ctx,
        );
      },
    },
  };
}

/**
 * The latest attempt that a server has seen from each client. Like a connection, it keeps a network duplicate
 * of a rejected attempt from being executed later, and it is lost in a crash.
 */
export type LatestAttemptByClient = Readonly<Record<string, number>>;

/** Returns the updated record, or undefined if this attempt or a newer one has already been seen. */
export function recordAttemptIfNew(
  seen: LatestAttemptByClient,
  from: string,
  request: Pick<OperationRequest, 'serial' | 'attempt'>,
) {
  const order = request.serial * 1000 + request.attempt;
  return order > (seen[from] ?? 0) ? { ...seen, [from]: order } : undefined;
}

export const describeRetryingClient = ({ pending, startedCount }: RetryingClientState): NodeDescription => ({
  fields: {
    Request: pending && formatOperationCall(pending.operation),
    Attempt: pending?.attempt,
    'Requests started': startedCount,
  },
});
