import { createScenarioEventHelpers } from '@quorum/sim';
import type { VersionedRumorValue } from './messages.ts';

/** Structured data attached to the trace events of rumor spreading. */
type RumorEventData =
  /**
   * A node learns a version of the item from a peer, or deletes the item. A null value is a death
   * certificate.
   */
  | ({ readonly eventType: 'learn value' } & VersionedRumorValue)
  | { readonly eventType: 'delete'; readonly version: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<RumorEventData>();
