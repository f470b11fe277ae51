import { createScenarioEventHelpers } from '@quorum/sim';
import type { LambdaThrottleReason } from '@quorum/sim/aws/environments';

/** Structured data attached to the trace events of synchronous invocation. */
type SyncInvocationEventData =
  /** Throttling started. `why` names the limit, and `inUse` counts the busy environments. */
  | { readonly eventType: 'throttle'; readonly why: LambdaThrottleReason | undefined; readonly inUse: number }
  /** An execution environment did not respond in time. */
  | { readonly eventType: 'time out'; readonly request: number; readonly env: number }
  /** An execution environment is handling a request. */
  | { readonly eventType: 'serve'; readonly request: number; readonly cold: boolean };

export const { logEvent, toEventData, findEvents } = createScenarioEventHelpers<SyncInvocationEventData>();
