// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

/**
 * Models the CPU cores of a component's instances. Each instance runs its work first come, first served, so a
 * request's start time is known when it arrives and no events are needed (Kiefer and Wolfowitz 1955).
 * Instances are numbered from 0 within the component.
 */
export class CpuCores {
  readonly instanceCount: number;
  readonly coresPerInstance: number;
  #totalWaitUs = 0;
  /** For each instance that has run anything, the time at which each of its cores becomes free. */
  readonly #freeAtUs: (Float64Array | undefined)[];
  /** The CPU time that each instance has promised, including what it has not run yet. */
  readonly #reservedUs: Float64Array;

  constructor(instanceCount: number, coresPerInstance: number) {
    this.instanceCount = instanceCount;
    this.coresPerInstance = coresPerInstance;
    this.#freeAtUs = Array.from({ length: instanceCount }, () => undefined);
    this.#reservedUs = new Float64Array(instanceCount);
  }

  /** Reserves `demandUs` on the core that is free first, and returns the wait in microseconds. */
  reserve(instance: number, nowUs: number, demandUs: number): number {
    this.#freeAtUs[instance] ??= new Float64Array(this.coresPerInstance);
    const freeAtUs = this.#freeAtUs[instance];
    const core = findFreeCore(freeAtUs, nowUs);
    const waitUs = Math.max(0, freeAtUs[core]! - nowUs);
    freeAtUs[core] = nowUs + waitUs + demandUs;
    this.#reservedUs[instance]! += demandUs;
    this.#totalWaitUs += waitUs;
    return waitUs;
  }

  /** Returns the total time that requests have been told to wait for a core. */
  getTotalWaitUs(): number {
    return this.#totalWaitUs;
  }

  /** Returns how many microseconds a request that arrived now would wait for a core. */
  getWaitUs(instance: number, nowUs: number): number {
    const freeAtUs = this.#freeAtUs[instance];
    return freeAtUs === undefined ? 0 : Math.max(0, freeAtUs[findFreeCore(freeAtUs, nowUs)]! - nowUs);
  }

  /** Returns the time for which an instance's average core has been busy since the start of the run. */
  getBusyUs(instance: number, nowUs: number): number {
    return (this.#reservedUs[instance]! - this.#getBacklogUs(instance, nowUs)) / this.coresPerInstance;
  }

  /** Discards the work that a failed instance had not run yet. */
  clear(instance: number, nowUs: number): void {
    this.#reservedUs[instance]! -= this.#getBacklogUs(instance, nowUs);
    this.#freeAtUs[instance] = undefined;
  }

  #getBacklogUs(instance: number, nowUs: number): number {
    return this.#freeAtUs[instance]?.reduce((sum, timeUs) => sum + Math.max(0, timeUs - nowUs), 0) ?? 0;
  }
}

/** Returns an idle core or, if there is none, the core that becomes free first. */
function findFreeCore(freeAtUs: Float64Array, nowUs: number): number {
  let best = 0;
  for (let core = 1; core < freeAtUs.length && freeAtUs[best]! > nowUs; core++)
    if (freeAtUs[core]! < freeAtUs[best]!) best = core;
  return best;
}
