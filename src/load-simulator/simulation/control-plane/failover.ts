// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import type { DesignFault } from '../../model/design.ts';
import type { CompiledDesign } from '../plan.ts';
import { findFailedInstances } from './fault-injector.ts';
import { getReroutingDelayMs, isRouter } from './routing.ts';

/**
 * Returns how long, in milliseconds, health checks and failover need to finish reacting to a fault. It is 0 if
 * the fault cannot trigger either of them.
 */
export function estimateFailoverMs(plan: CompiledDesign, effect: DesignFault['effect']): number {
  const delays = [...findFailedInstances(plan, effect)].flatMap(([component, instances]) => {
    const { primary, autoscaling, streamJob, instances: count = 1 } = plan.stations[component]!;
    const isTotal = instances.filter((i) => i < plan.instanceOffsets[component]! + count).length === count;
    const isOutage = primary !== undefined || isTotal;
    const upstream = new Set(isOutage ? [component] : []);
    for (const callee of upstream)
      for (const { callerIndex, calleeIndex } of plan.calls)
        if (calleeIndex === callee) upstream.add(callerIndex);
    return [
      primary?.failover ?? 0,
      streamJob === undefined ? 0 : streamJob.restartMs + streamJob.checkpointIntervalMs / 2,
      isTotal && autoscaling === undefined ? 0 : plan.detectionDelaysMs[component]!,
      ...[...upstream]
        .filter((c) => c !== component && isRouter(plan, c))
        .map((c) => getReroutingDelayMs(plan, c)),
    ];
  });
  return Math.max(0, ...delays.filter(Number.isFinite));
}
