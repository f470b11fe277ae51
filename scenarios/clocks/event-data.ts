import { createScenarioEventHelpers } from '@quorum/sim';
import type { ClockTimestamp } from './timestamps.ts';

/** Structured data attached to the clocks scenario's trace events. */
type ClocksEventData =
  /** A process timestamps an event or sends its timestamp. `label` is the formatted timestamp. */
  | { readonly eventType: 'timestamp'; readonly stamp: ClockTimestamp; readonly label: string }
  /** The lock service grants a lease. Grants are numbered from 1. */
  | { readonly eventType: 'grant'; readonly grant: number; readonly to: string }
  /** A node works under the lease with this grant number. */
  | { readonly eventType: 'hold lease'; readonly grant: number };

export const { toEventData, findEvents, matchEvent } = createScenarioEventHelpers<ClocksEventData>();
