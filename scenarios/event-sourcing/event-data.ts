import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to this scenario's trace events. */
type EventSourcingEventData =
  /** The store rejected a handler's append because the stream has a newer version. */
  | { readonly eventType: 'conflict' }
  /** An append timed out, so the handler reloads the stream to learn whether it was stored. */
  | { readonly eventType: 'append timed out' }
  /** A handler found its own command in the stream. */
  | { readonly eventType: 'find own command' }
  /** A handler folded a whole stream without a snapshot. */
  | { readonly eventType: 'replay whole stream' }
  /** A projection restarted and resumes after its checkpoint. */
  | { readonly eventType: 'resume' }
  /** A projection ignored a duplicate event. */
  | { readonly eventType: 'skip' }
  /** A projection dropped its view and replays from the first event. */
  | { readonly eventType: 'rebuild' }
  /** A projection finished rebuilding its view. */
  | { readonly eventType: 'rebuilt' };

export const { logEvent, findEvents } = createScenarioEventHelpers<EventSourcingEventData>();
