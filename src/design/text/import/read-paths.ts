/**
 * A data-flow diagram continues from the stores to those who read them, as in `Warehouse -> Query API -> Dashboard`.
 * The requests on that stretch go the other way.
 */
import { findAwaited, reverseDataFlow } from './calls.ts';
import {
  type ArchitectureGraph,
  type GraphEdge,
  type GraphNode,
  isClient,
  isDataStore,
  isFrontDoor,
  isQueryService,
  isStoreOrCache,
} from './graph.ts';
import { CHANGE_FEED, isOutboxRelay } from './stores.ts';

const isViewer = (node: GraphNode): boolean => isClient(node) || node.role === 'frontend';

export function reverseReadPaths(graph: ArchitectureGraph): void {
  const relays = findRelays(graph);
  const onward = new Set(
    graph.edges.filter(
      ({ from, to, heads }) => heads === 1 && (relays.has(to) || isViewer(to)) && !graph.findEdge(to, from),
    ),
  );
  const listOnward = (node: GraphNode) => graph.listOutgoing(node).filter((edge) => onward.has(edge));
  const isRelayed = (edge: GraphEdge) => relays.has(edge.from) && onward.has(edge);
  const towardReaders = new Set(
    graph.nodes.filter((node) =>
      [...graph.findReachable([node], isRelayed)].some((one) => isViewer(one) || isQueryService(one)),
    ),
  );
  const path = new Set(
    graph.edges.filter(
      (edge) => relays.has(edge.to) && couldBeRead(graph, edge) && towardReaders.has(edge.to),
    ),
  );
  for (const { to: reader } of path) {
    // In `Query Engine -> Cache -> UI`, the UI asks the query engine, which uses the cache.
    for (const cache of graph.listCallees(reader).filter(({ kind }) => kind === 'cache'))
      if (graph.listCallers(cache).length === 1) for (const edge of listOnward(cache)) edge.from = reader;
    // A query service is more likely to call an unknown service than to be called by it.
    for (const edge of listOnward(reader))
      if (!path.has(edge) && (isFrontDoor(reader) || towardReaders.has(edge.to))) path.add(edge);
  }
  for (const edge of path) {
    reverseDataFlow(graph, edge);
    edge.isAsync = false;
  }
  for (const { from } of path)
    if (
      from.role === 'frontend' &&
      graph.listCallers(from).length === 0 &&
      !graph.listCallees(from).some(isStoreOrCache)
    )
      Object.assign(from, { kind: 'client', role: 'device', basis: 'arrows' });
}

/** Returns the services and front doors that no request reaches as drawn, and that could pass stored data on. */
function findRelays(graph: ArchitectureGraph): Set<GraphNode> {
  const called = graph.findReachable(
    graph.nodes.filter(isClient),
    ({ from, to }) => !isStoreOrCache(from) && !isClient(to),
  );
  return new Set(
    graph.nodes.filter(
      (node) =>
        !called.has(node) &&
        node.role !== 'worker' &&
        (node.kind === 'service' || node.kind === 'websocket' || isFrontDoor(node)) &&
        // A node with an arrow to a store is drawn in the direction of its calls.
        !graph.listCallees(node).some(isDataStore),
    ),
  );
}

function couldBeRead(graph: ArchitectureGraph, edge: GraphEdge): boolean {
  const { from: store, to, label } = edge;
  const isFilledInBackground =
    store.kind === 'cache' &&
    graph.listCallers(store).some(({ kind, role }) => kind === 'processor' || role === 'worker');
  return (
    (isDataStore(store) || isFilledInBackground) &&
    to.kind !== 'cdn' &&
    !CHANGE_FEED.test(label) &&
    !isOutboxRelay(graph, store, to) &&
    !graph.findEdge(to, store) &&
    !isRoundTrip(graph, edge)
  );
}

/** If the arrows return to the client that is waiting for the store, they trace one request from start to end. */
function isRoundTrip(graph: ArchitectureGraph, { from: store, to }: GraphEdge): boolean {
  const ends = graph.findReachable([to], ({ from }) => !isClient(from) && !isStoreOrCache(from));
  // A client that writes through one service and reads through a query service makes two requests.
  return !isQueryService(to) && [...ends].some((end) => isClient(end) && findAwaited(graph, end).has(store));
}
