// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';
import { estimateRegionRoundTripMs } from '../../model/regions.ts';
import type { CompiledDesign } from '../plan.ts';

/** Looks up the network time of calls between Regions. */
export class RegionLatencies {
  readonly #plan: CompiledDesign;
  readonly #visits: ComponentVisitTable;
  /** The round-trip times between components. */
  readonly #roundTripsUs: readonly Float64Array[];

  static isNeededFor({ regions }: CompiledDesign): boolean {
    return new Set(regions.filter((region) => region !== undefined)).size > 1;
  }

  constructor(plan: CompiledDesign, visits: ComponentVisitTable) {
    this.#plan = plan;
    this.#visits = visits;
    // Consumers fetch messages ahead of time, so distance does not limit their throughput.
    this.#roundTripsUs = plan.regions.map((from, c) =>
      Float64Array.from(plan.regions, (to) =>
        plan.stations[c]!.messageStorage ? 0 : estimateRegionRoundTripMs(from, to) * 1000,
      ),
    );
  }

  /** A request that passed through a global component, such as DNS, still comes from its sender's Region. */
  getRoundTripUs(attempt: number): number {
    const { caller, callerGeneration, component, generation } = this.#visits;
    for (let v = attempt; caller[v]! >= 0 && generation[caller[v]!] === callerGeneration[v]; v = caller[v]!) {
      const sender = component[caller[v]!]!;
      if (this.#plan.regions[sender] !== undefined) return this.#roundTripsUs[sender]![component[attempt]!]!;
    }
    return 0;
  }
}
