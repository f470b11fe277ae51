import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to the consistency scenario's trace events. */
type ConsistencyEventData =
  /** A client's get times out, and it retries at another replica. */
  | { readonly eventType: 'retry at another replica'; readonly replica: string }
  /** A replica delays a request until it has caught up with the client's session. */
  | { readonly eventType: 'delay request' }
  /** A replica keeps a write (such as `x=3`) invisible until its dependencies arrive. */
  | { readonly eventType: 'defer write'; readonly write: string }
  /** A replica sends a write (such as `x=3`) to another replica. */
  | { readonly eventType: 'replicate'; readonly write: string; readonly to: string };

export const { logEvent, toEventData, findEvents } = createScenarioEventHelpers<ConsistencyEventData>();
