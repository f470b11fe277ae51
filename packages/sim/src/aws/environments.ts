// biome-ignore-all lint/style/noNonNullAssertion: These arrays are indexed by ids that the pool issues, once per request.
import { TokenBucket } from '../token-bucket.ts';

/**
 * The limits on an account's Lambda execution environments. Fields are named after the scenario's parameters.
 */
export interface LambdaEnvironmentPoolLimits {
  /** The maximum number of requests in flight across the account. */
  readonly concurrencyLimit: number;
  /**
   * The concurrency reserved for the main function, which is also its maximum. It is -1 if none is reserved.
   */
  readonly reserved: number;
  /** The number of environments that are initialized before any request arrives. */
  readonly provisioned: number;
  /** The number of environments that one function can add in ten seconds. */
  readonly scalingRate: number;
  /** The requests per second allowed for each unit of concurrency. */
  readonly requestsPerConcurrency: number;
}

/** The rules of the execution environment pool. All of them hold in Lambda, and a mutant turns one off. */
export interface LambdaEnvironmentPoolRules {
  /** Environments that are still in the INIT phase count against the limit. */
  readonly countsInitializingEnvironments: boolean;
  /** An environment leaves the idle list when it takes a request. */
  readonly isExclusive: boolean;
  readonly enforcesScalingRate: boolean;
  /** Other functions cannot use the reserved concurrency. */
  readonly protectsReservedConcurrency: boolean;
  /** Provisioned environments never expire. */
  readonly keepsProvisionedWarm: boolean;
}

export const DEFAULT_LAMBDA_POOL_RULES: LambdaEnvironmentPoolRules = {
  countsInitializingEnvironments: true,
  isExclusive: true,
  enforcesScalingRate: true,
  protectsReservedConcurrency: true,
  keepsProvisionedWarm: true,
};

export type LambdaThrottleReason = 'concurrency limit' | 'scaling rate' | 'request rate';

/** The index of the function under study. The account has one other function, its neighbor. */
export const MAIN_LAMBDA_INDEX = 0;
export const NEIGHBOR_LAMBDA_INDEX = 1;

/**
 * The pool of Lambda execution environments. It decides which one takes a request, when a new one starts, and
 * when a request is throttled. The caller advances time, in µs.
 *
 * State is stored in flat arrays because a run may have millions of requests.
 */
export class LambdaEnvironmentPool {
  /** Whether the last `acquire` created a new environment. */
  wasColdStart = false;
  /** The reason for the last `acquire` that returned -1. */
  throttleReason: LambdaThrottleReason = 'concurrency limit';
  /** The number of requests in flight, per function. */
  readonly busy: [number, number] = [0, 0];
  /** The number of environments per function, including expired ones that have not been removed yet. */
  readonly alive = [0, 0];
  readonly #rules: LambdaEnvironmentPoolRules;
  readonly #onRemoved: (env: number, fn: number) => void;
  readonly #limit: number;
  readonly #reserved: number;
  readonly #provisioned: number;
  readonly #idle: number[][] = [[], []];
  readonly #ready: number[] = [];
  readonly #free: number[] = [];
  #createdCount = 0;
  /** The number of on-demand requests that count against the limit, per function. */
  readonly #counted = [0, 0];
  #expiresAtUs = new Float64Array(256);
  #idleLifetimeUs = new Float64Array(256);
  #owner = new Uint8Array(256);
  #isCounted = new Uint8Array(256);
  #isInIdleList = new Uint8Array(256);
  readonly #growth: TokenBucket[];
  readonly #rate: TokenBucket;

  /** `onRemoved` is called for each environment that is shut down. */
  constructor(
    limits: LambdaEnvironmentPoolLimits,
    rules: LambdaEnvironmentPoolRules,
    onRemoved: (env: number, fn: number) => void = () => {},
  ) {
    this.#rules = rules;
    this.#onRemoved = onRemoved;
    this.#limit = limits.concurrencyLimit;
    this.#reserved = limits.reserved;
    this.#provisioned = limits.provisioned;
    const growth = limits.scalingRate;
    this.#growth = [0, 1].map(() => new TokenBucket(growth, growth / 10e6));
    // The quota is stated per second, so a full second's worth of requests may arrive at once.
    const rate = Math.max(1, limits.requestsPerConcurrency * limits.concurrencyLimit);
    this.#rate = new TokenBucket(rate, rate / 1e6);
    for (let i = 0; i < limits.provisioned; i++) {
      const env = this.#create(MAIN_LAMBDA_INDEX);
      this.#ready.push(env);
    }
    this.#ready.reverse();
  }

  isProvisioned(env: number): boolean {
    return env < this.#provisioned;
  }

  /**
   * Returns an environment for a request to function `fn`, or -1 if the request is throttled (see
   * `throttleReason`).
   */
  acquire(now: number, fn: number): number {
    this.wasColdStart = false;
    if (!this.#rate.take(now)) return this.#throttle('request rate');
    if (fn === MAIN_LAMBDA_INDEX && this.#ready.length > 0) {
      const env = this.#ready.pop() as number;
      this.#isCounted[env] = 0;
      this.busy[fn]!++;
      return env;
    }
    if (this.#counted[fn]! >= this.#getConcurrencyLimit(fn)) return this.#throttle('concurrency limit');
    const idle = this.#idle[fn]!;
    while (idle.length > 0) {
      const env = idle[idle.length - 1]!;
      if (this.#expiresAtUs[env]! > now) {
        if (this.#rules.isExclusive) {
          idle.pop();
          this.#isInIdleList[env] = 0;
        }
        return this.#start(env, fn, true);
      }
      idle.pop();
      this.#isInIdleList[env] = 0;
      this.#remove(env);
    }
    if (this.#rules.enforcesScalingRate && !this.#growth[fn]!.take(now))
      return this.#throttle('scaling rate');
    this.wasColdStart = true;
    return this.#start(this.#create(fn), fn, this.#rules.countsInitializingEnvironments);
  }

  /** Sets how long `env` stays alive after its request finishes. */
  setIdleLifetime(env: number, idleUs: number): void {
    this.#idleLifetimeUs[env] = idleUs;
  }

  /** Returns how long `env` stays alive once it is idle. */
  getIdleLifetimeUs(env: number): number {
    return this.#idleLifetimeUs[env]!;
  }

  /** Marks the request in `env` as finished. */
  release(now: number, env: number): void {
    const fn = this.#owner[env]!;
    this.busy[fn]!--;
    if (this.#isCounted[env] === 1) {
      this.#counted[fn]!--;
      this.#isCounted[env] = 0;
    }
    if (env < this.#provisioned && this.#rules.keepsProvisionedWarm) {
      this.#ready.push(env);
      return;
    }
    this.#expiresAtUs[env] = now + this.#idleLifetimeUs[env]!;
    if (this.#isInIdleList[env] === 0) {
      this.#isInIdleList[env] = 1;
      this.#idle[fn]!.push(env);
    }
  }

  /** Removes an environment together with its request, after a timeout or a crash. */
  destroy(env: number): void {
    const fn = this.#owner[env]!;
    this.busy[fn]!--;
    if (this.#isCounted[env] === 1) this.#counted[fn]!--;
    this.#isCounted[env] = 0;
    this.#remove(env);
  }

  /** Counts the environments alive at `now`, whether busy, idle, or provisioned. */
  count(now: number): number {
    let expired = 0;
    for (const idle of this.#idle) for (const env of idle) if (this.#expiresAtUs[env]! <= now) expired++;
    return this.alive[0]! + this.alive[1]! - expired;
  }

  /** Returns how many on-demand requests function `fn` may currently have in flight. */
  #getConcurrencyLimit(fn: number): number {
    if (this.#reserved >= 0) {
      if (fn === MAIN_LAMBDA_INDEX) return this.#reserved - this.#provisioned;
      return this.#rules.protectsReservedConcurrency ? this.#limit - this.#reserved : this.#limit;
    }
    return this.#limit - this.#provisioned - this.#counted[1 - fn]!;
  }

  #start(env: number, fn: number, isCounted: boolean): number {
    this.busy[fn]!++;
    if (isCounted) {
      this.#counted[fn]!++;
      this.#isCounted[env] = 1;
    }
    return env;
  }

  #throttle(reason: LambdaThrottleReason): number {
    this.throttleReason = reason;
    return -1;
  }

  #create(fn: number): number {
    const env = this.#free.pop() ?? this.#createdCount++;
    if (env >= this.#expiresAtUs.length) this.#grow();
    this.#owner[env] = fn;
    this.alive[fn]!++;
    return env;
  }

  #remove(env: number): void {
    this.alive[this.#owner[env]!]!--;
    this.#onRemoved(env, this.#owner[env]!);
    this.#free.push(env);
  }

  #grow(): void {
    const size = this.#expiresAtUs.length * 2;
    this.#expiresAtUs = growFloats(this.#expiresAtUs, size);
    this.#idleLifetimeUs = growFloats(this.#idleLifetimeUs, size);
    this.#owner = growBytes(this.#owner, size);
    this.#isCounted = growBytes(this.#isCounted, size);
    this.#isInIdleList = growBytes(this.#isInIdleList, size);
  }
}

const growFloats = (old: Float64Array<ArrayBuffer>, size: number) => {
  const next = new Float64Array(size);
  next.set(old);
  return next;
};
const growBytes = (old: Uint8Array<ArrayBuffer>, size: number) => {
  const next = new Uint8Array(size);
  next.set(old);
  return next;
};
