/** Interprets the arrows that leave a data store, a cache or a third party, which rarely call anything. */
import { dropResponse, findAwaited, MISS_LABEL, reverseDataFlow } from './calls.ts';
import {
  type ArchitectureGraph,
  describeArrow,
  type GraphEdge,
  type GraphNode,
  getFullText,
  isBroker,
  isClient,
  isCompute,
  isDataStore,
  isFrontDoor,
  isStoreOrCache,
} from './graph.ts';

export const CHANGE_FEED =
  /\bcdc\b|debezium|binlog|oplog|\bwal\b|change|trigger|\bevents?\b|stream|notif|replicat|\bsync|\betl\b|export|outbox/i;
const CDC_CONNECTOR = /\bcdc\b|debezium|change data capture/i;
const POLLER = /\bpoll|watcher|\bcron|schedul|sweep/i;

/** Checks whether a service passes on what was written to a store, as the relay of an outbox table does. */
export const isOutboxRelay = (graph: ArchitectureGraph, store: GraphNode, node: GraphNode): boolean =>
  isDataStore(store) &&
  isCompute(node) &&
  /outbox|relay|publisher|\bcdc\b|debezium/i.test(`${store.name} ${node.name}`) &&
  graph.listCallees(node).some(isBroker) &&
  graph.listCallers(node).every((caller) => caller === store) &&
  graph.listCallers(store).some((caller) => caller !== node);

/** A relay that polls an outbox does its work once for each write, so the writes are what drives it. */
export function reverseOutboxPolling(graph: ArchitectureGraph): void {
  for (const edge of graph.edges.filter(({ from, to }) => isOutboxRelay(graph, to, from))) {
    // The service that fills the outbox can also be one that nothing calls.
    if (!/relay|publisher|poll|\bcdc\b|debezium/i.test(`${edge.from.name} ${edge.label}`)) continue;
    if (!graph.findEdge(edge.to, edge.from)) graph.reverseEdge(edge);
  }
}

/** Decides whether each such arrow is a response, a read, a cache fill, the next step of a request or a feed. */
export function resolveArrowsFromStores(graph: ArchitectureGraph): void {
  const uncalled = graph.nodes.filter((node) => isDataStore(node) && graph.listCallers(node).length === 0);
  for (const edge of graph.edges.filter(({ from }) => isStoreOrCache(from) || from.kind === 'external')) {
    const { from: store, to } = edge;
    // Reversing one read must not make the store's other arrows look like responses to it.
    const isRead = uncalled.includes(store) && to.kind === 'service' && !CDC_CONNECTOR.test(getFullText(to));
    const meaning = isRead ? 'read' : interpretArrowFromStore(graph, edge);
    if (meaning === 'response') dropResponse(graph, edge);
    else if (meaning === 'read') reverseDataFlow(graph, edge);
    else if (meaning === 'cache fill') {
      graph.removeEdge(edge);
      graph.assume(edge, `${describeArrow(edge)} fills the cache and is not a call.`);
    } else if (meaning === 'next step') {
      graph.assume(
        edge,
        `${describeArrow(edge)} is the next step of a request, so the caller of \`${store.name}\` makes that call.`,
      );
      edge.from = findRequester(graph, edge) ?? store;
    } else if (meaning === 'feed') {
      edge.isAsync = true;
      graph.assume(
        edge,
        `${describeArrow(edge)} is treated as ${store.kind === to.kind ? 'asynchronous replication' : 'an asynchronous feed, such as change data capture'}.`,
      );
    }
  }
}

/** Checks whether every request that reaches a node has passed another one, so that it cannot be the caller. */
function isOnlyReachedThrough(graph: ArchitectureGraph, node: GraphNode, passage: GraphNode): boolean {
  const entries = graph.nodes.filter((one) => isClient(one) || graph.listCallers(one).length === 0);
  return (
    graph.findReachable(entries).has(node) &&
    !graph.findReachable(entries, ({ from }) => from !== passage).has(node)
  );
}

/** Returns the closest service upstream of the store, which is the one that can make the next call. */
function findRequester(graph: ArchitectureGraph, { from: store, to }: GraphEdge): GraphNode | undefined {
  const upstream = new Set([store]);
  for (const node of upstream)
    for (const caller of graph.listCallers(node)) {
      if (caller === to) continue;
      if (!isStoreOrCache(caller) && !isBroker(caller) && caller.kind !== 'external') return caller;
      upstream.add(caller);
    }
  return undefined;
}

function interpretArrowFromStore(
  graph: ArchitectureGraph,
  edge: GraphEdge,
): 'call' | 'response' | 'read' | 'cache fill' | 'next step' | 'feed' {
  const { from: store, to, label } = edge;
  const isCache = store.kind === 'cache';
  const isCalled = graph.listCallers(store).some((caller) => caller !== to);
  if ((isCache && isDataStore(to)) || (isClient(to) && isCalled)) return 'call';
  if (isCache && MISS_LABEL.test(label) && !graph.listCallers(store).every((caller) => caller === to))
    if (!isCompute(to) || !graph.findEdge(to, store)) return 'call';
  if (isOutboxRelay(graph, store, to)) return 'feed';
  if (!isBroker(to) && findAwaited(graph, to).has(store) && !isOnlyReachedThrough(graph, to, store))
    return 'response';
  const requester = findRequester(graph, edge);
  // A third party has no access to our stores, although it can call our services with webhooks.
  if (store.kind === 'external')
    return isStoreOrCache(to) && requester && isCompute(requester) ? 'next step' : 'call';
  if (isCache && (MISS_LABEL.test(label) || isHttpCache(graph, store))) return 'call';
  if (!isCache && isCompute(to) && CDC_CONNECTOR.test(getFullText(to))) return 'feed';
  if (isCompute(to) && POLLER.test(`${getFullText(to)} ${label}`)) return 'read';
  const downstream = graph.findReachable([to], (next) => !isClient(next.to) && !isStoreOrCache(next.from));
  const hasOwnTraffic = graph
    .listCallers(to)
    .some((caller) => !isStoreOrCache(caller) && !downstream.has(caller));
  if (to.kind === 'cache')
    return isCache || !hasOwnTraffic ? (isCache ? 'call' : 'feed') : isCalled ? 'cache fill' : 'read';
  const canRead = isCompute(to) || isFrontDoor(to) || isClient(to);
  const isReader =
    !isCalled ||
    hasOwnTraffic ||
    to.role === 'frontend' ||
    (/^(?:read|quer|look|fetch|get)/i.test(label) && to.role !== 'worker');
  if (canRead && isReader) return 'read';
  if (isCache) return isCalled ? 'next step' : 'call';
  const isBackground = edge.isAsync || to.role === 'worker' || CHANGE_FEED.test(label) || store.kind === 's3';
  const isPlainCall = to.kind === 'external' || (to.kind === 'service' && store.kind === 'search');
  return requester && isPlainCall && !isBackground ? 'next step' : 'feed';
}

/** A cache that sits between a front door and a service is an HTTP cache, and the service is its origin. */
const isHttpCache = (graph: ArchitectureGraph, cache: GraphNode): boolean =>
  /varnish|http|edge|page|browser|local/i.test(cache.name) &&
  graph.listCallers(cache).every((caller) => !isCompute(caller));
