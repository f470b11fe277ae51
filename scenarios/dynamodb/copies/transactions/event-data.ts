import { createScenarioEventHelpers } from '@quorum/sim';
import type { DynamoDbRejectionReason } from '../messages.ts';
import type { DynamoDbTransactionMessage } from './messages.ts';

/** The structured data attached to the trace notes of items and coordinators. */
type TransactionEventData =
  /** An item refused to prepare a transaction. */
  | {
      readonly eventType: 'refuse';
      readonly tx: string;
      readonly why: Extract<DynamoDbTransactionMessage, { type: 'Refused' }>['why'];
    }
  /** A transaction was canceled and had no effect. */
  | { readonly eventType: 'cancel'; readonly why: DynamoDbRejectionReason }
  /** A retried transaction was found in the ledger and was not run again. */
  | { readonly eventType: 'deduplicate' };

export const { logEvent, findEvents, matchEvent } = createScenarioEventHelpers<TransactionEventData>();
