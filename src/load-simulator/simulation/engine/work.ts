// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { DistributionSampler } from '@quorum/sim';
import type { KeyRouter } from '../../model/mechanisms/key-routers.ts';
import { type ComponentVisitTable, OPERATION_WRITE } from '../../model/mechanisms/visits.ts';
import { type CompiledDesign, createComponentRngs } from '../plan.ts';
import type { SimulationClock } from './event-loop.ts';
import { WorkScheduler } from './work-scheduler.ts';

interface WorkDependencies {
  readonly clock: Pick<SimulationClock, 'now'>;
  readonly visits: ComponentVisitTable;
  /** A router says on which nodes a request runs, if there are several. */
  readonly keyRouters: readonly (Pick<KeyRouter, 'fanOut'> | undefined)[];
}

/** Decides how long a component's own work on a request takes, and whether it fails. Arrays are by component. */
export class ComponentWork {
  /** Faults change these two arrays. */
  readonly slowdownFactors: Float64Array;
  readonly errorRates: Float64Array;
  /** A component has a scheduler if its requests compete for cores or row locks. */
  readonly schedulers: readonly (WorkScheduler | undefined)[];
  readonly #clock: WorkDependencies['clock'];
  readonly #visits: ComponentVisitTable;
  readonly #instanceOffsets: Int32Array;
  readonly #serviceTimes: readonly (DistributionSampler | undefined)[];
  readonly #writeTimeFactors: Float64Array;
  readonly #rngs: readonly (() => number)[];

  constructor(plan: CompiledDesign, seed: number, { clock, visits, keyRouters }: WorkDependencies) {
    const { stations, instanceOffsets } = plan;
    this.#clock = clock;
    this.#visits = visits;
    this.#instanceOffsets = instanceOffsets;
    this.slowdownFactors = new Float64Array(stations.length).fill(1);
    this.errorRates = Float64Array.from(stations, (station) => station.errorRate ?? 0);
    this.#serviceTimes = stations.map((station) => station.serviceTime);
    this.#writeTimeFactors = Float64Array.from(stations, (station) => station.writeTimeFactor ?? 1);
    this.#rngs = createComponentRngs(plan, seed, 'work');
    this.schedulers = stations.map((station, component) =>
      station.serviceTime && (station.cpu || station.locksRows)
        ? new WorkScheduler(
            station,
            instanceOffsets[component + 1]! - instanceOffsets[component]!,
            keyRouters[component]?.fanOut,
            this.#rngs[component]!,
          )
        : undefined,
    );
  }

  /** A component without work of its own forwards a request immediately. */
  hasWork(component: number): boolean {
    return this.#serviceTimes[component] !== undefined;
  }

  /**
   * Starts the work of a visit that holds a slot, and returns the microseconds until it is done.
   *
   * @param extraDelayMs A delay, such as a cold start, that no fault stretches.
   */
  start(visit: number, extraDelayMs: number): number {
    const visits = this.#visits;
    const component = visits.component[visit]!;
    const isWrite = visits.operation[visit] === OPERATION_WRITE;
    const slowdown = this.slowdownFactors[component]! * (isWrite ? this.#writeTimeFactors[component]! : 1);
    const scheduler = this.schedulers[component];
    if (scheduler === undefined)
      return (this.#serviceTimes[component]!.sample(this.#rngs[component]!) * slowdown + extraDelayMs) * 1000;
    const instance = visits.instance[visit]! - this.#instanceOffsets[component]!;
    const writtenRow = isWrite ? visits.resourceId[visit]! >> 1 : -1;
    return scheduler.schedule(instance, writtenRow, this.#clock.now, slowdown) + extraDelayMs * 1000;
  }

  /** Checks whether the work that a component started last has to wait for a core or a row lock. */
  isLastStartDelayed(component: number): boolean {
    return this.schedulers[component]?.isLastRequestDelayed === true;
  }

  /** Decides at random whether the work that a component has just finished ends in an error. */
  drawFailure(component: number): boolean {
    const errorRate = this.errorRates[component]!;
    return errorRate > 0 && this.#rngs[component]!() < errorRate;
  }

  /** Returns how long a request would wait for a core of an instance, numbered from 0 within its component. */
  getCpuWaitUs(component: number, instance: number): number {
    return this.schedulers[component]?.cores?.getWaitUs(instance, this.#clock.now) ?? 0;
  }

  /** Frees the cores and locks of a failed instance. */
  cancel(component: number, i: number): void {
    this.schedulers[component]?.clear(i - this.#instanceOffsets[component]!, this.#clock.now);
  }
}
