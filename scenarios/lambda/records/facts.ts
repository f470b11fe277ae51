import { createScenarioEventHelpers } from '../../../src/sim/trace-queries.ts';

/** Structured data that the event source mapping attaches to trace events. */
type EventData =
  /** The records numbered `from` through `to` were discarded. */
  { readonly eventType: 'discard'; readonly from: number; readonly to: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<EventData>();
