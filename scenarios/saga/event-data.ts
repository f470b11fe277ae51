import { createScenarioEventHelpers } from '../../src/sim/trace-queries.ts';
import type { LocalTransactionResult } from './ledger.ts';

interface HandledRequest extends Pick<LocalTransactionResult, 'outcome' | 'isFirstAttempt'> {
  readonly saga: string;
  readonly step: number;
}

/** Structured data attached to this scenario's trace events. */
type EventData =
  /** A service handled a request to run a step. */
  | ({ readonly eventType: 'run step' } & HandledRequest)
  /** A service handled a request to compensate a step. */
  | ({ readonly eventType: 'compensate step' } & HandledRequest);

export const { logEvent, findEvents } = createScenarioEventHelpers<EventData>();
