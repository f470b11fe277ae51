// biome-ignore-all lint/style/noNonNullAssertion: The kernel's typed arrays are sized from the plan.

import {
  VISIT_AWAITING_DOWNSTREAM,
  VISIT_AWAITING_SLOT,
  VISIT_FOR_CLIENT_REQUEST,
  VISIT_WORKING,
} from '../model/mechanisms/visits.ts';
import type { DesignEngineKernel } from './kernel.ts';
import { OUTCOME_ARRAY_STRIDE } from './stations.ts';

/**
 * Thrown when a run's counters are inconsistent, which indicates a bug in the engine and not in the design.
 */
export class EngineInvariantError extends Error {}

/**
 * Checks the invariants of every run. The two sides of each equation are counted independently, so this
 * detects a visit that was lost, ended twice or never released its slot.
 */
export function assertEngineInvariants(kernel: DesignEngineKernel): void {
  const { visits } = kernel;
  const componentCount = kernel.plan.stations.length;
  const inside = new Float64Array(componentCount);
  const openTimeUs = new Float64Array(componentCount);
  const openRequests = new Float64Array(componentCount);
  for (let visit = 0; visit < visits.rowCount; visit++) {
    const state = visits.state[visit]!;
    const component = visits.component[visit]!;
    if (state === VISIT_FOR_CLIENT_REQUEST) openRequests[component]!++;
    if (state !== VISIT_AWAITING_SLOT && state !== VISIT_WORKING && state !== VISIT_AWAITING_DOWNSTREAM)
      continue;
    inside[component]!++;
    openTimeUs[component]! += kernel.now - visits.startedAtUs[visit]!;
  }
  const fail = (component: number, message: string): never => {
    throw new EngineInvariantError(`${kernel.plan.design.components[component]!.name}: ${message}`);
  };
  for (let component = 0; component < componentCount; component++) {
    let ended = 0;
    for (let outcome = 0; outcome < OUTCOME_ARRAY_STRIDE; outcome++)
      ended += kernel.outcomeCounts[component * OUTCOME_ARRAY_STRIDE + outcome]!;
    if (kernel.arrived[component]! !== ended + inside[component]!)
      fail(
        component,
        `${kernel.arrived[component]} requests reached it, ${ended} ended and ${inside[component]} are in it`,
      );
    // By Little's law, the mean number of requests × elapsed time equals the sum of their response times
    // (Little 1961).
    let area = 0;
    for (let i = kernel.instanceOffsets[component]!; i < kernel.instanceOffsets[component + 1]!; i++) {
      kernel.accumulateLoad(i);
      area += kernel.busySlotTimeUs[i]! + kernel.waitingTimeUs[i]!;
    }
    const totalTimeUs = kernel.totalResponseTimeUs[component]! + openTimeUs[component]!;
    // In a sampled run, the areas describe the estimated load and not the simulated requests.
    if (
      kernel.plan.sampleWeight === 1 &&
      Math.abs(area - totalTimeUs) > 1e-6 * Math.max(area, totalTimeUs) + 1
    )
      fail(component, `Little's law is broken: ${area} µs by its places, ${totalTimeUs} µs by its requests`);
    if (kernel.storesMessages[component] === 1) {
      const accounted =
        kernel.handled[component]! +
        kernel.deadLettered[component]! +
        kernel.expired[component]! +
        kernel.lostWithBroker[component]! +
        kernel.countWaitingMessages(component) +
        kernel.inFlight[component]!;
      const concurrentReads = kernel.findConcurrentlyReadShard(component);
      if (concurrentReads >= 0)
        fail(component, `one group is reading shard ${concurrentReads} twice at once`);
      if (kernel.countWaitingMessages(component) < 0)
        fail(component, 'it handed out more messages than it took');
      if (kernel.accepted[component]! !== accounted)
        fail(component, `it took ${kernel.accepted[component]} messages and knows of ${accounted}`);
    }
  }
  const { startedCount, endedCount } = kernel.writes;
  const runningCount = kernel.writes.countRunningAsyncWrites();
  if (startedCount !== endedCount + runningCount)
    throw new EngineInvariantError(
      `${startedCount} asynchronous writes started, ${endedCount} ended and ${runningCount} are running`,
    );
  for (const [i, component] of kernel.clients.entries()) {
    let ended = 0;
    for (let outcome = 0; outcome < OUTCOME_ARRAY_STRIDE; outcome++)
      ended += kernel.outcomes[i * OUTCOME_ARRAY_STRIDE + outcome]!;
    if (kernel.sent[i]! !== ended + openRequests[component]!)
      fail(
        component,
        `it sent ${kernel.sent[i]} requests, ${ended} ended and ${openRequests[component]} are open`,
      );
  }
}
