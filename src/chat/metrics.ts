import { channel } from 'node:diagnostics_channel';
import type { Platform } from './index.ts';
import { shouldSkipMetrics } from './request-context.ts';

// The values in these lists are published as labels in `/metrics`, so dashboards and alerts depend on them.
export const MONITORED_QUEUES = ['requests', 'pictures', 'long_runs', 'grading', 'judging'] as const;
export const PLATFORM_CALL_ERROR_KINDS = ['refused', 'rate_limited', 'server_error', 'unreachable'] as const;
type CallError = (typeof PLATFORM_CALL_ERROR_KINDS)[number];
export const OVERLOAD_SCOPES = ['person', 'space', 'all'] as const;
export type OverloadScope = (typeof OVERLOAD_SCOPES)[number];
export const MODEL_REQUEST_OUTCOMES = ['answered', 'failed', 'over_budget'] as const;
export type RequestOutcome = 'answered' | 'refused' | 'silent' | 'failed';

/**
 * An operational measurement. Its strings become metric labels, so they must come from fixed lists and never
 * from user or platform input.
 */
export type OperationalMeasurement =
  /** The time from an event's arrival in this process to its acknowledgment. */
  | { readonly type: 'acknowledgment'; readonly platform: Platform; readonly durationMs: number }
  | {
      readonly type: 'request';
      readonly platform: Platform;
      readonly command: string;
      readonly outcome: RequestOutcome;
      readonly durationMs: number;
    }
  | {
      readonly type: 'queue-depth';
      readonly queue: (typeof MONITORED_QUEUES)[number];
      readonly depthChange: 1 | -1;
    }
  | { readonly type: 'overload-rejection'; readonly platform: Platform; readonly limit: OverloadScope }
  /** An event was rejected because of overload, and the user could not be notified. */
  | { readonly type: 'silent-overload-rejection'; readonly platform: Platform }
  | { readonly type: 'simulation'; readonly kind: string; readonly outcome: 'done' | 'too_long' | 'not_done' }
  | { readonly type: 'image'; readonly source: 'drawn' | 'cache' }
  | { readonly type: 'platform-call'; readonly platform: Platform; readonly error?: CallError }
  /** An error reported with HTTP status 200, as Slack does. The call itself has already been counted. */
  | { readonly type: 'platform-refusal'; readonly platform: Platform }
  | { readonly type: 'rate-limit-wait'; readonly platform: Platform; readonly durationMs: number }
  /** A learner answered a question. `score` ranges from 0 to 1. */
  | { readonly type: 'answer'; readonly mode: string; readonly score: number }
  /** A request for the language model, with the tokens that it was charged. */
  | {
      readonly type: 'model-request';
      readonly outcome: (typeof MODEL_REQUEST_OUTCOMES)[number];
      readonly tokens: number;
    }
  /** A database write. `failureReason` holds the reason if it failed. */
  | { readonly type: 'database-write'; readonly failureReason?: string };

const measurements = channel('quorum.measurement');

export function recordMeasurement(measurement: OperationalMeasurement): void {
  if (!shouldSkipMetrics()) measurements.publish(measurement);
}

/** Subscribes to measurements and returns a function that unsubscribes. */
export function subscribeToMeasurements(listener: (measurement: OperationalMeasurement) => void): () => void {
  const onMessage = (message: unknown) => listener(message as OperationalMeasurement);
  measurements.subscribe(onMessage);
  return () => void measurements.unsubscribe(onMessage);
}

/** Counts the work toward the queue's depth until it settles. */
export function trackQueueDepth<T>(queue: (typeof MONITORED_QUEUES)[number], work: Promise<T>): Promise<T> {
  const leave = () => recordMeasurement({ type: 'queue-depth', queue, depthChange: -1 });
  recordMeasurement({ type: 'queue-depth', queue, depthChange: 1 });
  work.then(leave, leave);
  return work;
}

/** Call this when an event arrives, and call the returned function once the event is acknowledged. */
export function startAckTimer(platform: Platform): () => void {
  const startedAt = performance.now();
  return () =>
    recordMeasurement({ type: 'acknowledgment', platform, durationMs: performance.now() - startedAt });
}

/** Records the outcome of one HTTP attempt to call a platform. */
export async function trackPlatformCall(platform: Platform, call: Promise<Response>): Promise<Response> {
  let error: CallError | undefined = 'unreachable';
  try {
    const response = await call;
    if (response.status >= 500) error = 'server_error';
    else if (response.status === 429) error = 'rate_limited';
    else error = response.ok ? undefined : 'refused';
    return response;
  } finally {
    recordMeasurement({ type: 'platform-call', platform, error });
  }
}
