/** Draws one lane per node, with its states as bars. */

import { rewordText, type SimulationRun, type StateStyle } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { formatLinePath, roundPx } from '../diagram-layout.ts';
import { findFittingLabel, measureTextWidth, sanitizeLabel, truncateToWidth } from '../text-metrics.ts';
import type { FaultIntervalView } from './faults.ts';
import type { RunPlotArea, TimelineBuildContext } from './frame.ts';

export interface NodeLaneView {
  readonly node: string;
  /** The bars cover the drawn part of the window without gaps. */
  readonly bars: readonly StateBarView[];
  /** Whether the lane shows a client's operations in place of its bars. */
  readonly showsOperations?: boolean;
}

export interface StateBarView {
  readonly kind: 'state' | 'crashed' | 'paused';
  readonly fromUs: number;
  readonly toUs: number;
  readonly tone: StateStyle;
  /** The legend entry. It is empty before the node's first state. */
  readonly legend: string;
  /** Candidate labels, longest first. The first one that fits is drawn. */
  readonly labels: readonly string[];
}

interface OpenStateBar {
  kind: StateBarView['kind'];
  sinceUs: number;
  state: string;
  detail: string;
  isStale: boolean;
}

/** Builds one bar for each period in a state. A crash or pause interrupts the bar. */
export function buildNodeLaneViews(frame: TimelineBuildContext): NodeLaneView[] {
  const { run, fromUs, drawnUntilUs, laneIndexByNode } = frame;
  const { states } = run.scenario.presentation;
  const bars: StateBarView[][] = [...laneIndexByNode].map(() => []);
  const current: OpenStateBar[] = [...laneIndexByNode].map(() => ({
    kind: 'state',
    sinceUs: 0,
    state: '',
    detail: '',
    isStale: false,
  }));

  const close = (lane: number, at: number) => {
    const bar = getElementOrThrow(current, lane);
    if (at > fromUs && at > bar.sinceUs)
      appendOrExtendBar(
        getElementOrThrow(bars, lane),
        toBarView(bar, Math.max(fromUs, bar.sinceUs), at, run),
      );
  };
  const startBar = (lane: number, at: number, changes: Partial<OpenStateBar>) => {
    close(lane, at);
    Object.assign(getElementOrThrow(current, lane), { sinceUs: at }, changes);
  };

  for (const event of run.events) {
    if (event.at > drawnUntilUs) break;
    if (event.kind === 'state') {
      const lane = laneIndexByNode.get(event.node);
      if (lane === undefined) continue;
      const recovery =
        getElementOrThrow(current, lane).kind === 'crashed' ? ({ kind: 'state' } as const) : {};
      startBar(lane, event.at, { state: event.state, detail: event.detail, isStale: false, ...recovery });
      if (states[event.state]?.staleLegend === undefined) continue;
      const epoch = parseFirstNumber(event.detail);
      current.forEach((other, i) => {
        if (i === lane || other.state !== event.state || other.isStale || epoch === undefined) return;
        if ((parseFirstNumber(other.detail) ?? epoch) < epoch) startBar(i, event.at, { isStale: true });
      });
    } else if (event.kind === 'fault') {
      for (const node of event.nodes) {
        const lane = laneIndexByNode.get(node);
        if (lane === undefined) continue;
        if (event.fault === 'crash') startBar(lane, event.at, { kind: 'crashed', state: '', detail: '' });
        else if (event.fault === 'restart')
          startBar(lane, event.at, { kind: 'state', state: '', detail: '' });
        else if (event.fault === 'pause') startBar(lane, event.at, { kind: 'paused' });
        else if (event.fault === 'resume') startBar(lane, event.at, { kind: 'state' });
      }
    }
  }
  current.forEach((_, lane) => {
    close(lane, drawnUntilUs);
  });
  return [...laneIndexByNode.keys()].map((node, i) => ({
    node: sanitizeLabel(node, 40),
    bars: getElementOrThrow(bars, i),
  }));
}

function toBarView(current: OpenStateBar, fromUs: number, toUs: number, run: SimulationRun): StateBarView {
  const { states } = run.scenario.presentation;
  if (current.kind !== 'state')
    return { kind: current.kind, fromUs, toUs, tone: 'bad', legend: current.kind, labels: [current.kind] };
  const style = Object.hasOwn(states, current.state) ? states[current.state] : undefined;
  if (current.isStale) {
    const label = sanitizeLabel(style?.staleLegend ?? 'stale', 40);
    return { kind: 'state', fromUs, toUs, tone: 'faded', legend: label, labels: [label, 'stale'] };
  }
  // A bar keeps the trace's word for its state, unless the vocabulary and the legend agree on a better one.
  const term = rewordText(run, new Map(), current.state);
  return {
    kind: 'state',
    fromUs,
    toUs,
    tone: style?.tone ?? 'quiet',
    legend: sanitizeLabel(style?.legend ?? current.state, 40),
    labels: getBarLabels(
      sanitizeLabel(term === style?.legend ? term : current.state, 80),
      sanitizeLabel(current.detail, 80),
      style?.shortLabel,
    ),
  };
}

/** Returns labels of decreasing length, such as `leader · term 3`, `leader T3`, `term 3` and `T3`. */
export function getBarLabels(state: string, detail: string, short?: string): string[] {
  if (short !== undefined) return [detail === '' ? state : `${state} · ${detail}`, short];
  if (detail === '') return state === '' ? [] : [state];
  const match = /^(\p{L})\p{L}*\s+(\d+)$/u.exec(detail);
  if (!match) return [`${state} · ${detail}`, detail.length < state.length ? detail : state];
  const [, initial = '', number] = match;
  const abbreviated = `${initial.toUpperCase()}${number}`;
  return [`${state} · ${detail}`, `${state} ${abbreviated}`, detail, abbreviated];
}

const parseFirstNumber = (detail: string): number | undefined => {
  const digits = /\d+/.exec(detail);
  return digits ? Number(digits[0]) : undefined;
};

/** A node that reports the same state again extends its current bar. */
function appendOrExtendBar(bars: StateBarView[], bar: StateBarView): void {
  const last = bars.at(-1);
  const isContinuation =
    last !== undefined &&
    last.toUs === bar.fromUs &&
    last.kind === bar.kind &&
    last.legend === bar.legend &&
    last.tone === bar.tone &&
    (bar.tone === 'quiet' || last.labels[0] === bar.labels[0]);
  if (isContinuation) bars[bars.length - 1] = { ...last, toUs: bar.toUs };
  else bars.push(bar);
}

/** Quiet bars are thin, and labeled bars are tall. */
const THIN_HALF_HEIGHT_PX = 5;
const TALL_HALF_HEIGHT_PX = 13;

const isThin = (bar: StateBarView | undefined) =>
  bar === undefined || (bar.kind === 'state' && bar.tone === 'quiet');

/** Returns how far a lane's content extends from its center at a time in microseconds. */
export const getLaneHalfHeight = (lane: NodeLaneView, us: number): number =>
  !lane.showsOperations && isThin(findStateBarAtTime(lane, us)) ? THIN_HALF_HEIGHT_PX : TALL_HALF_HEIGHT_PX;

function findStateBarAtTime(lane: NodeLaneView, us: number): StateBarView | undefined {
  const { bars } = lane;
  let low = 0;
  let high = bars.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (getElementOrThrow(bars, middle).toUs > us) high = middle;
    else low = middle + 1;
  }
  return bars[low];
}

export function layoutNodeLanes(
  area: RunPlotArea<{
    readonly lanes: readonly NodeLaneView[];
    readonly faults: readonly FaultIntervalView[];
  }>,
  nameSize = 24,
): void {
  const { view, builder, left } = area;
  view.lanes.forEach((lane, i) => {
    const y = area.y(i);
    builder.addText(truncateToWidth(lane.node, left - 30, nameSize, 600), left - 16, y, {
      size: nameSize,
      weight: 600,
      align: 'right',
    });
    if (lane.showsOperations) return;
    for (const bar of lane.bars) layoutBar(area, bar, y);
    lane.bars.forEach((bar, j) => {
      if (!isThin(bar)) layoutBarLabel(area, bar, lane.bars[j + 1], y);
    });
  });
  for (const fault of view.faults) {
    const path = fault.partitionBoundaries
      .map((lane) =>
        formatLinePath(
          area.x(fault.fromUs),
          getBoundaryY(area, lane),
          area.x(fault.toUs),
          getBoundaryY(area, lane),
        ),
      )
      .join('');
    if (path !== '') builder.lines.push({ path, stroke: 'fault', strokeWidth: 3, dash: [10, 7] });
  }
}

const getBoundaryY = (area: RunPlotArea, lane: number) => area.y(lane) - area.laneHeight / 2;

function layoutBar({ builder, x, laneHeight }: RunPlotArea, bar: StateBarView, y: number): void {
  const x1 = x(bar.fromUs);
  const x2 = Math.max(x(bar.toUs), x1 + 3);
  const width = roundPx(x2 - x1);
  if (isThin(bar)) {
    builder.boxes.push({
      x: roundPx(x1),
      y: roundPx(y - THIN_HALF_HEIGHT_PX),
      width,
      height: 2 * THIN_HALF_HEIGHT_PX,
      fill: bar.tone,
    });
    return;
  }
  const isDown = bar.kind !== 'state';
  if (isDown)
    builder.areas.push({
      x: roundPx(x1),
      y: roundPx(y - laneHeight / 2 + 2),
      width,
      height: roundPx(laneHeight - 4),
      fill: 'fault',
      fillOpacity: bar.kind === 'crashed' ? 0.16 : 0.09,
    });
  builder.boxes.push({
    x: roundPx(x1),
    y: roundPx(y - TALL_HALF_HEIGHT_PX),
    width,
    height: 2 * TALL_HALF_HEIGHT_PX,
    radius: isDown ? 3 : 5,
    ...(isDown
      ? {
          fill: 'background',
          stroke: bar.kind === 'crashed' ? 'lost' : 'warning',
          strokeWidth: 2,
          dash: bar.kind === 'crashed' ? [5, 4] : [2, 3],
        }
      : { fill: bar.tone, stroke: 'background', strokeWidth: 2 }),
  });
}

/** Labels a bar on the inside. If it is too narrow, the label goes on the thin bar that follows it. */
function layoutBarLabel(
  { builder, x }: RunPlotArea,
  bar: StateBarView,
  next: StateBarView | undefined,
  y: number,
): void {
  const [x1, x2] = [x(bar.fromUs), x(bar.toUs)];
  const availableWidth = x2 - x1 - 6;
  const [smallSize, outsideSize] = [builder.clampFontSize(17), builder.clampFontSize(18)];
  const fullSizeLabel = findFittingLabel(bar.labels, availableWidth, 20, 600);
  const text = fullSizeLabel ?? findFittingLabel(bar.labels, x2 - x1 - 2, smallSize, 600);
  // An abbreviation such as `T3` does not say which state it belongs to, so a longer label outside is better.
  const outsideCandidates =
    text === undefined
      ? bar.labels
      : text.length <= 3 && bar.tone === 'strong'
        ? bar.labels.slice(0, 2).filter((label) => label !== text)
        : [];
  const outsideLabel =
    next && isThin(next) && findFittingLabel(outsideCandidates, x(next.toUs) - x2 - 30, outsideSize, 600);
  if (outsideLabel) {
    const width = builder.addText(outsideLabel, x2 + 8, y, { size: outsideSize, weight: 600 });
    builder.boxes.push({
      x: roundPx(x2 + 3),
      y: roundPx(y - 10),
      width: roundPx(width + 10),
      height: 20,
      fill: 'background',
    });
    return;
  }
  if (text === undefined) return;
  const size = fullSizeLabel === undefined ? smallSize : 20;
  const isTight = measureTextWidth(text, size, 600) + 22 > x2 - x1;
  const paint =
    bar.kind === 'crashed' ? 'lost' : bar.kind === 'paused' ? 'warning' : (`on ${bar.tone}` as const);
  if (isTight) builder.addText(text, (x1 + x2) / 2, y, { paint, size, weight: 600, align: 'center' });
  else builder.addText(text, x1 + 10, y, { paint, size, weight: 600 });
}
