/** Refuses the diagrams that the rules cannot read with confidence, because a wrong run is worse than none. */
import { isAction } from './boxes.ts';
import { type ArchitectureGraph, formatNames, type GraphNode, isClient, isFrontDoor } from './graph.ts';
import { PLAIN_ARROWS_ADVICE, UnreadableDiagramError } from './sketch.ts';

/** The refusal lists the components, so that the author has something to start the rewrite from. */
function refuse(nodes: readonly GraphNode[], line: number, reason: string): UnreadableDiagramError {
  const components = nodes.filter((node) => node.role !== 'step' && node.role !== 'note' && !isAction(node));
  const list = components.length > 0 ? ` The components found are ${formatNames(components)}.` : '';
  return new UnreadableDiagramError(line, `${reason} ${PLAIN_ARROWS_ADVICE}${list}`);
}

/** @throws UnreadableDiagramError if the diagram, as it was drawn, is not mainly connected components. */
export function checkIsArchitecture({ nodes, edges, format }: ArchitectureGraph, line: number): void {
  if (format === 'arrows') {
    const sentence = nodes.find(({ role }) => role === 'note');
    if (sentence)
      throw refuse(
        nodes,
        sentence.line,
        `The text that starts with \`${sentence.name}\` is a sentence, but an arrow connects it as if it were a component. Remove it, or start its line with \`#\`.`,
      );
    const phrases = nodes.filter(({ name }) => /^[a-z]\S*(?: \S+){3,}/.test(name));
    if (phrases.length < 3) return;
    throw refuse(
      nodes.filter((node) => !phrases.includes(node) && node.basis !== 'default'),
      line,
      `These arrows mix components with descriptions of what happens, such as ${formatNames(phrases.slice(0, 2))}.`,
    );
  }
  if (edges.length === 0)
    throw refuse(nodes, line, 'This diagram has no arrows, so it does not say which component calls which.');
  const unconnected = nodes.filter(
    (node) => node.role !== 'operations' && !edges.some(({ from, to }) => from === node || to === node),
  );
  if (unconnected.length > nodes.length / 2)
    throw refuse(
      [],
      line,
      `Too much of this diagram would be left out, because no arrow leads to or from ${formatNames(unconnected)}.`,
    );
  if (format === 'c4' || format === 'architecture') return;
  const steps = nodes.filter((node) => node.role === 'step' || isAction(node));
  if (steps.length >= nodes.length * 0.4)
    throw refuse(
      nodes,
      line,
      `This diagram shows the steps of a process, such as ${formatNames(steps.slice(0, 2))}, and not the components of a system.`,
    );
  const unknown = nodes.filter(({ basis }) => basis === 'default');
  if (nodes.filter((node) => !unknown.includes(node) && !isClient(node)).length < nodes.length * 0.2)
    throw new UnreadableDiagramError(
      line,
      `This diagram does not look like a system architecture${unknown.length > 0 ? `, because names such as ${formatNames(unknown.slice(0, 3))} do not say what the boxes are` : ''}. Name each box after its role, as in \`Order Service\`, \`Orders DB\` or \`Email Queue\`.`,
    );
}

/**
 * @param drawn The nodes as they were before the interpretation.
 * @throws UnreadableDiagramError if no call is left, or no request gets past the load balancers and gateways.
 */
export function checkHasBackend(graph: ArchitectureGraph, drawn: readonly GraphNode[], line: number): void {
  const tools = drawn.filter(({ role }) => role === 'operations');
  if (graph.edges.length === 0)
    throw refuse(
      drawn,
      line,
      tools.length > 0
        ? `The arrows in this diagram only involve tools that do not serve requests, such as ${formatNames(tools.slice(0, 2))}.`
        : 'This diagram shows no calls between components.',
    );
  const isBackend = (node: GraphNode) =>
    !isClient(node) && !isFrontDoor(node) && node.role !== 'operations' && node.role !== 'step';
  if (!graph.nodes.some(isBackend) && drawn.some(isBackend))
    throw refuse(
      drawn,
      line,
      `No arrow leads from the entrance of this system to ${formatNames(drawn.filter(isBackend))}, so requests would do no work.`,
    );
}

/*
 * A reader compared 200 public diagrams with their interpretations. Nearly every diagram beyond one of these limits
 * was misread. The share of boxes with a default type and the share of omitted boxes did not predict that.
 */
const MAX_BOXES_ACROSS_REGIONS = 10;
const MAX_GROUP_ARROWS = 3;
const MAX_UNREACHED_SHARE = 0.25;
const MAX_ASSUMPTIONS = 13;

/**
 * @param drawn The nodes as they were before the interpretation.
 * @throws UnreadableDiagramError if the interpretation shows one of the signs of a misreading.
 */
export function checkConfidence(graph: ArchitectureGraph, drawn: readonly GraphNode[], line: number): void {
  const added = graph.nodes.filter(
    (node) => isClient(node) && !drawn.includes(node) && node.role !== 'person',
  );
  const entries = added.flatMap((client) => graph.listCallees(client));
  const reached = graph.findReachable(graph.nodes.filter((node) => isClient(node) && !added.includes(node)));
  const unreachedShare = 1 - reached.size / graph.nodes.length;
  if (entries[0] && entries.length > 1 && reached.size > 0 && unreachedShare > MAX_UNREACHED_SHARE)
    throw refuse(
      drawn,
      entries[0].line,
      `This diagram falls into separate parts, because no request reaches ${formatNames(entries)}. Add an arrow from whatever calls or triggers each of them.`,
    );
  if (graph.format === 'arrows') return;
  const regions = new Set(
    drawn.flatMap(({ placement }) => placement.filter((phrase) => phrase.startsWith('in Region'))),
  );
  if (regions.size > 1 && drawn.length > MAX_BOXES_ACROSS_REGIONS)
    throw refuse(
      drawn,
      line,
      'This diagram spans several Regions, and the lab cannot reliably tell which of its arrows are requests, replication or failover. Import one Region, and then add the others to the design with `in Region NAME`.',
    );
  const [firstGroupArrow = line] = graph.groupArrowLines;
  if (graph.groupArrowLines.length > MAX_GROUP_ARROWS)
    throw refuse(
      drawn,
      firstGroupArrow,
      `${graph.groupArrowLines.length} arrows start or end at a whole group, so they do not say which of its boxes make or receive the call.`,
    );
  const assumptionCount = new Set(graph.assumptions.map(({ message }) => message)).size;
  if (assumptionCount > MAX_ASSUMPTIONS)
    throw refuse(
      drawn,
      line,
      `Reading this diagram takes ${assumptionCount} guesses about what its boxes and arrows mean, which is too many for a result that you could trust. Keep only the requests that you want to test, without responses, monitoring or control traffic.`,
    );
}
