import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to the Regions' trace notes. */
type ReplicationEventData =
  /** A version missed the Replication Time Control threshold for the first time in this run. */
  { readonly eventType: 'overdue' };

export const { logEvent, findEvents, matchEvent } = createScenarioEventHelpers<ReplicationEventData>();
