import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to PBFT's trace events. */
type PbftEventData =
  /** A new primary starts its view. `reproposedCount` is the number of requests that it proposes again. */
  | { readonly eventType: 'start view'; readonly view: number; readonly reproposedCount: number }
  /** Marks a PrePrepare, Prepare or Commit message with its sequence number. */
  | { readonly eventType: 'agreement message'; readonly seq: number }
  /** Marks a state change with the view in which the replica is primary or backup. */
  | { readonly eventType: 'enter view'; readonly view: number }
  /** A replica that fell behind installs state that a quorum has signed. */
  | { readonly eventType: 'catch up' };

export const { logEvent, toEventData, findEvents, matchEvent } = createScenarioEventHelpers<PbftEventData>();
