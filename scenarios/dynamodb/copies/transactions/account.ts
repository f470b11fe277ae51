import {
  type HandlerResult,
  type LatestAttemptByClient,
  type Protocol,
  type ProtocolEffect,
  recordAttemptIfNew,
  saveToDisk,
  send,
  setStateLabel,
} from '@quorum/sim';
import { sendDynamoDbRejection, sendDynamoDbResponse } from '../messages.ts';
import { logEvent } from './event-data.ts';
import {
  type DynamoDbTransactionMessage,
  isEarlierTimestamp,
  MIN_TRANSACTION_TIMESTAMP,
  type TransactionTimestamp,
} from './messages.ts';
import type { DynamoDbTransactionParams } from './params.ts';

/**
 * An item that holds an account balance and takes part in transactions. Its node stands for a replicated
 * partition.
 */
interface AccountItemState {
  readonly balance: number;
  readonly openingBalance: number;
  /** The number of writes applied to the item. */
  readonly version: number;
  /** The timestamp of the last transaction that wrote the item. */
  readonly lastWriteTimestamp: TransactionTimestamp;
  /** The prepared transactions. There is at most one, except in a mutant. */
  readonly preparedTransactions: readonly PreparedTransaction[];
  /**
   * Maps each finished transaction to the amount by which it changed the balance, or to 0 if it was canceled.
   */
  readonly deltaByFinishedTransaction: Readonly<Record<string, number>>;
  readonly latestAttempts: LatestAttemptByClient;
}

interface PreparedTransaction {
  readonly transactionId: string;
  readonly stamp: TransactionTimestamp;
  readonly delta: number;
  /** The balance after the commit, as computed at prepare time. */
  readonly newBalance: number;
}

export interface AccountItemRules {
  /** An item that is prepared for one transaction rejects all others. */
  readonly rejectsConflicts: boolean;
}
export const CORRECT_ACCOUNT_RULES: AccountItemRules = { rejectsConflicts: true };

type Disk = Omit<AccountItemState, 'latestAttempts'>;
type AccountStep = HandlerResult<AccountItemState, DynamoDbTransactionMessage, never>;

export function createAccountItemProtocol(
  rules: AccountItemRules = CORRECT_ACCOUNT_RULES,
): Protocol<
  AccountItemState,
  DynamoDbTransactionMessage,
  never,
  DynamoDbTransactionParams,
  'Prepare' | 'Commit' | 'Cancel' | 'Look' | 'Request'
> {
  const showBalance = (state: AccountItemState) =>
    setStateLabel(state.preparedTransactions.length > 0 ? 'prepared' : 'item', `${state.balance}`);
  const toDisk = ({ latestAttempts: _latestAttempts, ...stored }: AccountItemState): Disk => stored;
  const finishTransaction = (
    state: AccountItemState,
    tx: string,
    from: string,
    shouldCommit: boolean,
  ): AccountStep => {
    const ack = send(from, { type: 'Ended', tx } as const);
    const prepared = state.preparedTransactions.find((entry) => entry.transactionId === tx);
    if (!prepared || tx in state.deltaByFinishedTransaction) {
      // A Cancel can overtake its Prepare. Record it so that the late Prepare is rejected.
      const next =
        tx in state.deltaByFinishedTransaction || shouldCommit
          ? state
          : { ...state, deltaByFinishedTransaction: { ...state.deltaByFinishedTransaction, [tx]: 0 } };
      return [next, saveToDisk(toDisk(next)), ack];
    }
    const next: AccountItemState = {
      ...state,
      preparedTransactions: state.preparedTransactions.filter((entry) => entry !== prepared),
      deltaByFinishedTransaction: {
        ...state.deltaByFinishedTransaction,
        [tx]: shouldCommit ? prepared.delta : 0,
      },
      ...(shouldCommit && {
        balance: prepared.newBalance,
        version: state.version + 1,
        lastWriteTimestamp: prepared.stamp,
      }),
    };
    return [next, showBalance(next), saveToDisk(toDisk(next)), ack];
  };
  return {
    start(ctx, saved) {
      const { opening } = ctx.params;
      const stored = (saved as Disk | undefined) ?? {
        balance: opening,
        openingBalance: opening,
        version: 0,
        lastWriteTimestamp: MIN_TRANSACTION_TIMESTAMP,
        preparedTransactions: [],
        deltaByFinishedTransaction: {},
      };
      const state: AccountItemState = { ...stored, latestAttempts: {} };
      return [state, showBalance(state)];
    },
    onMessage: {
      Prepare(state, message, from) {
        const preparedReply = send(from, { type: 'Prepared', tx: message.tx } as const, 'yes');
        if (state.preparedTransactions.some((entry) => entry.transactionId === message.tx))
          return [state, saveToDisk(toDisk(state)), preparedReply];
        if (message.tx in state.deltaByFinishedTransaction)
          return state.deltaByFinishedTransaction[message.tx] === 0
            ? [state, send(from, { type: 'Refused', tx: message.tx, why: 'conflict' } as const)]
            : [state, saveToDisk(toDisk(state)), preparedReply];
        const reason =
          state.preparedTransactions.length > 0 && rules.rejectsConflicts
            ? 'conflict'
            : isEarlierTimestamp(state.lastWriteTimestamp, message.stamp) || !rules.rejectsConflicts
              ? state.balance + message.delta < 0
                ? 'condition'
                : undefined
              : 'timestamp';
        if (reason) {
          const next = {
            ...state,
            deltaByFinishedTransaction: { ...state.deltaByFinishedTransaction, [message.tx]: 0 },
          };
          return [
            next,
            logEvent(
              reason === 'conflict'
                ? `rejects ${message.tx} because another transaction is in progress`
                : `rejects ${message.tx} because the ${reason} check failed`,
              { eventType: 'refuse', tx: message.tx, why: reason },
            ),
            saveToDisk(toDisk(next)),
            send(from, { type: 'Refused', tx: message.tx, why: reason } as const, reason),
          ];
        }
        const pending: PreparedTransaction = {
          transactionId: message.tx,
          stamp: message.stamp,
          delta: message.delta,
          newBalance: state.balance + message.delta,
        };
        const prepared: AccountItemState = {
          ...state,
          preparedTransactions: [...state.preparedTransactions, pending],
        };
        if (message.commitsImmediately) {
          const [next] = finishTransaction(prepared, message.tx, from, true);
          return [next, showBalance(next), saveToDisk(toDisk(next)), preparedReply];
        }
        return [prepared, showBalance(prepared), saveToDisk(toDisk(prepared)), preparedReply];
      },
      Commit: (state, message, from) => finishTransaction(state, message.tx, from, true),
      Cancel: (state, message, from) => finishTransaction(state, message.tx, from, false),
      Look: (state, message, from) => [
        state,
        send(
          from,
          {
            type: 'Looked',
            tx: message.tx,
            phase: message.phase,
            busy: state.preparedTransactions.length > 0,
            version: state.version,
            balance: state.balance,
          } as const,
          `${state.balance}`,
        ),
      ],
      // Outside a transaction, GetItem is always served. This model rejects every other request.
      Request(state, message, from) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const withRequestSeen = { ...state, latestAttempts };
        const reply: ProtocolEffect<DynamoDbTransactionMessage, never> = sendDynamoDbResponse(
          from,
          message,
          state.balance,
        );
        return message.f === 'get-each'
          ? [withRequestSeen, reply]
          : [withRequestSeen, sendDynamoDbRejection(from, message, 'unavailable')];
      },
    },
    onTimer: {},
  };
}
