import { createScenarioEventHelpers } from '@quorum/sim';

/** Lambda stopped retrying an asynchronous event. `arrivedAt` is its arrival time in µs. */
type GiveUpEventData = { readonly eventType: 'give up'; readonly event: number; readonly arrivedAt: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<GiveUpEventData>();
