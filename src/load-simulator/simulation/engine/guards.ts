// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DesignCall } from '../../model/design.ts';
import type { CompiledDesign } from '../plan.ts';

/**
 * The size of the breaker's sliding window and the minimum number of calls before it can open. The rules are
 * those of resilience4j, with a smaller window.
 */
const WINDOW_SIZE = 20;
const MIN_CALLS = 10;
/** The number of retries that a retry budget can accumulate, as in the retry quota of the AWS SDKs. */
const MAX_RETRY_TOKENS = 20;

/** Creates the guards of each call in the plan that has any. */
export const createCallGuards = ({
  calls,
  instanceOffsets,
}: CompiledDesign): (CallResilienceGuards | undefined)[] =>
  calls.map(({ call, callerIndex }) =>
    call.breaker !== undefined || call.bulkhead !== undefined || call.retries.budget !== undefined
      ? new CallResilienceGuards(call, instanceOffsets[callerIndex + 1]! - instanceOffsets[callerIndex]!)
      : undefined,
  );

/** The circuit breaker, bulkhead and retry budget of one call in a design. */
export class CallResilienceGuards {
  /** The calls in flight from each caller instance, which the bulkhead limits. Instances may share an entry. */
  readonly #inFlight: Int32Array;
  readonly #bulkhead: number;
  readonly #failureThreshold: number;
  readonly #openDurationUs: number;
  readonly #budget: number | undefined;
  #tokens = MAX_RETRY_TOKENS;
  /** The outcomes of recent calls, where 1 means a failure. */
  readonly #recentOutcomes = new Uint8Array(WINDOW_SIZE);
  #callCount = 0;
  #failures = 0;
  /** The time until which the breaker is open, or 0 while it is closed. */
  #openUntilUs = 0;
  /** The time at which the breaker last opened or allowed a probe. */
  #lastTransitionUs = 0;
  #isProbing = false;

  constructor(call: DesignCall, instances: number) {
    this.#inFlight = new Int32Array(instances);
    this.#bulkhead = call.bulkhead ?? Number.POSITIVE_INFINITY;
    this.#failureThreshold = call.breaker?.failureThreshold ?? Number.POSITIVE_INFINITY;
    this.#openDurationUs = (call.breaker?.openDurationMs ?? 0) * 1000;
    this.#budget = call.retries.budget;
  }

  /**
   * Starts a call from the given caller instance, or returns false if the bulkhead or the breaker rejects it.
   */
  tryBegin(instance: number, nowUs: number): boolean {
    const entry = instance % this.#inFlight.length;
    if (this.#inFlight[entry]! >= this.#bulkhead) return false;
    if (this.#openUntilUs > 0) {
      if (nowUs < this.#openUntilUs || this.#isProbing) return false;
      this.#isProbing = true;
      this.#lastTransitionUs = nowUs;
    }
    this.#inFlight[entry]!++;
    return true;
  }

  /** Records the outcome of a call. */
  end(instance: number, hasFailed: boolean, sentAtUs: number, nowUs: number): void {
    this.#inFlight[instance % this.#inFlight.length]!--;
    // A call sent before the breaker opened says nothing about the callee's current health.
    if (this.#failureThreshold > 1 || sentAtUs < this.#lastTransitionUs) return;
    if (this.#openUntilUs > 0) {
      if (!this.#isProbing) return;
      this.#isProbing = false;
      this.#openUntilUs = hasFailed ? nowUs + this.#openDurationUs : 0;
      this.#lastTransitionUs = nowUs;
      return;
    }
    const index = this.#callCount % WINDOW_SIZE;
    if (this.#callCount >= WINDOW_SIZE) this.#failures -= this.#recentOutcomes[index]!;
    this.#recentOutcomes[index] = hasFailed ? 1 : 0;
    this.#failures += this.#recentOutcomes[index]!;
    this.#callCount++;
    const sampleSize = Math.min(this.#callCount, WINDOW_SIZE);
    if (sampleSize < MIN_CALLS || this.#failures < this.#failureThreshold * sampleSize) return;
    this.#openUntilUs = nowUs + this.#openDurationUs;
    this.#lastTransitionUs = nowUs;
    this.#callCount = 0;
    this.#failures = 0;
  }

  /** Each first attempt earns a fraction of a retry. */
  earnRetryTokens(): void {
    if (this.#budget !== undefined) this.#tokens = Math.min(MAX_RETRY_TOKENS, this.#tokens + this.#budget);
  }

  tryTakeRetryToken(): boolean {
    if (this.#budget === undefined) return true;
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }
}
