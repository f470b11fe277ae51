// biome-ignore-all lint/style/noNonNullAssertion: The engine's typed arrays are sized from the plan.

import { OUTCOME_ARRAY_STRIDE } from '../../model/mechanisms/outcomes.ts';
import { VISIT_FOR_CLIENT_REQUEST } from '../../model/mechanisms/visits.ts';
import { type CompiledDesign, listInstances } from '../plan.ts';
import type { Engine } from './index.ts';
import { isInStation } from './stations.ts';

/**
 * Thrown when a run's counters are inconsistent, which indicates a bug in the engine and not in the design.
 */
export class EngineInvariantError extends Error {}

/**
 * Checks the invariants of every run. The two sides of each equation are counted independently, so this
 * detects a visit that was lost, ended twice or never released its slot.
 *
 * @throws EngineInvariantError if one of them doesn't hold.
 */
export function assertEngineInvariants(plan: CompiledDesign, engine: Engine): void {
  assertVisitsAddUp(plan, engine);
  assertMessagesAddUp(plan, engine);
  assertRequestsAddUp(plan, engine);
}

function fail({ design }: CompiledDesign, component: number, message: string): never {
  throw new EngineInvariantError(`${design.components[component]!.name}: ${message}`);
}

const sumOutcomes = (counts: Float64Array, row: number): number =>
  counts
    .subarray(row * OUTCOME_ARRAY_STRIDE, (row + 1) * OUTCOME_ARRAY_STRIDE)
    .reduce((sum, n) => sum + n, 0);

function assertVisitsAddUp(
  plan: CompiledDesign,
  {
    clock,
    visits,
    instances,
    stations: { counters },
  }: Pick<Engine, 'clock' | 'visits' | 'instances' | 'stations'>,
): void {
  const inside = new Float64Array(plan.stations.length);
  const openTimeUs = new Float64Array(plan.stations.length);
  for (let visit = 0; visit < visits.rowCount; visit++) {
    if (!isInStation(visits.state[visit]!)) continue;
    const component = visits.component[visit]!;
    inside[component]!++;
    openTimeUs[component]! += clock.now - visits.startedAtUs[visit]!;
  }
  for (const [component, arrived] of counters.arrived.entries()) {
    const ended = sumOutcomes(counters.outcomeCounts, component);
    if (arrived !== ended + inside[component]!)
      fail(
        plan,
        component,
        `${arrived} requests reached it, ${ended} ended and ${inside[component]} are in it`,
      );
    // By Little's law, the mean number of requests × elapsed time equals the sum of their response times
    // (Little 1961).
    let area = 0;
    for (const i of listInstances(plan, component)) {
      instances.accumulateLoad(i);
      area += instances.busySlotTimeUs[i]! + instances.waitingTimeUs[i]!;
    }
    const totalTimeUs = counters.totalResponseTimeUs[component]! + openTimeUs[component]!;
    if (Math.abs(area - totalTimeUs) > 1e-6 * Math.max(area, totalTimeUs) + 1)
      fail(
        plan,
        component,
        `Little's law is broken: ${area} µs by its places, ${totalTimeUs} µs by its requests`,
      );
  }
}

function assertMessagesAddUp(
  plan: CompiledDesign,
  { store, streams }: Pick<Engine, 'store' | 'streams'>,
): void {
  const { accepted, handled, deadLettered, expired, lostWithBroker, inFlight } = store.counters;
  for (const [component, { messageStorage }] of plan.stations.entries()) {
    if (messageStorage === undefined) continue;
    const shard = streams.findConcurrentlyReadShard(component);
    if (shard >= 0) fail(plan, component, `one group is reading shard ${shard} twice at once`);
    const waitingCount = store.countWaitingMessages(component);
    if (waitingCount < 0) fail(plan, component, 'it handed out more messages than it took');
    const accounted =
      handled[component]! +
      deadLettered[component]! +
      expired[component]! +
      lostWithBroker[component]! +
      waitingCount +
      inFlight[component]!;
    if (accepted[component] !== accounted)
      fail(plan, component, `it took ${accepted[component]} messages and knows of ${accounted}`);
  }
}

function assertRequestsAddUp(
  plan: CompiledDesign,
  { visits, clients }: Pick<Engine, 'visits' | 'clients'>,
): void {
  const open = new Float64Array(plan.stations.length);
  for (let visit = 0; visit < visits.rowCount; visit++)
    if (visits.state[visit] === VISIT_FOR_CLIENT_REQUEST) open[visits.component[visit]!]!++;
  for (const [client, component] of clients.components.entries()) {
    const ended = sumOutcomes(clients.outcomes, client);
    if (clients.sent[client] !== ended + open[component]!)
      fail(
        plan,
        component,
        `it sent ${clients.sent[client]} requests, ${ended} ended and ${open[component]} are open`,
      );
  }
}
