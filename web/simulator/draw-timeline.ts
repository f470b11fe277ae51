/** Draws the space-time diagram on a canvas. It is redrawn when the run, the size or the zoom changes. */

import { clamp } from 'es-toolkit/math';
import { type ColorRole, getLineColorRole } from '../../src/infra/render/palette.ts';
import type {
  ClientOperationSpan,
  NodeLane,
  NodeStateBar,
  RunModel,
  TimelineChart,
  TimelineMessage,
} from './run-model.ts';
import { countUntil, listTimeTicks, roundUpToStep, type TimeRange } from './time.ts';

export type Palette = Readonly<Record<ColorRole, string>>;

export const AXIS_HEIGHT = 24;
const MARKER_ROW_HEIGHT = 20;
const RIGHT_MARGIN = 14;
const BAR_HEIGHT = 16;
/** Below this width in px, a chart's legend takes more than one line. */
const NARROW_WIDTH = 560;
/** Above this many messages in view, arrows would merge into a solid block, so only a sample is drawn. */
const MAX_ARROWS = 1500;
export const SERIES_DASHES = [[], [6, 3], [2, 3], [8, 3, 2, 3]];
const FONT = '11px system-ui, sans-serif';
const BOLD_FONT = `600 ${FONT}`;

export type TimelineLayout = ReturnType<typeof layoutTimeline>;

/** Fits the lanes and charts to the available size in px. The result is taller if they need more room. */
export function layoutTimeline(model: RunModel, range: TimeRange, width: number, availableHeight: number) {
  const { timelineLanes: lanes, charts } = model;
  const left = clamp(
    Math.max(...lanes.map(({ name }) => name.length)) * 6.6 + 18,
    charts.length ? 48 : 36,
    120,
  );
  const right = width - RIGHT_MARGIN;
  const top = AXIS_HEIGHT + MARKER_ROW_HEIGHT;
  const room = availableHeight - top - 6;
  const maxLaneHeight = model.messages.length > 1 ? 72 : 28;
  const laneHeight = clamp((room - charts.length * 96) / Math.max(1, lanes.length), 24, maxLaneHeight);
  const lanesBottom = top + laneHeight * lanes.length;
  const chartTitleHeight = width < NARROW_WIDTH ? 42 : 24;
  const chartHeight = clamp(
    (room + top - lanesBottom) / Math.max(1, charts.length),
    chartTitleHeight + 56,
    320,
  );
  const scale = (right - left) / (range.endUs - range.startUs);
  const laneYs = new Map(lanes.map(({ id }, i) => [id, Math.round(top + (i + 0.5) * laneHeight)]));
  const visible = model.messages.filter(
    ({ at, endsAtUs, from, to }) =>
      at <= range.endUs && endsAtUs >= range.startUs && laneYs.has(from) && laneYs.has(to),
  );
  const stride = Math.ceil(visible.length / MAX_ARROWS);
  return {
    range,
    width,
    height: Math.floor(lanesBottom + charts.length * chartHeight + 6),
    left,
    right,
    top,
    lanesBottom,
    chartHeight,
    chartTitleHeight,
    messages: visible.filter((_, i) => i % stride === 0),
    isSampled: stride > 1,
    getChartTop: (index: number) => lanesBottom + index * chartHeight,
    toX: (time: number) => left + (time - range.startUs) * scale,
    toTime: (x: number) => range.startUs + (x - left) / scale,
    toY: (node: string) => laneYs.get(node) ?? 0,
  };
}

/** Returns a message's arrow. The arrow of a dropped message stops short of the receiver. */
export function getArrow({ toX, toY }: TimelineLayout, message: TimelineMessage) {
  const [fromY, toLaneY] = [toY(message.from), toY(message.to)];
  const inset = (Math.sign(toLaneY - fromY) * BAR_HEIGHT) / 2;
  const [x1, y1] = [toX(message.at), fromY + inset];
  return { x1, y1, x2: toX(message.endsAtUs), y2: y1 + (toLaneY - inset - y1) * message.traveledFraction };
}

export function findMessageNear(layout: TimelineLayout, x: number, y: number, maxDistance: number) {
  let nearest: TimelineMessage | undefined;
  let nearestDistance = maxDistance;
  for (const message of layout.messages) {
    const { x1, y1, x2, y2 } = getArrow(layout, message);
    const [dx, dy] = [x2 - x1, y2 - y1];
    const share = clamp(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0, 1);
    const distance = Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
    if (distance < nearestDistance) [nearest, nearestDistance] = [message, distance];
  }
  return nearest;
}

interface TimelineCanvas {
  readonly context: CanvasRenderingContext2D;
  readonly layout: TimelineLayout;
  readonly palette: Palette;
}

export function drawTimeline(canvas: TimelineCanvas, model: RunModel): void {
  const { context, layout, palette } = canvas;
  context.textBaseline = 'middle';
  drawAxis(canvas, model.duration);
  for (const { id, name } of model.timelineLanes)
    drawText(
      canvas,
      name,
      layout.left - 8,
      layout.toY(id),
      palette.text,
      'right',
      BOLD_FONT,
      layout.left - 10,
    );
  model.charts.forEach((chart, i) => {
    drawChart(canvas, chart, layout.getChartTop(i));
  });
  clipToPlot(canvas, () => {
    drawPartitions(canvas, model);
    for (const message of layout.messages) drawMessage(canvas, message);
    for (const lane of model.timelineLanes) drawLane(canvas, lane);
    drawKeyMoments(canvas, model);
  });
}

function clipToPlot({ context, layout }: TimelineCanvas, draw: () => void): void {
  context.save();
  context.beginPath();
  context.rect(layout.left - 1, 0, layout.right - layout.left + 2, layout.height);
  context.clip();
  draw();
  context.restore();
}

function drawText(
  { context }: TimelineCanvas,
  text: string,
  x: number,
  y: number,
  color: string,
  align: CanvasTextAlign = 'left',
  font = FONT,
  maxWidth?: number,
): void {
  context.font = font;
  context.fillStyle = color;
  context.textAlign = align;
  context.fillText(text, x, y + 0.5, maxWidth);
}

type Point = readonly [x: number, y: number];

function drawLine(
  { context }: TimelineCanvas,
  points: readonly Point[],
  color: string,
  width = 1,
  dash: number[] = [],
) {
  context.beginPath();
  for (const [x, y] of points) context.lineTo(x, y);
  context.strokeStyle = color;
  context.lineWidth = width;
  context.setLineDash(dash);
  context.stroke();
}

const toVertical = (x: number, y1: number, y2: number): Point[] => [
  [x, y1],
  [x, y2],
];
const toHorizontal = ({ left, right }: TimelineLayout, y: number): Point[] => [
  [left, Math.round(y) + 0.5],
  [right, Math.round(y) + 0.5],
];

/** Makes a `#rrggbb` color translucent. */
const fade = (color: string, opacity: number) =>
  `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;

function drawAxis(canvas: TimelineCanvas, duration: number): void {
  const { layout, palette } = canvas;
  for (const { at, label } of listTimeTicks(layout.range, (layout.right - layout.left) / 64, duration)) {
    const x = Math.round(layout.toX(at)) + 0.5;
    drawLine(canvas, toVertical(x, AXIS_HEIGHT - 4, layout.lanesBottom), palette.grid);
    drawText(canvas, label, Math.min(x, layout.width - 3.5 * label.length - 4), 12, palette.muted, 'center');
  }
}

function drawPartitions({ context, layout, palette }: TimelineCanvas, { network, duration }: RunModel): void {
  context.fillStyle = fade(palette.fault, 0.1);
  network.forEach(({ at, partitionGroups, partitionBoundaries }, i) => {
    if (partitionGroups.length + partitionBoundaries.size === 0) return;
    const x = layout.toX(at);
    context.fillRect(
      x,
      layout.top,
      layout.toX(network[i + 1]?.at ?? duration) - x,
      layout.lanesBottom - layout.top,
    );
  });
}

function drawMessage(canvas: TimelineCanvas, message: TimelineMessage): void {
  const { context, layout, palette } = canvas;
  const { x1, y1, x2, y2 } = getArrow(layout, message);
  const isRoutine = message.style === 'quiet' || message.style === 'reply';
  const crowding = clamp(layout.messages.length / (layout.right - layout.left), 0, 1);
  const color = fade(palette[`arrow ${message.style}`], (isRoutine ? 0.65 : 1) - 0.35 * crowding);
  const path: Point[] = [
    [x1, y1],
    [x2, y2],
  ];
  drawLine(canvas, path, color, isRoutine ? 0.9 : 1.2, message.style === 'reply' ? [3, 2] : []);
  if (message.dropReason) {
    drawText(canvas, '×', x2, y2, palette.lost, 'center', '700 14px system-ui, sans-serif');
    return;
  }
  const angle = Math.atan2(y2 - y1, x2 - x1);
  context.beginPath();
  context.moveTo(x2, y2);
  for (const side of [-0.4, 0.4])
    context.lineTo(x2 - 6 * Math.cos(angle + side), y2 - 6 * Math.sin(angle + side));
  context.fillStyle = color;
  context.fill();
}

function drawLane(canvas: TimelineCanvas, { id, bars, operations }: NodeLane): void {
  const { layout, palette } = canvas;
  const y = layout.toY(id);
  drawLine(canvas, toHorizontal(layout, y), fade(palette.muted, 0.4));
  // A client's operations say more than its states do, except when it is down.
  for (const bar of bars) if (operations.length === 0 || bar.status !== 'running') drawBar(canvas, bar, y);
  for (const operation of operations) drawOperation(canvas, operation, y);
}

function drawBar(canvas: TimelineCanvas, bar: NodeStateBar, y: number): void {
  const { palette } = canvas;
  if (bar.status === 'running') {
    const labels = [bar.label, bar.state];
    if (bar.state) drawBox(canvas, bar, y, labels, palette[bar.tone], palette[`on ${bar.tone}`]);
    return;
  }
  const labels = bar.status === 'crashed' ? ['× crashed', '×'] : ['paused', '‖'];
  drawBox(canvas, bar, y, labels, palette.background, palette['fault text'], palette.fault);
}

function drawOperation(canvas: TimelineCanvas, operation: ClientOperationSpan, y: number): void {
  const { palette } = canvas;
  const { callText, outcome, resultText } = operation;
  const isFailure = outcome === 'fail' || outcome === 'unknown' || operation.isCounterexample;
  const sign = operation.isCounterexample ? '!' : { ok: '✓', fail: '×', unknown: '?', pending: '…' }[outcome];
  const tone = isFailure ? 'bad' : outcome === 'ok' ? 'good' : 'quiet';
  const labels = [`${sign} ${callText}${resultText && ` → ${resultText}`}`, `${sign} ${callText}`, sign];
  drawBox(canvas, operation, y, labels, palette[tone], palette[`on ${tone}`]);
}

/** Draws a box over a period of time, with the first of the labels that fits. */
function drawBox(
  canvas: TimelineCanvas,
  { at, endsAtUs }: { readonly at: number; readonly endsAtUs: number },
  y: number,
  labels: readonly string[],
  fill: string,
  textColor: string,
  outline?: string,
): void {
  const { context, layout } = canvas;
  if (endsAtUs < layout.range.startUs || at > layout.range.endUs) return;
  const x = Math.max(layout.toX(at), layout.left);
  const width = Math.max(1.5, Math.min(layout.toX(endsAtUs), layout.right) - x - 1);
  context.beginPath();
  context.roundRect(x, y - BAR_HEIGHT / 2, width, BAR_HEIGHT, 3);
  context.fillStyle = fill;
  context.fill();
  if (outline) {
    context.strokeStyle = outline;
    context.lineWidth = 1;
    context.setLineDash([3, 2]);
    context.stroke();
  }
  if (width < 12) return;
  context.font = BOLD_FONT;
  const label = labels.find((text) => context.measureText(text).width <= width - 6);
  if (label) drawText(canvas, label, x + 4, y, textColor, 'left', BOLD_FONT);
}

/** Marks each key moment with a diamond, and labels the failures as far as there is room. */
function drawKeyMoments(canvas: TimelineCanvas, { keyMoments }: RunModel): void {
  const { context, layout, palette } = canvas;
  const y = AXIS_HEIGHT + MARKER_ROW_HEIGHT / 2 - 2;
  const visible = keyMoments.filter(({ at }) => at >= layout.range.startUs && at <= layout.range.endUs);
  for (const { at, isFailure } of visible)
    if (!isFailure) drawText(canvas, '◆', layout.toX(at), y, palette.muted, 'center');
  const failures = visible.filter(({ isFailure }) => isFailure);
  failures.forEach(({ at }, i) => {
    if (failures[i + 1]?.at === at) return;
    const text = failures.flatMap((other) => (other.at === at ? other.text : [])).join('; ');
    const x = layout.toX(at);
    drawLine(canvas, toVertical(x, y, layout.lanesBottom), palette.fault, 1.2, [4, 3]);
    context.font = BOLD_FONT;
    const room = layout.toX(failures[i + 1]?.at ?? layout.range.endUs) - x - 14;
    const fullWidth = context.measureText(text).width;
    const label = fullWidth <= room ? text : `${text.slice(0, (text.length * room) / fullWidth - 3)}…`;
    if (room > 50) {
      context.fillStyle = palette.background;
      context.fillRect(x, y - 7, context.measureText(label).width + 12, 14);
      drawText(canvas, label, x + 8, y, palette['fault text'], 'left', BOLD_FONT);
    }
    drawText(canvas, '▼', x, y, palette.fault, 'center');
  });
}

const COMPACT_NUMBER = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
export const formatMetric = (value: number): string => COMPACT_NUMBER.format(value);

function drawChart(canvas: TimelineCanvas, chart: TimelineChart, top: number): void {
  const { context, layout, palette } = canvas;
  const bottom = top + layout.chartHeight - 6;
  const step = roundUpToStep((chart.peakValue || 1) / (layout.chartHeight > 110 ? 4 : 2.5));
  const stepCount = Math.max(1, Math.ceil(chart.peakValue / step));
  const toY = (value: number) =>
    bottom - (value / (step * stepCount)) * (bottom - top - layout.chartTitleHeight - 4);
  for (let i = 0; i <= stepCount; i++) {
    drawLine(canvas, toHorizontal(layout, toY(i * step)), palette.grid);
    drawText(canvas, formatMetric(i * step), layout.left - 8, toY(i * step), palette.muted, 'right');
  }
  if (chart.limit) {
    const y = toY(chart.limit.value);
    drawLine(canvas, toHorizontal(layout, y), palette.muted, 1, [2, 3]);
    drawText(
      canvas,
      chart.limit.legend,
      layout.right,
      y + (y > bottom - 16 ? -7 : 8),
      palette.muted,
      'right',
    );
  }
  clipToPlot(canvas, () => {
    chart.series.forEach(({ points, chartType, tone }, index) => {
      const first = Math.max(0, countUntil(points, layout.range.startUs) - 1);
      const path: Point[] = [];
      for (const { at, value } of points.slice(first, countUntil(points, layout.range.endUs) + 1)) {
        const previous = path.at(-1);
        if (chartType === 'step' && previous) path.push([layout.toX(at), previous[1]]);
        path.push([layout.toX(at), toY(value)]);
      }
      const last = path.at(-1);
      if (!last) return;
      if (chartType === 'step') path.push([Math.max(last[0], layout.right), last[1]]);
      drawLine(
        canvas,
        path,
        palette[getLineColorRole(tone)],
        1.8,
        SERIES_DASHES[index % SERIES_DASHES.length],
      );
      if (chartType !== 'area') return;
      context.lineTo(last[0], bottom);
      context.lineTo(path[0]?.[0] ?? 0, bottom);
      context.fillStyle = fade(palette[tone], 0.18);
      context.fill();
    });
  });
}
