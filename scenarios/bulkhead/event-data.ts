import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to this scenario's trace notes. */
type BulkheadEventData =
  /** A dependency became slow. */
  | { readonly eventType: 'slow down' }
  /** The service started to reject calls to the `catalog` dependency. */
  | { readonly eventType: 'start rejecting' };

export const { logEvent, findEvents } = createScenarioEventHelpers<BulkheadEventData>();
