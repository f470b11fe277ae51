/**
 * A sample is far burstier than the traffic that it stands for. This many sampled requests may arrive ahead of
 * a resource's capacity before that counts as a backlog.
 */
export const NOISE_ALLOWANCE = 40;

/** What the estimated load says about a resource, allowing for the estimate's error. */
export type LoadVerdict = 'stable' | 'borderline' | 'overloaded';

/**
 * The backlog of one instance that receives more than it can serve, as a quantity of requests that each sampled
 * request adds to and that drains at the instance's capacity. Sampled requests fill it directly, so callers
 * whose slots are all waiting stop it from growing, as they would in reality.
 *
 * The level runs from 0 through an allowance for noise, then the real backlog, then a second allowance. The
 * second one keeps noise from making a full queue look shorter.
 */
export class FluidQueue {
  #fillLevel = 0;
  #updatedAtUs = 0;
  #lastAddedUs = -1;
  #drainPerUs = Number.POSITIVE_INFINITY;
  #requestsPerSample = 1;
  #noiseAllowance = 0;
  #limit = 0;
  #verdict: LoadVerdict = 'stable';
  #hasFilled = false;

  /**
   * @param requestsPerSample The requests that one sampled request stands for at each instance.
   * @param limit The greatest backlog, which may be `Infinity`.
   */
  configure(
    nowUs: number,
    drainPerUs: number,
    requestsPerSample: number,
    limit: number,
    verdict: LoadVerdict,
  ): void {
    this.#drain(nowUs);
    const allowance = NOISE_ALLOWANCE * requestsPerSample;
    if (this.#fillLevel > this.#noiseAllowance) this.#fillLevel += allowance - this.#noiseAllowance;
    this.#drainPerUs = drainPerUs;
    this.#requestsPerSample = requestsPerSample;
    this.#noiseAllowance = allowance;
    this.#limit = limit;
    this.#verdict = verdict;
    // An instance with few samples would take too long to use up an allowance, so a clear overload skips both.
    if (verdict !== 'overloaded') this.#hasFilled = false;
    else if (!this.#hasFilled && this.#fillLevel >= allowance + limit) {
      this.#hasFilled = true;
      this.#fillLevel = 2 * allowance + limit;
    } else this.#fillLevel = Math.max(this.#fillLevel, allowance);
  }

  /** Returns the number of requests that are waiting. */
  getBacklog(nowUs: number): number {
    this.#drain(nowUs);
    return Math.min(this.#limit, Math.max(0, this.#fillLevel - this.#noiseAllowance));
  }

  /** Adds a sampled request, or returns false if the queue is full. */
  tryAdd(nowUs: number): boolean {
    this.#drain(nowUs);
    // The parallel calls of one request go to different instances, so they do not fill the queue for each other.
    if (this.#fillLevel >= 2 * this.#noiseAllowance + this.#limit && nowUs !== this.#lastAddedUs)
      return false;
    this.#lastAddedUs = nowUs;
    const isNoise = this.#verdict === 'stable' && this.#fillLevel <= this.#noiseAllowance;
    this.#fillLevel += this.#requestsPerSample;
    if (isNoise) this.#fillLevel = Math.min(this.#fillLevel, this.#noiseAllowance);
    return true;
  }

  /** Starts with the backlog of another queue, whose instances were regrouped. */
  inherit(other: FluidQueue, nowUs: number): void {
    this.#fillLevel = other.getBacklog(nowUs);
    this.#updatedAtUs = nowUs;
  }

  #drain(nowUs: number): void {
    if (nowUs === this.#updatedAtUs) return;
    this.#fillLevel = Math.max(0, this.#fillLevel - (nowUs - this.#updatedAtUs) * this.#drainPerUs);
    this.#updatedAtUs = nowUs;
  }
}
