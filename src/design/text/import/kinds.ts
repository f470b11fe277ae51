/** Revises the kinds that a name left open, by looking at a box's arrows and neighbors. */
import {
  type ArchitectureGraph,
  type GraphNode,
  getFullText,
  isBroker,
  isCompute,
  isDataStore,
  isFrontDoor,
} from './graph.ts';

const reviseKind = (node: GraphNode, kind: GraphNode['kind']): void => {
  Object.assign(node, { kind, role: undefined, basis: 'arrows', isApproximate: false });
};

/** Settles the words that have several meanings, such as `Edge`, `Exchange` and `Metadata`. */
export function resolveAmbiguousNames(graph: ArchitectureGraph): void {
  for (const node of graph.nodes.filter(({ basis }) => basis !== 'declaration')) {
    const [callers, callees] = [graph.listCallers(node), graph.listCallees(node)];
    const context = [
      getFullText(node),
      ...graph.listOutgoing(node).flatMap(({ label, to }) => [label, to.name]),
    ].join(' ');
    if (node.kind === 'gateway' && node.isTentative && /\bedges?\b/i.test(node.name)) {
      if (/\bmiss|\bhit\b|origin|\bcdn\b/i.test(context)) reviseKind(node, 'cdn');
    } else if (
      node.kind === 'gateway' &&
      callees.length === 0 &&
      callers.length > 0 &&
      callers.every(isCompute)
    ) {
      // A gateway without routes leads out of the system, and a router without routes is an ordinary service.
      if (!/\bapi\b/i.test(node.name)) reviseKind(node, /gateway/i.test(node.name) ? 'external' : 'service');
    } else if (node.role === 'frontend' && /publisher|producer/i.test(node.name)) {
      // Between a table and a broker, a publisher is the relay of an outbox.
      if (callers.some(isDataStore) && callees.some(isBroker)) node.role = 'worker';
    } else if (node.role === 'operations' && /etcd|zookeeper|consul/i.test(node.name)) {
      const usesIt = (caller: GraphNode) =>
        caller.kind === 'service' &&
        caller.role !== 'operations' &&
        /\block|\blease|\bkv\b/i.test(`${caller.name} ${graph.findEdge(caller, node)?.label}`);
      if (callers.some(usesIt))
        Object.assign(node, { kind: 'database', role: undefined, isApproximate: true });
    } else if (node.kind === 's3' && /registry/i.test(node.name)) {
      if (
        callees.length > 0 &&
        callers.length > 0 &&
        !callers.some(({ name }) => /train|pipeline|job|eval/i.test(name))
      )
        reviseKind(node, 'service');
    } else if (node.kind === 'cdn' && /edge (?:server|node)/i.test(node.name) && !/cdn/i.test(node.name)) {
      if (callees.some(isBroker)) reviseKind(node, 'service');
    } else if (node.kind === 'topic' && /exchanges?$/i.test(node.name)) {
      if (
        !callees.some(isBroker) &&
        !/rabbit|amqp|topic|fan.?out|direct|queue/i.test([context, ...node.groupTitles].join(' '))
      )
        reviseKind(node, 'external');
    } else if (
      node.kind === 'database' &&
      node.isTentative &&
      /metadata|ledger|repository/i.test(node.name)
    ) {
      if (callees.some((callee) => isDataStore(callee) || /db|sql/i.test(callee.name)))
        reviseKind(node, 'service');
    } else if (node.kind === 'service' && /^(?:external|(?:third|3rd).party)\b/i.test(node.name)) {
      if (callers.length > 0 && callees.length === 0) reviseKind(node, 'external');
    }
  }
}

const TOPIC_NAME = /^[a-z][a-z\d]*(?:[.-][a-z\d]+)+$/;

/** In a streaming diagram, a box that is named like `orders-raw` and sits between services is a topic. */
export function identifyTopics(graph: ArchitectureGraph): void {
  if (
    !graph.nodes.some((node) =>
      /kafka|flink|stream process/i.test([getFullText(node), ...node.groupTitles].join(' ')),
    )
  )
    return;
  const isNamedLikeTopic = (node: GraphNode) => TOPIC_NAME.test(node.name);
  const isProcess = (node: GraphNode) => !isNamedLikeTopic(node) && (isCompute(node) || isFrontDoor(node));
  for (const node of graph.nodes.filter(isNamedLikeTopic)) {
    const [callers, callees] = [graph.listCallers(node), graph.listCallees(node)];
    const isUnknown = node.kind === 'service' && (node.basis === 'default' || node.isTentative);
    if (isUnknown && callers.length > 0 && callees.length > 0 && [...callers, ...callees].every(isProcess))
      reviseKind(node, 'kafka');
  }
}

/** Redis is often drawn as a message broker. */
export function identifyBrokers(graph: ArchitectureGraph): void {
  for (const node of graph.nodes.filter(({ kind, basis }) => kind === 'cache' && basis !== 'declaration')) {
    const text = getFullText(node);
    const labels = [...graph.listIncoming(node), ...graph.listOutgoing(node)]
      .map(({ label }) => label)
      .join(' ');
    const messaging = /broker|queue|pub\W?sub|publish|subscrib|consum|\bjobs?\b/i;
    const feedsWorker = graph
      .listCallees(node)
      .some(
        (callee) =>
          /worker|consumer|celery|sidekiq/i.test(callee.name) && graph.listCallers(callee).length === 1,
      );
    const holdsJobs = /\b(?:consum|enqueu|dequeu)\w* (?:\w+ )?(?:job|task)/i.test(labels);
    if (
      holdsJobs ||
      (!/cache/i.test(text) &&
        (messaging.test(text) || feedsWorker || (messaging.test(labels) && !/cach/i.test(labels))))
    )
      Object.assign(node, {
        kind: /pub\W?sub|subscrib/i.test(`${text} ${labels}`) ? 'topic' : 'queue',
        basis: 'arrows',
        isApproximate: true,
      });
  }
}

/** In `Gateway -> Auth -> Orders & Users`, the auth layer passes each request on to one service. */
export function identifyGateways(graph: ArchitectureGraph): void {
  for (const node of graph.nodes.filter(({ kind, basis }) => kind === 'service' && basis !== 'declaration')) {
    const routes = graph
      .listCallees(node)
      .filter((callee) => isCompute(callee) && !graph.findEdge(callee, node));
    const isAtEntrance = graph
      .listCallers(node)
      .every((caller) => isFrontDoor(caller) && graph.listCallees(caller).length === 1);
    if (
      routes.length > 1 &&
      (/middleware|breaker|filter/i.test(node.name) || (/\bauth/i.test(node.name) && isAtEntrance))
    )
      Object.assign(node, { kind: 'gateway', basis: 'arrows' });
  }
}
