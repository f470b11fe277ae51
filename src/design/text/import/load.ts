/** Estimates how much of the traffic each component gets, and chooses request rates that the defaults can handle. */

import { sum } from 'es-toolkit/math';
import { isPush } from './calls.ts';
import {
  type ArchitectureGraph,
  formatNames,
  type GraphEdge,
  type GraphNode,
  getShare,
  isBroker,
  isClient,
  isFrontDoor,
  isStoreOrCache,
} from './graph.ts';
import { ONE_CALL_PER_REQUEST, STAFF } from './traffic.ts';

/** The default request rate of a client, and the lower rates to fall back on, per second. */
const CLIENT_RATES = [100, 50, 20, 10, 5, 2, 1];
/** About half of what a service with default settings can handle. */
const COMFORTABLE_LOAD = { requestsPerSecond: 200, concurrentRequests: 30 };
/** The rough time that a component with default settings spends on a request. */
const TYPICAL_SECONDS: Partial<Record<GraphNode['kind'], number>> = {
  external: 0.17,
  lambda: 0.06,
  s3: 0.03,
  cache: 0.001,
  search: 0.03,
};
const DEFAULT_MISS_RATE = 0.1;

/** Returns the fraction (0 to 1) of its caller's visits that take an arrow. */
function estimateShare(graph: ArchitectureGraph, edge: GraphEdge): number {
  const { from, settings } = edge;
  if (from.kind === 'cdn' && from.settings.length > 0) return 1;
  if (settings.includes('on a miss') || from.kind === 'cache' || from.kind === 'cdn')
    return DEFAULT_MISS_RATE;
  if (isFrontDoor(from) || from.kind === 'queue' || from.settings.includes(ONE_CALL_PER_REQUEST)) {
    const routes = graph
      .listOutgoing(from)
      .filter(({ to }) => !isStoreOrCache(to) && !/auth|limit/i.test(to.name));
    if (routes.includes(edge)) return 1 / routes.length;
  }
  return getShare(edge);
}

/** Returns a function that estimates a node's visits when each of the given nodes gets one. */
export function createVisitCounter(
  graph: ArchitectureGraph,
  starts: readonly GraphNode[],
): (node: GraphNode) => number {
  const countVisits = memoize((node): number => {
    if (starts.includes(node)) return 1;
    const calls = graph.listIncoming(node).filter((edge) => !isPush(graph, edge));
    return sum(calls.map((edge) => countVisits(edge.from) * estimateShare(graph, edge)));
  });
  return countVisits;
}

/** Administrators send far fewer requests than the users of the same system. */
export function lowerStaffRates(graph: ArchitectureGraph): void {
  const senders = graph.nodes.filter(
    (node) =>
      isClient(node) &&
      graph.listCallees(node).length > 0 &&
      !node.settings.some((phrase) => /\d/.test(phrase)),
  );
  const staff = senders.filter(({ name }) => STAFF.test(name));
  if (staff[0] === undefined || staff.length === senders.length) return;
  for (const client of staff) client.settings.push('2/s');
  graph.assume(
    staff[0],
    `Staff send little traffic, so 2 requests per second are assumed for ${formatNames(staff)}.`,
  );
}

/**
 * Lowers the assumed request rate until the default capacity is enough. A diagram without figures says nothing
 * about load, so an overload would be the fault of the defaults.
 */
export function chooseClientRate(graph: ArchitectureGraph): void {
  const clients = graph.nodes.filter(
    (node) =>
      isClient(node) &&
      graph.listCallees(node).length > 0 &&
      !node.settings.some((phrase) => /\d/.test(phrase)),
  );
  const countVisits = createVisitCounter(graph, clients);
  const estimateSeconds = memoize((node): number => {
    const awaited = isBroker(node)
      ? []
      : graph.listOutgoing(node).filter((edge) => !edge.isAsync && !isPush(graph, edge));
    return (
      (TYPICAL_SECONDS[node.kind] ?? 0.01) +
      sum(awaited.map((edge) => estimateShare(graph, edge) * estimateSeconds(edge.to)))
    );
  });
  const isComfortable = (rate: number) =>
    graph.nodes
      .filter((node) => !isClient(node) && !isFrontDoor(node) && node.kind !== 'cache' && !isBroker(node))
      .every((node) => {
        const perSecond = rate * countVisits(node);
        // By Little's law, the number of requests in progress is their rate times their duration.
        return (
          perSecond <= COMFORTABLE_LOAD.requestsPerSecond &&
          (node.kind === 'external' ||
            perSecond * estimateSeconds(node) <= COMFORTABLE_LOAD.concurrentRequests)
        );
      });
  const rate = CLIENT_RATES.find(isComfortable) ?? 1;
  if (rate === CLIENT_RATES[0] || clients[0] === undefined) return;
  for (const client of clients) client.settings.push(`${rate}/s`);
  graph.assume(
    clients[0],
    `The diagram gives no load, so each main client sends ${rate} requests per second, which the default capacity can handle.`,
  );
}

/** A node that is still being computed counts as 0, which ends the recursion in a call cycle. */
function memoize(compute: (node: GraphNode) => number): (node: GraphNode) => number {
  const values = new Map<GraphNode, number>();
  return (node) => {
    if (!values.has(node)) values.set(node, 0).set(node, compute(node));
    return values.get(node) ?? 0;
  };
}
