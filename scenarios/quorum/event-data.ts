import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to the quorum scenario's trace events. */
type QuorumEventData =
  /** A coordinator writes the result of a read back to the replicas that lack it before returning. */
  | { readonly eventType: 'write back' }
  /** A coordinator returns the result of a read. */
  | { readonly eventType: 'read' };

export const { logEvent, findEvents } = createScenarioEventHelpers<QuorumEventData>();
