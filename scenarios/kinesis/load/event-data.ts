import { createScenarioEventHelpers } from '@quorum/sim';

/**
 * Structured trace data for a split: the parent shard closes and two child shards take over its hash key
 * range.
 */
type KinesisLoadEventData = { readonly eventType: 'split'; readonly parent: string };

export const { logEvent, findEvents } = createScenarioEventHelpers<KinesisLoadEventData>();
