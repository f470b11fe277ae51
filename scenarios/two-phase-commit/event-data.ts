import { createScenarioEventHelpers } from '@quorum/sim';

export type TransactionBranchStatus = 'in doubt' | 'committed' | 'aborted';

/** Structured data attached to two-phase commit's trace events. `tx` is the transaction id. */
type TwoPhaseCommitEventData =
  | { readonly eventType: 'vote'; readonly yes: boolean }
  /** A transaction waits for a row that another one has locked. */
  | { readonly eventType: 'wait'; readonly tx: string; readonly holder: string | null }
  /** A participant recovers from a crash and is still in doubt. */
  | { readonly eventType: 'recover in doubt' }
  /** A participant that has not voted aborts unilaterally. */
  | { readonly eventType: 'abort alone' }
  /** Marks a state change with the participant's status in a transaction. */
  | { readonly eventType: 'change status'; readonly tx: string; readonly status: TransactionBranchStatus };

export const { logEvent, toEventData, findEvents } = createScenarioEventHelpers<TwoPhaseCommitEventData>();
