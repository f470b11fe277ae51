/**
 * Decides which arrows are calls. People also draw the direction in which data moves, so an arrow can be a
 * response, a push, or a read that points away from the store.
 */
import {
  type ArchitectureGraph,
  describeArrow,
  type GraphEdge,
  type GraphNode,
  isBroker,
  isClient,
  isCompute,
  isDataStore,
  isFrontDoor,
  isStoreOrCache,
  setShare,
} from './graph.ts';

export const PUSH_LABEL =
  /push|notif|websocket|\bws\b|\bsse\b|broadcast|deliver|real-?time|e-?mail|\bsms\b|alert|推送/i;
export const RESPONSE_LABEL =
  /\b(?:return\w*|respon\w+|results?|repl(?:y|ies)|answers?|ack\w*|ok|hit|[2-5]\d\d)\b|返回|响应/i;
export const CONSUME_LABEL =
  /\b(?:cons[uo]m|poll|subscri|pull|listen|dequeu|read|fetch|receiv|pop\b|tail|stream from)|消费|订阅/i;
const PUBLISH_LABEL = /\b(?:publi[sc]|produ[cz]|enqueu|emit|send|push|writ)/i;
export const MISS_LABEL = /\bmiss(?:es|ed|ing)?\b|not (?:cached|in cache)|未命中/i;

/** How far from the users a component normally is. A line without a direction leads to the deeper one. */
function getDepth(node: GraphNode): number {
  if (isClient(node)) return 0;
  if (isFrontDoor(node) || isCompute(node) || isBroker(node)) return 1;
  if (node.kind === 'cache') return 2;
  return node.kind === 's3' ? 4 : 3;
}

/** The number in `3. query` only orders the arrows, and it would hide what the label says. */
export function removeStepNumbers(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const edge of graph.edges)
    edge.label = edge.label.replace(/^(?:(?:step )?\(?\d{1,2}[a-z]?[.):]\s+|[①-⑳]\s*)/i, '');
}

const RELATION_LABEL = /^(?:references?|refers to|foreign key|fk|same as|extends|implements|part of)\b/i;
const MANAGEMENT_LABEL =
  /^(?:configures?|(?:push(?:es)? |hot )?(?:config\w*|reload)|deploys?|provisions?|(?:auto.?)?scales?|monitors?|restarts?)(?: \w+)?$/i;
const CONFIGURATION_SOURCE = /\bconfig|reload|control plane|management network|jump (?:server|host)|bastion/i;

/** An arrow that relates or manages a component with traffic of its own does not add requests to it. */
export function removeNonCalls(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  const isNonCall = ({ from, to, label }: GraphEdge) =>
    RELATION_LABEL.test(label) ||
    (!isClient(from) &&
      (isCompute(to) || isFrontDoor(to)) &&
      (MANAGEMENT_LABEL.test(label) || (isCompute(from) && CONFIGURATION_SOURCE.test(from.name))));
  for (const edge of graph.edges.filter(isNonCall)) {
    if (graph.listIncoming(edge.to).every(isNonCall)) continue;
    graph.removeEdge(edge);
    graph.assume(edge, `${describeArrow(edge)} describes or manages the system and carries no requests.`);
  }
}

/** Gives a direction to the lines that have no arrowhead or two. */
export function directUndirectedLines(graph: ArchitectureGraph): void {
  const undirected = graph.edges.filter(({ heads }) => heads !== 1);
  const pending = new Set(undirected.filter(({ from, to }) => getDepth(from) === getDepth(to)));
  for (const edge of undirected) if (getDepth(edge.from) > getDepth(edge.to)) graph.reverseEdge(edge);
  // The other lines lead away from the traffic, and they keep their written order if both ends receive some.
  const clients = graph.nodes.filter(isClient);
  const entries = clients.length > 0 ? clients : graph.nodes.filter(isFrontDoor).slice(0, 1);
  while (pending.size > 0) {
    const reached = graph.findReachable(entries, (edge) => !pending.has(edge));
    const edge =
      [...pending].find(({ from }) => reached.has(from)) ?? [...pending].find(({ to }) => reached.has(to));
    if (edge === undefined) break;
    const isProducer =
      isBroker(edge.from) && reached.has(edge.to) && graph.listCallers(edge.from).length === 0;
    if (!reached.has(edge.from) || isProducer) graph.reverseEdge(edge);
    pending.delete(edge);
  }
  // If every service has such a line to a broker, the first one publishes and the others consume.
  for (const broker of graph.nodes.filter((node) => isBroker(node) && graph.listCallees(node).length === 0))
    for (const edge of graph.listIncoming(broker).slice(1))
      if (edge.heads !== 1 && isCompute(edge.from)) graph.reverseEdge(edge);
  if (undirected[0] && graph.format !== 'arrows')
    graph.assume(
      undirected[0],
      'Each line with two arrowheads or none is one call, directed away from the clients, and its response.',
    );
}

/**
 * A service that has requests of its own and a two-way arrow to a broker both publishes and consumes. The two
 * calls keep two arrowheads, by which `resolveLoops` recognizes them.
 */
export function expandTwoWayBrokerArrows(graph: ArchitectureGraph): void {
  for (const edge of [...graph.edges]) {
    const [service, broker] = isBroker(edge.from) ? [edge.to, edge.from] : [edge.from, edge.to];
    const [publishes, consumes] = [PUBLISH_LABEL.test(edge.label), CONSUME_LABEL.test(edge.label)];
    const isTwoWay = publishes === consumes && (edge.heads === 2 || (publishes && edge.from === service));
    if (!isTwoWay || !isBroker(broker) || !isCompute(service) || graph.findEdge(edge.to, edge.from)) continue;
    // The producer of a work queue would take jobs away from its workers.
    const hasWorkers = graph.listCallees(broker).some((one) => one !== service && one.role === 'worker');
    if ((broker.kind === 'queue' && hasWorkers) || graph.listCallers(service).every(isBroker)) continue;
    Object.assign(edge, { from: service, to: broker, heads: 2, label: '' });
    graph.edges.push({ ...edge, from: broker, to: service, settings: [] });
  }
}

/** Turns around the arrows that consumers draw toward the queue that they poll. */
export function reverseConsumerArrows(graph: ArchitectureGraph): void {
  for (const edge of graph.edges.filter(({ from, to }) => isBroker(to) && isCompute(from))) {
    if ((edge.heads === 2 && graph.findEdge(edge.to, edge.from)) || !isConsuming(graph, edge)) continue;
    graph.assume(
      edge,
      `${describeArrow(edge)} is reversed, because \`${edge.from.name}\` consumes its messages.`,
    );
    graph.reverseEdge(edge);
  }
}

function isConsuming(graph: ArchitectureGraph, { from, to: broker, label }: GraphEdge): boolean {
  if (from.role === 'frontend') return false;
  if (CONSUME_LABEL.test(label) !== PUBLISH_LABEL.test(label)) return CONSUME_LABEL.test(label);
  // Without a telling label, it consumes if nothing else gives it work and something else fills the broker.
  if (graph.listCallers(from).length > 0 || /produc|publish|cdc|debezium|schedul|cron/i.test(from.name))
    return false;
  const producers = graph.listCallers(broker).filter((caller) => caller !== from && caller.role !== 'worker');
  if (from.role === 'worker' || CONSUME_LABEL.test(label)) return producers.length > 0;
  return (
    graph.listCallees(broker).length === 0 &&
    producers.some((producer) => graph.listCallers(producer).length > 0)
  );
}

/** A CDN calls its origin on a miss and clients call the CDN, although content flows the other way. */
export function reverseContentDelivery(graph: ArchitectureGraph): void {
  for (const edge of [...graph.edges]) {
    const { from, to } = edge;
    const isFromOrigin = to.kind === 'cdn' && isDataStore(from);
    if (
      !(isFromOrigin || (from.kind === 'cdn' && isClient(to) && !RESPONSE_LABEL.test(edge.label))) ||
      graph.findEdge(to, from)
    )
      continue;
    graph.assume(
      edge,
      `${describeArrow(edge)} shows how content flows, so \`${to.name}\` is assumed to fetch from \`${from.name}\`.`,
    );
    graph.reverseEdge(edge);
  }
}

/** Returns a node and the nodes whose responses it waits for. */
export const findAwaited = (graph: ArchitectureGraph, node: GraphNode): Set<GraphNode> =>
  graph.findReachable(
    [node],
    ({ from, to, isAsync }) =>
      (!isAsync || from === node) && !isBroker(from) && !isClient(to) && !isDataStore(from),
  );

export function reverseDataFlow(graph: ArchitectureGraph, edge: GraphEdge): void {
  graph.assume(
    edge,
    `${describeArrow(edge)} shows how data flows, so \`${edge.to.name}\` is assumed to read from \`${edge.from.name}\`.`,
  );
  graph.reverseEdge(edge);
}

export function dropResponse(graph: ArchitectureGraph, edge: GraphEdge): void {
  graph.removeEdge(edge);
  graph.assume(edge, `${describeArrow(edge)} is a response, which every call already includes.`);
}

/** An arrow into a client is a response if the client is waiting for its source, and otherwise a push. */
export function resolveArrowsIntoClients(graph: ArchitectureGraph): void {
  for (const edge of graph.edges.filter(({ to }) => isClient(to))) {
    const { from, to, label } = edge;
    const canPush = !isStoreOrCache(from) && from.kind !== 'cdn';
    const isPushed =
      PUSH_LABEL.test(label) || /push|notif/i.test(from.name) || from.kind === 'websocket' || isBroker(from);
    if (canPush ? findAwaited(graph, to).has(from) && !isPushed : graph.findReachable([to]).has(from))
      dropResponse(graph, edge);
    else if (!canPush) reverseDataFlow(graph, edge);
    else {
      edge.isAsync = true;
      graph.assume(edge, `${describeArrow(edge)} is a push, not a new request.`);
    }
  }
}

/** Checks whether the engine delivers this call to users instead of passing it on to the callee's calls. */
export const isPush = (graph: ArchitectureGraph, { from, to }: GraphEdge): boolean => {
  const isInbound = (node: GraphNode) => isClient(node) || isFrontDoor(node);
  return (
    isClient(to) || (to.kind === 'websocket' && !isInbound(from) && graph.listCallers(to).some(isInbound))
  );
};

const ASYNC_LABEL =
  /\basync|fire.and.forget|non.?blocking|background|^(?:emits?|publish\w*|enqueues?)\b|^(?:queue|events?)$|^(?:\w+ ){0,2}(?:metrics|logs|traces|telemetry)$/i;
/** A caller needs the answer to a lookup, so it waits even if the line is dotted. */
const AWAITED_LABEL =
  /\bsynchronous|^(?:reads?|look ?ups?|quer(?:y|ies)|fetch(?:es)?|get|checks?|verif(?:y|ies)|validates?)\b/i;
const MESSAGE_SENDER =
  /^(?:e-?mail|mail|sms|notification)s?(?: (?:service|svc|sender))?$|smtp|celery|sidekiq|background|reconcil|^audit|archiver|outbox (?:relay|publisher|poller)/i;

/** Decides which calls the caller waits for. A dotted line can also mean that a call is optional. */
export function identifyAsyncCalls(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const edge of graph.edges) {
    const { from, to, label } = edge;
    if (isClient(to) || isBroker(to) || isBroker(from)) continue;
    if (isFrontDoor(from) || isClient(from)) {
      if (!ASYNC_LABEL.test(label)) edge.isAsync = false;
      else if (isFrontDoor(from) && graph.listCallees(from).length > 1 && /\basync/i.test(label))
        edge.isAsync = true;
    } else if (isCompute(from) && AWAITED_LABEL.test(label) && !ASYNC_LABEL.test(label)) {
      edge.isAsync = false;
    } else if (
      from.kind === 'external' &&
      to.kind !== 'external' &&
      graph.listCallers(from).some(isCompute)
    ) {
      edge.isAsync = true;
      graph.assume(
        edge,
        `${describeArrow(edge)} is a callback, which the caller of \`${from.name}\` does not wait for.`,
      );
    } else if (isCompute(from) && !edge.isAsync) {
      const isSideEffect =
        MESSAGE_SENDER.test(to.name) && isCompute(to) && graph.listCallees(from).length > 1;
      if (!isSideEffect && !ASYNC_LABEL.test(label)) continue;
      edge.isAsync = true;
      graph.assume(edge, `\`${from.name}\` is assumed not to wait for \`${to.name}\`.`);
    }
  }
}

const STATED_SHARE = /(?<![\d.])(\d{1,2}(?:\.\d+)?) ?%/;
/** A percentage next to one of these words measures something other than the share of the requests. */
const OTHER_PERCENTAGE = /\bhit|availab|uptime|\bsl[ao]\b|cpu|error|\bloss|[<>]/i;
const WRITE_BEHIND_LABEL =
  /async|write.?(?:behind|back)|flush|persist|\bsync\b|snapshot|periodic|batch|backup/i;

/** Turns the conditions that a label states in prose, such as `if cache miss` or `10% canary`, into settings. */
export function applyLabelConditions(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const edge of [...graph.edges]) {
    const { from, to, label, settings } = edge;
    const [, percentage] = STATED_SHARE.exec(label) ?? [];
    const isCaching = from.kind === 'cache' || from.kind === 'cdn';
    if (MISS_LABEL.test(label)) {
      if (isClient(to) || isBroker(to) || ASYNC_LABEL.test(label)) continue;
      if (isCaching || isCompute(from)) edge.isAsync = false;
      if (isCaching) settings.push('on a miss');
      const cache = isCaching ? from : graph.listCallees(from).find(({ kind }) => kind === 'cache');
      const lookup = graph
        .listOutgoing(from)
        .find((other) => other.to.kind === 'cache' && other !== edge && !MISS_LABEL.test(other.label));
      if (lookup && !isCaching && !isBroker(from)) {
        settings.push('on a miss');
        lookup.isAsync = false;
        if (isFrontDoor(from) && !lookup.settings.includes('first')) lookup.settings.push('first');
        graph.moveEdgeBefore(lookup, edge);
      }
      if (percentage !== undefined && cache && !cache.settings.some((phrase) => phrase.includes('%')))
        cache.settings.push(`${100 - Math.round(Number(percentage))}% hit rate`);
    } else if (from.kind === 'cache' && isDataStore(to)) {
      // A dotted line from a cache to its source means that only some requests take it.
      edge.isAsync = WRITE_BEHIND_LABEL.test(label);
    } else if (percentage !== undefined && !OTHER_PERCENTAGE.test(label) && !label.includes(' / '))
      setShare(edge, Number(percentage) / 100);
  }
}

/** Keeps one call for each pair of components, because several arrows show alternative requests. */
export function mergeParallelArrows(graph: ArchitectureGraph): void {
  const calls: GraphEdge[] = [];
  for (const edge of graph.edges) {
    const index = calls.findIndex(({ from, to }) => from === edge.from && to === edge.to);
    const first = calls[index];
    // In plain text, a repeated arrow with figures of its own is a second call, as in the notation.
    if (first === undefined || (graph.format === 'arrows' && /\d/.test(edge.label))) calls.push(edge);
    else if (edge.label !== '' && !first.label.includes(edge.label))
      calls[index] = {
        ...first,
        label: [first.label, edge.label].filter(Boolean).join(' / '),
        isAsync: first.isAsync && edge.isAsync,
      };
  }
  graph.edges = calls;
}
