/** Breaks the loops of a diagram, which are usually responses or messages that return to an earlier component. */
import { dropResponse, isPush, RESPONSE_LABEL } from './calls.ts';
import {
  type ArchitectureGraph,
  describeArrow,
  formatNames,
  type GraphEdge,
  type GraphNode,
  isBroker,
  isClient,
  isCompute,
  isDataStore,
} from './graph.ts';

/**
 * Resolves the arrows that lead back to a component that the request has already passed. A loop of plain calls
 * between services is left alone, so that it is reported as an error.
 */
export function resolveLoops(graph: ArchitectureGraph): void {
  dropLabeledResponses(graph);
  const finished = new Set<GraphNode>();
  const deliveries = graph.edges.filter(
    ({ from, to, heads }) =>
      heads === 2 && isBroker(from) && isCompute(to) && graph.findEdge(to, from)?.heads === 2,
  );
  for (const edge of deliveries) graph.removeEdge(edge);
  const writeBacks: GraphEdge[] = [];
  const republishing: GraphEdge[] = [];
  const hasDrawnResponses = graph.assumptions.some(({ message }) => message.includes('is a response'));
  const visit = (node: GraphNode, path: readonly GraphEdge[]): void => {
    const outgoing = graph.listOutgoing(node).filter((edge) => !isPush(graph, edge));
    for (const edge of outgoing) {
      const start = [...path, edge].findIndex(({ from }) => from === edge.to);
      if (start < 0) {
        if (
          RESPONSE_LABEL.test(edge.label) &&
          !RESPONSE_LABEL.test(graph.findEdge(edge.to, node)?.label ?? 'ok') &&
          !isBroker(node)
        )
          dropResponse(graph, edge);
        else if (!finished.has(edge.to)) visit(edge.to, [...path, edge]);
        continue;
      }
      const loop = [...path.slice(start), edge];
      if (/%/.test(edge.label) || (!hasDrawnResponses && isRealCycle(graph, loop))) continue;
      graph.removeEdge(edge);
      if (isBroker(edge.to)) republishing.push(edge);
      else if (isDataStore(edge.to) && isCompute(node)) writeBacks.push(edge);
      else if (isDelivery(graph, loop, edge)) deliveries.push(edge);
      else if (
        loop.some(({ from, isAsync }) => isBroker(from) || isAsync) &&
        (isBroker(node) || loop.length > 2)
      )
        graph.assume(
          edge,
          `${describeArrow(edge)} reports back to the component that started the work. It is left out, so that the work does not start again.`,
        );
      else dropResponse(graph, edge);
    }
    finished.add(node);
  };
  // The main traffic goes first, because it decides which arrow of a loop is the one that leads back.
  const isSecondary = ({ role }: GraphNode) => Number(role === 'source' || role === undefined);
  for (const client of graph.nodes.filter(isClient).sort((a, b) => isSecondary(a) - isSecondary(b)))
    visit(client, []);
  for (const [receiver, edges] of Map.groupBy(deliveries, ({ to }) => to))
    splitReceiver(graph, receiver, edges);
  for (const edges of Map.groupBy(republishing, ({ to }) => to).values()) {
    const topics: GraphNode[] = [];
    for (const edge of edges) splitTopic(graph, edge, topics);
  }
  for (const edge of writeBacks) keepWriteBack(graph, edge);
}

/** Drops the arrows that say that they are responses, so that no call is mistaken for the one that leads back. */
function dropLabeledResponses(graph: ArchitectureGraph): void {
  const isResponse = ({ from, label }: GraphEdge) => RESPONSE_LABEL.test(label) && !isBroker(from);
  for (const edge of graph.edges.filter((one) => isResponse(one) && !isPush(graph, one) && !isBroker(one.to)))
    if (
      graph
        .findReachable([edge.to], (next) => !isResponse(next) && !isBroker(next.to) && !isClient(next.to))
        .has(edge.from)
    )
      dropResponse(graph, edge);
}

/** Checks whether the arrow that closes a loop hands a message to a service, to process or to push to users. */
const isDelivery = (graph: ArchitectureGraph, loop: readonly GraphEdge[], { from, to }: GraphEdge): boolean =>
  isCompute(to) &&
  (isBroker(from) || (loop.some((edge) => isBroker(edge.from)) && graph.listCallees(to).some(isClient)));

/**
 * A component makes the same calls for every visit, so a service that also receives the messages that it caused
 * needs a second component for them. Otherwise each message would cause another.
 */
function splitReceiver(graph: ArchitectureGraph, service: GraphNode, deliveries: readonly GraphEdge[]): void {
  const pushes = graph.listOutgoing(service).filter(({ to }) => isClient(to));
  const receiver = graph.addNode(
    `${service.name} ${pushes.length > 0 ? 'delivery' : 'consumer'}`,
    service.kind,
    service.line,
  );
  receiver.placement = service.placement;
  receiver.settings.push(...service.settings);
  for (const edge of deliveries) graph.edges.push({ ...edge, to: receiver });
  for (const push of pushes) push.from = receiver;
  // A service stores what it learns from others, but it has already stored its own messages.
  const hearsFromOthers = ({ from, heads }: GraphEdge) => heads === 2 && graph.listCallers(from).length > 1;
  if (pushes.length === 0 && deliveries.some(hearsFromOthers))
    for (const store of graph.listCallees(service).filter(isDataStore))
      if (graph.listCallees(store).length === 0) graph.addEdge(receiver, store);
  graph.assume(
    service,
    `\`${service.name}\` also receives messages that it caused. That side of it is simulated as \`${receiver.name}\`, so that the work does not start again.`,
  );
}

/**
 * A worker can write to the store whose changes started it. The store would then start the worker again, so the
 * feed is moved to the services that write first.
 */
function keepWriteBack(graph: ArchitectureGraph, write: GraphEdge): void {
  const { from: worker, to: store } = write;
  const downstream = graph.findReachable([store], ({ to }) => !isClient(to));
  const writers = graph.listCallers(store).filter((caller) => isCompute(caller) && !downstream.has(caller));
  const feeds = graph
    .listOutgoing(store)
    .filter(({ to }) => graph.findReachable([to], (edge) => !isClient(edge.to)).has(worker));
  if (feeds.length > 0 && writers[0] === undefined) {
    graph.assume(
      write,
      `${describeArrow(write)} is left out, because the write would start \`${worker.name}\` again.`,
    );
    return;
  }
  for (const feed of feeds) {
    graph.assume(
      feed,
      `${describeArrow(feed)} is triggered by the writes of \`${writers[0]?.name}\` and not by those of \`${worker.name}\`, so it starts at \`${writers[0]?.name}\`.`,
    );
    feed.from = writers[0] ?? store;
  }
  graph.edges.push(write);
}

const isRealCycle = ({ format }: ArchitectureGraph, loop: readonly GraphEdge[]): boolean =>
  (format === 'arrows' || (format === 'flowchart' && loop.length > 2)) &&
  loop.every(
    ({ from, label, heads, isAsync }) => from.kind === 'service' && label === '' && heads === 1 && !isAsync,
  );

/**
 * One broker box stands for several topics when a consumer also publishes to it. The second topic is read by the
 * consumers whose arrows have the same label or, failing that, by those that are drawn after that arrow.
 *
 * @param topics The topics that were already split off the same broker. A new one is added to it.
 */
function splitTopic(graph: ArchitectureGraph, publishing: GraphEdge, topics: GraphNode[]): void {
  const { from: producer, to: broker, label, line } = publishing;
  const candidates = [broker, ...topics]
    .flatMap((topic) => graph.listOutgoing(topic))
    .filter(({ to }) => !graph.findReachable([to]).has(producer));
  const labeled = candidates.filter((edge) => /[._]/.test(label) && edge.label === label);
  // `Kafka -> Worker -> Kafka` on one line says nothing about the consumers on the lines below it.
  const later =
    graph.findEdge(broker, producer)?.line === line ? [] : candidates.filter((edge) => edge.line >= line);
  const readers = labeled.length > 0 ? labeled : later;
  if (readers.length === 0) {
    graph.assume(
      publishing,
      `\`${producer.name}\` publishes to another topic of \`${broker.name}\` than the one that it depends on. That topic is left out, because the diagram does not show who reads it.`,
    );
    return;
  }
  let topic = topics.find(
    (one) => readers.every(({ from }) => from === one) && graph.listOutgoing(one).length === readers.length,
  );
  if (topic === undefined) {
    topic = graph.addNode(`${broker.name} topic ${topics.length + 2}`, broker.kind, line);
    topic.placement = broker.placement;
    topics.push(topic);
  }
  graph.edges.push({ ...publishing, to: topic });
  for (const edge of readers) edge.from = topic;
  graph.assume(
    publishing,
    `\`${broker.name}\` stands for several topics. \`${producer.name}\` publishes to \`${topic.name}\`, which is assumed to be read by ${formatNames(graph.listCallees(topic))}.`,
  );
}
