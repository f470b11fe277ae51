import { LatencyHistogram, TimeWeightedAverage } from '@quorum/sim';
import { type LambdaThrottleReason, MAIN_LAMBDA_INDEX } from '@quorum/sim/aws/environments';
import type { LambdaFunctionParams } from './params.ts';

/** Collects the function's statistics, excluding requests that arrive during the warm-up. */
export class InvocationStats {
  offered = 0;
  served = 0;
  coldStarts = 0;
  spillovers = 0;
  throttled = 0;
  timedOut = 0;
  readonly throttlesByReason: Record<LambdaThrottleReason, number> = {
    'concurrency limit': 0,
    'scaling rate': 0,
    'request rate': 0,
  };
  neighborOffered = 0;
  neighborThrottled = 0;
  readonly latency = new LatencyHistogram();
  readonly #warmupEndUs: number;
  readonly #hasProvisioned: boolean;
  readonly #inFlight: TimeWeightedAverage;

  constructor(params: LambdaFunctionParams) {
    this.#warmupEndUs = params.warmup * 1000;
    this.#inFlight = new TimeWeightedAverage(this.#warmupEndUs);
    this.#hasProvisioned = params.provisioned > 0;
  }

  recordArrival(nowUs: number, fn: number): void {
    if (nowUs < this.#warmupEndUs) return;
    if (fn === MAIN_LAMBDA_INDEX) this.offered++;
    else this.neighborOffered++;
  }

  recordThrottle(nowUs: number, fn: number, reason: LambdaThrottleReason): void {
    if (nowUs < this.#warmupEndUs) return;
    if (fn === MAIN_LAMBDA_INDEX) {
      this.throttled++;
      this.throttlesByReason[reason]++;
    } else this.neighborThrottled++;
  }

  recordInvocation(
    nowUs: number,
    fn: number,
    isCold: boolean,
    isSpillover: boolean,
    latencyUs: number,
    timedOut: boolean,
  ): void {
    if (nowUs < this.#warmupEndUs || fn !== MAIN_LAMBDA_INDEX) return;
    this.served++;
    if (isCold) this.coldStarts++;
    if (isSpillover) this.spillovers++;
    if (timedOut) this.timedOut++;
    this.latency.add(latencyUs);
  }

  /** Records the number of requests in flight from now on, for the time average. */
  recordConcurrency(nowUs: number, inFlight: number): void {
    this.#inFlight.set(nowUs, inFlight);
  }

  toMetrics(nowUs: number, peak: number) {
    const divide = (n: number, total: number) => (total > 0 ? n / total : 0);
    return {
      requests: this.offered,
      served: this.served,
      cold_share: divide(this.coldStarts, this.served),
      cold_starts: this.coldStarts,
      throttled_share: divide(this.throttled, this.offered),
      throttled_concurrency: this.throttlesByReason['concurrency limit'],
      throttled_scaling: this.throttlesByReason['scaling rate'],
      throttled_rate: this.throttlesByReason['request rate'],
      ...(this.latency.count > 0 && {
        latency_mean_ms: this.latency.mean / 1000,
        latency_p50_ms: this.latency.quantile(0.5) / 1000,
        latency_p90_ms: this.latency.quantile(0.9) / 1000,
        latency_p99_ms: this.latency.quantile(0.99) / 1000,
        latency_p999_ms: this.latency.quantile(0.999) / 1000,
      }),
      concurrency_peak: peak,
      concurrency_mean: this.#inFlight.getAverage(nowUs),
      ...(this.timedOut > 0 && { timed_out: this.timedOut }),
      ...(this.#hasProvisioned && { spillover_share: divide(this.spillovers, this.served) }),
      ...(this.neighborOffered > 0 && {
        neighbour_throttled_share: divide(this.neighborThrottled, this.neighborOffered),
      }),
    };
  }
}
