import type { OperationValue } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { type DynamoDbApiMessage, splitMultiItemKey } from '../messages.ts';

/**
 * Models DynamoDB transactions (Idziorek et al., "Distributed Transactions at Scale in Amazon DynamoDB",
 * USENIX ATC 2023, §4–5). A transaction names all of its items in one request. The coordinator assigns it a
 * timestamp from its own clock, records it in a durable ledger, and runs two-phase commit. There are no locks
 * to wait for: a conflict cancels the transaction immediately.
 *
 * - Prepare (coordinator → item) asks whether the item can commit at this timestamp.
 * - Prepared (item → coordinator) agrees: the condition holds, the timestamp is newer than that of the last
 *   write, and no other transaction is prepared.
 * - Refused (item → coordinator) says which of those checks failed.
 * - Commit and Cancel (coordinator → item) carry the decision and are resent until they are acknowledged.
 * - Ended (item → coordinator) acknowledges the decision.
 * - Look (coordinator → item) and Looked (item → coordinator) read a value and its version for
 *   TransactGetItems. If two passes see the same versions and no prepared transaction, the values form a
 *   consistent snapshot.
 */
export type DynamoDbTransactionMessage =
  | {
      readonly type: 'Prepare';
      readonly tx: string;
      readonly stamp: TransactionTimestamp;
      readonly delta: number;
      /** Set by the mutant that skips two-phase commit, so that the item applies the change right away. */
      readonly commitsImmediately: boolean;
    }
  | { readonly type: 'Prepared'; readonly tx: string }
  | { readonly type: 'Refused'; readonly tx: string; readonly why: 'conflict' | 'condition' | 'timestamp' }
  | { readonly type: 'Commit'; readonly tx: string }
  | { readonly type: 'Cancel'; readonly tx: string }
  | { readonly type: 'Ended'; readonly tx: string }
  | { readonly type: 'Look'; readonly tx: string; readonly phase: 1 | 2 }
  | {
      readonly type: 'Looked';
      readonly tx: string;
      readonly phase: 1 | 2;
      readonly busy: boolean;
      readonly version: number;
      readonly balance: number;
    }
  | DynamoDbApiMessage;

/** A coordinator's clock reading in µs. The coordinator's ID makes it unique. */
export interface TransactionTimestamp {
  readonly us: number;
  readonly coordinatorId: string;
}
export const isEarlierTimestamp = (a: TransactionTimestamp, b: TransactionTimestamp): boolean =>
  a.us < b.us || (a.us === b.us && a.coordinatorId < b.coordinatorId);
export const MIN_TRANSACTION_TIMESTAMP: TransactionTimestamp = {
  us: Number.MIN_SAFE_INTEGER,
  coordinatorId: '',
};

/** Returns each account's balance change. For the key `A→B` and the value 10, that is `{ A: -10, B: 10 }`. */
export function getTransferBalanceChanges(
  key: string,
  value: OperationValue,
): Readonly<Record<string, number>> {
  const items = splitMultiItemKey(key);
  const [from, to] = [getElementOrThrow(items, 0), getElementOrThrow(items, 1)];
  return { [from]: -Number(value), [to]: Number(value) };
}
