// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import { componentKinds } from '../model/kinds/index.ts';
import { Autoscaler } from './autoscaler.ts';
import { INSTANCE_DOWN, INSTANCE_DRAINING, INSTANCE_UP } from './instances.ts';
import type { DesignEngineKernel } from './kernel.ts';
import { HealthCheckRouter, listCallIndexes } from './routing.ts';

/** The circumstances of an instance failure. */
export interface FailureScope {
  /** The instances never come back, and neither do their disks. */
  readonly isPermanent?: boolean;
  /** The whole Region is down, including any standby in another of its zones. */
  readonly isRegional?: boolean;
}

/** Manages the lifecycle of instances: failure, failure detection, failover and autoscaling. */
export class InstanceFleet {
  readonly router: HealthCheckRouter;
  readonly autoscalers: readonly Autoscaler[];
  readonly #kernel: DesignEngineKernel;
  /**
   * The number of active faults that keep each instance down. `#lossCounts` numbers its failures so that
   * outdated timers can be ignored.
   */
  readonly #outageCounts: Int32Array;
  readonly #lossCounts: Int32Array;
  /** Marks the instances that autoscaling has not started or has removed, which a repair must not start. */
  readonly #isSpare: Uint8Array;

  constructor(kernel: DesignEngineKernel) {
    this.#kernel = kernel;
    this.#outageCounts = new Int32Array(kernel.status.length);
    this.#lossCounts = new Int32Array(kernel.status.length);
    this.#isSpare = kernel.status.map((status) => Number(status === INSTANCE_DOWN));
    this.router = new HealthCheckRouter(kernel, (component) => this.#isServing(component));
    this.autoscalers = kernel.plan.stations.flatMap(({ autoscaling }, component) =>
      autoscaling ? [new Autoscaler(kernel, this, component)] : [],
    );
  }

  /** Lists a component's instances, including those that are down or that autoscaling may add. */
  listInstances(component: number): number[] {
    const { instanceOffsets } = this.#kernel;
    const first = instanceOffsets[component]!;
    return Array.from({ length: instanceOffsets[component + 1]! - first }, (_, i) => first + i);
  }

  /** A component is serving if an instance that can take any request is up. Read replicas alone are not enough. */
  #isServing(component: number): boolean {
    const kernel = this.#kernel;
    if (kernel.errorRates[component]! >= 1) return false;
    const hasPrimary = kernel.plan.stations[component]!.primary !== undefined;
    for (let i = kernel.instanceOffsets[component]!; i < kernel.instanceOffsets[component + 1]!; i++)
      if (kernel.status[i] === INSTANCE_UP && (!hasPrimary || kernel.isPrimary(component, i))) return true;
    return false;
  }

  /**
   * Takes instances of one component down until `restore` has been called once for each call to this method.
   * A failed primary comes back when its standby takes over.
   */
  fail(component: number, instances: readonly number[], scope: FailureScope = {}): void {
    const kernel = this.#kernel;
    for (const i of instances) this.#outageCounts[i]!++;
    const failed = instances.filter((i) => kernel.status[i] !== INSTANCE_DOWN);
    if (failed.length === 0) return;
    const first = kernel.instanceOffsets[component]!;
    kernel.writes.loseBackgroundWork(component, failed);
    kernel.killInstances(component, failed);
    // A cache's replica takes over its keys, unless it is lost as well.
    const keepsKeys = kernel.plan.stations[component]!.primary !== undefined && !scope.isRegional;
    if (!keepsKeys && kernel.caches[component]) kernel.writes.loseStoredData(component, failed, kernel.now);
    for (const i of keepsKeys ? [] : failed)
      kernel.caches[component]?.evict(i - first, kernel.instanceOffsets[component + 1]! - first);
    const losses = new Map(failed.map((i) => [i, ++this.#lossCounts[i]!]));
    const isStillDown = (i: number) =>
      kernel.status[i] === INSTANCE_DOWN && this.#lossCounts[i] === losses.get(i);
    const primaries = failed.filter((i) => kernel.isPrimary(component, i));
    const { primary, promotesAsyncReplica } = kernel.plan.stations[component]!;
    if (primaries.length > 0 && !scope.isRegional && primary!.failover < Number.POSITIVE_INFINITY) {
      const failedAtUs = kernel.now;
      kernel.schedule(failedAtUs + primary!.failover * 1000, () => {
        const replaced = primaries.filter(isStillDown);
        if (promotesAsyncReplica) kernel.writes.loseUnreplicatedWrites(component, replaced, failedAtUs);
        for (const i of replaced) kernel.reviveInstance(component, i);
        this.router.scheduleHealthCheck();
      });
    } else this.#countLostData(component, failed, scope);
    kernel.schedule(kernel.now + kernel.plan.detectionDelaysMs[component]! * 1000, () => {
      // Deregistering from the end moves the fewest entries.
      for (const i of failed.toReversed())
        if (isStillDown(i) && !kernel.isPrimary(component, i)) kernel.deregister(component, i);
    });
    this.router.scheduleHealthCheck();
  }

  #hasLiveInstance(component: number): boolean {
    const { status, instanceOffsets } = this.#kernel;
    return status.subarray(instanceOffsets[component], instanceOffsets[component + 1]).includes(INSTANCE_UP);
  }

  /** Counts the writes that are lost because no standby within the component takes over from the instances. */
  #countLostData(
    component: number,
    failed: readonly number[],
    { isPermanent, isRegional }: FailureScope,
  ): void {
    const kernel = this.#kernel;
    const { plan, writes, now } = kernel;
    const { isManaged, isUnreplicated, messageStorage } = plan.stations[component]!;
    if (componentKinds[plan.design.components[component]!.kind].stores === undefined) return;
    const holdsOwnData = isUnreplicated || failed.some((i) => kernel.isPrimary(component, i));
    if (!holdsOwnData && this.#hasLiveInstance(component)) return;
    const hasRemoteCopy = listCallIndexes(plan, component).some((callIndex) => {
      const { isReplication, calleeIndex } = plan.calls[callIndex]!;
      return (
        isReplication &&
        this.#isServing(calleeIndex) &&
        !(isRegional && plan.regions[calleeIndex] === plan.regions[component])
      );
    });
    if (hasRemoteCopy) writes.loseUnreplicatedWrites(component, failed, now);
    // A managed service keeps its data through any outage short of losing its Region.
    else if (!isPermanent || (isManaged && !isRegional)) return;
    else if (messageStorage !== undefined && !isUnreplicated) {
      const oldestUs = now - kernel.getOldestAgeUs(component);
      writes.loseMessages(component, kernel.countWaitingMessages(component), oldestUs, now);
    } else
      writes.loseStoredData(
        component,
        this.#hasLiveInstance(component) ? failed : this.listInstances(component),
        now,
      );
  }

  restore(component: number, instances: readonly number[]): void {
    const kernel = this.#kernel;
    const repaired = instances.filter(
      (i) => --this.#outageCounts[i]! === 0 && kernel.status[i] === INSTANCE_DOWN && this.#isSpare[i] === 0,
    );
    // With no healthy instance left, callers try all of them, so they need not wait for a health check.
    const isFailingOpen = kernel.registeredCount[component] === 0;
    this.#start(component, repaired, isFailingOpen ? 0 : kernel.plan.detectionDelaysMs[component]! * 1000);
  }

  #start(component: number, instances: readonly number[], detectionDelayUs: number): void {
    const kernel = this.#kernel;
    for (const i of instances) kernel.reviveInstance(component, i);
    const losses = instances.map((i) => this.#lossCounts[i]);
    kernel.schedule(kernel.now + detectionDelayUs, () => {
      for (const [n, i] of instances.entries())
        if (this.#lossCounts[i] === losses[n] && kernel.status[i] === INSTANCE_UP)
          kernel.register(component, i);
    });
    this.router.scheduleHealthCheck();
  }

  /** Starts up to `count` instances that are not running and that no fault keeps down. */
  addInstances(component: number, count: number): void {
    const added = this.listInstances(component)
      .filter((i) => this.#kernel.status[i] === INSTANCE_DOWN && this.#outageCounts[i] === 0)
      .slice(0, count);
    for (const i of added) this.#isSpare[i] = 0;
    this.#start(component, added, 0);
  }

  /** Drains up to `count` instances, starting with the last. */
  removeInstances(component: number, count: number): void {
    if (count <= 0) return;
    const kernel = this.#kernel;
    const running = this.listInstances(component).filter((i) => kernel.status[i] === INSTANCE_UP);
    for (const i of running.slice(-count).reverse()) {
      kernel.status[i] = INSTANCE_DRAINING;
      this.#isSpare[i] = 1;
      kernel.deregister(component, i);
    }
  }
}
