import type { DesignFault } from '../../model/design.ts';
import type { Engine } from '../engine/index.ts';
import type { CompiledDesign } from '../plan.ts';
import { Autoscaler } from './autoscaler.ts';
import { DesignFaultInjector } from './fault-injector.ts';
import { InstanceFleet } from './fleet.ts';
import { HealthCheckRouter } from './routing.ts';

/**
 * Starts everything that changes the engine from outside while requests flow through it: faults, health checks,
 * failover and autoscaling. They act only through callbacks on the clock, so a request never calls them.
 *
 * @returns The autoscalers, because a run reports the instances that were still starting when it ended.
 * @throws InvalidInputError if a fault names an unknown component or zone.
 */
export function startControlPlane(
  plan: CompiledDesign,
  faults: readonly DesignFault[],
  {
    clock,
    instances,
    registry,
    models: { caches },
    work,
    stations,
    sequencer,
    store,
    streams,
    clients,
  }: Engine,
): readonly Autoscaler[] {
  const { errorRates, schedulers } = work;
  const { routingWeights } = sequencer;
  const router = new HealthCheckRouter(plan, { clock, instances, errorRates, routingWeights });
  const fleet = new InstanceFleet(plan, {
    clock,
    instances,
    registry,
    stations,
    streams,
    caches,
    router,
  });
  const autoscalers = plan.stations.flatMap(({ autoscaling }, component) =>
    autoscaling
      ? [new Autoscaler(plan, component, { clock, instances, cores: schedulers[component]?.cores, fleet })]
      : [],
  );
  const injector = new DesignFaultInjector(plan, {
    clock,
    instances,
    fleet,
    router,
    work,
    clients,
    caches,
    store,
  });
  injector.schedule(faults);
  return autoscalers;
}
