/** Decides where requests come from and how they spread, which diagrams usually leave to the reader. */
import { CONSUME_LABEL, isPush, MISS_LABEL, PUSH_LABEL, RESPONSE_LABEL } from './calls.ts';
import {
  type ArchitectureGraph,
  describeArrow,
  formatNames,
  type GraphEdge,
  type GraphNode,
  getFullText,
  hasCondition,
  isBroker,
  isClient,
  isCompute,
  isDataStore,
  isFrontDoor,
  isQueryService,
  isStoreOrCache,
  setShare,
} from './graph.ts';

/** Settles the boxes whose name fits both a client and a service, such as `Web App`, by their arrows. */
export function identifyClients(graph: ArchitectureGraph): void {
  const hasDrawnClient = graph.nodes.some(isClient);
  for (const node of graph.nodes) {
    if (!isClient(node)) {
      if (isTrafficSource(graph, node, hasDrawnClient))
        Object.assign(node, { kind: 'client', role: 'device', basis: 'arrows' });
    } else if (/internet$/i.test(node.name) && graph.listCallees(node).length === 0)
      Object.assign(node, { kind: 'external', role: undefined, basis: 'arrows' });
    else if (node.basis !== 'declaration' && isServiceNamedLikeClient(graph, node))
      Object.assign(node, { kind: 'service', role: undefined, basis: 'arrows' });
  }
}

/** Lists the nodes that send requests to a node, as opposed to responses and pushes. */
function listRequesters(graph: ArchitectureGraph, node: GraphNode): GraphNode[] {
  const downstream = graph.findReachable([node]);
  const callOffsets = graph.edges.findIndex(({ from }) => from === node);
  const isReturning = (edge: GraphEdge) =>
    downstream.has(edge.from) && graph.edges.indexOf(edge) > callOffsets;
  const isDelivery = ({ from, label }: GraphEdge) =>
    !isClient(from) &&
    !isFrontDoor(from) &&
    (PUSH_LABEL.test(label) || RESPONSE_LABEL.test(label) || from.kind === 'websocket');
  return graph
    .listIncoming(node)
    .filter((edge) => !isReturning(edge) && !isDelivery(edge) && !(edge.heads === 2 && isCompute(edge.from)))
    .map(({ from }) => from);
}

/** Clients do not talk to databases, caches or brokers, although they may upload to a bucket. */
const isBackendStorage = (node: GraphNode): boolean =>
  (isStoreOrCache(node) && node.kind !== 's3') || isBroker(node);

const callsOnlyStorage = (callees: readonly GraphNode[]): boolean =>
  callees.some(isBackendStorage) && !callees.some((callee) => isCompute(callee) || isFrontDoor(callee));

/** In `Gateway -> User -> User DB`, `User` is a service, and so is the `Billing Client` that an API uses. */
function isServiceNamedLikeClient(graph: ArchitectureGraph, node: GraphNode): boolean {
  const requesters = listRequesters(graph, node);
  const callees = graph.listCallees(node);
  if (requesters.every((requester) => isClient(requester) || isStoreOrCache(requester))) return false;
  if (callsOnlyStorage(callees)) return true;
  // Requests that enter a box from the backend and continue from it do not start there.
  const isOnPath =
    callees.some(isCompute) &&
    requesters.some(({ kind }) => ['gateway', 'balancer', 'limiter'].includes(kind));
  if (isOnPath && !callees.some(isFrontDoor) && node.role === 'person') return true;
  if (node.role === 'person')
    return requesters.some(
      (requester) => requester.kind === 'gateway' && graph.listCallees(requester).length > 2,
    );
  return (
    / client$/i.test(node.name) &&
    callees.length > 0 &&
    !callees.some(isFrontDoor) &&
    requesters.every(({ kind }) => kind === 'service')
  );
}

const DEVICE_GROUP =
  /\b(?:(?:mobile|driver|rider|client|ios|android) app|browser(?: extension)?|client[ -]side|device)$/i;

/** An SDK or a module of an app is part of the client, and not a server that all users share. */
const runsOnDevice = (graph: ArchitectureGraph, node: GraphNode, requesters: readonly GraphNode[]): boolean =>
  node.kind === 'service' &&
  (/\bsdk$/i.test(node.name) || DEVICE_GROUP.test(node.groupTitles[0] ?? '')) &&
  requesters.every(isClient) &&
  !graph.listCallees(node).some(isBackendStorage);

const BROWSER_CODE = /\b(?:spa|pwa|single.page|react|angular|vue|svelte|flutter|front.?end|ui)\b/i;
const SERVER_CODE =
  /\b(?:next|nuxt|ssr|server|service|nginx|django|flask|rails|php|mvc|razor|streamlit|bff)/i;

/** A single-page app runs in each user's browser, so it is not a server that they share. */
const runsInBrowser = (node: GraphNode): boolean =>
  BROWSER_CODE.test(getFullText(node)) &&
  !SERVER_CODE.test([node.name, ...node.captions.slice(0, 1)].join(' ')) &&
  node.settings.length === 0;

const SOURCE_GROUP = /\b(?:sources|clients|devices)\b/i;

function isTrafficSource(graph: ArchitectureGraph, node: GraphNode, hasDrawnClient: boolean): boolean {
  const requesters = listRequesters(graph, node);
  const callees = graph.listCallees(node);
  if (node.role === 'source' || runsOnDevice(graph, node, requesters)) return true;
  const isInSourceGroup =
    SOURCE_GROUP.test(node.groupTitles[0] ?? '') &&
    node.kind !== 'cdn' &&
    !isStoreOrCache(node) &&
    !isBroker(node);
  if (
    isInSourceGroup &&
    graph.listIncoming(node).length === 0 &&
    callees.length > 0 &&
    !callees.some(isStoreOrCache)
  )
    return true;
  // A third party that nothing calls sends requests, as with webhooks.
  if (node.kind === 'external')
    return graph.listIncoming(node).length === 0 && graph.listOutgoing(node).some(({ heads }) => heads === 1);
  if (node.role === 'frontend' && graph.format !== 'arrows' && runsInBrowser(node)) {
    const callsBackend = callees.some((callee) => isCompute(callee) || isFrontDoor(callee));
    if (
      callsBackend
        ? requesters.every(isClient) && !callees.some(isBackendStorage)
        : callees.length === 0 && requesters.some(isBroker)
    )
      return true;
  }
  if (node.role === 'frontend')
    return requesters.length > 0
      ? callees.length === 0 && requesters.every(isStoreOrCache)
      : !callsOnlyStorage(callees) || /producer|publisher/i.test(node.name);
  if (
    node.basis !== 'default' ||
    requesters.length > 0 ||
    callees.length === 0 ||
    callees.some(isBackendStorage)
  )
    return false;
  return (
    !hasDrawnClient ||
    callees.every((callee) => isFrontDoor(callee) || graph.listCallers(callee).some(isClient))
  );
}

/** In `User -> Browser -> API`, the user and the browser are one source of traffic. */
export function mergeClientChains(graph: ArchitectureGraph): void {
  for (;;) {
    const edge = graph.edges.find(({ from, to }) => isClient(from) && isClient(to));
    if (edge === undefined) return;
    const [user, device] =
      edge.to.role === 'person' && edge.from.role !== 'person' ? [edge.to, edge.from] : [edge.from, edge.to];
    graph.removeEdge(edge);
    if (user === device) continue;
    const isOwnDevice =
      user.role === 'person' && device.role !== 'person' && !graph.listCallees(user).some(isClient);
    if (graph.listCallees(user).length > 0 && !isOwnDevice) {
      if (!graph.listCallees(user).every(isClient))
        graph.assume(
          edge,
          `${describeArrow(edge)} is left out, because both are clients with traffic of their own.`,
        );
      continue;
    }
    graph.mergeNodes(device, [user]);
    graph.assume(edge, `\`${user.name}\` uses \`${device.name}\`, so they are one source of traffic.`);
  }
}

const WORK_QUEUE = /sqs|job|task|work|bull|celery|sidekiq/i;

/** Every broker needs a consumer, and a broker with different consumers gives each of them every message. */
export function assumeConsumers(graph: ArchitectureGraph): void {
  for (const broker of graph.nodes.filter(isBroker)) {
    const consumers = graph.listCallees(broker);
    if (consumers.length === 0) {
      const consumer = graph.addNode(`${broker.name} consumer`, 'service', broker.line);
      graph.addEdge(broker, consumer);
      graph.assume(broker, `No consumer is drawn for \`${broker.name}\`, so \`${consumer.name}\` was added.`);
    } else if (
      broker.kind === 'queue' &&
      broker.settings.length === 0 &&
      consumers.length > 1 &&
      !WORK_QUEUE.test(
        [getFullText(broker), ...graph.listOutgoing(broker).map(({ label }) => label)].join(' '),
      ) &&
      graph.format !== 'arrows'
    ) {
      Object.assign(broker, { kind: 'topic', basis: 'arrows' });
      graph.assume(
        broker,
        `\`${broker.name}\` has different consumers, so it is treated as a topic that delivers every message to each of them.`,
      );
    }
  }
}

const listUnreached = (graph: ArchitectureGraph): GraphNode[] => {
  const reached = graph.findReachable(
    graph.nodes.filter(isClient),
    (edge) => !isPush(graph, edge) || isClient(edge.to),
  );
  return graph.nodes.filter((node) => !reached.has(node));
};

export const STAFF = /admin|operator|\bops\b|moderator/i;
const BACKGROUND_WORK =
  /expir|clean|purge|reconcil|sweep|backup|archiv|train|schedul|cron|batch|\bsync|poll|watcher|reindex|lifecycle|deploy|autoscal|alert|control plane|governance|offline|notebook/i;

/** Only an evident entrance gets as much traffic as a drawn client. The name says which kind of traffic it gets. */
function nameMissingClient(entry: GraphNode, hasSenders: boolean): string {
  if (isBroker(entry)) return 'Producers';
  if (isStoreOrCache(entry)) return 'Writers';
  const isBackground =
    entry.role === 'worker' ||
    entry.kind === 'processor' ||
    entry.kind === 'workflow' ||
    BACKGROUND_WORK.test(`${entry.name} ${entry.groupTitles[0] ?? ''}`);
  if (isBackground && !isFrontDoor(entry) && !/\bapi\b/i.test(entry.name)) return 'Schedule';
  if (!hasSenders) return 'Users';
  return (isFrontDoor(entry) || isQueryService(entry)) && !isBackground ? 'API callers' : 'Other callers';
}

/** A part of the diagram with more boxes than this is a path of its own, whose entrance was not drawn. */
const MAX_STRAY_BOXES = 2;

/** Checks whether nothing says what starts a box. A scheduled job starts itself, but a listener waits for someone. */
const hasUnknownTrigger = (graph: ArchitectureGraph, entry: GraphNode, clientName: string): boolean =>
  clientName === 'Schedule'
    ? !BACKGROUND_WORK.test(getFullText(entry)) &&
      graph
        .listCallees(entry)
        .every((callee) => isCompute(callee) && graph.listCallers(callee).some(isFrontDoor))
    : clientName === 'Writers' || clientName === 'Other callers';

/** Adds a client for each path that no drawn client reaches, and leaves out the stray boxes. */
export function assumeMissingClients(graph: ArchitectureGraph): void {
  const senders = graph.nodes.filter((node) => isClient(node) && graph.listCallees(node).length > 0);
  // Staff, or a box that only publishes events, do not account for the requests of users.
  const isMainSender = (client: GraphNode) =>
    !STAFF.test(client.name) &&
    (client.basis !== 'arrows' || !graph.listCallees(client).every(isBroker) || senders.length > 1);
  const added = new Map<string, GraphNode>();
  for (let unreached = listUnreached(graph); unreached[0] !== undefined; unreached = listUnreached(graph)) {
    const entry =
      unreached.find((node) => graph.listCallers(node).length === 0) ??
      unreached.find(isFrontDoor) ??
      unreached[0];
    if (entry.kind === 'cdn' && senders[0] !== undefined) {
      graph.addEdge(senders[0], entry);
      graph.assume(
        entry,
        `Nothing calls \`${entry.name}\`, so \`${senders[0].name}\` is assumed to fetch from it.`,
      );
      continue;
    }
    const name = nameMissingClient(entry, senders.some(isMainSender));
    const stranded = graph.findReachable([entry], ({ to }) => unreached.includes(to));
    if (
      senders.some(isMainSender) &&
      stranded.size <= MAX_STRAY_BOXES &&
      graph.format !== 'arrows' &&
      hasUnknownTrigger(graph, entry, name)
    ) {
      graph.removeNode(entry);
      graph.assume(
        entry,
        `No request reaches \`${entry.name}\`, so it is left out. Draw an arrow to it to include it.`,
      );
      continue;
    }
    const client = added.get(name) ?? graph.addNode(name, 'client', entry.line);
    added.set(name, client);
    graph.addEdge(client, entry);
  }
  for (const [name, client] of added) {
    graph.nodes = [client, ...graph.nodes.filter((node) => node !== client)];
    if (name === 'Users') graph.edges.sort((a, b) => Number(b.from === client) - Number(a.from === client));
    if (name === 'Users') client.role = 'person';
    if (name === 'Schedule') client.settings.push('1/s');
    if (name === 'Other callers') client.settings.push('5/s');
    graph.assume(
      client,
      `Nothing in the diagram calls ${formatNames(graph.listCallees(client))}, so the client \`${client.name}\` was added.`,
    );
  }
}

const NOT_A_READ_CACHE =
  /session|rate.?limit|lock|presence|counter|leaderboard|geo|token|idempoten|dedup|\bincr|invalidat|evict/i;
const WRITE_LABEL = /\b(?:writ|insert|stor|sav|updat|persist|creat|append|delet|set\b|put\b|escr[ei][vb])/i;
const READ_LABEL = /\b(?:read|quer|fetch|look|get|miss|check|select|fall|load|crud|l[eê]e?\s|consult)/i;
const WRITING_SERVICE = /payment|transaction|billing|ledger|checkout|ingest|upload|\bwrite|支付/i;
const RESPONSE_CACHE = /response|result|semantic/i;
const isWriteOnly = ({ label }: Pick<GraphEdge, 'label'>): boolean =>
  WRITE_LABEL.test(label) && !READ_LABEL.test(label);

const BACKGROUND_WRITER = /(?:build|index|warm|load|updat|invalidat|project|materializ|sync)[eo]r\b/i;
const WRITE_SHARE = 0.1;

/** Returns the nodes for which a user is waiting. */
const findRequestPath = (graph: ArchitectureGraph): Set<GraphNode> =>
  graph.findReachable(
    graph.nodes.filter((node) => isClient(node) && !['Schedule', 'Producers', 'Writers'].includes(node.name)),
    ({ from, to, isAsync }) => !isAsync && !isBroker(from) && !isClient(to),
  );

/** Writes do not depend on the cache, so an arrow for both reads and writes becomes two calls. */
function separateWrites(graph: ArchitectureGraph, edge: GraphEdge): void {
  if (!WRITE_LABEL.test(edge.label) && !/\bcrud\b|\br\/?w\b/i.test(edge.label)) return;
  const parts = edge.label.split(/\s*(?:[/+&,]|\band\b)\s*/);
  const writes = parts.filter((label) => isWriteOnly({ label }));
  if (writes.length === 0 && MISS_LABEL.test(edge.label)) return;
  const write = { ...edge, label: writes.join(' / ') || 'writes', settings: [] };
  setShare(write, WRITE_SHARE);
  edge.label = parts.filter((part) => !writes.includes(part)).join(' / ');
  graph.edges.splice(graph.edges.indexOf(edge) + 1, 0, write);
  graph.assume(
    edge,
    `${describeArrow(edge)} also stands for writes, which ${WRITE_SHARE * 100}% of requests are assumed to make whatever the cache holds.`,
  );
}

/** On the path of a request, a component that calls both a cache and a database uses the database on a miss. */
export function assumeCacheAside(graph: ArchitectureGraph): void {
  const requestPath = findRequestPath(graph);
  for (const caller of graph.nodes.filter((node) => isCompute(node) || isClient(node))) {
    const calls = graph.listOutgoing(caller);
    const hasDrawnMiss = calls.some(({ label, to }) => MISS_LABEL.test(label) && to.kind !== 'cache');
    const lookup = calls.find(
      (edge) =>
        edge.to.kind === 'cache' &&
        (hasDrawnMiss ||
          (!isWriteOnly(edge) &&
            !NOT_A_READ_CACHE.test([edge.to.name, ...edge.to.captions.slice(0, 1), edge.label].join(' ')))),
    );
    // A worker that writes to a cache and a database updates both.
    // A service that answers a worker's lookups is on a read path too, although no user is waiting.
    const answersLookups =
      /(?:service|api)$/i.test(caller.name) &&
      graph.listIncoming(caller).some(({ from, isAsync }) => isCompute(from) && !isAsync);
    const isBackground = !(requestPath.has(caller) || answersLookups) || BACKGROUND_WRITER.test(caller.name);
    if (
      lookup === undefined ||
      ((isBackground || WRITING_SERVICE.test(caller.name)) &&
        !hasDrawnMiss &&
        !CONSUME_LABEL.test(lookup.label))
    )
      continue;
    const stores = calls.filter(
      (edge) => isDataStore(edge.to) && !isWriteOnly(edge) && !edge.isAsync && !/\d%/.test(edge.label),
    );
    const fallback =
      calls.find(({ label, to }) => MISS_LABEL.test(label) && to.kind !== 'cache') ??
      stores.find(({ to }) => graph.findEdge(lookup.to, to)) ??
      stores.find(({ to }) => to.kind !== 's3' && to.kind !== 'search') ??
      stores.find(({ to }) => to.kind === 'search');
    if (fallback === undefined) {
      if (RESPONSE_CACHE.test(lookup.to.name)) assumeResponseCache(graph, lookup);
      continue;
    }
    const readThrough = graph.findEdge(lookup.to, fallback.to);
    if (readThrough) {
      graph.removeEdge(readThrough);
      for (const { from: other } of graph.listIncoming(lookup.to).filter((edge) => !isWriteOnly(edge)))
        if (requestPath.has(other) && !graph.findEdge(other, fallback.to))
          graph.edges.push({ ...readThrough, from: other, settings: ['on a miss'] });
    }
    graph.moveEdgeBefore(lookup, fallback);
    lookup.isAsync = false;
    fallback.isAsync = false;
    if (graph.format !== 'arrows') separateWrites(graph, fallback);
    if (!fallback.settings.includes('on a miss')) fallback.settings.push('on a miss');
    graph.assume(
      fallback,
      `\`${caller.name}\` is assumed to use cache-aside: it reads \`${lookup.to.name}\` first and calls \`${fallback.to.name}\` only on a miss.`,
    );
  }
}

/** A cache of whole responses saves the calls to the services that would compute them. */
function assumeResponseCache(graph: ArchitectureGraph, lookup: GraphEdge): void {
  const work = graph
    .listOutgoing(lookup.from)
    .filter((edge) => isCompute(edge.to) && !edge.isAsync && !hasCondition(edge));
  if (work[0] === undefined) return;
  graph.removeEdge(lookup);
  graph.edges.splice(graph.edges.indexOf(work[0]), 0, lookup);
  for (const edge of work) edge.settings.push('on a miss');
  graph.assume(
    lookup,
    `\`${lookup.from.name}\` is assumed to read \`${lookup.to.name}\` first and to call ${formatNames(work.map(({ to }) => to))} only on a miss.`,
  );
}

/** A CDN in front of a whole application can cache its static files, but not its API calls. */
export function assumeDynamicTraffic(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const cdn of graph.nodes.filter(({ kind, settings }) => kind === 'cdn' && settings.length === 0)) {
    const isOnlyEntrance = ({ to, label }: GraphEdge) =>
      ['gateway', 'balancer'].includes(to.kind) &&
      !MISS_LABEL.test(label) &&
      graph.listCallers(to).length === 1;
    if (!graph.listOutgoing(cdn).some(isOnlyEntrance)) continue;
    cdn.settings.push('30% hit rate');
    graph.assume(
      cdn,
      `API calls also pass through \`${cdn.name}\`, so its hit rate is assumed to be only 30%.`,
    );
  }
}

export const ONE_CALL_PER_REQUEST = 'one call per request';

/** The arrows of a client are different things that a user can do, and not steps of one request. */
export function spreadClientRequests(graph: ArchitectureGraph): void {
  for (const client of graph.nodes.filter(isClient)) {
    const calls = graph.listOutgoing(client);
    const lookups = calls.filter(({ to }) => to.kind === 'dns' && graph.listCallees(to).length === 0);
    const routes = calls.filter((call) => !lookups.includes(call));
    // In plain text, calls are made in the order written, unless they lead to different entrances.
    const isSequence =
      routes.some(({ settings, label }) => settings.length > 0 || /^\d+(?:\.\d+)? ?%/.test(label)) ||
      (graph.format === 'arrows' && !routes.some(({ to }) => isFrontDoor(to)));
    if (routes.length < 2 || isSequence) continue;
    client.settings.push(ONE_CALL_PER_REQUEST);
    for (const lookup of lookups) lookup.settings.push('first');
    for (const route of routes) route.isAsync = false;
    graph.assume(
      client,
      `Each request from \`${client.name}\` goes to one of ${formatNames(routes.map(({ to }) => to))}, in equal shares.`,
    );
  }
}
