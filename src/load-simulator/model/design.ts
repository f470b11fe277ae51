import { requireDefined } from '@quorum/util';
import type { DesignSettingValue } from './kind.ts';
import type { ComponentKindId } from './kinds/index.ts';

/**
 * A system as it would be drawn on a whiteboard: its components, the calls between them and the targets it
 * must meet. Times are in milliseconds, rates are per second, shares range from 0 to 1, sizes are in KB and
 * costs are in US dollars per month.
 */
export interface Design {
  /** The first line of the text or, if there is no title line, a title derived from the clients. */
  readonly title: string;
  readonly components: readonly DesignComponent[];
  /** A component makes its calls one after another, in the order in which they were written. */
  readonly calls: readonly DesignCall[];
  readonly targets: readonly DesignTarget[];
  /** The faults that the text states, which happen in every run. Their lines are among `preservedLines`. */
  readonly faults?: readonly DesignFault[];
  /** Comments and unrecognized lines, which are preserved when the design is formatted. */
  readonly preservedLines?: readonly { readonly line: number; readonly text: string }[];
  /** The parts of the text that were not understood and could change the result of a target. */
  readonly doubts?: readonly DesignDoubt[];
}

/**
 * A reason not to trust the simulation. Every target that it can affect is reported as undetermined.
 *
 * @example
 * const doubt = { reason: '`write-through` on line 3 was not understood', components: ['cache'] };
 */
export interface DesignDoubt {
  /** A clause that completes "The SLO is undetermined because", without a final period. */
  readonly reason: string;
  /** The components that may behave differently than simulated. Without it, the whole design is in doubt. */
  readonly components?: readonly string[];
  /** The types of target that it can affect. Without it, it can affect every type. */
  readonly targets?: readonly DesignTarget['kind'][];
}

export interface DesignComponent {
  /** The name that calls and targets refer to. It is unique regardless of case. */
  readonly name: string;
  readonly kind: ComponentKindId;
  /** Every setting of the component's kind, with either the written value or the default. */
  readonly settings: Readonly<Record<string, DesignSettingValue>>;
  /** The names of the settings that use their default value. Replies list them as assumptions. */
  readonly defaultedSettings: readonly string[];
  /** The Availability Zone or Region that contains the component and fails as a unit. */
  readonly zone?: string;
  /** The number of zones that the instances are spread over. The default is all of them. */
  readonly zoneCount?: number;
  /** A group such as `checkout` or `data`. It affects only the diagram. */
  readonly group?: string;
  /** Phrases on the component's line that set nothing. They are preserved when the design is formatted. */
  readonly notes?: readonly string[];
  /** The line number in the design text, starting at 1. */
  readonly line?: number;
}

/** Returns 0 for a component that has no processing time. */
export const getMeanProcessingMs = ({ settings: { processingTime } }: DesignComponent): number =>
  typeof processingTime === 'object' && 'mean' in processingTime ? processingTime.mean : 0;

/**
 * Returns the component that a call or a metric refers to.
 *
 * @throws Error if no component has exactly this name, which indicates a bug.
 */
export function getDesignComponent(design: Design, name: string): DesignComponent {
  return requireDefined(
    design.components.find((component) => component.name === name),
    `the component ${name}`,
  );
}

export type { DesignSettingValue };

/** A call that one component makes to another while handling a request. */
export interface DesignCall {
  readonly from: string;
  readonly to: string;
  /** The text on the arrow that sets nothing, such as `consumer group billing`. It may be empty. */
  readonly label: string;
  /** The share of requests (0 to 1) that make this call once they reach this step. */
  readonly share: number;
  /** The number of times that one request makes this call, in sequence unless `isParallel` is set. */
  readonly times: number;
  /**
   * The call is made only after a miss in a cache that was called earlier, or in the caller if it is itself a
   * cache.
   */
  readonly onMiss: boolean;
  /**
   * The caller does not wait for the response. A call to a queue still waits until the message is accepted.
   */
  readonly async: boolean;
  /**
   * The call runs in parallel with the previous one, and the caller waits for the slower of the two. For a call
   * that is made several times, it means instead that the repetitions are sent at once (scatter-gather).
   */
  readonly isParallel: boolean;
  /** The call is sent at once to each shard of a database, or else to as many instances as the callee starts with, regardless of `times`. */
  readonly toAllInstances?: boolean;
  /** A scatter-gather call succeeds after this many responses. Without it, the caller waits for all of them. */
  readonly requiredResponses?: number;
  /**
   * The call comes before the caller's other calls. A gateway or load balancer makes it on every request and then
   * chooses one of its other calls as the route.
   */
  readonly runsBeforeRouting?: boolean;
  /** The caller has a fallback, so a failure of this call does not fail the request. */
  readonly isOptional?: boolean;
  /** Only requests of this class make the call. */
  readonly operation?: RequestOperation;
  /** The timeout in milliseconds. Without one, the caller waits forever. */
  readonly timeout?: number;
  readonly retries: CallRetryPolicy;
  /** A circuit breaker that opens when too many recent calls have failed. */
  readonly breaker?: CallCircuitBreaker;
  /** The maximum number of calls in flight per caller instance. Further calls fail immediately. */
  readonly bulkhead?: number;
  /** The delay in milliseconds before a hedged request is sent. The first response wins. */
  readonly hedgeDelayMs?: number;
  /** The callee deduplicates requests, so retries and hedged requests take effect only once. */
  readonly idempotent: boolean;
  readonly line?: number;
}

/** The class of a request. */
export type RequestOperation = 'reads' | 'writes';

/** Returns the request class that a target is limited to, unless a component has the same name. */
export function getTargetRequestClass(
  components: readonly DesignComponent[],
  target: DesignTarget,
): RequestOperation | undefined {
  const scope = 'scope' in target ? target.scope : undefined;
  return (scope === 'reads' || scope === 'writes') && !components.some(({ name }) => name === scope)
    ? scope
    : undefined;
}

interface CallRetryPolicy {
  /** The number of attempts after the first one. */
  readonly maxRetries: number;
  /**
   * The delay in milliseconds before the first retry. It doubles with full jitter (Brooker, "Exponential
   * backoff and jitter", AWS 2015).
   */
  readonly backoff: number;
  /**
   * Caps retries at this share of calls (0 to 1) to prevent a retry storm. It is absent if there is no retry
   * budget.
   */
  readonly budget?: number;
}

interface CallCircuitBreaker {
  /** The failure rate (0 to 1) within the sliding window at which the breaker opens. */
  readonly failureThreshold: number;
  /** How long the breaker stays open, in milliseconds, before it allows a probe call. */
  readonly openDurationMs: number;
}

/** A requirement that the design must meet, evaluated on simulated runs. */
export type DesignTarget =
  /**
   * This share of requests (0.99 for p99) must be answered within `ms`. `scope` names one client, and all
   * clients count without it.
   */
  | {
      readonly kind: 'latency';
      readonly share: number;
      readonly ms: number;
      readonly scope?: string;
      readonly line?: number;
    }
  /** This share of requests (0 to 1) must succeed. */
  | { readonly kind: 'availability'; readonly share: number; readonly scope?: string; readonly line?: number }
  /** The mean latency of successful requests may be at most `ms` milliseconds. */
  | { readonly kind: 'mean-latency'; readonly ms: number; readonly scope?: string; readonly line?: number }
  /** At least this many requests per second must succeed. */
  | {
      readonly kind: 'throughput';
      readonly perSecond: number;
      readonly scope?: string;
      readonly line?: number;
    }
  /** An SLO that the parser did not understand. It is always reported as undetermined. */
  | { readonly kind: 'unrecognized'; readonly text: string; readonly line?: number }
  /**
   * The oldest message in a queue or stream may wait at most `ms` milliseconds, which also bounds consumer lag.
   * `scope` names a queue or a consumer. With `isEndToEnd`, the waits and windows along a pipeline add up.
   */
  | {
      readonly kind: 'message-age';
      readonly ms: number;
      readonly isEndToEnd?: true;
      readonly scope?: string;
      readonly line?: number;
    }
  /** At most this share of replica reads (0 to 1) may return stale data. */
  | { readonly kind: 'stale-reads'; readonly share: number; readonly scope?: string; readonly line?: number }
  /** The estimated monthly cost may not exceed this many US dollars. */
  | { readonly kind: 'cost'; readonly dollars: number; readonly line?: number };

/**
 * A fault injected into a run. `atMs` counts from the start of the run, including the warm-up. A `durationMs` of
 * `Infinity` means until the end.
 */
export interface DesignFault {
  readonly atMs: number;
  readonly durationMs: number;
  readonly effect: /** Kills this many instances, or all of them if `instances` is absent. */
    | { readonly kind: 'kill'; readonly component: string; readonly instances?: number }
    /** Multiplies the component's service time by `factor`. */
    | { readonly kind: 'slow'; readonly component: string; readonly factor: number }
    /** Makes this share of the component's requests (0 to 1) fail, as in a third-party outage. */
    | { readonly kind: 'errors'; readonly component: string; readonly share: number }
    | { readonly kind: 'lose-zone'; readonly zone: string }
    /** Multiplies the arrival rate of one client, or of all clients, by `factor`. */
    | { readonly kind: 'traffic'; readonly client?: string; readonly factor: number }
    /** Empties a cache. */
    | { readonly kind: 'cold-cache'; readonly component: string }
    /** Enqueues a poison message, which every consumer fails to process. */
    | { readonly kind: 'poison'; readonly component: string };
}
