// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import { OUTCOME_CACHE_MISS } from '../../model/mechanisms/outcomes.ts';
import { NORMAL_PRIORITY } from '../../model/mechanisms/station.ts';
import {
  type ComponentVisitTable,
  OPERATION_READ,
  OPERATION_UNSPECIFIED,
  OPERATION_WRITE,
} from '../../model/mechanisms/visits.ts';
import type { DesignClientMetrics, RequestClassMetrics } from '../metrics.ts';
import type { CompiledDesign } from '../plan.ts';
import { LatencyHistograms } from './latencies.ts';

/** Gives each request of one client its class and priority, and measures reads and writes separately. */
export class RequestClasses {
  readonly #readShare: number | undefined;
  readonly #rng: () => number;
  /** These are indexed by `OPERATION_READ` and `OPERATION_WRITE`. */
  readonly #priorityRanks: readonly number[];
  readonly #sent = new Float64Array(2);
  readonly #succeeded = new Float64Array(2);
  readonly #latencies = new LatencyHistograms(2);

  private constructor(readShare: number | undefined, priorityRanks: readonly number[], rng: () => number) {
    this.#readShare = readShare;
    this.#priorityRanks = priorityRanks;
    this.#rng = rng;
  }

  /** Returns `undefined` if the client's requests have no class and the normal priority. */
  static createIfNeeded(plan: CompiledDesign, component: number, seed: number): RequestClasses | undefined {
    const { readShare, priorities = [NORMAL_PRIORITY, NORMAL_PRIORITY] } =
      plan.stations[component]!.workload!;
    if (readShare === undefined && priorities[0] === NORMAL_PRIORITY) return undefined;
    return new RequestClasses(
      readShare,
      priorities.map((priority) => plan.priorities.indexOf(priority)),
      createRandomStream(seed, `${plan.design.components[component]!.name}: request classes`),
    );
  }

  classify(visits: ComponentVisitTable, visit: number): void {
    const readShare = this.#readShare;
    const operation = readShare === undefined || this.#rng() < readShare ? OPERATION_READ : OPERATION_WRITE;
    if (readShare !== undefined) visits.operation[visit] = operation;
    visits.priorityRank[visit] = this.#priorityRanks[operation]!;
  }

  /** Counts a finished request. */
  record(operation: number, outcome: number, latencyUs: number): void {
    if (operation === OPERATION_UNSPECIFIED) return;
    this.#sent[operation]!++;
    if (outcome > OUTCOME_CACHE_MISS) return;
    this.#succeeded[operation]!++;
    this.#latencies.add(operation, latencyUs);
  }

  getMetrics(): Pick<DesignClientMetrics, 'reads' | 'writes'> {
    const summarize = (operation: number): RequestClassMetrics => ({
      sent: this.#sent[operation]!,
      succeeded: this.#succeeded[operation]!,
      latency: this.#latencies.summarize(operation),
    });
    return this.#readShare === undefined
      ? {}
      : { reads: summarize(OPERATION_READ), writes: summarize(OPERATION_WRITE) };
  }
}
