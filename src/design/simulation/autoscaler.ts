// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import { INSTANCE_DOWN, INSTANCE_DRAINING, INSTANCE_UP } from './instances.ts';
import type { DesignEngineKernel } from './kernel.ts';

/**
 * Autoscaling follows the Kubernetes Horizontal Pod Autoscaler. Every 15 seconds it computes the instance
 * count that would bring utilization to the target, with a tolerance of 10%. It scales down only after five
 * minutes of lower recommendations (Kubernetes documentation, "Horizontal Pod Autoscaling", 2026).
 */
export const AUTOSCALING = { intervalUs: 15e6, tolerance: 0.1, stabilizationSamples: 20 };

/** What an autoscaler asks of the fleet. Both operations take one pass over the component's instances. */
interface ScalableFleet {
  addInstances(component: number, count: number): void;
  removeInstances(component: number, count: number): void;
}

/** Scales one component with its load and replaces its failed instances. */
export class Autoscaler {
  readonly component: number;
  readonly #kernel: DesignEngineKernel;
  readonly #fleet: ScalableFleet;
  readonly #recommendedCounts: number[] = [];
  #startingCount = 0;
  #previousBusySlotTimeUs = 0;
  #lastReadyAtUs = 0;
  #isShortOfInstances = false;

  constructor(kernel: DesignEngineKernel, fleet: ScalableFleet, component: number) {
    this.component = component;
    this.#kernel = kernel;
    this.#fleet = fleet;
    kernel.schedule(AUTOSCALING.intervalUs, () => this.#evaluate());
  }

  /** When the instances that the current load needs will be ready, or 0 if none are on their way. */
  get readyAtUs(): number {
    return this.#isShortOfInstances && this.#startingCount > 0 ? this.#lastReadyAtUs : 0;
  }

  #evaluate(): void {
    const kernel = this.#kernel;
    const { component } = this;
    const { instances: minInstances = 1, autoscaling } = kernel.plan.stations[component]!;
    let upCount = 0;
    // Where CPU is modeled, it is the scaling signal. Otherwise, the signal is the share of slots in use.
    const cores = kernel.workSchedulers[component]?.cores;
    let busyArea = 0;
    for (let i = kernel.instanceOffsets[component]!; i < kernel.instanceOffsets[component + 1]!; i++) {
      kernel.accumulateLoad(i);
      busyArea +=
        cores?.getBusyUs(i - kernel.instanceOffsets[component]!, kernel.now) ?? kernel.busySlotTimeUs[i]!;
      if (kernel.status[i] === INSTANCE_UP) upCount++;
      else if (kernel.status[i] === INSTANCE_DRAINING && kernel.busySlots[i] === 0 && kernel.waiting[i] === 0)
        kernel.status[i] = INSTANCE_DOWN;
    }
    const busyInstances =
      (busyArea - this.#previousBusySlotTimeUs) /
      AUTOSCALING.intervalUs /
      (cores ? 1 : kernel.concurrency[component]!);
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
      this.#lastReadyAtUs = kernel.now + autoscaling!.startupTime * 1000;
      kernel.schedule(this.#lastReadyAtUs, () => {
        this.#startingCount -= missing;
        this.#fleet.addInstances(component, missing);
      });
    } else if (recommendations.length === AUTOSCALING.stabilizationSamples)
      this.#fleet.removeInstances(component, upCount - Math.max(...recommendations));
    kernel.schedule(kernel.now + AUTOSCALING.intervalUs, () => this.#evaluate());
  }
}
