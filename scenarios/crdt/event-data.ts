import type { TraceEvent } from '../../packages/sim/src/trace.ts';
import { createScenarioEventHelpers } from '../../packages/sim/src/trace-queries.ts';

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
