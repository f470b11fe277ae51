/**
 * Decides which arrows only some requests take. A service makes all of its calls by default, but a diagram also
 * shows alternatives, exceptions and branches that meet again.
 */
import { isPush, MISS_LABEL } from './calls.ts';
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
  isStoreOrCache,
  setShare,
} from './graph.ts';
import { createVisitCounter } from './load.ts';
import { FAILOVER_LABEL } from './routes.ts';

const EXCEPTION_LABEL =
  /fall.?back|fail(?:s|ed|ure|over)?\b|\berrors?\b|\bretr(?:y|ies)\b|\blate\b|invalid\b|rejected|suspicious|flagged|^fraud (?!check|scor|detect)|compensat|rollback|refund|escalat|offline/i;
const PERIODIC =
  /heartbeat|health.?check|periodic|\bevery (?:\d+ ?(?:s|sec\w*|m|min\w*|h|hours?)|minute|hour|day|night)\b|hourly|daily|nightly|weekly|monthly|\btraining\b|retrain|notebook|model artifact/i;
const PERIODIC_JOB = /(?:hourly|daily|nightly|weekly) (?:batch|job|build)|\btraining\b|retrain|notebook/i;
const SHARES = { miss: 0.1, exception: 0.05, periodic: 0.01, condition: 0.5 } as const;
const CONDITION_LABEL = /^(?:only )?(?:if|when|unless)\b|\boptional|\b(?:if|as|when) (?:needed|required)/i;

const listOpenCalls = (graph: ArchitectureGraph, caller: GraphNode): GraphEdge[] =>
  graph.listOutgoing(caller).filter((edge) => !hasCondition(edge) && !isPush(graph, edge));

/** An arrow for failures, cache misses or periodic work is not taken by every request. */
export function shareOccasionalCalls(graph: ArchitectureGraph): void {
  for (const caller of graph.nodes.filter((node) => isCompute(node) || isDataStore(node))) {
    // A job that only a schedule starts is already infrequent.
    if (graph.listCallers(caller).every(({ name }) => name === 'Schedule')) continue;
    for (const edge of listOpenCalls(graph, caller)) {
      const reason = findOccasion(graph, edge);
      if (reason === undefined) continue;
      setShare(edge, SHARES[reason]);
      if (reason === 'periodic') edge.isAsync = true;
      const occasion = {
        miss: 'cache misses',
        exception: 'exceptional cases',
        periodic: 'periodic work',
        condition: 'some cases only',
      }[reason];
      graph.assume(
        edge,
        `${describeArrow(edge)} is for ${occasion}, so ${SHARES[reason] * 100}% of requests are assumed to take it.`,
      );
    }
  }
}

/** A gateway has no health checks of its own, so a fallback route gets a small share instead of being a standby. */
export function shareFallbackRoutes(graph: ArchitectureGraph): void {
  for (const gateway of graph.nodes.filter(({ kind }) => kind === 'gateway')) {
    const routes = listOpenCalls(graph, gateway).filter(({ settings }) => !settings.includes('first'));
    const fallbacks = routes.filter(({ label }) =>
      label.split(' / ').every((part) => FAILOVER_LABEL.test(part)),
    );
    if (fallbacks.length === routes.length) continue;
    for (const edge of fallbacks) {
      setShare(edge, SHARES.exception);
      graph.assume(edge, `${describeArrow(edge)} is a fallback, so few requests are assumed to take it.`);
    }
  }
}

function findOccasion(
  graph: ArchitectureGraph,
  { from, to, label }: GraphEdge,
): keyof typeof SHARES | undefined {
  // Merged arrows have several labels, and one ordinary use makes the call ordinary.
  const says = (pattern: RegExp) => label.split(' / ').every((part) => pattern.test(part));
  if (isDataStore(from)) return says(PERIODIC) || says(/snapshot|backup/i) ? 'periodic' : undefined;
  const startsJob =
    isCompute(to) && PERIODIC_JOB.test(getFullText(to)) && !PERIODIC_JOB.test(getFullText(from));
  const loadsModel =
    to.kind === 's3' && /^model/i.test(to.name) && graph.listCallers(to).length > 1 && from.role !== 'worker';
  if (says(PERIODIC) || /^heartbeat/i.test(label) || startsJob || loadsModel) return 'periodic';
  if (MISS_LABEL.test(label) && to.kind !== 'cache' && graph.format !== 'arrows') return 'miss';
  if (graph.listCallees(from).length < 2) return undefined;
  if (says(EXCEPTION_LABEL) || /^fall.?back/i.test(label) || /fall.?back/i.test(getFullText(to)))
    return 'exception';
  return says(CONDITION_LABEL) && graph.format !== 'arrows' ? 'condition' : undefined;
}

const CHANNEL = /\b(?:e-?mail|smtp|sms|push|in-app|whatsapp|slack|apns?|fcm|twilio|sendgrid|ses)\b/i;
/** A tier with such a name does no particular work, so its arrows to several services are its routes. */
const FRONT_TIER =
  /^(?:web|app|application|api) (?:server|tier|layer)s?$|^(?:front ?end|web app)$|^(?:internal|public) (?:\w+ )?api$/i;
const DISPATCHER = /dispatcher|router|routing|selector|switch|\bbff\b|strategy/i;
/** Vendors of the same thing are interchangeable. */
const VENDOR_FAMILIES = [
  /stripe|paypal|adyen|razorpay|visa|mastercard|\bcard\b|\bpsp\b|\bbank/i,
  /openai|anthropic|claude|gemini|bedrock|\bgpt/i,
];
/** A service with this many third parties has them for different features. */
const MIN_SPREAD_THIRD_PARTIES = 4;

/** Lists the arrows of a caller among which a request needs only one. */
function listAlternatives(graph: ArchitectureGraph, caller: GraphNode): GraphEdge[] {
  const calls = listOpenCalls(graph, caller).filter(({ to }) => !isStoreOrCache(to));
  const channels = calls.filter(({ to }) => CHANNEL.test(to.name));
  const thirdParties = calls.filter(({ to }) => to.kind === 'external');
  if (!isBroker(caller) && thirdParties.length >= MIN_SPREAD_THIRD_PARTIES) return thirdParties;
  if (channels.length > 1) return channels;
  // Topics that are named after events, such as `order.paid`, each get the messages of one event.
  const events = calls.filter(
    ({ to }) => isBroker(to) && /^(?:topic - )?[a-z]+(?:[._-][a-z\d]+)+$/.test(to.name),
  );
  if (events.length > 1 && caller.kind !== 'topic') return events;
  if (isBroker(caller)) return [];
  const rivals = VENDOR_FAMILIES.map((family) => thirdParties.filter(({ to }) => family.test(to.name))).find(
    ({ length }) => length > 1,
  );
  if (rivals) return rivals;
  const topics = calls.filter(({ to }) => to.kind === 'kafka');
  if (topics.length > 1 && topics.every(({ line }) => line === topics[0]?.line)) return topics;
  const priorities = calls.filter(({ to }) => isBroker(to) && /priority|\b(?:high|low)\b/i.test(to.name));
  if (priorities.length > 1) return priorities;
  // `A & B --> C & D` connects two tiers, and each request takes one of those arrows.
  const meshed = calls.filter(
    ({ to, line }) =>
      graph.listIncoming(to).some((other) => other.from !== caller && other.line === line) &&
      calls.some((other) => other.to !== to && other.line === line && other.to.kind === to.kind),
  );
  if (meshed.length > 1) return meshed;
  const routes = calls.filter(
    ({ to, isAsync }) => isCompute(to) && !isAsync && !/auth|limit|prefer|templ/i.test(to.name),
  );
  const paths = routes.filter(({ to }) =>
    /^(?:read|write|query|command) (?:api|service|path)/i.test(to.name),
  );
  if (paths.length > 1) return paths;
  const isFrontTier = FRONT_TIER.test(caller.name) || caller.role === 'frontend';
  return DISPATCHER.test(caller.name) || (isFrontTier && routes.length > 2) ? routes : [];
}

/** Delivery channels, several vendors and the targets of a dispatcher are alternatives. */
export function shareAlternatives(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  for (const caller of graph.nodes.filter(
    (node) => isCompute(node) || (isBroker(node) && node.kind !== 'queue'),
  )) {
    const alternatives = listAlternatives(graph, caller);
    if (alternatives.length < 2) continue;
    for (const edge of alternatives) setShare(edge, 1 / alternatives.length);
    graph.assume(
      caller,
      `\`${caller.name}\` is assumed to use one of ${formatNames(alternatives.map(({ to }) => to))} per request, on average. Remove the percentages if it uses all of them.`,
    );
  }
}

const JOIN = /fusion|merg|\bjoin|combin|aggregat|rank|scor/i;

/** Where the branches of one request meet again, the rest of the work is done once and not once per branch. */
export function shareJoins(graph: ArchitectureGraph): void {
  if (graph.format === 'arrows') return;
  // A join reaches fewer nodes than the joins before it, so this order settles those first.
  const reach = new Map(
    graph.nodes.map((node) => [node, graph.findReachable([node], ({ to }) => !isClient(to))]),
  );
  const getSize = (node: GraphNode) => reach.get(node)?.size ?? 0;
  const forks = graph.nodes
    .filter((node) => !isClient(node) && !isFrontDoor(node) && graph.listCallees(node).length > 1)
    .sort((a, b) => getSize(a) - getSize(b));
  for (const join of graph.nodes.filter(isCompute).sort((a, b) => getSize(b) - getSize(a))) {
    // A branch ends at a join, whereas a shared dependency is one of several things that its callers use.
    const branches = graph
      .listIncoming(join)
      .filter(
        ({ from }) =>
          isCompute(from) && graph.listCallees(from).every((to) => to === join || isStoreOrCache(to)),
      );
    const continues = graph.listCallees(join).some((to) => !isStoreOrCache(to)) || JOIN.test(join.name);
    if (branches.length < 2 || !continues || branches.some(hasCondition)) continue;
    const countBranches = (fork: GraphNode) =>
      branches.filter(({ from }) => reach.get(fork)?.has(from)).length;
    // This is the closest of the forks that lead to the most branches.
    const countVisits = createVisitCounter(
      graph,
      forks.toSorted((a, b) => countBranches(b) - countBranches(a)).slice(0, 1),
    );
    const arrivals = branches.reduce((total, { from }) => total + countVisits(from), 0);
    if (arrivals < 1.5) continue;
    for (const branch of branches) setShare(branch, 1 / arrivals);
    graph.assume(
      join,
      `\`${join.name}\` joins the branches from ${formatNames(branches.map(({ from }) => from))}, so their arrows have shares that make it run once per request, on average.`,
    );
  }
}
