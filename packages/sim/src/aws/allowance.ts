/**
 * A per-second throughput allowance. Up to `burstSeconds` × rate unused units are saved for later (AWS,
 * "Burst and adaptive capacity"). A request draws on the current second first and on the savings after that.
 */
export class ThroughputAllowance {
  remaining: number;
  saved: number;
  rate: number;
  readonly #burstSeconds: number;
  readonly #isCapped: boolean;

  /** Without `isCapped`, the saved units grow without bound, which models a broken bucket. */
  constructor(rate: number, burstSeconds: number, initialBurstSeconds: number, isCapped = true) {
    this.rate = rate;
    this.remaining = rate;
    this.#burstSeconds = burstSeconds;
    this.saved = rate * Math.min(burstSeconds, initialBurstSeconds);
    this.#isCapped = isCapped;
  }

  /** Starts a new second. */
  tick(): void {
    const saved = this.saved + this.remaining;
    this.saved =
      this.#isCapped || this.#burstSeconds === 0 ? Math.min(saved, this.rate * this.#burstSeconds) : saved;
    this.remaining = this.rate;
  }

  has(units: number): boolean {
    return this.remaining + this.saved >= units;
  }

  /** Consumes units. The caller must check `has` first. */
  take(units: number): void {
    if (units <= this.remaining) this.remaining -= units;
    else {
      this.saved -= units - this.remaining;
      this.remaining = 0;
    }
  }
}
