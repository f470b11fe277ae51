/** Decides what a sketch means and writes that in the design notation. Every format goes through these steps. */
import { parseCallSettingPhrase } from '../call.ts';
import type { DesignDiagnostic } from '../diagnostic.ts';
import { formatComponentKind } from '../kind-names.ts';
import { looksLikeSetting } from '../labels.ts';
import { splitSettingPhrases } from '../statements.ts';
import { buildGraph, findDeclaredKind, listValidSettings } from './boxes.ts';
import {
  applyLabelConditions,
  directUndirectedLines,
  expandTwoWayBrokerArrows,
  identifyAsyncCalls,
  mergeParallelArrows,
  removeNonCalls,
  removeStepNumbers,
  resolveArrowsIntoClients,
  reverseConsumerArrows,
  reverseContentDelivery,
} from './calls.ts';
import {
  bypassProcessSteps,
  collapseShardGroups,
  collapseTopicGroups,
  makeNamesUnique,
  mergeCopies,
  mergeReplicas,
  mergeShardsIntoStore,
  removeAnnotations,
  removeDeadLetterQueues,
  removeOperationsTools,
  removeUnconnectedBoxes,
} from './components.ts';
import { type ArchitectureGraph, formatNames, type GraphEdge, type GraphNode } from './graph.ts';
import { identifyBrokers, identifyGateways, identifyTopics, resolveAmbiguousNames } from './kinds.ts';
import { chooseClientRate, lowerStaffRates } from './load.ts';
import { resolveLoops } from './loops.ts';
import { reverseReadPaths } from './read-paths.ts';
import { checkConfidence, checkHasBackend, checkIsArchitecture } from './refusals.ts';
import { applyRouteWeights, identifyStandbyRoutes, separateSideCalls } from './routes.ts';
import { shareAlternatives, shareFallbackRoutes, shareJoins, shareOccasionalCalls } from './shares.ts';
import { checkDiagramSize, type NumberedLine, type Sketch } from './sketch.ts';
import { resolveArrowsFromStores, reverseOutboxPolling } from './stores.ts';
import {
  assumeCacheAside,
  assumeConsumers,
  assumeDynamicTraffic,
  assumeMissingClients,
  identifyClients,
  mergeClientChains,
  spreadClientRequests,
} from './traffic.ts';

export interface SketchInterpretation {
  /** The design in the notation. Each line has the number of the line in the diagram that it came from. */
  readonly notation: readonly NumberedLine[];
  readonly assumptions: readonly DesignDiagnostic[];
}

const INTERPRETATION_NOTICE =
  'This design is an interpretation of your diagram and may be wrong. Check its components and calls before you trust the result.';

/** The order matters: first what the components are, then which arrows are calls, then how traffic spreads. */
const STEPS: readonly ((graph: ArchitectureGraph) => void)[] = [
  collapseTopicGroups,
  removeStepNumbers,
  removeAnnotations,
  bypassProcessSteps,
  resolveAmbiguousNames,
  identifyTopics,
  removeDeadLetterQueues,
  removeOperationsTools,
  identifyClients,
  identifyBrokers,
  collapseShardGroups,
  mergeCopies,
  identifyGateways,
  mergeShardsIntoStore,
  mergeReplicas,
  makeNamesUnique,
  removeNonCalls,
  directUndirectedLines,
  mergeClientChains,
  expandTwoWayBrokerArrows,
  reverseConsumerArrows,
  reverseContentDelivery,
  mergeParallelArrows,
  reverseOutboxPolling,
  reverseReadPaths,
  resolveArrowsFromStores,
  resolveArrowsIntoClients,
  removeUnconnectedBoxes,
  assumeMissingClients,
  resolveLoops,
  assumeMissingClients,
  mergeParallelArrows,
  assumeConsumers,
  identifyAsyncCalls,
  applyLabelConditions,
  separateSideCalls,
  applyRouteWeights,
  identifyStandbyRoutes,
  assumeCacheAside,
  assumeDynamicTraffic,
  spreadClientRequests,
  shareOccasionalCalls,
  shareFallbackRoutes,
  shareAlternatives,
  shareJoins,
  lowerStaffRates,
  chooseClientRate,
];

/** @throws UnreadableDiagramError if the sketch is too large or does not show an architecture. */
export function interpretSketch(sketch: Sketch): SketchInterpretation {
  const line = sketch.boxes[0]?.line ?? 1;
  for (const what of ['boxes', 'groups', 'arrows'] as const)
    checkDiagramSize(what, sketch[what].length, line);
  if (
    sketch.boxes.length > 0 &&
    sketch.boxes.every(({ text }) => findDeclaredKind(text[1] ?? '') && text.length === 2)
  )
    return { notation: transcribeLiterally(sketch), assumptions: [] };
  const graph = buildGraph(sketch);
  checkIsArchitecture(graph, line);
  const drawn = [...graph.nodes];
  for (const step of STEPS) {
    step(graph);
    checkDiagramSize('arrows', graph.edges.length, line);
  }
  checkHasBackend(graph, drawn, line);
  checkConfidence(graph, drawn, line);
  reportKinds(graph);
  reportOmittedLabels(graph);
  graph.assumptions.unshift({ line, kind: 'assumed', message: INTERPRETATION_NOTICE });
  return {
    notation: [
      ...graph.nodes.map((node) => ({ line: node.line, text: formatNode(node) })),
      ...graph.edges.map((edge) => ({ line: edge.line, text: formatEdge(graph, edge) })),
      ...sketch.notation,
    ],
    assumptions: graph.assumptions.filter(
      ({ message }, index, all) => all.findIndex((other) => other.message === message) === index,
    ),
  };
}

/** A flowchart that states the type of every box, as an exported design does, needs no interpretation. */
function transcribeLiterally({ boxes, groups, arrows, notation }: Sketch): NumberedLine[] {
  const getName = (id: string) => boxes.find((box) => box.id === id)?.text[0] ?? id;
  return [
    ...boxes.map(({ text: [name, definition], group, line }) => {
      const title = groups.find(({ id }) => id === group)?.title;
      return { line, text: `${name}: ${definition}${title === undefined ? '' : `, in group ${title}`}` };
    }),
    ...arrows.map(({ from, to, label, isDotted, line }) => ({
      line,
      text: `${getName(from)} ${isDotted ? '~>' : '->'} ${getName(to)}${label === '' ? '' : `: ${label}`}`,
    })),
    ...notation,
  ];
}

const KIND_REASONS: readonly (readonly [GraphNode['basis'], string])[] = [
  ['default', 'These names do not suggest a type, so a default was used'],
  ['arrows', 'These types were inferred from the arrows'],
  ['group', 'These types were inferred from the enclosing group'],
  ['shape', 'These types were inferred from the shape of the box'],
  ['caption', 'These types were inferred from a caption or an ID'],
  ['name', 'These types were inferred from the names'],
];

function reportKinds(graph: ArchitectureGraph): void {
  const report = (nodes: readonly GraphNode[], reason: string) => {
    const list = nodes.map(({ name, kind }) => `\`${name}\` (${formatComponentKind(kind)})`).join(', ');
    if (nodes[0]) graph.assume(nodes[0], `${reason}: ${list}.`);
  };
  report(
    graph.nodes.filter(({ isApproximate }) => isApproximate),
    'These products have no model of their own, so the closest type stands in, with its limits and prices',
  );
  for (const [basis, reason] of KIND_REASONS)
    report(
      graph.nodes.filter((node) => node.basis === basis && !node.isApproximate),
      reason,
    );
  const described = graph.nodes.filter(({ captions, settings }) =>
    captions
      .flatMap(splitSettingPhrases)
      .some(
        (phrase) =>
          /^[~<>]?\d|\d ?[km]? ?(?:\/s|rps|qps|tps|partitions|shards)/i.test(phrase) &&
          !settings.includes(phrase),
      ),
  );
  if (described[0])
    graph.assume(
      described[0],
      `Some figures in ${formatNames(described)} are not settings, so they do not affect the simulation.`,
    );
}

function formatNode({ name, kind, settings, placement }: GraphNode): string {
  // The kind may have changed since the figures were read, and merging may have added a second count.
  const figures = listValidSettings(kind, settings);
  const flags = settings.filter((phrase) => !/\d/.test(phrase) && !figures.includes(phrase));
  return `${name}: ${[formatComponentKind(kind), ...figures, ...flags, ...placement].join(', ')}`;
}

const MAX_LABEL_LENGTH = 40;

const isSetting = (phrase: string): boolean => 'setting' in parseCallSettingPhrase(phrase);

/** Lists the phrases of a label that the notation can hold. */
function listKeptPhrases({ format }: ArchitectureGraph, label: string): string[] {
  const isMisspelled = (phrase: string) =>
    /^[a-z ]+ \d+ ?m?s$/i.test(phrase) && 'suggestion' in parseCallSettingPhrase(phrase);
  const isPlainLabel = (phrase: string) =>
    phrase.length <= MAX_LABEL_LENGTH && /^\p{L}[\p{L} /'-]*$/u.test(phrase) && !looksLikeSetting(phrase);
  // Labels in diagrams are prose. Only plain text is held to the notation, in which a figure must be a setting.
  return splitSettingPhrases(label).filter((phrase) =>
    format === 'arrows'
      ? true
      : isSetting(phrase)
        ? !/^[\d.]+$|\bmiss/i.test(phrase)
        : isMisspelled(phrase) || isPlainLabel(phrase),
  );
}

/** A figure or a mechanism on an arrow could change the result, so the author is told if it had no effect. */
function reportOmittedLabels(graph: ArchitectureGraph): void {
  const omitted = graph.edges.filter(
    ({ label, settings, isAsync }) =>
      settings.length === 0 &&
      !(isAsync && /async|replicat/i.test(label)) &&
      splitSettingPhrases(label).some(
        (phrase) => looksLikeSetting(phrase) && !listKeptPhrases(graph, label).includes(phrase),
      ),
  );
  const labels = [...new Set(omitted.map(({ label }) => label.slice(0, MAX_LABEL_LENGTH)))];
  if (omitted[0])
    graph.assume(
      omitted[0],
      `These labels are not settings, so they do not affect the simulation: ${formatNames(labels.map((name) => ({ name })))}.`,
    );
}

function formatEdge(graph: ArchitectureGraph, { from, to, label, isAsync, settings }: GraphEdge): string {
  const kept = listKeptPhrases(graph, label);
  const isRepeated = (phrase: string) =>
    (phrase === 'on a miss' && kept.some((one) => /\bmiss/i.test(one) && isSetting(one))) ||
    (phrase.endsWith('%') && kept.some((one) => one.includes('%') && isSetting(one)));
  const phrases = [...kept, ...settings.filter((phrase) => !isRepeated(phrase))];
  return `${from.name} ${isAsync ? '~>' : '->'} ${to.name}${phrases.length > 0 ? `: ${phrases.join(', ')}` : ''}`;
}
