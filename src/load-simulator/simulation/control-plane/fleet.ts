// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import type { ComponentModels } from '../engine/component-models.ts';
import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_DOWN, INSTANCE_DRAINING, INSTANCE_UP, type InstanceTable } from '../engine/instances.ts';
import type { InstanceRegistry } from '../engine/registry.ts';
import type { Stations } from '../engine/stations.ts';
import type { StreamDelivery } from '../engine/streams.ts';
import { type CompiledDesign, listInstances } from '../plan.ts';
import type { HealthCheckRouter } from './routing.ts';

interface FleetDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'schedule'>;
  readonly instances: Pick<InstanceTable, 'status' | 'isPrimary'>;
  readonly registry: Pick<InstanceRegistry, 'register' | 'deregister' | 'countInstances'>;
  readonly stations: Pick<Stations, 'killInstances' | 'reviveInstance'>;
  readonly streams: Pick<StreamDelivery, 'handleInstanceFailure' | 'handleInstanceRecovery'>;
  readonly caches: ComponentModels['caches'];
  readonly router: Pick<HealthCheckRouter, 'scheduleHealthCheck'>;
}

/** Manages the lifecycle of instances: failure, failure detection, failover, repair and scaling. */
export class InstanceFleet {
  readonly #plan: CompiledDesign;
  readonly #clock: FleetDependencies['clock'];
  readonly #instances: FleetDependencies['instances'];
  readonly #registry: FleetDependencies['registry'];
  readonly #stations: FleetDependencies['stations'];
  readonly #streams: FleetDependencies['streams'];
  readonly #caches: FleetDependencies['caches'];
  readonly #router: FleetDependencies['router'];
  /**
   * The number of active faults that keep each instance down. `#lossCounts` numbers its failures so that
   * outdated timers can be ignored.
   */
  readonly #outageCounts: Int32Array;
  readonly #lossCounts: Int32Array;
  /** Marks the instances that autoscaling has not started or has removed, which a repair must not start. */
  readonly #isSpare: Uint8Array;

  constructor(plan: CompiledDesign, dependencies: FleetDependencies) {
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#instances = dependencies.instances;
    this.#registry = dependencies.registry;
    this.#stations = dependencies.stations;
    this.#streams = dependencies.streams;
    this.#caches = dependencies.caches;
    this.#router = dependencies.router;
    this.#outageCounts = new Int32Array(this.#instances.status.length);
    this.#lossCounts = new Int32Array(this.#instances.status.length);
    this.#isSpare = this.#instances.status.map((status) => Number(status === INSTANCE_DOWN));
  }

  /**
   * Takes instances of one component down until `restore` has been called once for each call to this method.
   * A failed primary comes back when its standby takes over.
   *
   * @param isRegional Whether the whole Region is down, including any standby in another of its zones.
   */
  fail(component: number, instances: readonly number[], isRegional: boolean): void {
    for (const i of instances) this.#outageCounts[i]!++;
    const failed = instances.filter((i) => this.#instances.status[i] !== INSTANCE_DOWN);
    if (failed.length === 0) return;
    const first = this.#plan.instanceOffsets[component]!;
    this.#streams.handleInstanceFailure(component, failed);
    this.#stations.killInstances(component, failed);
    // A cache's replica takes over its keys, unless it is lost as well.
    const keepsKeys = this.#plan.stations[component]!.primary !== undefined && !isRegional;
    for (const i of keepsKeys ? [] : failed)
      this.#caches[component]?.evict(i - first, this.#plan.instanceOffsets[component + 1]! - first);
    const losses = new Map(failed.map((i) => [i, ++this.#lossCounts[i]!]));
    const isStillDown = (i: number) =>
      this.#instances.status[i] === INSTANCE_DOWN && this.#lossCounts[i] === losses.get(i);
    const primaries = failed.filter((i) => this.#instances.isPrimary(component, i));
    const { primary } = this.#plan.stations[component]!;
    if (primaries.length > 0 && !isRegional && primary!.failover < Number.POSITIVE_INFINITY) {
      this.#clock.schedule(this.#clock.now + primary!.failover * 1000, () => {
        for (const i of primaries.filter(isStillDown)) this.#revive(component, i);
        this.#router.scheduleHealthCheck();
      });
    }
    this.#clock.schedule(this.#clock.now + this.#plan.detectionDelaysMs[component]! * 1000, () => {
      // Deregistering from the end moves the fewest entries.
      for (const i of failed.toReversed())
        if (isStillDown(i) && !this.#instances.isPrimary(component, i))
          this.#registry.deregister(component, i);
    });
    this.#router.scheduleHealthCheck();
  }

  /** Ends one `fail` of each instance, and restarts those that nothing else keeps down. */
  restore(component: number, instances: readonly number[]): void {
    const repaired = instances.filter(
      (i) =>
        --this.#outageCounts[i]! === 0 &&
        this.#instances.status[i] === INSTANCE_DOWN &&
        this.#isSpare[i] === 0,
    );
    // With no healthy instance left, callers try all of them, so they need not wait for a health check.
    const isFailingOpen = this.#registry.countInstances(component) === 0;
    this.#start(component, repaired, isFailingOpen ? 0 : this.#plan.detectionDelaysMs[component]! * 1000);
  }

  #start(component: number, instances: readonly number[], detectionDelayUs: number): void {
    for (const i of instances) this.#revive(component, i);
    const losses = instances.map((i) => this.#lossCounts[i]);
    this.#clock.schedule(this.#clock.now + detectionDelayUs, () => {
      for (const [n, i] of instances.entries())
        if (this.#lossCounts[i] === losses[n] && this.#instances.status[i] === INSTANCE_UP)
          this.#registry.register(component, i);
    });
    this.#router.scheduleHealthCheck();
  }

  #revive(component: number, i: number): void {
    this.#streams.handleInstanceRecovery(component, i);
    this.#stations.reviveInstance(component, i);
  }

  /** Starts up to `count` instances that are not running and that no fault keeps down. */
  addInstances(component: number, count: number): void {
    const added = listInstances(this.#plan, component)
      .filter((i) => this.#instances.status[i] === INSTANCE_DOWN && this.#outageCounts[i] === 0)
      .slice(0, count);
    for (const i of added) this.#isSpare[i] = 0;
    this.#start(component, added, 0);
  }

  /** Drains up to `count` instances, starting with the last. */
  removeInstances(component: number, count: number): void {
    if (count <= 0) return;
    const running = listInstances(this.#plan, component).filter(
      (i) => this.#instances.status[i] === INSTANCE_UP,
    );
    for (const i of running.slice(-count).reverse()) {
      this.#instances.status[i] = INSTANCE_DRAINING;
      this.#isSpare[i] = 1;
      this.#registry.deregister(component, i);
    }
  }
}
