import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to a replica's trace notes. */
type ReplicaEventData =
  /** A replica won an election. It may still have to wait for the old leader's lease to expire. */
  | { readonly eventType: 'elected' }
  /** The leader started to serve requests. */
  | { readonly eventType: 'serve' };

export const { logEvent, findEvents } = createScenarioEventHelpers<ReplicaEventData>();
