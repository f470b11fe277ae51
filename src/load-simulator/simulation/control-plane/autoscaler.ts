// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_DOWN, INSTANCE_DRAINING, INSTANCE_UP, type InstanceTable } from '../engine/instances.ts';
import type { WorkScheduler } from '../engine/work-scheduler.ts';
import type { CompiledDesign } from '../plan.ts';
import type { InstanceFleet } from './fleet.ts';

/**
 * Autoscaling follows the Kubernetes Horizontal Pod Autoscaler. Every 15 seconds it computes the instance
 * count that would bring utilization to the target, with a tolerance of 10%. It scales down only after five
 * minutes of lower recommendations (Kubernetes documentation, "Horizontal Pod Autoscaling", 2026).
 */
export const AUTOSCALING = { intervalUs: 15e6, tolerance: 0.1, stabilizationSamples: 20 };

interface AutoscalerDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'schedule'>;
  readonly instances: InstanceTable;
  /** The component's cores, if they are modeled. */
  readonly cores: WorkScheduler['cores'];
  readonly fleet: Pick<InstanceFleet, 'addInstances' | 'removeInstances'>;
}

/** Scales one component with its load and replaces its failed instances. */
export class Autoscaler {
  readonly component: number;
  readonly #plan: CompiledDesign;
  readonly #clock: AutoscalerDependencies['clock'];
  readonly #instances: AutoscalerDependencies['instances'];
  readonly #cores: AutoscalerDependencies['cores'];
  readonly #fleet: AutoscalerDependencies['fleet'];
  readonly #recommendedCounts: number[] = [];
  #startingCount = 0;
  #previousBusySlotTimeUs = 0;
  #lastReadyAtUs = 0;
  #isShortOfInstances = false;

  constructor(plan: CompiledDesign, component: number, dependencies: AutoscalerDependencies) {
    this.component = component;
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#instances = dependencies.instances;
    this.#cores = dependencies.cores;
    this.#fleet = dependencies.fleet;
    this.#clock.schedule(AUTOSCALING.intervalUs, () => this.#evaluate());
  }

  /** When the instances that the current load needs will be ready, or 0 if none are on their way. */
  get readyAtUs(): number {
    return this.#isShortOfInstances && this.#startingCount > 0 ? this.#lastReadyAtUs : 0;
  }

  #evaluate(): void {
    const { component } = this;
    const { instances: minInstances = 1, autoscaling } = this.#plan.stations[component]!;
    let upCount = 0;
    // Where CPU is modeled, it is the scaling signal. Otherwise, the signal is the share of slots in use.
    const cores = this.#cores;
    let busyArea = 0;
    for (
      let i = this.#plan.instanceOffsets[component]!;
      i < this.#plan.instanceOffsets[component + 1]!;
      i++
    ) {
      this.#instances.accumulateLoad(i);
      busyArea +=
        cores?.getBusyUs(i - this.#plan.instanceOffsets[component]!, this.#clock.now) ??
        this.#instances.busySlotTimeUs[i]!;
      if (this.#instances.status[i] === INSTANCE_UP) upCount++;
      else if (
        this.#instances.status[i] === INSTANCE_DRAINING &&
        this.#instances.busySlots[i] === 0 &&
        this.#instances.waiting[i] === 0
      )
        this.#instances.status[i] = INSTANCE_DOWN;
    }
    const busyInstances =
      (busyArea - this.#previousBusySlotTimeUs) /
      AUTOSCALING.intervalUs /
      (cores ? 1 : this.#instances.concurrency[component]!);
    this.#previousBusySlotTimeUs = busyArea;
    const ratio = upCount > 0 ? busyInstances / upCount / autoscaling!.targetUtilization : 1;
    const needed = Math.abs(ratio - 1) <= AUTOSCALING.tolerance ? upCount : Math.ceil(upCount * ratio);
    const recommended = Math.min(autoscaling!.maxInstances, Math.max(minInstances, needed));
    this.#isShortOfInstances = needed > upCount || upCount === 0;
    const recommendations = this.#recommendedCounts;
    recommendations.push(recommended);
    if (recommendations.length > AUTOSCALING.stabilizationSamples) recommendations.shift();
    // Instances that are still starting count as well, so the same load does not trigger scaling twice.
    const missing = recommended - upCount - this.#startingCount;
    if (missing > 0) {
      this.#startingCount += missing;
      this.#lastReadyAtUs = this.#clock.now + autoscaling!.startupTime * 1000;
      this.#clock.schedule(this.#lastReadyAtUs, () => {
        this.#startingCount -= missing;
        this.#fleet.addInstances(component, missing);
      });
    } else if (recommendations.length === AUTOSCALING.stabilizationSamples)
      this.#fleet.removeInstances(component, upCount - Math.max(...recommendations));
    this.#clock.schedule(this.#clock.now + AUTOSCALING.intervalUs, () => this.#evaluate());
  }
}
