/** Decides which of a router's arrows are the routes that it chooses between. */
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
  isFrontDoor,
  isStoreOrCache,
  setShare,
} from './graph.ts';

/** Work that a router does on every request, which diagrams draw as boxes around it. */
const ROUTER_FEATURE =
  /transform|circuit|breaker|validat|idempoten|tokeniz|aggregation|composition|middleware|plugin|\bfilter|\bpolic(?:y|ies)$|\bcors\b|\b(?:ssl|tls)\b|compress|quota|\bretr(?:y|ies)\b|caching|\bwaf\b|firewall|ddos|feature flag|bot (?:detect|protect|manag)/i;
const RECORD_KEEPING = /\blog(?:s|ging|ger)?\b|metrics|\btrac(?:es|ing)\b|telemetry|\baudit/i;
const CONTROL_TRAFFIC = /\bconfig|reload|health.?check|heartbeat|\bcert(?:ificate)?s?\b/i;
const CONTROL_SHARE = 0.01;
/** A label such as `/logs/*` or `route` says that requests end up there. */
const ROUTE_LABEL = /(?:^|\s)\/\w|\brout(?:e|ing)\b|forward|proxy/i;

type SideCall = 'feature' | 'record' | 'control';

function classifySideCall(graph: ArchitectureGraph, edge: GraphEdge): SideCall | undefined {
  const { from, to, label } = edge;
  if (ROUTE_LABEL.test(label) || hasCondition(edge)) return undefined;
  // A service or an API is a destination, whatever it is about.
  const text = isStoreOrCache(to) ? getFullText(to) : to.name;
  const name = /\b(?:service|svc|api)$/i.test(to.name) ? '' : text;
  const says = (pattern: RegExp) => label.split(' / ').every((part) => pattern.test(part));
  const forwardsRequests = graph.listCallees(to).some((next) => isCompute(next) || isFrontDoor(next));
  if (says(CONTROL_TRAFFIC) || (!forwardsRequests && CONTROL_TRAFFIC.test(name))) return 'control';
  if (says(RECORD_KEEPING) || (!forwardsRequests && RECORD_KEEPING.test(name))) return 'record';
  if (forwardsRequests || isStoreOrCache(to) || isBroker(to)) return undefined;
  const [group = ''] = to.groupTitles;
  const isBesideRouter = group !== '' && group === from.groupTitles[0];
  const isInsideRouter = isBesideRouter && name !== '' && /gateway$/i.test(group);
  return isInsideRouter || ROUTER_FEATURE.test(isBesideRouter ? to.name : name) ? 'feature' : undefined;
}

/** A router's own features, logs and configuration are not routes, because a request must still reach a backend. */
export function separateSideCalls(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const router of graph.nodes.filter(({ kind }) => ['gateway', 'balancer', 'limiter'].includes(kind))) {
    const calls = graph.listOutgoing(router).filter(({ to }) => !isClient(to));
    const roles = Map.groupBy(
      calls,
      (edge) => classifySideCall(graph, edge) ?? (edge.isAsync ? 'record' : 'route'),
    );
    const list = (role: SideCall | 'route') => roles.get(role) ?? [];
    if (list('route').every(({ to }) => isStoreOrCache(to))) continue;
    const [feature, record, control] = [list('feature'), list('record'), list('control')];
    for (const edge of [...feature, ...record, ...control]) edge.settings.push('first');
    for (const edge of [...record, ...control]) edge.isAsync = true;
    for (const edge of control) setShare(edge, CONTROL_SHARE);
    const report = (edges: readonly GraphEdge[], manner: string) => {
      const names = formatNames(edges.map(({ to }) => to));
      if (edges[0]) graph.assume(edges[0], `\`${router.name}\` is assumed to call ${names} ${manner}.`);
    };
    report(feature, 'on every request, before routing it');
    report(record, 'in the background, and not as a route');
    report(control, `in the background for ${CONTROL_SHARE * 100}% of requests, and not as a route`);
  }
}

const TRAFFIC_SHARE = /(\d{1,2}) ?% (?:of )?(?:the )?(?:traffic|requests|users)|weight:? ?(\d{1,2})\b/i;

/** The weight of a route can be written in its destination or in the title of the group around it. */
export function applyRouteWeights(graph: ArchitectureGraph): void {
  for (const router of graph.nodes.filter(isFrontDoor)) {
    const routes = graph.listOutgoing(router).filter(({ settings }) => !settings.includes('first'));
    const weights = routes.map(({ to, label }) => {
      const [, percentage, weight] =
        TRAFFIC_SHARE.exec([label, getFullText(to), ...to.groupTitles].join(' ')) ?? [];
      return Number(percentage ?? weight);
    });
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    if (routes.length < 2 || !(total > 0) || new Set(weights).size === 1 || routes.some(hasCondition))
      continue;
    for (const [index, edge] of routes.entries()) setShare(edge, (weights[index] ?? 0) / total);
  }
}

export const FAILOVER_LABEL = /fail.?over|stand-?by|passive|fall.?back|^(?:backup|secondary|dr)$/i;

const isNamedStandby = (node: GraphNode): boolean =>
  /stand-?by|passive|\bDR\b/i.test([getFullText(node), ...node.groupTitles.slice(0, 1)].join(' ')) &&
  !isStoreOrCache(node);

/** The standby route of DNS or a load balancer gets traffic only when the other routes are unhealthy. */
export function identifyStandbyRoutes(graph: ArchitectureGraph): void {
  for (const router of graph.nodes.filter(({ kind }) => kind === 'dns' || kind === 'balancer')) {
    const routes = graph
      .listOutgoing(router)
      .filter(({ to, settings }) => !isClient(to) && !settings.includes('first'));
    const standbys = routes.filter(
      (edge) =>
        !hasCondition(edge) &&
        (edge.label.split(' / ').every((part) => FAILOVER_LABEL.test(part)) || isNamedStandby(edge.to)),
    );
    if (standbys.length === routes.length) continue;
    for (const edge of standbys) {
      // The notation takes the first route for the active one.
      graph.removeEdge(edge);
      graph.edges.push({ ...edge, label: '', isAsync: false, settings: [...edge.settings, 'standby'] });
      // The standby side is dotted because it is idle, and not because it does not wait for its data.
      for (const call of graph.listOutgoing(edge.to)) if (isStoreOrCache(call.to)) call.isAsync = false;
      graph.assume(edge, `${describeArrow(edge)} is a standby route, which is used only after a failover.`);
    }
  }
}
