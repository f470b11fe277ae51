// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import { InvalidInputError } from '@quorum/util';
import type { DesignFault } from '../model/design.ts';
import { findComponentsInRegion, listFailureDomains, listZonesPaddedWithDefaults } from '../model/regions.ts';
import { isRegionLocation } from '../model/wording.ts';
import type { FailureScope, InstanceFleet } from './fleet.ts';
import { INSTANCE_DOWN } from './instances.ts';
import type { DesignEngineKernel } from './kernel.ts';
import type { CompiledDesign } from './plan.ts';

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
  const listInstances = (c: number) =>
    Array.from(
      { length: plan.instanceOffsets[c + 1]! - plan.instanceOffsets[c]! },
      (_, i) => plan.instanceOffsets[c]! + i,
    );
  if (effect.kind === 'kill') {
    const c = plan.findComponent(effect.component);
    return new Map([[c, listInstances(c).slice(0, effect.instances)]]);
  }
  if (effect.kind !== 'lose-zone') return new Map();
  const { zone } = effect;
  const zones = listZonesPaddedWithDefaults(plan.design);
  const domains = listFailureDomains(plan.design);
  const zoneIndex = domains.findIndex((name) => name.toLowerCase() === zone.toLowerCase());
  if (zoneIndex < 0)
    throw new InvalidInputError(`Unknown zone \`${zone}\`. Choose one of these: ${domains.join(', ')}.`);
  if (isRegionLocation(zone))
    return new Map(findComponentsInRegion(plan.design, zone).map((c) => [c, listInstances(c)]));
  return new Map(
    plan.stations.flatMap((station, c) => {
      const { zone: location, zoneCount = zones.length } = plan.design.components[c]!;
      const isSpread = !station.isManaged && (location === undefined || isRegionLocation(location));
      const instances = listInstances(c).filter(
        (_, i) => location === domains[zoneIndex] || (isSpread && i % zoneCount === zoneIndex),
      );
      return instances.length > 0 && station.workload === undefined ? [[c, instances] as const] : [];
    }),
  );
}

/** Schedules the start and the end of each fault. */
export class DesignFaultInjector {
  readonly #kernel: DesignEngineKernel;
  readonly #fleet: InstanceFleet;
  readonly #activeFaults = new Set<FaultEffect>();

  constructor(kernel: DesignEngineKernel, fleet: InstanceFleet, faults: readonly DesignFault[]) {
    this.#kernel = kernel;
    this.#fleet = fleet;
    for (const { atMs, durationMs, effect } of faults) {
      const startFault = this.#prepare(effect, durationMs === Number.POSITIVE_INFINITY);
      kernel.schedule(atMs * 1000, () => {
        const endFault = startFault();
        this.#activeFaults.add(effect);
        this.#applyActiveFaults();
        if (durationMs < Number.POSITIVE_INFINITY)
          kernel.schedule((atMs + durationMs) * 1000, () => {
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
  #prepare(effect: FaultEffect, isPermanent: boolean): () => () => void {
    const kernel = this.#kernel;
    const noop = () => {};
    switch (effect.kind) {
      case 'kill': {
        const c = kernel.plan.findComponent(effect.component);
        return () => {
          const all = this.#fleet.listInstances(c);
          const instances =
            effect.instances === undefined
              ? all
              : all.filter((i) => kernel.status[i] !== INSTANCE_DOWN).slice(0, effect.instances);
          return this.#failInstances(new Map([[c, instances]]), { isPermanent });
        };
      }
      case 'lose-zone': {
        const instances = findFailedInstances(kernel.plan, effect);
        return () =>
          this.#failInstances(instances, { isPermanent, isRegional: isRegionLocation(effect.zone) });
      }
      case 'cold-cache': {
        const cache = kernel.caches[kernel.plan.findComponent(effect.component)];
        if (cache === undefined)
          throw new InvalidInputError(`\`${effect.component}\` is not a cache, so it cannot be flushed.`);
        return () => {
          cache.evict();
          const c = kernel.plan.findComponent(effect.component);
          kernel.writes.loseStoredData(c, this.#fleet.listInstances(c), kernel.now);
          return noop;
        };
      }
      case 'poison': {
        const c = kernel.plan.findComponent(effect.component);
        if (kernel.storesMessages[c] === 0)
          throw new InvalidInputError(
            `\`${effect.component}\` is not a queue, so it cannot receive a poison message.`,
          );
        return () => {
          kernel.injectPoisonMessage(c);
          return noop;
        };
      }
      case 'traffic':
        if (effect.client !== undefined) this.#findClient(effect.client);
        return () => noop;
      default:
        kernel.plan.findComponent(effect.component);
        return () => noop;
    }
  }

  #findClient(name: string): number {
    const kernel = this.#kernel;
    const client = kernel.clients.indexOf(kernel.plan.findComponent(name));
    if (client < 0)
      throw new InvalidInputError(`\`${name}\` is not a client, so it does not generate traffic.`);
    return client;
  }

  #failInstances(byComponent: ReadonlyMap<number, readonly number[]>, scope: FailureScope): () => void {
    for (const [c, instances] of byComponent) this.#fleet.fail(c, instances, scope);
    return () => {
      for (const [c, instances] of byComponent) this.#fleet.restore(c, instances);
    };
  }

  /** Recomputes slowdowns, error rates and traffic from all active faults combined. */
  #applyActiveFaults(): void {
    const kernel = this.#kernel;
    kernel.slowdownFactors.fill(1);
    for (const [c, station] of kernel.plan.stations.entries()) kernel.errorRates[c] = station.errorRate ?? 0;
    const traffic = kernel.clients.map(() => 1);
    for (const effect of this.#activeFaults) {
      if (effect.kind === 'slow')
        kernel.slowdownFactors[kernel.plan.findComponent(effect.component)]! *= effect.factor;
      if (effect.kind === 'errors') {
        const c = kernel.plan.findComponent(effect.component);
        kernel.errorRates[c] = 1 - (1 - kernel.errorRates[c]!) * (1 - effect.share);
      }
      if (effect.kind === 'traffic')
        for (const client of effect.client === undefined ? traffic.keys() : [this.#findClient(effect.client)])
          traffic[client]! *= effect.factor;
    }
    for (const [client, factor] of traffic.entries()) kernel.setTrafficFactor(client, factor);
    this.#fleet.router.scheduleHealthCheck();
  }
}
