/** Decides which boxes are components of their own: not steps, operations tools, copies or replicas. */
import { formatComponentKind } from '../kind-names.ts';
import { convertToName, isAction, listValidSettings } from './boxes.ts';
import {
  type ArchitectureGraph,
  describeArrow,
  formatNames,
  type GraphEdge,
  type GraphNode,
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
import { FAILOVER_LABEL } from './routes.ts';

export function bypassProcessSteps(graph: ArchitectureGraph): void {
  // `Update Cache` is the cache only if the diagram has no other box for it.
  const actsOnOtherBox = (node: GraphNode) =>
    isAction(node) &&
    isStoreOrCache(node) &&
    graph.nodes.some((other) => other.kind === node.kind && !isAction(other));
  // In plain text, a single word such as `results` is a name, as it is in the notation.
  const steps = graph.nodes.filter(
    (node) =>
      (node.role === 'step' || actsOnOtherBox(node)) &&
      (graph.format !== 'arrows' || !/^[a-z]+$/.test(node.name)),
  );
  for (const step of steps) if (step.isDecision) shareBranches(graph, step);
  for (const step of steps) graph.bypassNode(step);
  if (steps[0])
    graph.assume(
      steps[0],
      `Steps and outcomes are not components, so requests pass straight through ${formatNames(steps)}.`,
    );
}

/** A request takes one branch of a decision. Branches that only end in an outcome are assumed to be rare. */
function shareBranches(graph: ArchitectureGraph, decision: GraphNode): void {
  const outgoing = graph.listOutgoing(decision);
  if (/cache|\bhit\b/i.test(decision.name) || outgoing.some(({ label }) => /\b(?:hit|miss)/i.test(label))) {
    for (const edge of outgoing) if (/^no\b/i.test(edge.label)) edge.label = 'miss';
    return;
  }
  const isComponent = (node: GraphNode) => node.role !== 'step' && !isClient(node);
  const branches = outgoing.filter(({ to }) =>
    [...graph.findReachable([to], ({ from }) => from.role === 'step')].some(isComponent),
  );
  // Arrows with the same label are one branch.
  const count = new Set(branches.map((branch) => branch.label || branch)).size;
  if (count < 2 || branches.some(hasCondition) || graph.listCallers(decision).every(isFrontDoor)) return;
  for (const branch of branches) setShare(branch, 1 / count);
  graph.assume(decision, `The branches of \`${decision.name}\` are assumed to be equally likely.`);
}

const PLACE = /^(?:region|zone|az|data ?center|dc)[ -]\S+$|^\S+ region$/i;

const DATA_NAME = /\S (?:event|message|doc|payload|json|output|input|chunk|record|alert)s?$/i;

/** Says what a box is if requests only cross it or carry it, and returns `undefined` for a component. */
function describePassage(graph: ArchitectureGraph, node: GraphNode): string | undefined {
  const [callers, callees] = [graph.listCallers(node), graph.listCallees(node)];
  if (node.role === 'network') return 'part of the network';
  if (node.role === 'feature' && callees.length <= 1 && callees[0]?.role !== 'step')
    return 'a feature of another component';
  const isInsideGateway =
    node.basis === 'default' &&
    callees.length === 0 &&
    /gateway$/i.test(node.groupTitles[0] ?? '') &&
    callers.some(({ kind }) => kind === 'gateway');
  if (isInsideGateway) return 'a feature of the gateway';
  // Behind a gateway or a broker, `Direct Messages` is a service, and between two services it may be a queue.
  const isData =
    node.basis === 'default' &&
    DATA_NAME.test(node.name) &&
    callers.length > 0 &&
    !callers.some((caller) => isFrontDoor(caller) || isBroker(caller));
  return isData ? 'data and not a component' : undefined;
}

/** Removes the boxes that only comment on the others, and the instances that are drawn as out of service. */
export function removeAnnotations(graph: ArchitectureGraph): void {
  // If no place leads to a gateway or a load balancer, each one stands for everything that runs there.
  const hasDetailedPlace = graph.edges.some(({ from, to }) => PLACE.test(from.name) && isFrontDoor(to));
  for (const node of graph.nodes) {
    const incoming = graph.listIncoming(node);
    const isOutOfService = ({ from, label }: GraphEdge) =>
      isFrontDoor(from) &&
      !FAILOVER_LABEL.test(label) &&
      /no traffic|unhealthy|removed|ejected|\bdown$/i.test(label);
    if (node.role === 'ellipsis') {
      graph.removeNode(node);
      graph.assume(node, `\`${node.name}\` only says that there could be more boxes, so it is left out.`);
    } else if (node.role === 'note') {
      graph.bypassNode(node);
      graph.assume(node, `\`${node.name}\` is a note and not a component, so it is left out.`);
    } else if (describePassage(graph, node) !== undefined) {
      graph.assume(
        node,
        `\`${node.name}\` is ${describePassage(graph, node)}, so requests pass straight through it.`,
      );
      graph.bypassNode(node);
    } else if (incoming.length > 0 && incoming.every(isOutOfService)) {
      graph.removeNode(node);
      graph.assume(node, `\`${node.name}\` is drawn as out of service, so it is left out.`);
    } else if (PLACE.test(node.name) && hasDetailedPlace) {
      graph.bypassNode(node);
      graph.assume(node, `\`${node.name}\` is a place and not a component, so it is left out.`);
    }
  }
}

const TELEMETRY = /\blog|metric|trac(?:e|ing)|telemetry|otel/i;

/** In a diagram of a logging or metrics pipeline, the logs and their collectors are the traffic. */
function feedsPipeline(graph: ArchitectureGraph, tool: GraphNode): boolean {
  if (!TELEMETRY.test(tool.name) || /prometheus/i.test(tool.name)) return false;
  const isEntrance = (node: GraphNode) => isBroker(node) || isFrontDoor(node);
  const downstream = graph.findReachable([tool], ({ label }) => !/scrap|pull|poll|monitor/i.test(label));
  return (
    [...downstream].some(isEntrance) &&
    !graph.listCallers(tool).some((caller) => downstream.has(caller)) &&
    graph
      .listCallees(tool)
      .every(
        (callee) =>
          isEntrance(callee) || callee.role === 'operations' || !graph.listCallers(callee).some(isEntrance),
      )
  );
}

/** Monitoring, coordination and deployment tools do not serve requests, unless the diagram is about them. */
export function removeOperationsTools(graph: ArchitectureGraph): void {
  const isPipelineStore = (node: GraphNode) =>
    isDataStore(node) &&
    graph
      .listCallers(node)
      .some((caller) => isBroker(caller) || caller.kind === 'processor' || caller.role === 'worker');
  for (const node of graph.nodes.filter(({ name }) => /grafana|kibana|dashboard/i.test(name))) {
    const neighbors = [...graph.listCallees(node), ...graph.listCallers(node)];
    // A dashboard is where the queries of a query service or of a pipeline's store come from.
    if (
      node.role === 'operations' &&
      neighbors.some((one) => one.role !== 'operations' && (isQueryService(one) || isPipelineStore(one)))
    )
      node.role = 'frontend';
  }
  for (const node of graph.nodes.filter((one) => one.role === 'operations' && feedsPipeline(graph, one)))
    node.role = graph.listCallers(node).length === 0 ? 'source' : undefined;
  // A logger that subscribes to the system's events is a consumer like any other.
  for (const node of graph.nodes.filter(({ role, name }) => role === 'operations' && /logger$/i.test(name)))
    if (graph.listCallers(node).some(isBroker)) node.role = 'worker';
  const tools = graph.nodes.filter(({ role }) => role === 'operations');
  const isSubject =
    graph.nodes.filter((node) => !tools.includes(node) && !isClient(node)).length <
    Math.max(2, tools.length / 2);
  // Plain text lists few components, and each of them on purpose.
  if (isSubject || graph.format === 'arrows') return;
  const isTool = (node: GraphNode) => tools.includes(node);
  // What only the tools point to, such as a pager or a store for logs, goes with them.
  for (const node of graph.nodes) {
    const callers = graph.listCallers(node);
    const isNamedService = isCompute(node) && node.basis !== 'default' && node.basis !== 'group';
    if (
      !isTool(node) &&
      !isNamedService &&
      callers.length > 0 &&
      callers.every(isTool) &&
      graph.listCallees(node).every(isTool)
    )
      tools.push(node);
  }
  const removed = tools.filter(
    (tool) =>
      /registry|vault|keeper|mirror|linking|federation/i.test(tool.name) ||
      !graph.listCallers(tool).some((caller) => isBroker(caller) && graph.listCallees(caller).every(isTool)),
  );
  for (const tool of removed) {
    // A service registry is sometimes drawn between a gateway and the services that it finds.
    for (const edge of graph.listOutgoing(tool))
      if (isBroker(edge.to) || graph.listCallers(edge.to).some((caller) => !isTool(caller)))
        graph.removeEdge(edge);
    graph.bypassNode(tool);
  }
  const [own, dependent] = [
    removed.filter(({ role }) => role === 'operations'),
    removed.filter(({ role }) => role !== 'operations'),
  ];
  if (dependent[0])
    graph.assume(
      dependent[0],
      `Only tools that are not simulated lead to ${formatNames(dependent)}, so no traffic is simulated there.`,
    );
  if (own[0])
    graph.assume(
      own[0],
      `Tools for monitoring, coordination, configuration, mirroring or deployment are not simulated, which leaves out ${formatNames(own)}.`,
    );
}

export function removeDeadLetterQueues(graph: ArchitectureGraph): void {
  for (const node of graph.nodes) {
    const incoming = graph.listIncoming(node);
    const isForFailures =
      incoming.length > 0 &&
      isBroker(node) &&
      (graph.listCallees(node).length === 0 || !/retry/i.test(node.name)) &&
      incoming.every(({ label }) => /poison|dead.?letter|fail/i.test(label));
    if (node.role !== 'dead-letter queue' && !isForFailures) continue;
    graph.removeNode(node);
    graph.assume(
      node,
      `\`${node.name}\` is left out, because it receives only failed messages and each queue has its own dead-letter queue.`,
    );
  }
}

const COPY_SUFFIX =
  /(?:[\s_/-]+(?:az[\s-]?)?(?:\d{1,3}|[a-fnmxyz])|(?<=\p{L}{2})\d{1,2})$|\s(?:\d{1,2}|n) - .*$/iu;
/** `Service A` and `Service B` are different services unless a load balancer spreads requests over them. */
const PLACEHOLDER_NAME =
  /^(?:(?:micro)?service|svc|system|component|module|topic|queue|consumer group|team|stage|layer)$/i;
const SHARD = /\b(?:shard|partition)/i;

const getStem = ({ name }: GraphNode): string => name.replace(COPY_SUFFIX, '');
const getRegion = ({ placement }: GraphNode) => placement.find((phrase) => phrase.startsWith('in Region'));

const getGroup = ({ placement }: GraphNode) => placement.find((phrase) => phrase.startsWith('in group'));

/** A group such as `Shard 1` that holds a primary and its replicas is one shard. */
export function collapseShardGroups(graph: ArchitectureGraph): void {
  for (const [title, members] of Map.groupBy(graph.nodes, ({ groupTitles }) => groupTitles[0] ?? '')) {
    const [shard, ...replicas] = members;
    if (!/^shard \w+\b/i.test(title) || shard === undefined || !members.every(isStoreOrCache)) continue;
    graph.assume(shard, `The group \`${title}\` is one shard, made of ${formatNames(members)}.`);
    graph.mergeNodes(shard, replicas);
    Object.assign(shard, { name: title.split(/\W+/, 2).join(' '), captions: [], placement: [] });
    if (replicas.length > 0)
      shard.settings.push(`${replicas.length} ${replicas.length === 1 ? 'replica' : 'replicas'}`);
  }
}

/** A group such as `Topic: orders` that holds only partitions is one topic, and not a part of the other topics. */
export function collapseTopicGroups(graph: ArchitectureGraph): void {
  for (const [title, members] of Map.groupBy(graph.nodes, ({ groupTitles }) => groupTitles[0] ?? '')) {
    const [topic, ...others] = members;
    if (!/\btopic\b/i.test(title) || !topic || !members.every(({ name }) => /^partition\b/i.test(name)))
      continue;
    graph.mergeNodes(topic, others);
    Object.assign(topic, { name: convertToName(title), kind: 'kafka', basis: 'group', captions: [] });
    topic.settings.push(...listValidSettings('kafka', [`${members.length} partitions`]));
    graph.assume(topic, `The partitions in \`${title}\` are treated as one component.`);
  }
}

/** Turns boxes such as `App 1` and `App 2` into one component with several instances. */
export function mergeCopies(graph: ArchitectureGraph): void {
  // Merging one tier can show that the next tier has the same callers.
  for (let before = Number.POSITIVE_INFINITY; graph.nodes.length < before; ) {
    before = graph.nodes.length;
    for (const node of graph.nodes) {
      if (!graph.nodes.includes(node)) continue;
      const copies = graph.nodes.filter((other) => other !== node && areCopies(graph, node, other));
      if (copies.length > 0) mergeIntoOne(graph, node, copies);
    }
  }
}

function areCopies(graph: ArchitectureGraph, a: GraphNode, b: GraphNode): boolean {
  const stem = getStem(a);
  if (a.kind !== b.kind || stem.toLowerCase() !== getStem(b).toLowerCase() || getRegion(a) !== getRegion(b))
    return false;
  if (isReplica(a) || isReplica(b)) return false;
  const [callersOfA, callersOfB] = [graph.listCallers(a), graph.listCallers(b)];
  const hasSameCallers = haveSameMembers(callersOfA, callersOfB);
  const hasSameCallees = haveSameMembers(graph.listCallees(a), graph.listCallees(b));
  if (PLACEHOLDER_NAME.test(stem))
    return (
      hasSameCallers &&
      callersOfA.length > 0 &&
      callersOfA.every(({ kind }) => kind === 'balancer') &&
      a.captions[0]?.replace(/\d/g, '') === b.captions[0]?.replace(/\d/g, '')
    );
  // Instances of one service do the same work, so two that each have dependencies must share at least one.
  const [workOfA, workOfB] = [a, b].map((node) => graph.listCallees(node).map(getStem));
  if (
    isCompute(a) &&
    !hasSameCallers &&
    workOfA?.length &&
    workOfB?.length &&
    !workOfA.some((one) => workOfB.includes(one)) &&
    !areInSeries(graph, a, b)
  )
    return false;
  // Namesakes in different parts of the diagram do different work, as on a read path and a write path.
  if (getGroup(a) !== getGroup(b) && (isCompute(a) || isClient(a))) {
    const isAlike =
      a.name === b.name
        ? hasSameCallees && (isClient(a) || hasSameCallers || graph.listCallees(a).length > 0)
        : hasSameCallers || graph.listCallees(a).length > 0;
    if (!isAlike) return false;
  }
  if (a.name === b.name && a.captions.length > 0 && b.captions.length > 0)
    // The same name and caption twice is one component that was drawn on two paths.
    return a.captions[0] === b.captions[0] && (hasSameCallers || !areInSeries(graph, a, b));
  if (graph.findEdge(a, b) || graph.findEdge(b, a)) return graph.format !== 'arrows' || !isCompute(a);
  if (areInSeries(graph, a, b) && !isClient(a) && !(isCompute(a) && a.name !== b.name)) return false;
  if (isFrontDoor(a) && a.name === b.name) return hasSameCallers && callersOfA.length > 0;
  return hasSameCallers || isCompute(a) || isClient(a) || SHARD.test(stem) || /node|broker/i.test(stem);
}

const haveSameMembers = (a: readonly GraphNode[], b: readonly GraphNode[]): boolean =>
  a.length === b.length && a.every((node) => b.includes(node));

const areInSeries = (graph: ArchitectureGraph, a: GraphNode, b: GraphNode): boolean =>
  graph.findReachable([a]).has(b) || graph.findReachable([b]).has(a);

function mergeIntoOne(graph: ArchitectureGraph, node: GraphNode, copies: readonly GraphNode[]): void {
  const all = [node, ...copies];
  const names = formatNames(all);
  const count = all.length;
  const isNumbered = copies.some(({ name }) => name !== node.name);
  const isInterlinked = copies.some((copy) => graph.findEdge(node, copy));
  const isPool =
    isNumbered ||
    graph
      .listCallers(node)
      .some(
        (caller) =>
          copies.every((copy) => graph.findEdge(caller, copy)) &&
          (!isDataStore(node) || all.every((one) => graph.listCallers(one).length === 1)),
      );
  const sizes = isDataStore(node)
    ? [
        isInterlinked && node.kind === 'database' ? `${count - 1} replicas` : `${count} shards`,
        `${count} nodes`,
      ]
    : [`${count} instances`, `${count} ${SHARD.test(node.name) ? 'partitions' : 'brokers'}`];
  const [size] = isPool && !isClient(node) ? listValidSettings(node.kind, sizes) : [];
  graph.mergeNodes(node, copies);
  node.name = getStem(node);
  node.placement = node.placement.filter((phrase) =>
    copies.every(({ placement }) => placement.includes(phrase)),
  );
  if (size !== undefined) node.settings.push(size);
  graph.assume(
    node,
    `${isNumbered ? names : `The ${count} boxes named \`${node.name}\``} are treated as one component${isNumbered ? `, \`${node.name}\`` : ''}${size === undefined ? '' : `, with ${size}`}.`,
  );
}

/** In `Database -> Shard 1 & Shard 2`, the shards are the database and not something that it calls. */
export function mergeShardsIntoStore(graph: ArchitectureGraph): void {
  for (const { from, to, label } of graph.edges) {
    if (
      !/backed by|stored (?:in|on)|runs on|hosted/i.test(label) ||
      !isStoreOrCache(from) ||
      from.kind !== to.kind
    )
      continue;
    graph.mergeNodes(from, [to]);
    graph.assume(from, `\`${to.name}\` is what \`${from.name}\` runs on, so they are one component.`);
  }
  for (const { from, to } of graph.edges.filter((edge) => SHARD.test(edge.to.name))) {
    const isPart = isBroker(from)
      ? /^(?:partition|shard)s?\b/i.test(to.name)
      : isStoreOrCache(from) && isStoreOrCache(to) && (from.kind === 'cache') === (to.kind === 'cache');
    if (!isPart || graph.listCallers(to).length > 1) continue;
    graph.mergeNodes(from, [to]);
    if (!isBroker(from)) from.settings.push(...to.settings);
    else if (from.kind === 'topic') from.kind = 'kafka';
    graph.assume(from, `\`${to.name}\` is treated as part of \`${from.name}\`.`);
  }
}

const REPLICA = /\b(?:replicas?|slaves?|followers?|secondar(?:y|ies)|standby|passive|read[- ]only)\b|从库/i;
const PRIMARY = /\b(?:primary|master|leader|active)\b|主库/i;
const REPLICATION = /replic|\bsync|\bwal\b|binlog|mirror|\bdr\b|复制|同步/i;

function isReplica(node: GraphNode): boolean {
  const text = [
    node.name,
    ...node.captions.slice(0, 1).filter((caption) => !/^\d|\+|with/.test(caption)),
  ].join(' ');
  return (
    (isStoreOrCache(node) || node.kind === 'balancer') &&
    REPLICA.test(text) &&
    !PRIMARY.test(text) &&
    !/^followers?\b (?:db|store|table|graph|cache)/i.test(node.name)
  );
}

/** Folds replicas and standbys into their primary, so that replication is not mistaken for a call. */
export function mergeReplicas(graph: ArchitectureGraph): void {
  for (const edge of graph.edges.filter(({ from, to }) => isBroker(from) && isBroker(to))) {
    if (!REPLICATION.test(edge.label)) continue;
    graph.removeEdge(edge);
    graph.assume(edge, `${describeArrow(edge)} is replication between brokers, which is not simulated.`);
  }
  const replicasByPrimary = new Map<GraphNode, GraphNode[]>();
  for (const node of graph.nodes) {
    const primary = findPrimary(graph, node);
    if (primary && !replicasByPrimary.has(node) && ![...replicasByPrimary.values()].flat().includes(primary))
      replicasByPrimary.set(primary, [...(replicasByPrimary.get(primary) ?? []), node]);
  }
  for (const [primary, replicas] of replicasByPrimary) {
    const standbys = replicas.filter(({ name, captions }) =>
      /standby|passive/i.test([name, ...captions].join(' ')),
    );
    const readers = replicas.filter((replica) => !standbys.includes(replica));
    const count = readers.reduce(
      (sum, { name }) => sum + (/(?:replicas|slaves|followers)$/i.test(name) ? 2 : 1),
      0,
    );
    const settings = listValidSettings(primary.kind, [
      ...(count > 0 ? [`${count} ${count === 1 ? 'replica' : 'replicas'}`] : []),
      ...(standbys.length > 0 ? ['standby'] : []),
    ]);
    graph.mergeNodes(primary, replicas);
    primary.settings.push(...settings);
    graph.assume(
      primary,
      `\`${primary.name}\` includes ${formatNames(replicas)}${settings.length > 0 ? ` (\`${settings.join(', ')}\`)` : ''}, because replication is not a call.`,
    );
  }
}

function findPrimary(graph: ArchitectureGraph, node: GraphNode): GraphNode | undefined {
  // A bare `Replica` is taken for a database, but it belongs to whatever store it is connected to.
  const isSameKind = (other: GraphNode) =>
    other.kind === node.kind ||
    (isStoreOrCache(other) &&
      /^(?:read )?(?:replica|slave|follower|secondary|standby)s?(?: \w)?$/i.test(node.name));
  const peers = graph.nodes.filter((other) => other !== node && isSameKind(other) && !isReplica(other));
  if (!isReplica(node))
    return isStoreOrCache(node) && !PRIMARY.test(node.name)
      ? peers.find(
          (peer) =>
            getRegion(peer) === getRegion(node) &&
            REPLICATION.test(graph.findEdge(peer, node)?.label ?? '') &&
            // Stores that replicate both ways and have their own callers are active-active.
            !(
              graph.findEdge(peer, node)?.heads === 2 &&
              graph.listCallers(node).some((caller) => isCompute(caller) && !graph.findEdge(caller, peer))
            ),
        )
      : undefined;
  const linked = peers.find((peer) => graph.findEdge(peer, node) ?? graph.findEdge(node, peer));
  // A replica in another Region that serves that Region's traffic stays a component.
  if (linked)
    return getRegion(linked) === getRegion(node) || graph.listCallers(node).length <= 1 ? linked : undefined;
  const sameKind = peers.filter((peer) => peer.kind === node.kind && getRegion(peer) === getRegion(node));
  return (
    sameKind.find(({ name, captions }) => PRIMARY.test([name, ...captions].join(' '))) ??
    (sameKind.length === 1 ? sameKind[0] : undefined)
  );
}

export function removeUnconnectedBoxes(graph: ArchitectureGraph): void {
  const unconnected = graph.nodes.filter(
    (node) => !graph.edges.some(({ from, to }) => from === node || to === node),
  );
  for (const node of unconnected) graph.removeNode(node);
  if (unconnected[0])
    graph.assume(
      unconnected[0],
      `No call leads to or from ${formatNames(unconnected)}, so the simulation leaves ${unconnected.length === 1 ? 'it' : 'them'} out.`,
    );
}

/** Boxes can have the same text, but components cannot have the same name. */
export function makeNamesUnique(graph: ArchitectureGraph): void {
  for (const node of graph.nodes) {
    const namesakes = graph.nodes.filter(({ name }) => name.toLowerCase() === node.name.toLowerCase());
    if (namesakes.length === 1) continue;
    const qualifiers = [
      namesakes.map((one) => getRegion(one)?.replace('in Region ', '') ?? ''),
      namesakes.map(({ kind }) => formatComponentKind(kind)),
      namesakes.map(({ captions }) => captions[0] ?? ''),
      namesakes.map(({ placement }) => placement.at(-1)?.replace(/^in (?:group )?/, '') ?? ''),
    ].find((candidates) => new Set(candidates).size === namesakes.length);
    const names = namesakes.map(({ name }, index) =>
      convertToName(`${name} - ${qualifiers?.[index] ?? index + 1}`),
    );
    for (const [index, one] of namesakes.entries())
      one.name = graph.makeNameUnique(names[index] ?? one.name, one);
  }
}
