import { createScenarioEventHelpers } from '@quorum/sim';
import type { LocalTransactionResult } from './ledger.ts';

interface HandledStepRequest extends Pick<LocalTransactionResult, 'outcome' | 'isFirstAttempt'> {
  readonly saga: string;
  readonly step: number;
}

/** Structured data attached to this scenario's trace events. */
type SagaEventData =
  /** A service handled a request to run a step. */
  | ({ readonly eventType: 'run step' } & HandledStepRequest)
  /** A service handled a request to compensate a step. */
  | ({ readonly eventType: 'compensate step' } & HandledStepRequest);

export const { logEvent, findEvents } = createScenarioEventHelpers<SagaEventData>();
