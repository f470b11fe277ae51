import { createRandomStream } from '@quorum/sim';
import { LOAD_BALANCER_LIMITS } from '@quorum/sim/aws/load-balancer';
import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import { range } from 'es-toolkit/math';
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  getDesignComponent,
  type RequestOperation,
} from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import {
  type LoadBalancingPolicy,
  NORMAL_PRIORITY,
  type QueueingStationSpec,
  type UsualRequestsPerSecond,
} from '../model/mechanisms/station.ts';
import { OPERATION_READ, OPERATION_UNSPECIFIED, OPERATION_WRITE } from '../model/mechanisms/visits.ts';
import { isPushCall, listRequestCalls } from '../model/pushes.ts';
import { assignRegions } from '../model/regions.ts';
import { getPromotionMs, isReplicationCall } from '../model/storage.ts';
import { estimateUsualTraffic } from './usual-traffic.ts';

/**
 * A design compiled for the engine, with indexes instead of names and with each component's calls stored
 * together.
 */
export interface CompiledDesign {
  readonly design: Design;
  readonly stations: readonly QueueingStationSpec[];
  /** The calls, grouped by caller in component order and then sorted by `getCallPhase` and as written. */
  readonly calls: readonly PlannedCall[];
  /** The calls of component `c` range from `callOffsets[c]` up to, but not including, `callOffsets[c + 1]`. */
  readonly callOffsets: Int32Array;
  /**
   * Delimits each component's instances in the same way as `callOffsets`, including those that autoscaling may
   * add.
   */
  readonly instanceOffsets: Int32Array;
  /** The distinct request priorities in the design, most important first. */
  readonly priorities: readonly number[];
  /** For each component, how long its callers take to notice that an instance has failed or recovered. */
  readonly detectionDelaysMs: readonly number[];
  /** The Region of each component, or `undefined` if it is global or the design names none. */
  readonly regions: readonly (string | undefined)[];
  /**
   * Returns the index of the named component, ignoring case.
   *
   * @throws InvalidInputError if there is no such component.
   */
  findComponent(name: string): number;
}

interface PlannedCall {
  readonly call: DesignCall;
  /** The index of the call in the design. */
  readonly indexInDesign: number;
  readonly callerIndex: number;
  readonly calleeIndex: number;
  readonly balancing: LoadBalancingPolicy;
  /**
   * The timeout, or `Infinity` if there is none. For a queue's consumer, it is capped by the visibility
   * timeout.
   */
  readonly timeoutMs: number;
  /**
   * The call is made only after a miss in an earlier cache. It is false for a cache's own calls, which only
   * happen on a miss anyway.
   */
  readonly onMiss: boolean;
  /** The callee is a cache and the caller has a fallback, so a failure is treated as a miss. */
  readonly hasCacheFallback: boolean;
  /**
   * The callee is a queue or stream, so the response means that the message was stored and not that it was
   * processed.
   */
  readonly isEnqueue: boolean;
  /** The call copies writes to another data store of the same kind. */
  readonly isReplication: boolean;
  /** The call is one of the alternatives that a gateway or load balancer chooses between. */
  readonly isRoute: boolean;
  /** The call delivers a message to users (see `isPushCall`). */
  readonly isPush: boolean;
  /** The number of calls that are sent at once, or 0 if this is not a scatter-gather call. */
  readonly fanOut: number;
  /** The `OPERATION_` constant of the requests that make the call. It is unspecified if all of them do. */
  readonly operation: number;
}

/**
 * We assume that a caller without a load balancer detects a failed instance no faster than a load balancer
 * would.
 */
const DEFAULT_DETECTION_DELAY_MS =
  LOAD_BALANCER_LIMITS.checkInterval.value * LOAD_BALANCER_LIMITS.unhealthyAfter.value;

export function compileDesignForEngine(
  design: Design,
  overrideStation: (station: QueueingStationSpec, c: DesignComponent) => QueueingStationSpec = (s) => s,
): CompiledDesign {
  const index = new Map(design.components.map((c, i) => [c.name.toLowerCase(), i]));
  const find = (name: string): number => {
    const i = index.get(name.toLowerCase());
    if (i === undefined) throw new InvalidInputError(`Unknown component \`${name}\`.`);
    return i;
  };
  const callers = new Set(design.calls.map((c) => find(c.from)));
  const stations = design.components.map((c, i) => {
    const station = overrideStation(buildStation(design, c), c);
    // A cache's calls to its origin do not count toward its limit on connections.
    return station.createCache !== undefined && callers.has(i)
      ? { ...station, concurrency: undefined }
      : station;
  });
  const cycle = findEndlessCallCycle(design);
  if (cycle) throw new InvalidInputError(describeCallCycle(design, cycle));
  const callOffsets = new Int32Array(stations.length + 1);
  const instanceOffsets = new Int32Array(stations.length + 1);
  const calls: PlannedCall[] = [];
  let instanceCount = 0;
  const isClient = (component: number) => getElementOrThrow(stations, component).workload !== undefined;
  for (const [callerIndex, station] of stations.entries()) {
    const getPhase = (call: DesignCall) => getCallPhase(station, call, isClient(find(call.to)));
    const outgoing = design.calls
      .map((call, indexInDesign) => ({
        call,
        indexInDesign,
        calleeIndex: find(call.to),
      }))
      .filter(({ call }) => find(call.from) === callerIndex)
      .sort((a, b) => getPhase(a.call) - getPhase(b.call));
    for (const [i, c] of outgoing.entries())
      calls.push({
        ...c,
        callerIndex,
        balancing: station.balancing?.algorithm ?? 'round-robin',
        timeoutMs: Math.min(
          c.call.timeout ?? Number.POSITIVE_INFINITY,
          station.messageStorage?.visibilityTimeout ?? Number.POSITIVE_INFINITY,
        ),
        onMiss: c.call.onMiss && station.createCache === undefined,
        isEnqueue: getElementOrThrow(stations, c.calleeIndex).messageStorage !== undefined,
        isReplication: isReplicationCall(design, c.call),
        isRoute: station.choosesOneCall === true && getPhase(c.call) === 1,
        isPush: isPushCall(design, c.call),
        fanOut: countParallelCalls(c.call, getElementOrThrow(stations, c.calleeIndex)),
        operation: toOperation(c.call.operation),
        hasCacheFallback:
          getElementOrThrow(stations, c.calleeIndex).createCache !== undefined &&
          outgoing.slice(i + 1).some((later) => later.call.onMiss),
      });
    callOffsets[callerIndex + 1] = calls.length;
    instanceCount += Math.max(station.instances ?? 1, station.autoscaling?.maxInstances ?? 0);
    instanceOffsets[callerIndex + 1] = instanceCount;
  }
  const detectionDelaysMs = stations.map((_, c) =>
    Math.min(
      ...calls
        .filter((call) => call.calleeIndex === c)
        .map(
          ({ callerIndex }) =>
            getElementOrThrow(stations, callerIndex).balancing?.detectionDelayMs ??
            DEFAULT_DETECTION_DELAY_MS,
        ),
    ),
  );
  const priorities = [
    ...new Set([NORMAL_PRIORITY, ...stations.flatMap(({ workload }) => workload?.priorities ?? [])]),
  ].sort((a, b) => a - b);
  return {
    design,
    stations,
    calls,
    callOffsets,
    instanceOffsets,
    priorities,
    detectionDelaysMs,
    regions: assignRegions(design),
    findComponent: find,
  };
}

function listRange(offsets: Int32Array, component: number): number[] {
  const [first = 0, end = 0] = offsets.subarray(component, component + 2);
  return range(first, end);
}

/** Lists the indexes of a component's calls. */
export const listCallIndexes = ({ callOffsets }: CompiledDesign, component: number): number[] =>
  listRange(callOffsets, component);

/** Lists a component's instances, including those that are down or that autoscaling may add. */
export const listInstances = ({ instanceOffsets }: CompiledDesign, component: number): number[] =>
  listRange(instanceOffsets, component);

/** Gives each component a random stream of its own, so that editing one leaves the draws of the others alone. */
export const createComponentRngs = (
  { design }: CompiledDesign,
  seed: number,
  purpose: string,
): (() => number)[] => design.components.map(({ name }) => createRandomStream(seed, `${name}: ${purpose}`));

const toOperation = (operation: RequestOperation | undefined): number =>
  operation === undefined ? OPERATION_UNSPECIFIED : operation === 'reads' ? OPERATION_READ : OPERATION_WRITE;

/**
 * Orders a component's calls: filters (0), ordinary calls (1) and pushes to clients (2). A router's pushes count as
 * filters, because they must not be mistaken for routes.
 */
function getCallPhase(caller: QueueingStationSpec, call: DesignCall, isToClient: boolean): number {
  if (isToClient) return caller.choosesOneCall ? 0 : 2;
  return call.runsBeforeRouting ? 0 : 1;
}

function countParallelCalls(call: DesignCall, callee: QueueingStationSpec): number {
  if (call.toAllInstances) return callee.primary?.shards ?? callee.instances ?? 1;
  return call.isParallel && call.times > 1 ? call.times : 0;
}

/** Explains a cycle that `findEndlessCallCycle` found. One through a data store is usually a correct outbox. */
export function describeCallCycle(design: Design, cycle: readonly string[]): string {
  const path = cycle.join(' → ');
  const store = cycle.find((name) => componentKinds[getDesignComponent(design, name).kind].stores === 'data');
  return store === undefined
    ? `${path} is an infinite loop. Set the percentage of requests that make one of these calls, such as \`${cycle.at(-2)} -> ${cycle.at(-1)}: 10%\`.`
    : `The load simulator cannot run ${path}, because it has no tables and would publish every write to \`${store}\` again. To simulate an outbox or change data capture, let the service that writes to \`${store}\` send the message.`;
}

/** Finds a cycle of unconditional calls, which would never terminate. */
export function findEndlessCallCycle(design: Design): readonly string[] | undefined {
  const { components } = design;
  const unconditionalCalls = listRequestCalls(design).filter(
    (c) => c.share >= 1 && !c.onMiss && !isReplicationCall(design, c),
  );
  const acyclic = new Set<string>();
  const follow = (current: string, path: readonly string[]): readonly string[] | undefined => {
    if (path.includes(current)) return [...path.slice(path.indexOf(current)), current];
    if (acyclic.has(current)) return undefined;
    for (const { from, to } of unconditionalCalls) {
      const cycle = from === current ? follow(to, [...path, current]) : undefined;
      if (cycle) return cycle;
    }
    acyclic.add(current);
    return undefined;
  };
  for (const { name } of components) {
    const cycle = follow(name, []);
    if (cycle) return cycle;
  }
  return undefined;
}

function buildStation(design: Design, component: DesignComponent): QueueingStationSpec {
  // The parser guarantees that the settings match the component's kind.
  const { station } = componentKinds[component.kind] as unknown as {
    station(
      settings: DesignComponent['settings'],
      getUsualTraffic: () => UsualRequestsPerSecond,
    ): QueueingStationSpec;
  };
  const spec = station(component.settings, () => estimateUsualTraffic(design, component.name));
  if (spec.routing?.policy !== 'failover' || spec.balancing === undefined) return spec;
  // The passive side cannot take traffic until its copy of the data has been promoted.
  const detectionDelayMs = spec.balancing.detectionDelayMs + getPromotionMs(design);
  return { ...spec, balancing: { ...spec.balancing, detectionDelayMs } };
}
