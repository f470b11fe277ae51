// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import { InvalidInputError } from '@quorum/util';
import type { DesignFault } from '../../model/design.ts';
import {
  findComponentsInRegion,
  listFailureDomains,
  listZonesPaddedWithDefaults,
} from '../../model/regions.ts';
import { isRegionLocation } from '../../model/wording.ts';
import type { Clients } from '../engine/clients.ts';
import type { ComponentModels } from '../engine/component-models.ts';
import type { SimulationClock } from '../engine/event-loop.ts';
import { INSTANCE_DOWN, type InstanceTable } from '../engine/instances.ts';
import type { MessageStore } from '../engine/message-store.ts';
import type { ComponentWork } from '../engine/work.ts';
import { type CompiledDesign, listInstances } from '../plan.ts';
import type { InstanceFleet } from './fleet.ts';
import type { HealthCheckRouter } from './routing.ts';

type FaultEffect = DesignFault['effect'];

/**
 * Returns the instances that a fault takes down, by component, including those that autoscaling may add.
 * Components without a zone are spread evenly over the zones, and managed services survive the loss of one.
 *
 * @throws InvalidInputError if the fault names an unknown component or zone.
 */
export function findFailedInstances(
  plan: CompiledDesign,
  effect: FaultEffect,
): ReadonlyMap<number, readonly number[]> {
  if (effect.kind === 'kill') {
    const c = plan.findComponent(effect.component);
    return new Map([[c, listInstances(plan, c).slice(0, effect.instances)]]);
  }
  if (effect.kind !== 'lose-zone') return new Map();
  const { zone } = effect;
  const zones = listZonesPaddedWithDefaults(plan.design);
  const domains = listFailureDomains(plan.design);
  const zoneIndex = domains.findIndex((name) => name.toLowerCase() === zone.toLowerCase());
  if (zoneIndex < 0)
    throw new InvalidInputError(`Unknown zone \`${zone}\`. Choose one of these: ${domains.join(', ')}.`);
  if (isRegionLocation(zone))
    return new Map(findComponentsInRegion(plan.design, zone).map((c) => [c, listInstances(plan, c)]));
  return new Map(
    plan.stations.flatMap((station, c) => {
      const { zone: location, zoneCount = zones.length } = plan.design.components[c]!;
      const isSpread = !station.isManaged && (location === undefined || isRegionLocation(location));
      const instances = listInstances(plan, c).filter(
        (_, i) => location === domains[zoneIndex] || (isSpread && i % zoneCount === zoneIndex),
      );
      return instances.length > 0 && station.workload === undefined ? [[c, instances] as const] : [];
    }),
  );
}

interface FaultDependencies {
  readonly clock: Pick<SimulationClock, 'now' | 'schedule'>;
  readonly instances: Pick<InstanceTable, 'status'>;
  readonly fleet: Pick<InstanceFleet, 'fail' | 'restore'>;
  readonly router: Pick<HealthCheckRouter, 'scheduleHealthCheck'>;
  readonly work: Pick<ComponentWork, 'slowdownFactors' | 'errorRates'>;
  readonly clients: Pick<Clients, 'components' | 'setTrafficFactor'>;
  readonly caches: ComponentModels['caches'];
  readonly store: Pick<MessageStore, 'publishPoisonMessage'>;
}

/** Turns each kind of fault into a change to the part that it affects, and undoes the change when it ends. */
export class DesignFaultInjector {
  readonly #plan: CompiledDesign;
  readonly #clock: FaultDependencies['clock'];
  readonly #instances: FaultDependencies['instances'];
  readonly #fleet: FaultDependencies['fleet'];
  readonly #router: FaultDependencies['router'];
  readonly #work: FaultDependencies['work'];
  readonly #clients: FaultDependencies['clients'];
  readonly #caches: FaultDependencies['caches'];
  readonly #store: FaultDependencies['store'];
  readonly #activeFaults = new Set<FaultEffect>();

  constructor(plan: CompiledDesign, dependencies: FaultDependencies) {
    this.#plan = plan;
    this.#clock = dependencies.clock;
    this.#instances = dependencies.instances;
    this.#fleet = dependencies.fleet;
    this.#router = dependencies.router;
    this.#work = dependencies.work;
    this.#clients = dependencies.clients;
    this.#caches = dependencies.caches;
    this.#store = dependencies.store;
  }

  /**
   * Schedules the start and the end of each fault.
   *
   * @throws InvalidInputError if a fault names an unknown component or zone, or one that it can't apply to.
   */
  schedule(faults: readonly DesignFault[]): void {
    for (const { atMs, durationMs, effect } of faults) {
      const startFault = this.#prepare(effect);
      this.#clock.schedule(atMs * 1000, () => {
        const endFault = startFault();
        this.#activeFaults.add(effect);
        this.#applyActiveFaults();
        if (durationMs < Number.POSITIVE_INFINITY)
          this.#clock.schedule((atMs + durationMs) * 1000, () => {
            this.#activeFaults.delete(effect);
            this.#applyActiveFaults();
            endFault();
          });
      });
    }
  }

  /**
   * Resolves the fault's names before the run starts. The returned function starts the fault and returns a
   * function that ends it.
   */
  #prepare(effect: FaultEffect): () => () => void {
    const noop = () => {};
    switch (effect.kind) {
      case 'kill': {
        const c = this.#plan.findComponent(effect.component);
        return () => {
          const all = listInstances(this.#plan, c);
          const instances =
            effect.instances === undefined
              ? all
              : all.filter((i) => this.#instances.status[i] !== INSTANCE_DOWN).slice(0, effect.instances);
          return this.#failInstances(new Map([[c, instances]]));
        };
      }
      case 'lose-zone': {
        const instances = findFailedInstances(this.#plan, effect);
        return () => this.#failInstances(instances, isRegionLocation(effect.zone));
      }
      case 'cold-cache': {
        const cache = this.#caches[this.#plan.findComponent(effect.component)];
        if (cache === undefined)
          throw new InvalidInputError(`\`${effect.component}\` is not a cache, so it cannot be flushed.`);
        return () => {
          cache.evict();
          return noop;
        };
      }
      case 'poison': {
        const c = this.#plan.findComponent(effect.component);
        if (this.#plan.stations[c]!.messageStorage === undefined)
          throw new InvalidInputError(
            `\`${effect.component}\` is not a queue, so it cannot receive a poison message.`,
          );
        return () => {
          this.#store.publishPoisonMessage(c);
          return noop;
        };
      }
      case 'traffic':
        if (effect.client !== undefined) this.#findClient(effect.client);
        return () => noop;
      default:
        this.#plan.findComponent(effect.component);
        return () => noop;
    }
  }

  #findClient(name: string): number {
    const client = this.#clients.components.indexOf(this.#plan.findComponent(name));
    if (client < 0)
      throw new InvalidInputError(`\`${name}\` is not a client, so it does not generate traffic.`);
    return client;
  }

  #failInstances(byComponent: ReadonlyMap<number, readonly number[]>, isRegional = false): () => void {
    for (const [c, instances] of byComponent) this.#fleet.fail(c, instances, isRegional);
    return () => {
      for (const [c, instances] of byComponent) this.#fleet.restore(c, instances);
    };
  }

  /** Recomputes slowdowns, error rates and traffic from all active faults combined. */
  #applyActiveFaults(): void {
    this.#work.slowdownFactors.fill(1);
    for (const [c, station] of this.#plan.stations.entries())
      this.#work.errorRates[c] = station.errorRate ?? 0;
    const traffic = this.#clients.components.map(() => 1);
    for (const effect of this.#activeFaults) {
      if (effect.kind === 'slow')
        this.#work.slowdownFactors[this.#plan.findComponent(effect.component)]! *= effect.factor;
      if (effect.kind === 'errors') {
        const c = this.#plan.findComponent(effect.component);
        this.#work.errorRates[c] = 1 - (1 - this.#work.errorRates[c]!) * (1 - effect.share);
      }
      if (effect.kind === 'traffic')
        for (const client of effect.client === undefined ? traffic.keys() : [this.#findClient(effect.client)])
          traffic[client]! *= effect.factor;
    }
    for (const [client, factor] of traffic.entries()) this.#clients.setTrafficFactor(client, factor);
    this.#router.scheduleHealthCheck();
  }
}
