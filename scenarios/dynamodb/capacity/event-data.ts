import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to the table's trace notes. */
type CapacityEventData =
  /** A partition was split so that a hot item has the partition `to` to itself. */
  | { readonly eventType: 'isolate'; readonly from: string; readonly to: string }
  /** The table started to use burst capacity to serve more than its provisioned throughput. */
  | { readonly eventType: 'burst' }
  /** The burst capacity ran out after the given number of seconds. */
  | { readonly eventType: 'exhaust burst'; readonly seconds: number }
  | { readonly eventType: 'throttle' };

export const { logEvent, findEvents } = createScenarioEventHelpers<CapacityEventData>();
