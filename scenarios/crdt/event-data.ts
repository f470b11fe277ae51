import type { TraceEvent } from '@quorum/sim';
import { createScenarioEventHelpers } from '@quorum/sim';

/**
 * Structured data attached to a state event: the value that a replica shows after a local update or a merge.
 */
interface CrdtEventData {
  readonly eventType: 'show value';
  readonly value: string;
}

const { toEventData, matchEvent } = createScenarioEventHelpers<CrdtEventData>();

export { toEventData };

export const getDisplayedCrdtValue = (event: TraceEvent): string =>
  matchEvent(event, 'show value')?.value ?? '';
