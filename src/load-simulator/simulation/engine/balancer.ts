// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { KeyRouter } from '../../model/mechanisms/key-routers.ts';
import type { LoadBalancingPolicy } from '../../model/mechanisms/station.ts';
import {
  type ComponentVisitTable,
  OPERATION_READ,
  OPERATION_UNSPECIFIED,
  OPERATION_WRITE,
} from '../../model/mechanisms/visits.ts';
import { type CompiledDesign, createComponentRngs } from '../plan.ts';
import { INSTANCE_UP, type InstanceTable } from './instances.ts';
import type { InstanceRegistry } from './registry.ts';

/** In a larger fleet, least-outstanding balancing compares only this many instances, from a random start. */
const MAX_COMPARED_INSTANCES = 128;

/** Says that no particular instance asked for a request, so the balancer picks one. */
export const ANY_INSTANCE = -1;

interface BalancerDependencies {
  readonly visits: ComponentVisitTable;
  readonly instances: Pick<InstanceTable, 'status' | 'countOutstanding'>;
  readonly registry: Pick<InstanceRegistry, 'countInstances' | 'getInstance' | 'isRegistered'>;
  /** Returns how long a request would wait for a core of an instance, numbered from 0 within its component. */
  getCpuWaitUs(component: number, instance: number): number;
}

/**
 * Picks the instance that serves each request. A data store has a key router, a cache's keys each live on one
 * instance, and any other component follows the caller's load-balancing policy.
 */
export class InstanceBalancer {
  /** The router of each component that is a data store. */
  readonly keyRouters: readonly (KeyRouter | undefined)[];
  readonly #plan: CompiledDesign;
  readonly #visits: ComponentVisitTable;
  readonly #instances: BalancerDependencies['instances'];
  readonly #registry: BalancerDependencies['registry'];
  readonly #rngs: readonly (() => number)[];
  readonly #roundRobinCursor: Int32Array;

  constructor(
    plan: CompiledDesign,
    seed: number,
    { visits, instances, registry, getCpuWaitUs }: BalancerDependencies,
  ) {
    this.#plan = plan;
    this.#visits = visits;
    this.#instances = instances;
    this.#registry = registry;
    this.#rngs = createComponentRngs(plan, seed, 'instances');
    this.#roundRobinCursor = new Int32Array(plan.stations.length);
    this.keyRouters = plan.stations.map((station, component) => {
      const first = plan.instanceOffsets[component]!;
      return station.createKeyRouter?.(
        {
          isUp: (i) => instances.status[first + i] === INSTANCE_UP,
          isRegistered: (i) => registry.isRegistered(component, first + i),
          getCpuWaitUs: (i) => getCpuWaitUs(component, i),
        },
        this.#rngs[component]!,
      );
    });
  }

  /**
   * Returns the instance for a visit. A negative result means that there is none, and from a key router it is
   * the negated outcome.
   *
   * @param pulledBy The instance that asked for the request, or `ANY_INSTANCE`. A key router overrules it.
   */
  chooseInstance(visit: number, balancing: LoadBalancingPolicy, pulledBy: number): number {
    const component = this.#visits.component[visit]!;
    const router = this.keyRouters[component];
    if (router !== undefined) return this.#routeByKey(visit, component, router);
    if (pulledBy !== ANY_INSTANCE) return pulledBy;
    const registry = this.#registry;
    const count = registry.countInstances(component);
    if (count <= 1) return count === 0 ? -1 : registry.getInstance(component, 0);
    const key = this.#visits.key[visit]!;
    return key >= 0
      ? registry.getInstance(component, key % count)
      : this.#balance(component, balancing, count);
  }

  /**
   * The visit's resource id holds key × 2 + operation, so that a retry or a hedged request repeats the same
   * operation on the same key.
   */
  #routeByKey(visit: number, component: number, router: KeyRouter): number {
    const visits = this.#visits;
    if (visits.resourceId[visit]! < 0) {
      const rng = this.#rngs[component]!;
      if (visits.operation[visit] === OPERATION_UNSPECIFIED)
        visits.operation[visit] = rng() < router.readShare ? OPERATION_READ : OPERATION_WRITE;
      let key = router.keySpace.drawKey(rng);
      if (this.#plan.calls[visits.call[visit]!]!.fanOut > 0)
        key = router.keySpace.moveToPartition(key, visits.completedRepetitions[visit]!);
      visits.resourceId[visit] = key * 2 + visits.operation[visit]!;
    }
    const resourceId = visits.resourceId[visit]!;
    visits.operation[visit] = resourceId & 1;
    const instance = router.route(resourceId >> 1, visits.operation[visit] === OPERATION_WRITE);
    return instance < 0 ? instance : this.#plan.instanceOffsets[component]! + instance;
  }

  #balance(component: number, balancing: LoadBalancingPolicy, count: number): number {
    const registry = this.#registry;
    const rng = this.#rngs[component]!;
    switch (balancing) {
      case 'round-robin': {
        const turn = this.#roundRobinCursor[component]!;
        this.#roundRobinCursor[component] = turn + 1 >= count ? 0 : turn + 1;
        return registry.getInstance(component, turn < count ? turn : 0);
      }
      case 'random':
        return registry.getInstance(component, Math.floor(rng() * count));
      case 'two-choices': {
        // One random number serves both choices, because its fractional part is still uniformly distributed.
        const u = rng() * count;
        const firstChoice = Math.floor(u);
        const secondChoice = (firstChoice + 1 + Math.floor((u - firstChoice) * (count - 1))) % count;
        return this.#pickLessLoaded(
          registry.getInstance(component, firstChoice),
          registry.getInstance(component, secondChoice),
        );
      }
      case 'least-outstanding': {
        const start = Math.floor(rng() * count);
        let best = registry.getInstance(component, start);
        const from = count > MAX_COMPARED_INSTANCES ? start : 0;
        for (let n = 0; n < Math.min(count, MAX_COMPARED_INSTANCES); n++)
          best = this.#pickLessLoaded(best, registry.getInstance(component, (from + n) % count));
        return best;
      }
    }
  }

  #pickLessLoaded(a: number, b: number): number {
    return this.#instances.countOutstanding(b) < this.#instances.countOutstanding(a) ? b : a;
  }
}
