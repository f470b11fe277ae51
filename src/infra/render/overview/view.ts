/** Decides what the overview of a run shows. It is one small timeline with numbered key moments, made for a phone. */

import {
  findNodeVocabulary,
  findStory,
  getNodeNames,
  type MetricChartDefinition,
  rewordHeadline,
  rewordSentence,
  rewordText,
  type SimulationRun,
  type StoryPicture,
  type TraceEvent,
} from '@quorum/sim';
import { uniqBy } from 'es-toolkit/array';
import { sanitizeLabel } from '../text-metrics.ts';
import { buildFaultViews } from '../timeline/faults.ts';
import type { TimelineBuildContext } from '../timeline/frame.ts';
import { buildNodeLaneViews, type NodeLaneView } from '../timeline/lanes.ts';
import { findEventNode, findStartEvent } from '../timeline/marks.ts';
import { buildMessageArrowViews, isBackgroundStyle } from '../timeline/messages.ts';
import { buildClientRowViews, type ClientRowView } from '../timeline/operations.ts';
import { buildMetricChartViews } from '../timeline/tracks.ts';
import {
  buildSpanView,
  createTimelineBuildContext,
  type RunDiagramView,
  type TimelineView,
} from '../timeline/view.ts';
import { getStepWindow, getTimelineWindowUs, includeTime, type TimeWindow } from '../timeline/window.ts';
import type { KeyMoment } from './key-moments.ts';
import {
  ABSENT_BARS,
  buildLaneBars,
  type ChosenLane,
  createNodeLane,
  fillLanes,
  listEventNodes,
  type NodeNames,
  nameStepArrow,
} from './lanes.ts';

/** Clients have lanes like any other node, and there is at most one chart. */
export interface OverviewView extends RunDiagramView, Pick<TimelineView, 'headline' | 'step'> {
  readonly moments: readonly KeyMomentView[];
  /** Says how the run differs from its preset, as in `Changed: nodes=7 (was 5)`. */
  readonly change?: string;
  /** Says that nodes were left out, as in `5 of 9 nodes`. */
  readonly omission?: string;
  /** Whether an author chose the lanes and arrows, so that none may be dropped to make room. */
  readonly isWritten?: boolean;
  /** Whether it shares its image with another run. */
  readonly isCompact?: boolean;
  /** Whether to leave out the headline and the list of moments, because a page shows them as text. */
  readonly isPictureOnly?: boolean;
}

export interface KeyMomentView extends KeyMoment {
  /** Its place among the run's key moments, from 1. */
  readonly number: number;
  readonly laneIndex?: number;
}

/** A step has no list of moments, which leaves room for more lanes. */
const MAX_LANES = { overview: 6, step: 8, aboveChart: 4 };
/** A run with no more nodes than this gets a chart even if nothing asks for one. */
const MAX_NODES_FOR_CHART = 2;
/** More arrows than this would hide the lanes, so only those next to a key moment are then drawn. */
const MAX_ARROWS = 24;
/** A lane with more bars has no room for their labels. */
const MAX_BARS_ABOVE_CHART = 16;
const MAX_OPERATIONS_PER_LANE = 4;
export const UNLIMITED_ROWS = { maxLanes: Number.POSITIVE_INFINITY, maxClientRows: Number.POSITIVE_INFINITY };

/** What an overview draws. The halves of a comparison share it. */
interface OverviewPlan {
  readonly window: TimeWindow;
  readonly lanes: readonly ChosenLane[];
  /** The charts that would suit, best first. */
  readonly charts: readonly MetricChartDefinition[];
  readonly names: NodeNames;
}

export function planOverview(
  run: SimulationRun,
  moments: readonly KeyMoment[],
  step?: number,
  names: NodeNames = getNodeNames(run),
): OverviewPlan {
  const stepEvent = run.events[step ?? -1];
  const events = moments.flatMap(({ index }) => run.events[index] ?? []);
  const createFrame = (window: TimeWindow) =>
    createTimelineBuildContext(run, window, { step }, UNLIMITED_ROWS, []);
  const wholeWindow = events
    .concat(stepEvent ?? [])
    .map(({ at }) => at)
    .reduce(includeTime, getTimelineWindowUs(run));
  const charts = listCharts(createFrame(wholeWindow));
  const window = charts.length > 0 ? wholeWindow : chooseWindow(run, events, stepEvent);
  const createLane = (node: string) => createNodeLane(run, names, node);
  const writtenLanes = run.scenario.vocabulary?.listLanes?.(run);
  const lanes = writtenLanes
    ? fillLanes(run, writtenLanes)
    : chooseNodes(createFrame(window), moments, stepEvent, charts.length > 0).map(createLane);
  const required = events
    .filter(({ kind }) => kind === 'fault')
    .concat(stepEvent ?? [])
    .flatMap((event) => listEventNodes(run, event));
  return {
    window,
    charts,
    names,
    lanes: uniqBy([...lanes, ...required.map(createLane)], ({ node }) => node),
  };
}

/** Widens a run's plan to the lanes and the period of both runs, with a chart that both can draw. */
export function sharePlan(own: OverviewPlan, above: OverviewPlan, below: OverviewPlan): OverviewPlan {
  const charts = above.charts.filter((chart) => below.charts.includes(chart));
  // A node that only one run shows goes among its peers.
  const peers = Map.groupBy(
    uniqBy([...above.lanes, ...below.lanes], ({ node }) => node),
    ({ node }) => node.replace(/\d+/, ''),
  );
  const lanes = [...peers.values()].flatMap((group) =>
    group.sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true })),
  );
  return {
    names: own.names,
    window: [below.window.fromUs, below.window.toUs].reduce(includeTime, above.window),
    charts: [...charts, ...above.charts, ...below.charts],
    // Bars may hold the other run's figures, so a borrowed lane keeps them only if it is a node of this run.
    lanes: lanes.map(
      (lane) =>
        own.lanes.find(({ node }) => node === lane.node) ??
        (own.names.has(lane.node) ? lane : { ...lane, bars: ABSENT_BARS }),
    ),
  };
}

/** @param step The index of a trace event to put the playhead on. */
export function buildOverviewView(
  run: SimulationRun,
  moments: readonly KeyMoment[],
  step?: number,
  plan = planOverview(run, moments, step),
): OverviewView {
  const stepEvent = run.events[step ?? -1];
  const events = moments.flatMap(({ index }) => run.events[index] ?? []);
  const reword = (text: string) => rewordText(run, plan.names, text);
  const fullFrame = createTimelineBuildContext(run, plan.window, { step }, UNLIMITED_ROWS, []);
  const { fromUs, toUs } = fullFrame;
  const frame = { ...fullFrame, laneIndexByNode: new Map(plan.lanes.map(({ node }, i) => [node, i])) };
  const [chart] = buildMetricChartViews(fullFrame, plan.charts.slice(0, 1));
  const findLane = (event: TraceEvent | undefined) =>
    event && frame.laneIndexByNode.get(findEventNode(run.events, event) ?? '');

  const lanes = plan.lanes.map((lane) => ({ ...lane, bars: buildLaneBars(frame, lane, plan.names) }));
  const processes = buildOperationLanes(frame, lanes, events.concat(stepEvent ?? []), plan.names);
  const { messages, messageIndex } = chooseArrows(frame, moments, chart !== undefined);
  const nodeCount = fullFrame.laneIndexByNode.size;
  const shownCount = lanes.filter(({ node }) => fullFrame.laneIndexByNode.has(node)).length;
  const span = buildSpanView(run, fromUs, toUs);
  return {
    headline: sanitizeLabel(rewordHeadline(run, plan.names, run.scenario.presentation.headline(run)), 120),
    fromUs,
    toUs,
    lanes: lanes.map(({ name, bars }, i) => ({
      node: sanitizeLabel(name, 40),
      bars,
      showsOperations: processes.some((row) => row.laneIndex === i),
    })),
    processes,
    messages: messages.map((message, i) =>
      stepEvent && i === messageIndex
        ? nameStepArrow(run, stepEvent, message)
        : { ...message, label: reword(message.label) },
    ),
    faults: buildFaultViews(frame),
    violations: [],
    span: span && { ...span, label: reword(span.label) },
    charts: chart ? [chart] : [],
    moments: moments
      .map((moment, i) => ({
        ...moment,
        text: sanitizeLabel(rewordSentence(run, plan.names, moment.text)),
        number: i + 1,
        laneIndex: findLane(events[i]),
      }))
      .filter(({ atUs }) => atUs >= fromUs && atUs <= toUs),
    ...(stepEvent && { step: { atUs: stepEvent.at, laneIndex: findLane(stepEvent), messageIndex } }),
    ...(shownCount >= (chart ? MAX_LANES.aboveChart : 1) &&
      shownCount < nodeCount && { omission: `${shownCount} of ${nodeCount} nodes` }),
  };
}

export const listPictureCharts = (
  { scenario }: SimulationRun,
  chart: StoryPicture['chart'],
): MetricChartDefinition[] =>
  typeof chart === 'string'
    ? (scenario.presentation.charts ?? []).filter(({ title }) => title === chart)
    : [chart ?? []].flat();

/**
 * The preset's story has the first choice, so that a change shows on the chart that the reader has just seen. A run
 * with hardly any nodes is about its traffic, which only a chart can show.
 */
function listCharts(frame: TimelineBuildContext): MetricChartDefinition[] {
  const { run } = frame;
  const { charts = [], headlineChart } = run.scenario.presentation;
  const hasData = (chart: MetricChartDefinition) => buildMetricChartViews(frame, [chart]).length > 0;
  const preferred = [findStory(run)?.picture.chart, headlineChart?.(run)]
    .flatMap((chart) => listPictureCharts(run, chart))
    .filter(hasData);
  const isAboutNodes = frame.laneIndexByNode.size > MAX_NODES_FOR_CHART || frame.anomaly?.opIds.length;
  return preferred.length === 0 && isAboutNodes ? [] : [...preferred, ...charts.filter(hasData)];
}

/** The window stays still while a reader steps through the key moments. */
function chooseWindow(
  run: SimulationRun,
  events: readonly TraceEvent[],
  step: TraceEvent | undefined,
): TimeWindow {
  const span = run.scenario.presentation.span?.(run);
  const times = events.flatMap((event) => [event.at, findStartEvent(run.events, event)?.at ?? event.at]);
  if (span) times.push(span.from, span.to);
  const own = surroundMoments(run, times);
  // The story's period has the context that the reader has just seen, so it stays unless it would squeeze the moments.
  const wider = (findStory(run)?.picture.windowMs ?? [])
    .map((ms) => Math.min(ms * 1000, run.durationUs))
    .reduce(includeTime, own);
  const window = wider.toUs - wider.fromUs <= 3.5 * (own.toUs - own.fromUs) ? wider : own;
  return step && (step.at < window.fromUs || step.at > window.toUs) ? getStepWindow(run, step.at) : window;
}

/** Returns a window around times in µs. */
export function surroundMoments(run: SimulationRun, times: readonly number[]): TimeWindow {
  const [first, last] = [Math.min(...times), Math.max(...times)];
  // The margins leave room to label the states before the first moment and after the last.
  const marginUs = Math.ceil((last - first) * 0.2);
  return last > first
    ? {
        fromUs: Math.max(0, first - marginUs),
        toUs: Math.max(last, Math.min(run.durationUs, last + marginUs)),
      }
    : times.reduce(includeTime, getTimelineWindowUs(run));
}

/** Returns the nodes and clients that matter most, in the scenario's order. */
function chooseNodes(
  frame: TimelineBuildContext,
  moments: readonly KeyMoment[],
  step: TraceEvent | undefined,
  hasChart: boolean,
): string[] {
  const { run, laneIndexByNode } = frame;
  const lanes = buildNodeLaneViews(frame);
  const findNode = (event: TraceEvent | undefined) => event && findEventNode(run.events, event);
  const stepNodes = step ? listEventNodes(run, step) : [];
  const subjects = moments.map(({ index }) => findNode(run.events[index]));
  // A partition names every node, so being named by a fault doesn't count.
  const mentioned = new Set(
    moments.flatMap(({ index, text }) => (run.events[index]?.kind === 'fault' ? [] : text.split(/[^\w-]+/))),
  );
  const clients = new Set(run.events.flatMap((event) => (event.kind === 'invoke' ? event.process : [])));
  const getRank = (node: string) => {
    const bars = lanes[laneIndexByNode.get(node) ?? -1]?.bars;
    const hasChanges = new Set(bars?.map(({ tone }) => tone)).size > 1;
    const hasWords = findNodeVocabulary(run, node)?.bars !== undefined;
    if (
      hasChart &&
      !hasWords &&
      !(hasChanges && subjects.includes(node) && Number(bars?.length) <= MAX_BARS_ABOVE_CHART)
    )
      return 0;
    const reasons = [
      stepNodes.includes(node),
      subjects.includes(node),
      mentioned.has(node),
      hasWords,
      hasChanges,
      bars,
    ];
    return reasons.reduce((rank, applies) => 2 * rank + (applies ? 1 : 0), 0);
  };
  const nodes = [...new Set([...laneIndexByNode.keys(), ...[...clients].sort()])];
  const ranked = nodes.filter((node) => getRank(node) > 0).sort((a, b) => getRank(b) - getRank(a));
  const limit = MAX_LANES[hasChart ? 'aboveChart' : step ? 'step' : 'overview'];
  // A note that one node is missing would take as much room as its lane.
  const chosen = ranked.slice(0, !hasChart && laneIndexByNode.size === limit + 1 ? limit + 1 : limit);
  return nodes.filter((node) => chosen.includes(node));
}

/** Puts a client's operations on its lane, unless that has states to show. A busy lane keeps only the notable ones. */
export function buildOperationLanes(
  frame: TimelineBuildContext,
  lanes: readonly NodeLaneView[],
  keyEvents: readonly TraceEvent[],
  names: NodeNames,
): ClientRowView[] {
  const keyOpIds = new Set([
    ...(frame.anomaly?.opIds ?? []),
    ...keyEvents.flatMap((e) => ('op' in e ? e.op : [])),
  ]);
  const rowsByLane = new Map<number, ClientRowView>();
  let laneIndex = -1;
  for (const { process, operations: all } of buildClientRowViews({ ...frame, laneIndexByNode: new Map() }, [])
    .processes) {
    if (process !== '') laneIndex = lanes.findIndex(({ node }) => node === process);
    if (!lanes[laneIndex]?.bars.every(({ tone }) => tone === 'quiet')) continue;
    const notable = all.filter(({ opId }) => keyOpIds.has(opId));
    const shown = all.length > MAX_OPERATIONS_PER_LANE && notable.length > 0 ? notable : all;
    const operations = shown.map((operation) => ({
      ...operation,
      labels: operation.labels.map((label) => rewordText(frame.run, names, label)),
    }));
    if (!rowsByLane.has(laneIndex) || notable.length > 0)
      rowsByLane.set(laneIndex, { process, operations, laneIndex });
  }
  return [...rowsByLane.values()];
}

function chooseArrows(frame: TimelineBuildContext, moments: readonly KeyMoment[], hasChart: boolean) {
  const { messages: all, highlightedIndex = -1 } = buildMessageArrowViews(frame);
  const highlighted = all[highlightedIndex];
  const notable = all.filter(
    (message) => !hasChart && message !== highlighted && !isBackgroundStyle(message.style),
  );
  const atMoments = notable.filter(({ sentAtUs, endedAtUs }) =>
    moments.some(({ atUs }) => atUs === sentAtUs || atUs === endedAtUs),
  );
  const messages = [notable, atMoments].find(({ length }) => length <= MAX_ARROWS) ?? [];
  return { messages: messages.concat(highlighted ?? []), messageIndex: highlighted && messages.length };
}
