import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data that the queue attaches to trace events. `key` identifies the message. */
type SqsEventData =
  /** The message became visible again because `holder` did not delete it in time. */
  | { readonly eventType: 'reappear'; readonly key: string; readonly holder: string }
  | { readonly eventType: 'dead letter'; readonly key: string }
  /** The queue delivered the message to a consumer. */
  | { readonly eventType: 'deliver'; readonly key: string };

export const { logEvent, toEventData, findEvents, matchEvent } = createScenarioEventHelpers<SqsEventData>();
