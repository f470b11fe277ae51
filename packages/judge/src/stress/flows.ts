/** Works out how each flow fares under stress: whether it stops, meets an overload or misses its target. */
import { capitalize, formatRequestRate } from '@quorum/util';
import { maxBy, median, sumBy } from 'es-toolkit';
import type { Demand, FlowDemand } from '../capacity/demand.ts';
import { findMissedDeadline } from '../capacity/index.ts';
import { getUtilization, type Part, type Resource } from '../capacity/resources.ts';
import type { Catalog } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import { findSteadyBottleneck, isOnRoute, isOperation } from '../load/bottlenecks.ts';
import { findBlockingCall } from '../load/faults.ts';
import { isClearMiss, simulateP99s } from '../load/index.ts';
import { listRoutes, type Route } from '../load/routes.ts';
import type { Flow } from '../notation/syntax.ts';
import { formatUtilization } from '../units/rounding.ts';
import { FLOW_STATUSES, type FlowStress } from './report.ts';

/** A design under stress. */
export interface StressedSystem {
  readonly program: Program;
  readonly catalog: Catalog;
  readonly demand: Demand;
  readonly resources: readonly Resource[];
  /** The third parties that fail every call. */
  readonly downParties: readonly string[];
  /** Returns the name of a component that is down and that a flow needs, if there is one. */
  findDownComponent(flow: Flow): string | undefined;
}

type Outcome = Omit<FlowStress, 'trigger' | 'line' | 'operation'>;

const isReplying = ({ trigger }: Flow) => trigger.kind === 'operation';

/** An operation fails, while background work waits for whatever it needs to come back. */
function describeStoppage(flow: Flow, name: string, { flows }: Demand): Outcome {
  const cause = `It needs \`${name}\`, which is down`;
  if (isReplying(flow)) return { status: 'failing', cause: `${cause}.` };
  const perSecond = sumBy(flows, (one) => (one.flow === flow ? one.triggersPerSecond : 0));
  return {
    status: 'behind',
    cause:
      perSecond > 0
        ? `${cause}, so its backlog grows by up to ${formatRequestRate(perSecond)}.`
        : `${cause}.`,
  };
}

function checkThirdParties(work: FlowDemand, { downParties, demand }: StressedSystem): Outcome[] {
  return downParties.flatMap((party): Outcome[] => {
    const calls = work.steps.filter(({ call }) => call?.party === party);
    if (isReplying(work.flow) ? findBlockingCall(work, party) : calls.length > 0)
      return [describeStoppage(work.flow, party, demand)];
    return calls.some(({ isAfterReply }) => isAfterReply)
      ? [{ status: 'behind', cause: `It replies, but its later work needs \`${party}\`, which is down.` }]
      : [];
  });
}

/** Returns the most overloaded of the resources that have a part that is needed. */
function findWorstOverload(resources: readonly Resource[], isNeeded: (part: Part) => boolean) {
  const overloaded = resources.filter(
    (resource) =>
      getUtilization(resource) > 1 && resource.parts.some((part) => part.amount > 0 && isNeeded(part)),
  );
  return maxBy(overloaded, getUtilization);
}

/** As in the Load test, consumers take only as much work as they can finish, so their backlog delays no reply. */
function checkOverloads(
  work: FlowDemand,
  routes: readonly Route[],
  { resources }: StressedSystem,
): Outcome[] {
  const reply = routes.find(({ isReply }) => isReply);
  const forReplies = resources.map((whole) => ({ ...whole, parts: whole.parts.filter(isOperation) }));
  const blocking = reply && findWorstOverload(forReplies, (part) => isOnRoute(reply, part));
  if (blocking) return [{ status: 'failing', cause: `It waits for ${blocking.name}, which can’t keep up.` }];

  const isLaterWork = (part: Part) =>
    (part.flow === work && !(reply && isOnRoute(reply, part))) ||
    routes.some((route) => !route.isReply && isOnRoute(route, part));
  const lagging = findWorstOverload(resources, isLaterWork);
  if (!lagging) return [];
  const subject = reply ? 'It replies, but its later work' : 'Its work';
  return [{ status: 'behind', cause: `${subject} waits for ${lagging.name}, which can’t keep up.` }];
}

/** Stored data belongs to no flow, so this looks for the writes that have nowhere to go. */
function checkStorage(work: FlowDemand, { resources }: StressedSystem): Outcome[] {
  const stores = work.steps.flatMap(({ statement, accesses }) =>
    statement.verb === 'insert' ? accesses.map(({ store }) => store.name) : [],
  );
  const full = findWorstOverload(
    resources.filter(({ isStorage, owner = '' }) => isStorage && stores.includes(owner)),
    (part) => !part.flow,
  );
  return full ? [{ status: 'failing', cause: `${capitalize(full.name)} is full.` }] : [];
}

function checkLatency(route: Route, { resources }: StressedSystem): Outcome {
  const bottleneck = findSteadyBottleneck(route, resources);
  const p99sMs = simulateP99s(route, bottleneck);
  const latency = { p99Ms: median(p99sMs), targetMs: route.targetMs };
  if (!isClearMiss(route, p99sMs))
    return p99sMs.every((ms) => ms <= route.targetMs)
      ? { status: 'ok', latency }
      : { status: 'ok', latency, cause: 'That is too close to the target to decide.' };
  const cause =
    bottleneck && !isClearMiss(route, simulateP99s(route, undefined))
      ? `It queues at ${bottleneck.resource.name}, which is at ${formatUtilization(bottleneck.utilization)}.`
      : 'It takes that long even when no server is busy.';
  return { status: 'slow', latency, cause };
}

function checkWork(work: FlowDemand, routes: readonly Route[], system: StressedSystem): Outcome[] {
  const { program, demand, catalog } = system;
  const failures = [
    ...checkThirdParties(work, system),
    ...checkOverloads(work, routes, system),
    ...checkStorage(work, system),
  ];
  if (failures.length > 0) return failures;
  const missedDeadline = findMissedDeadline(program, demand, catalog, [work]);
  if (missedDeadline) return [{ status: 'slow', cause: missedDeadline.headline }];
  if (program.specification.sizingOnly) return [];
  return routes.filter(({ delays }) => delays.length > 0).map((route) => checkLatency(route, system));
}

/** A worse status ranks higher, and so does, within one status, a latency that takes more of its target. */
const rankOutcome = ({ status, latency }: Outcome) =>
  FLOW_STATUSES.indexOf(status) + (latency ? latency.p99Ms / (latency.p99Ms + latency.targetMs) : 0);

export function stressFlows(system: StressedSystem): FlowStress[] {
  const { program, demand, catalog } = system;
  const routes = listRoutes(program.specification, demand, catalog);
  return program.design.flows.map((flow) => {
    const down = system.findDownComponent(flow);
    const outcomes = down
      ? [describeStoppage(flow, down, demand)]
      : demand.flows
          .filter((work) => work.flow === flow)
          .flatMap((work) =>
            checkWork(
              work,
              routes.filter(({ last }) => last === work),
              system,
            ),
          );
    const operation = flow.trigger.kind === 'operation' ? flow.trigger.operation : null;
    return {
      trigger: flow.text,
      line: flow.line,
      operation,
      ...(maxBy(outcomes, rankOutcome) ?? { status: 'ok' }),
    };
  });
}
