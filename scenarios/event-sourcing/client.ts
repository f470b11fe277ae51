import {
  addTraceNote,
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  saveToDisk,
  send,
  setTimer,
} from '@quorum/sim';
import {
  type AccountCommand,
  type AccountEventType,
  formatCentsAsEuros,
  formatStreamVersion,
  listBankAccountIds,
} from './domain.ts';
import type { EventSourcingParams } from './params.ts';
import { type AccountCommandMessage, BALANCE_PROJECTION_NODE, type BalanceQueryMessage } from './protocol.ts';

/**
 * A client sends a command, reads the balance, and pauses. It retries a command with the same id, on a
 * different handler each time, until it learns the outcome.
 */
interface AccountClientState {
  /** The number of commands started so far. It is persisted because command ids include it. */
  readonly commandCount: number;
  readonly pending: PendingAccountRequest | null;
  /** The result of the most recent command. */
  readonly lastResult: AccountCommandResult | null;
  /**
   * The most recent read from the read model, with the version that the client's own command had produced.
   */
  readonly lastRead: BalanceRead | null;
}

type PendingAccountRequest = { readonly operationId: number; readonly attempts: number } & (
  | { readonly kind: 'command'; readonly command: AccountCommand }
  | { readonly kind: 'query'; readonly account: string; readonly requiredVersion: number }
);

export interface AccountCommandResult {
  readonly id: string;
  readonly account: string;
  readonly kind: AccountEventType;
  readonly version: number;
  readonly position: number;
}

export interface BalanceRead {
  readonly operationId: number;
  readonly account: string;
  readonly cents: number;
  readonly version: number;
  readonly requiredVersion: number;
}

type Message = AccountCommandMessage | BalanceQueryMessage;
type AccountClientTimer = 'next' | 'retry';
type ClientStep = HandlerResult<AccountClientState, Message, AccountClientTimer>;

/** After this many attempts the client gives up and the outcome is unknown. */
const MAX_ATTEMPTS = 8;

const getClientIndex = (ctx: NodeContext<EventSourcingParams>): number => Number(ctx.nodeId.slice(1)) - 1;

/** Sends the pending request and starts its retry timer. */
function sendRequest(
  state: AccountClientState,
  pending: PendingAccountRequest,
  ctx: NodeContext<EventSourcingParams>,
  ...extraEffects: ProtocolEffect<never, AccountClientTimer>[]
): ClientStep {
  const next: PendingAccountRequest = { ...pending, attempts: pending.attempts + 1 };
  const handlers = ctx.nodesWithRole('handler');
  const handler = handlers[(getClientIndex(ctx) + pending.attempts) % handlers.length] as string;
  const effect: ProtocolEffect<Message, never> =
    next.kind === 'command'
      ? send(
          handler,
          { type: 'Command', command: next.command },
          `${next.command.operation} ${formatCentsAsEuros(next.command.cents)}`,
        )
      : send(
          BALANCE_PROJECTION_NODE,
          {
            type: 'Query',
            account: next.account,
            minVersion: ctx.params.wait ? next.requiredVersion : 0,
            requestId: next.operationId,
          },
          ctx.params.wait
            ? formatStreamVersion({ stream: next.account, version: next.requiredVersion })
            : next.account,
        );
  return [
    { ...state, pending: next },
    ...extraEffects,
    effect,
    setTimer('retry', Math.round(ctx.params.timeout * 4000)),
  ];
}

const scheduleNextCommand = (
  ctx: NodeContext<EventSourcingParams>,
): ProtocolEffect<never, AccountClientTimer> => setTimer('next', ctx.sampleUs(ctx.params.pause));

export const accountClientProtocol: Protocol<
  AccountClientState,
  Message,
  AccountClientTimer,
  EventSourcingParams,
  'Result' | 'View' | 'Busy'
> = {
  start(ctx, disk) {
    const commandCount = (disk as number | undefined) ?? 0;
    const firstDelayUs = Math.round((10 + getClientIndex(ctx) * ctx.params.gap) * 1000);
    return [
      { commandCount, pending: null, lastResult: null, lastRead: null },
      setTimer('next', commandCount === 0 ? firstDelayUs : ctx.sampleUs(ctx.params.pause)),
    ];
  },
  onMessage: {
    Result(state, message, _from, ctx) {
      const { pending } = state;
      if (pending?.kind !== 'command' || pending.command.id !== message.id) return [state];
      const { account } = pending.command;
      const lastResult: AccountCommandResult = {
        id: message.id,
        account,
        kind: message.kind,
        version: message.version,
        position: message.position,
      };
      const returnEffect = recordReturn(
        pending.operationId,
        message.kind === 'Declined' ? 'fail' : 'ok',
        formatStreamVersion({ stream: account, version: message.version }),
      );
      const next: AccountClientState = { ...state, pending: null, lastResult };
      if (!ctx.params.reads) return [next, returnEffect, cancelTimer('retry'), scheduleNextCommand(ctx)];
      const operationId = ctx.nextId();
      const [queryState, ...effects] = sendRequest(
        next,
        { operationId, attempts: 0, kind: 'query', account, requiredVersion: message.version },
        ctx,
        recordInvocation(operationId, 'read', account),
      );
      return [queryState, returnEffect, ...effects];
    },
    View(state, message, _from, ctx) {
      const { pending } = state;
      if (pending?.kind !== 'query' || pending.operationId !== message.requestId) return [state];
      const { operationId, account, requiredVersion } = pending;
      const read: BalanceRead = {
        operationId,
        account,
        cents: message.cents,
        version: message.version,
        requiredVersion,
      };
      return [
        { ...state, pending: null, lastRead: read },
        recordReturn(operationId, 'ok', message.cents / 100),
        ...(message.version < requiredVersion
          ? [
              addTraceNote(
                `reads stale version ${formatStreamVersion({ stream: account, version: message.version })} after writing ${account}@${requiredVersion}`,
              ),
            ]
          : []),
        cancelTimer('retry'),
        scheduleNextCommand(ctx),
      ];
    },
    // The client retries when its timeout expires.
    Busy: (state) => [state],
  },
  userRequests: { timer: 'next', operations: ['deposit', 'withdraw'], isIdle: ({ pending }) => !pending },
  onTimer: {
    next(state, ctx, requested) {
      const { operations, withdraw, amount } = ctx.params;
      if (state.pending || (!requested && state.commandCount >= operations)) return [state];
      const commandCount = state.commandCount + 1;
      const names = listBankAccountIds(ctx.params);
      const account = names[ctx.randomInt(0, names.length - 1)] as string;
      const isWithdrawal = requested ? requested === 'withdraw' : ctx.random() < withdraw;
      const operation = isWithdrawal ? 'withdraw' : 'deposit';
      const cents = Math.max(1, Math.round(amount.sample(() => ctx.random()))) * 100;
      const operationId = ctx.nextId();
      const command: AccountCommand = { id: `${ctx.nodeId}-${commandCount}`, account, operation, cents };
      const [next, ...effects] = sendRequest(
        { ...state, commandCount },
        { operationId, attempts: 0, kind: 'command', command },
        ctx,
        recordInvocation(operationId, operation, account, cents / 100),
      );
      return [next, saveToDisk(commandCount, 0), ...effects];
    },
    retry(state, ctx) {
      const { pending } = state;
      if (!pending) return [state];
      if (pending.attempts < MAX_ATTEMPTS) return sendRequest(state, pending, ctx);
      return [
        { ...state, pending: null },
        recordReturn(pending.operationId, 'unknown'),
        scheduleNextCommand(ctx),
      ];
    },
  },
};
