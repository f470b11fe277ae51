// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { OUTCOME_ARRAY_STRIDE } from '../../model/mechanisms/outcomes.ts';
import { LatencyHistograms } from './latencies.ts';

/** Counts what has happened to the requests at each component since the start of the run. */
export class StationCounters {
  /** The number of requests that have reached each component. */
  readonly arrived: Float64Array;
  /** The number of arrivals that had to wait. */
  readonly waited: Float64Array;
  /** Counts finished visits at index component × `OUTCOME_ARRAY_STRIDE` + outcome. */
  readonly outcomeCounts: Float64Array;
  /** The total time that finished visits spent in each component. */
  readonly totalResponseTimeUs: Float64Array;
  /** The number of requests that are waiting at each component. */
  readonly queueLengths: Int32Array;
  /** These two fields cover only the time since `startMeasuring`. */
  readonly maxQueueLengths: Int32Array;
  readonly latencies: LatencyHistograms;

  constructor(componentCount: number) {
    this.arrived = new Float64Array(componentCount);
    this.waited = new Float64Array(componentCount);
    this.outcomeCounts = new Float64Array(componentCount * OUTCOME_ARRAY_STRIDE);
    this.totalResponseTimeUs = new Float64Array(componentCount);
    this.queueLengths = new Int32Array(componentCount);
    this.maxQueueLengths = new Int32Array(componentCount);
    this.latencies = new LatencyHistograms(componentCount);
  }

  countOutcome(component: number, outcome: number): void {
    this.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!++;
  }

  /** Counts the end of a visit that the component had admitted. */
  countResponse(component: number, outcome: number, responseTimeUs: number): void {
    this.totalResponseTimeUs[component]! += responseTimeUs;
    this.latencies.add(component, responseTimeUs);
    this.countOutcome(component, outcome);
  }

  /** Forgets the warm-up's latencies and peaks, which can't be subtracted later as a count can. */
  startMeasuring(): void {
    for (const component of this.arrived.keys()) this.latencies.clear(component);
    this.maxQueueLengths.set(this.queueLengths);
  }
}
