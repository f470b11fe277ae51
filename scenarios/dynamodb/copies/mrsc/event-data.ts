import { createScenarioEventHelpers } from '@quorum/sim';

/**
 * The structured data attached to a Region's trace notes: a write was rejected because another Region is
 * writing the item.
 */
type MrscEventData = { readonly eventType: 'cancel'; readonly why: 'conflict' };

export const { logEvent, matchEvent } = createScenarioEventHelpers<MrscEventData>();
