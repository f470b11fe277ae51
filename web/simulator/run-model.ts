/** Indexes a playback once, so that the views can look up any moment without replaying the trace. Times are in µs. */

import type {
  MessageDropReason,
  MessageStyle,
  OperationOutcome,
  StateStyle,
  TraceEvent,
  TraceEventOfKind,
  Vocabulary,
} from '@quorum/sim';
import {
  type Countdown,
  createPlaybackNarrator,
  formatOperationCall,
  type Playback,
  type PlaybackChart,
  type PlaybackNode,
  rewordSentence,
  rewordText,
} from '@quorum/sim';
import { memoize } from 'es-toolkit/function';
import { clamp } from 'es-toolkit/math';
import { findLatest } from './time.ts';

export interface NodeStateBar {
  readonly at: number;
  endsAtUs: number;
  readonly status: 'running' | 'crashed' | 'paused';
  /** It is empty before the node's first state. A crashed node keeps the state in which it crashed. */
  readonly state: string;
  /** The state with its detail, such as `leader · term 2`. */
  readonly label: string;
  readonly tone: StateStyle;
  readonly isByzantine?: boolean;
}

export interface ClientOperationSpan {
  readonly at: number;
  endsAtUs: number;
  readonly callText: string;
  outcome: OperationOutcome | 'pending';
  resultText: string;
  /** Whether a failed check points to this operation. */
  readonly isCounterexample: boolean;
}

export interface NodeLane extends PlaybackNode {
  readonly name: string;
  /** Its name on a button that injects a fault. */
  readonly menuName: string;
  /** They cover the run without gaps. */
  readonly bars: NodeStateBar[];
  readonly operations: ClientOperationSpan[];
}

export interface TimelineMessage extends TraceEventOfKind<'send'> {
  readonly style: MessageStyle;
  readonly legendLabel: string;
  /** When its arrow ends. For a message that was dropped as it was sent, this is a little later than `settledAtUs`. */
  endsAtUs: number;
  /** When it was delivered or dropped, if that happened before the trace ended. */
  settledAtUs?: number;
  dropReason?: MessageDropReason;
  /** The share of the way to the receiver that it is drawn to cover. */
  traveledFraction: number;
}

/** The state of the network from `at` until the next change. */
export interface NetworkState {
  readonly at: number;
  readonly partitionGroups: readonly (readonly string[])[];
  /** The one-way cuts, as `from>to`. */
  readonly partitionBoundaries: ReadonlySet<string>;
}

export interface TimelineChart extends Omit<PlaybackChart, 'series'> {
  readonly peakValue: number;
  readonly series: readonly (Omit<PlaybackChart['series'][number], 'points'> & {
    readonly points: readonly { readonly at: number; readonly value: number }[];
  })[];
}

/** What chat calls a run's nodes, by ID, and how it spells out the trace's shorthand. */
interface Wording extends Pick<Vocabulary, 'terms'> {
  readonly names: ReadonlyMap<string, string>;
  readonly menuNames: ReadonlyMap<string, string>;
}

export type RunModel = ReturnType<typeof buildRunModel>;

/** More nodes than this cannot be told apart on a screen. */
const MAX_LANES = 32;
/** At normal speed, a typical message is in flight for this long, unless the run would get too short or too long. */
const REAL_FLIGHT_MS = 450;
const REAL_DURATION_MS = { min: 15_000, max: 45_000 };

/** Without a wording, nodes keep their IDs, which are what a learner's own code sees and prints. */
export function buildRunModel(
  playback: Playback,
  { names, menuNames, terms }: Wording = { names: new Map(), menuNames: new Map() },
) {
  const subject = { scenario: { vocabulary: { terms } } };
  const reword = memoize((text: string) => rewordText(subject, names, text));
  const getName = (id: string) => names.get(id) ?? id;
  const duration = findShownDuration(playback);
  const narrator = createPlaybackNarrator(playback);
  const { messagesById, typicalLatency } = indexMessages(playback, duration);
  const messages = [...messagesById.values()];
  const lanes = buildLanes(playback, duration, reword).map(
    (lane): NodeLane => ({ ...lane, name: getName(lane.id), menuName: menuNames.get(lane.id) ?? lane.id }),
  );
  const realDuration = clamp(
    (REAL_FLIGHT_MS * duration) / typicalLatency,
    REAL_DURATION_MS.min,
    REAL_DURATION_MS.max,
  );
  const pairs = new Set(messages.map(({ from, to }) => formatLink(from, to)));
  return {
    playback,
    duration,
    typicalLatency,
    /** The virtual time that passes per millisecond of playback at normal speed. */
    timePerRealMs: duration / (messages.length > 1 ? realDuration : REAL_DURATION_MS.min),
    lanes,
    /** The lanes that have something to draw on the timeline. */
    timelineLanes: lanes.filter(
      ({ id, bars, operations }) =>
        operations.length > 0 ||
        bars.some(({ state, status }) => state !== '' || status !== 'running') ||
        messages.some(({ from, to }) => from === id || to === id),
    ),
    messages,
    messagesById,
    /** The pairs of nodes that exchange messages, or that are peers of one another. */
    links: lanes.flatMap((a, i) =>
      lanes
        .slice(i + 1)
        .filter(
          (b) =>
            pairs.has(formatLink(a.id, b.id)) ||
            pairs.has(formatLink(b.id, a.id)) ||
            arePeers(a, b, lanes, pairs),
        )
        .map((b) => [a.id, b.id] as const),
    ),
    logEntries: playback.logEntries.map((entry) => ({ ...entry, label: reword(entry.label) })),
    network: listNetworkStates(playback.events),
    charts: playback.charts.map(indexChart),
    steps: playback.events.filter(({ kind }) => kind !== 'sample'),
    keyMoments: playback.keyMoments.map((moment) => ({
      ...moment,
      text: rewordSentence(subject, names, moment.text),
      isFailure: moment.kind !== 'state',
    })),
    describe: (event: TraceEvent) => rewordSentence(subject, names, narrator.describe(event)),
    describeMessage: (message: TimelineMessage) => reword(narrator.describeMessage(message)),
    getName,
    reword,
  };
}

/** Leaves out most of an idle ending, which would squeeze everything that happens into a corner of the timeline. */
function findShownDuration({ durationUs, events, keyMoments, nodes }: Playback): number {
  const lists = [events, keyMoments, ...nodes.map(({ snapshots }) => snapshots)];
  const lastActivity = Math.max(...lists.map((list) => list.at(-1)?.at ?? 0));
  return Math.max(1000, Math.min(durationUs, Math.round(lastActivity * 1.25) || durationUs));
}

const formatLink = (from: string, to: string) => `${from}>${to}`;

/** Two followers may never talk in this run, but they would after a fault, so the link between them must be there to cut. */
const arePeers = (a: NodeLane, b: NodeLane, lanes: readonly NodeLane[], pairs: ReadonlySet<string>) =>
  a.role === b.role && lanes.some(({ id, role }) => role === a.role && pairs.has(formatLink(id, a.id)));

export function isBlocked(
  { partitionGroups, partitionBoundaries }: NetworkState,
  from: string,
  to: string,
): boolean {
  const [fromGroup, toGroup] = [from, to].map((id) => partitionGroups.find((group) => group.includes(id)));
  return (
    partitionBoundaries.has(formatLink(from, to)) || Boolean(fromGroup && toGroup && fromGroup !== toGroup)
  );
}

export const HEALTHY_NETWORK: NetworkState = { at: 0, partitionGroups: [], partitionBoundaries: new Set() };

function listNetworkStates(events: readonly TraceEvent[]): NetworkState[] {
  const states: NetworkState[] = [];
  for (const event of events) {
    if (event.kind !== 'fault') continue;
    const { at } = event;
    const current = states.at(-1) ?? HEALTHY_NETWORK;
    if (event.fault === 'heal') states.push({ ...HEALTHY_NETWORK, at });
    if (event.fault === 'partition') states.push({ ...current, at, partitionGroups: event.groups });
    if (event.fault === 'cut') {
      const added = event.from.flatMap((from) => event.to.map((to) => formatLink(from, to)));
      states.push({
        ...current,
        at,
        partitionBoundaries: new Set([...current.partitionBoundaries, ...added]),
      });
    }
  }
  return states;
}

function indexMessages({ events, messageStyles }: Playback, duration: number) {
  const messagesById = new Map<number, TimelineMessage>();
  const latencies: number[] = [];
  for (const event of events) {
    if (event.kind === 'send') {
      const { style = 'quiet', legend = event.type } = messageStyles[event.type] ?? {};
      messagesById.set(event.id, {
        ...event,
        style,
        legendLabel: legend,
        endsAtUs: duration,
        traveledFraction: 1,
      });
    } else if (event.kind === 'deliver' || event.kind === 'drop') {
      const message = messagesById.get(event.id);
      if (!message) continue;
      message.settledAtUs = message.endsAtUs = event.at;
      if (event.kind === 'drop') message.dropReason = event.why;
      else latencies.push(event.at - message.at);
    }
  }
  const typicalLatency = latencies.sort((a, b) => a - b)[latencies.length >> 1] || duration / 200;
  for (const message of messagesById.values()) {
    if (message.settledAtUs === undefined) {
      message.traveledFraction = Math.min(0.9, (duration - message.at) / typicalLatency);
    } else if (message.dropReason) {
      message.traveledFraction = message.dropReason === 'crashed' ? 0.9 : 0.5;
      if (message.endsAtUs === message.at) message.endsAtUs += typicalLatency / 2;
    }
  }
  return { messagesById, typicalLatency };
}

function buildLanes(playback: Playback, duration: number, reword: (text: string) => string) {
  const initialBar: NodeStateBar = {
    at: 0,
    endsAtUs: duration,
    status: 'running',
    state: '',
    label: '',
    tone: 'quiet',
  };
  const lanes = new Map<string, Omit<NodeLane, 'name' | 'menuName'>>(
    playback.nodes
      .slice(0, MAX_LANES)
      .map((node) => [node.id, { ...node, bars: [{ ...initialBar }], operations: [] }]),
  );
  const counterexample = new Set(playback.verdicts.flatMap(({ ops = [] }) => ops));
  const operations = new Map<number, ClientOperationSpan>();
  const startBar = (
    node: string,
    at: number,
    getChanges: (bar: NodeStateBar) => Partial<NodeStateBar> | false,
  ) => {
    const bars = lanes.get(node)?.bars ?? [];
    const current = bars.at(-1);
    const changes = current && getChanges(current);
    if (!changes) return;
    current.endsAtUs = at;
    if (current.at === at) bars.pop();
    bars.push({ ...current, ...changes, at, endsAtUs: duration });
  };

  for (const event of playback.events) {
    const { at } = event;
    if (event.kind === 'state') {
      const { state, detail } = event;
      const label = reword(detail ? `${state} · ${detail}` : state);
      const tone = playback.stateStyles[state]?.tone ?? 'quiet';
      startBar(event.node, at, (bar) => bar.label !== label && { state: reword(state), label, tone });
    } else if (event.kind === 'fault') {
      const { fault } = event;
      for (const node of event.nodes)
        startBar(node, at, ({ status }) => {
          if (fault === 'crash') return status !== 'crashed' && { status: 'crashed' };
          if (fault === 'restart') return status === 'crashed' && initialBar;
          if (fault === 'byzantine') return { isByzantine: true };
          if (fault === 'pause') return status === 'running' && { status: 'paused' };
          return fault === 'resume' && status === 'paused' && { status: 'running' };
        });
    } else if (event.kind === 'invoke') {
      const operation: ClientOperationSpan = {
        at,
        endsAtUs: duration,
        callText: reword(formatOperationCall(event)),
        outcome: 'pending',
        resultText: '',
        isCounterexample: counterexample.has(event.op),
      };
      operations.set(event.op, operation);
      lanes.get(event.process)?.operations.push(operation);
    } else if (event.kind === 'return') {
      const result = event.value === null ? '' : JSON.stringify(event.value).replaceAll('"', '');
      Object.assign(operations.get(event.op) ?? {}, {
        endsAtUs: at,
        outcome: event.outcome,
        resultText: result,
      });
    }
  }
  return [...lanes.values()];
}

function indexChart(chart: PlaybackChart): TimelineChart {
  const series = chart.series.map((one) => ({
    ...one,
    points: one.points.filter(([, value]) => Number.isFinite(value)).map(([at, value]) => ({ at, value })),
  }));
  const peakValue = series
    .flatMap(({ points }) => points)
    .reduce((max, { value }) => Math.max(max, value), chart.limit?.value ?? 0);
  return { ...chart, series, peakValue };
}

/** Returns the timer that is running down on a node, if any. */
export function findCountdown({ countdowns = [], bars }: NodeLane, timeUs: number): Countdown | undefined {
  const countdown = findLatest(countdowns, timeUs);
  if (!countdown || countdown.firesAtUs <= timeUs) return undefined;
  const hasCrashed = bars.some(
    ({ at, status }) => status === 'crashed' && at >= countdown.at && at <= timeUs,
  );
  return hasCrashed ? undefined : countdown;
}

const OUTCOME_WORDS = { pending: 'waiting', ok: 'OK', fail: 'failed', unknown: 'timed out' };

/** Lists ways to say what a node is doing, the fullest first. A client without a state shows its latest request. */
export function listCaptions({ bars, operations }: NodeLane, timeUs: number): string[] {
  const bar = findLatest(bars, timeUs);
  if (bar && bar.status !== 'running') return [bar.status];
  if (bar?.isByzantine) return [`Byzantine ${bar.state}`, 'Byzantine'];
  if (bar?.state) return [bar.label, bar.state];
  // A request may start in the very instant that the last one ends, which must not hide the result.
  const previous = findLatest(operations, timeUs - 1);
  const operation = previous?.endsAtUs === timeUs ? previous : findLatest(operations, timeUs);
  if (!operation) return [];
  const { endsAtUs, callText, resultText } = operation;
  const outcome = endsAtUs > timeUs ? 'pending' : operation.outcome;
  const word = OUTCOME_WORDS[outcome];
  // A write may only echo its value.
  const hasResult = outcome === 'ok' && resultText !== '' && !callText.endsWith(`=${resultText}`);
  return [`${callText}: ${hasResult ? resultText : word}`, word];
}

/** Returns a node's state for display, such as `crashed (was leader)`. */
export function describeStatus(bar: NodeStateBar | undefined): string {
  if (!bar || bar.status === 'running') return bar?.label ?? '';
  return bar.state ? `${bar.status} (was ${bar.state})` : bar.status;
}
