import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to Paxos trace events. `value` is a command id. */
type PaxosEventData =
  /** Phase 2 begins with the value that the promises allow. */
  | {
      readonly eventType: 'propose';
      readonly ballot: number;
      readonly value: string;
      /** The value that the proposer originally wanted. */
      readonly ownValue: string;
    }
  /** A proposer learns that its ballot succeeded. */
  | { readonly eventType: 'succeed'; readonly value: string }
  /** A new leader proposes no-ops for the slots in which no acceptor reported a value. */
  | { readonly eventType: 'fill gaps'; readonly slots: readonly number[] }
  /** A learner applies several slots at once. */
  | { readonly eventType: 'apply'; readonly from: number; readonly to: number };

export const { logEvent, findEvents } = createScenarioEventHelpers<PaxosEventData>();
