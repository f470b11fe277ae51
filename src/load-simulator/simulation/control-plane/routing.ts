// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import { estimateRegionRoundTripMs } from '../../model/regions.ts';
import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_UP, type InstanceTable } from '../engine/instances.ts';
import { type CompiledDesign, listCallIndexes, listInstances } from '../plan.ts';

/** Cached DNS answers expire evenly over one TTL, which is approximated by this many steps. */
const TTL_STEPS = 10;

/** Lists the calls that a component chooses between, which excludes those that it makes on every request. */
const listRouteIndexes = (plan: CompiledDesign, component: number): number[] =>
  listCallIndexes(plan, component).filter((callIndex) => plan.calls[callIndex]!.isRoute);

/** Checks whether a component chooses between several endpoints, as a load balancer or DNS does. */
export const isRouter = (plan: CompiledDesign, component: number): boolean =>
  plan.stations[component]!.choosesOneCall === true &&
  plan.stations[component]!.balancing !== undefined &&
  listRouteIndexes(plan, component).length > 1;

/** Lists the calls whose failure makes the component's own request fail. */
const listRequiredCalls = (plan: CompiledDesign, component: number): number[] =>
  plan.stations[component]!.messageStorage !== undefined
    ? []
    : listCallIndexes(plan, component).filter((callIndex) => {
        const { call, isEnqueue, hasCacheFallback, isPush } = plan.calls[callIndex]!;
        return (
          !isPush && (!call.async || isEnqueue) && !hasCacheFallback && !call.isOptional && call.share > 0
        );
      });

/** Returns the time in milliseconds after which a router has moved all traffic away from a failed endpoint. */
export function getReroutingDelayMs(plan: CompiledDesign, router: number): number {
  const { balancing, routing } = plan.stations[router]!;
  return (balancing?.detectionDelayMs ?? 0) + (routing?.ttlMs ?? 0);
}

interface RouterDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'schedule'>;
  readonly instances: Pick<InstanceTable, 'status' | 'isPrimary'>;
  /** The current error rate (0 to 1) of each component. */
  readonly errorRates: Float64Array;
  /** The router writes these (see `CallSequencer.routingWeights`). */
  readonly routingWeights: readonly Float64Array[];
}

/**
 * Moves the traffic of load balancers and DNS between their endpoints according to health checks.
 *
 * The checks are deep: an endpoint is healthy if it is serving and so is every dependency that it waits for.
 * If no endpoint is healthy, the router fails open and uses all of them, as Route 53 and the Application Load
 * Balancer do. The only cost per request is a lookup in `routingWeights`.
 */
export class HealthCheckRouter {
  readonly #plan: CompiledDesign;
  readonly #clock: RouterDependencies['clock'];
  readonly #instances: RouterDependencies['instances'];
  readonly #errorRates: RouterDependencies['errorRates'];
  readonly #routingWeights: RouterDependencies['routingWeights'];
  readonly #routers: readonly number[];
  /** For each call, whether its callee is healthy, and whether its router believes so. */
  readonly #isHealthy: Uint8Array;
  readonly #isBelievedHealthy: Uint8Array;
  /** Numbers each call's changes in health, so that a change that is undone before detection is ignored. */
  readonly #changeCounts: Int32Array;
  #isCheckScheduled = false;

  constructor(plan: CompiledDesign, dependencies: RouterDependencies) {
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#instances = dependencies.instances;
    this.#errorRates = dependencies.errorRates;
    this.#routingWeights = dependencies.routingWeights;
    this.#routers = [...plan.stations.keys()].filter((component) => isRouter(plan, component));
    this.#isHealthy = new Uint8Array(plan.calls.length).fill(1);
    this.#isBelievedHealthy = this.#isHealthy.slice();
    this.#changeCounts = new Int32Array(plan.calls.length);
    for (const router of this.#routers)
      for (const origin of this.#listOrigins(router))
        this.#routingWeights[origin]!.set(this.#computeWeights(router, origin), plan.callOffsets[router]);
  }

  /** A component is serving if an instance that can take any request is up. Read replicas alone are not enough. */
  #isServing(component: number): boolean {
    if (this.#errorRates[component]! >= 1) return false;
    const hasPrimary = this.#plan.stations[component]!.primary !== undefined;
    return listInstances(this.#plan, component).some(
      (i) =>
        this.#instances.status[i] === INSTANCE_UP && (!hasPrimary || this.#instances.isPrimary(component, i)),
    );
  }

  /** Call this whenever a component may have failed or recovered. Simultaneous changes share one check. */
  scheduleHealthCheck(): void {
    if (this.#routers.length === 0 || this.#isCheckScheduled) return;
    this.#isCheckScheduled = true;
    this.#clock.schedule(this.#clock.now, () => {
      this.#isCheckScheduled = false;
      this.#checkEndpoints();
    });
  }

  #checkEndpoints(): void {
    const plan = this.#plan;
    const results = new Map<number, boolean>();
    for (const router of this.#routers)
      for (const callIndex of listRouteIndexes(plan, router)) {
        const health = Number(this.#isComponentHealthy(plan.calls[callIndex]!.calleeIndex, results));
        if (health === this.#isHealthy[callIndex]) continue;
        this.#isHealthy[callIndex] = health;
        const change = ++this.#changeCounts[callIndex]!;
        this.#clock.schedule(
          this.#clock.now + plan.stations[router]!.balancing!.detectionDelayMs * 1000,
          () => {
            if (this.#changeCounts[callIndex] === change) this.#reroute(router, callIndex, health);
          },
        );
      }
  }

  #isComponentHealthy(component: number, results: Map<number, boolean>): boolean {
    const known = results.get(component);
    if (known !== undefined) return known;
    const plan = this.#plan;
    // A component that is reached again through a cycle does not count against itself.
    results.set(component, true);
    const isCalleeHealthy = (callIndex: number) =>
      this.#isComponentHealthy(plan.calls[callIndex]!.calleeIndex, results);
    const isHealthy =
      this.#isServing(component) &&
      (isRouter(plan, component)
        ? listRouteIndexes(plan, component).some(isCalleeHealthy) &&
          listRequiredCalls(plan, component).every((c) => plan.calls[c]!.isRoute || isCalleeHealthy(c))
        : listRequiredCalls(plan, component).every(isCalleeHealthy));
    results.set(component, isHealthy);
    return isHealthy;
  }

  #reroute(router: number, callIndex: number, health: number): void {
    const ttlUs = (this.#plan.stations[router]!.routing?.ttlMs ?? 0) * 1000;
    const steps = ttlUs > 0 ? TTL_STEPS : 1;
    const first = this.#plan.callOffsets[router]!;
    const origins = this.#listOrigins(router);
    const before = origins.map((origin) => this.#computeWeights(router, origin));
    this.#isBelievedHealthy[callIndex] = health;
    for (const [o, origin] of origins.entries()) {
      const weights = this.#routingWeights[origin]!;
      const shifts = this.#computeWeights(router, origin).map((after, i) => (after - before[o]![i]!) / steps);
      for (let step = 0; step < steps; step++)
        this.#clock.schedule(this.#clock.now + (ttlUs * (step + 0.5)) / steps, () => {
          for (const [i, shift] of shifts.entries()) weights[first + i]! += shift;
        });
    }
  }

  #listOrigins(router: number): number[] {
    return [
      ...new Set(
        this.#plan.calls.flatMap(({ callerIndex, calleeIndex }) =>
          calleeIndex === router ? [callerIndex] : [],
        ),
      ),
    ];
  }

  /** Returns each endpoint's share (0 to 1) of the requests that `origin` sends to the router. */
  #computeWeights(router: number, origin: number): number[] {
    const plan = this.#plan;
    const policy = plan.stations[router]!.routing?.policy;
    const all = listCallIndexes(plan, router);
    const prefer = (candidates: number[], predicate: (callIndex: number) => boolean) =>
      candidates.some(predicate) ? candidates.filter(predicate) : candidates;
    const getShare = (callIndex: number) => plan.calls[callIndex]!.call.share;
    const getDistance = (callIndex: number) =>
      estimateRegionRoundTripMs(plan.regions[origin], plan.regions[plan.calls[callIndex]!.calleeIndex]);
    let chosen = prefer(
      listRouteIndexes(plan, router),
      (callIndex) => this.#isBelievedHealthy[callIndex] === 1,
    );
    chosen = prefer(chosen, (c) => getShare(c) > 0);
    if (policy === 'failover') chosen = chosen.slice(0, 1);
    if (policy === 'latency') {
      const shortest = Math.min(...chosen.map(getDistance));
      chosen = chosen.filter((callIndex) => getDistance(callIndex) === shortest);
    }
    const total = chosen.reduce((sum, callIndex) => sum + getShare(callIndex), 0);
    return all.map((c) => (!chosen.includes(c) ? 0 : total > 0 ? getShare(c) / total : 1 / chosen.length));
  }
}
