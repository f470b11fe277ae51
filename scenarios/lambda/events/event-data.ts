import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data that Lambda's event queue attaches to trace events. */
type AsyncInvocationEventData =
  /** An asynchronous event will be retried. `errors` counts its function errors so far. */
  | { readonly eventType: 'retry'; readonly event: number; readonly errors: number }
  /** Lambda stopped retrying an asynchronous event. `arrivedAt` is its arrival time in µs. */
  | { readonly eventType: 'give up'; readonly event: number; readonly arrivedAt: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<AsyncInvocationEventData>();
