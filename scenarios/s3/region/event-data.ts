import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to the trace events of front ends and writers. */
type S3RegionEventData =
  /** The witness told a front end that its cached copy is stale. */
  | { readonly eventType: 'stale cache' }
  /** A conditional write got 412 Precondition Failed because the object had changed. */
  | { readonly eventType: 'precondition failed' }
  /** A conditional write got 409 Conflict because another write was in progress. */
  | { readonly eventType: 'conflict' }
  /** A writer whose put timed out discovered that the put had taken effect. */
  | { readonly eventType: 'find own write' };

export const { logEvent, findEvents, countEvents, matchEvent } =
  createScenarioEventHelpers<S3RegionEventData>();
