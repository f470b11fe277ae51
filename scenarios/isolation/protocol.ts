/** The messages between the clients and the database, and the events that they record. */

import { createScenarioEventHelpers } from '@quorum/sim';
import type { Row, SqlStatement, StatementResult } from './sql.ts';

export const DATABASE_ID = 'db';

/** `index` counts a transaction's statements from 0, so that both sides can ignore a repeated message. */
export type IsolationMessage =
  | {
      readonly type: 'Query';
      readonly transaction: string;
      readonly index: number;
      readonly statement: SqlStatement;
    }
  | {
      readonly type: 'Result';
      readonly transaction: string;
      readonly index: number;
      readonly result: StatementResult;
    }
  | { readonly type: 'Disconnect'; readonly transaction: string };

interface StatementEvent {
  readonly client: string;
  readonly transaction: string;
  /** It is missing if the database ends an idle transaction. */
  readonly statement?: SqlStatement;
  /** Whether the statement has already waited for a lock. */
  readonly hasWaited: boolean;
}

type IsolationEvent =
  | ({ readonly eventType: 'wait'; readonly holder: string } & StatementEvent)
  | ({ readonly eventType: 'result'; readonly result: StatementResult } & StatementEvent)
  /** The committed rows, at startup and after each commit. */
  | { readonly eventType: 'committed rows'; readonly rows: readonly Row[] }
  | { readonly eventType: 'retry' };

export const { logEvent, toEventData, findEvents, matchEvent } = createScenarioEventHelpers<IsolationEvent>();
