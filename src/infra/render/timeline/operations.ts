/** Draws client operations and their outcomes in rows below the lanes. */

import type { OperationOutcome, OperationValue, TraceEventOfKind } from '@quorum/sim';
import { formatOperationCall } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { DiagramRect } from '../architecture/place/diagram.ts';
import { type DiagramBuilder, formatCrossPath, roundPx } from '../diagram-layout.ts';
import type { ColorRole } from '../palette.ts';
import {
  findFittingLabel,
  formatTimelineDuration,
  measureTextWidth,
  sanitizeLabel,
  truncateToWidth,
  wrapText,
} from '../text-metrics.ts';
import type { OperationStyle, RunPlotArea, TimelineBuildContext } from './frame.ts';
import type { NodeLaneView } from './lanes.ts';
import type { MetricChartView } from './tracks.ts';

export interface ClientRowView {
  /** The client's name, or an empty string for a continuation row of the client above. */
  readonly process: string;
  readonly operations: readonly ClientOperationView[];
  /** The client's own lane, if the operations are drawn there instead of in a row below the lanes. */
  readonly laneIndex?: number;
}

export interface ClientOperationView {
  /** The operation's number in the trace. */
  readonly opId: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** `open` means that the operation has neither returned nor timed out by the end of the drawn period. */
  readonly outcome: OperationOutcome | 'open';
  /** Candidate labels, longest first, without the outcome symbol. */
  readonly labels: readonly string[];
  /** Whether a verdict identifies this operation as part of a violation. */
  readonly isInCounterexample: boolean;
}

export const MAX_CLIENT_ROWS = 6;
/**
 * With more operations than this, each bar would be too thin to see, so they are counted in a track instead.
 */
const MAX_DRAWN_OPERATIONS = 160;
const BIN_COUNT = 50;

interface ProcessRow {
  readonly process: string;
  readonly operations: ClientOperationView[];
}

export function buildClientRowViews(
  frame: TimelineBuildContext,
  laneViews: readonly NodeLaneView[],
): {
  processes: ClientRowView[];
  /** The number of rows before the limit is applied. */
  total: number;
  charts: MetricChartView[];
} {
  const { run, fromUs, toUs, drawnUntilUs, laneIndexByNode, limits } = frame;
  const involved = new Set(frame.anomaly?.opIds);
  const blamed = new Set(frame.anomaly?.counterexampleOpIds ?? frame.anomaly?.opIds);
  const invoked = new Map<number, TraceEventOfKind<'invoke'>>();
  const returned = new Map<number, TraceEventOfKind<'return'>>();
  for (const event of run.events) {
    if (event.at > drawnUntilUs) break;
    if (event.kind === 'invoke') invoked.set(event.op, event);
    else if (event.kind === 'return') returned.set(event.op, event);
  }
  // An operation that has only just started would be a sliver at the edge, so it is omitted.
  const latestStart = drawnUntilUs - (toUs - fromUs) / 100;
  const visible = [...invoked.values()].filter((op) => {
    const response = returned.get(op.op);
    return response === undefined
      ? op.at <= Math.min(toUs, latestStart)
      : op.at <= toUs && response.at >= fromUs;
  });
  const isCrowded = visible.length > MAX_DRAWN_OPERATIONS;
  const rows: ProcessRow[] = [];
  for (const op of isCrowded ? visible.filter((op) => involved.has(op.op)) : visible) {
    const response = returned.get(op.op);
    const view: ClientOperationView = {
      opId: op.op,
      fromUs: Math.max(fromUs, op.at),
      toUs: Math.min(response?.at ?? drawnUntilUs, toUs),
      outcome: response?.outcome ?? 'open',
      labels: getOperationLabels(op, response),
      isInCounterexample: blamed.has(op.op),
    };
    // A client can have several operations in flight, and overlapping ones need extra rows.
    const freeRow = rows.find(
      (row) => row.process === op.process && getElementOrThrow(row.operations, -1).toUs <= view.fromUs,
    );
    if (freeRow) freeRow.operations.push(view);
    else rows.push({ process: op.process, operations: [view] });
  }
  const order = [...new Set(run.actors.map((actor) => actor.id))];
  const getRank = (row: ProcessRow) => {
    const index = order.indexOf(row.process);
    return index < 0 ? order.length : index;
  };
  const sorted = rows
    .map((row, i) => ({ row, i }))
    .sort((a, b) => getRank(a.row) - getRank(b.row) || a.i - b.i)
    .map(({ row }) => row);
  // If rows must be omitted, those that a verdict refers to are kept.
  const isInvolved = (row: ProcessRow) => row.operations.some(({ opId }) => involved.has(opId));
  const chosen = new Set(
    [...sorted].sort((a, b) => Number(isInvolved(b)) - Number(isInvolved(a))).slice(0, limits.maxClientRows),
  );
  const shown = sorted.filter((row) => chosen.has(row));
  return {
    processes: shown.map(({ process, operations }, i): ClientRowView => {
      const name = sanitizeLabel(process, 40);
      const laneIndex = laneIndexByNode.get(process);
      if (shown[i - 1]?.process === process) return { process: '', operations };
      if (laneIndex === undefined) return { process: name, operations };
      const isLaneEmpty = getElementOrThrow(laneViews, laneIndex).bars.every(({ tone }) => tone === 'quiet');
      return isLaneEmpty && shown[i + 1]?.process !== process
        ? { process: name, operations, laneIndex }
        : { process: `${name} ops`, operations };
    }),
    total: sorted.length,
    charts: isCrowded ? [buildOperationCountTrack(frame, visible, returned)] : [],
  };
}

/**
 * Returns labels of decreasing length, such as `get x → 3`, `x → 3` and `→ 3`. A read keeps its result to the last,
 * because a history can't be judged without it.
 */
function getOperationLabels(
  op: TraceEventOfKind<'invoke'>,
  response: TraceEventOfKind<'return'> | undefined,
): string[] {
  const call = sanitizeLabel(formatOperationCall(op), 60);
  const result = response?.outcome === 'ok' ? response.value : undefined;
  // A write's label already shows its value. Only operations without an argument show their result.
  if (result === undefined || op.value !== null || (result === null && op.f !== 'get' && op.f !== 'read'))
    return [call, sanitizeLabel(op.f, 20)];
  const resultLabel = `→ ${sanitizeLabel(formatValue(result), 24)}`;
  return [`${call} ${resultLabel}`, `${sanitizeLabel(op.key, 20)} ${resultLabel}`.trim(), resultLabel];
}

const formatValue = (value: OperationValue): string =>
  value === null ? 'nil' : typeof value === 'string' ? value : JSON.stringify(value);

/** Counts completed operations by outcome, in equal time bins. */
function buildOperationCountTrack(
  frame: TimelineBuildContext,
  visible: readonly TraceEventOfKind<'invoke'>[],
  returned: ReadonlyMap<number, TraceEventOfKind<'return'>>,
): MetricChartView {
  const { fromUs, toUs, drawnUntilUs } = frame;
  const width = (toUs - fromUs) / BIN_COUNT;
  const counts = {
    ok: new Array<number>(BIN_COUNT).fill(0),
    fail: new Array<number>(BIN_COUNT).fill(0),
    unknown: new Array<number>(BIN_COUNT).fill(0),
  };
  for (const op of visible) {
    const response = returned.get(op.op);
    if (!response) continue;
    const bins = counts[response.outcome];
    const bin = Math.min(BIN_COUNT - 1, Math.max(0, Math.floor((response.at - fromUs) / width)));
    bins[bin] = (bins[bin] ?? 0) + 1;
  }
  const last = Math.min(BIN_COUNT, Math.ceil((drawnUntilUs - fromUs) / width));
  const toPoints = (bins: readonly number[]) =>
    bins.slice(0, last).map((count, i) => [Math.round(fromUs + i * width), count] as const);
  const series = [
    { legend: 'completed', tone: 'strong', chartType: 'step', points: toPoints(counts.ok) },
    { legend: 'failed', tone: 'bad', chartType: 'step', points: toPoints(counts.fail) },
    { legend: 'timed out', tone: 'accent', chartType: 'step', points: toPoints(counts.unknown) },
  ] as const;
  return {
    kind: 'operations',
    title: `${visible.length} operations`,
    unit: `per ${formatTimelineDuration(Math.round(width))}`,
    series: series.filter((s) => s.points.some(([, count]) => count > 0)),
    limits: [],
  };
}

export interface ClientRowsView {
  readonly processes: readonly ClientRowView[];
  /** Explains the highlighted anomaly. */
  readonly anomalyExplanation?: string;
}

const ROW_HEIGHT_PX = 38;
/** The gap between the lanes and the first row. */
const TOP_GAP_PX = 16;
const HALF_BAR_HEIGHT_PX = 15;
const SIGN_WIDTH_PX = 24;
const MARKER_RADIUS_PX = 10;
const EXPLANATION_LINE_HEIGHT_PX = 26;
/** This is the narrowest that a plot gets, so an explanation can be wrapped before the plot is measured. */
const EXPLANATION_WIDTH_PX = 980;

/**
 * A completed operation gets neither green nor a check mark, because completing says nothing about whether
 * its result was stale or its write was later lost.
 */
export const OPERATION_STYLES: Readonly<
  Record<OperationStyle, { sign: string; fill: ColorRole; textPaint: ColorRole; label: string }>
> = {
  ok: { sign: '', fill: 'quiet', textPaint: 'on quiet', label: 'completed request' },
  anomaly: { sign: '!', fill: 'warning', textPaint: 'on warning', label: 'anomaly' },
  fail: { sign: '×', fill: 'bad', textPaint: 'on bad', label: 'failed' },
  unknown: { sign: '?', fill: 'accent', textPaint: 'on accent', label: 'timed out' },
  open: { sign: '', fill: 'background', textPaint: 'muted', label: 'in progress' },
};

export const getOperationStyle = ({ outcome, isInCounterexample }: ClientOperationView): OperationStyle =>
  isInCounterexample && outcome === 'ok' ? 'anomaly' : outcome;

const countRowsBelowLanes = (rows: readonly ClientRowView[]) =>
  rows.filter(({ laneIndex }) => laneIndex === undefined).length;

function measureRowsHeight({ processes }: ClientRowsView): number {
  const count = countRowsBelowLanes(processes);
  return count > 0 ? TOP_GAP_PX + count * ROW_HEIGHT_PX : 0;
}

export const measureClientRowsHeight = (view: ClientRowsView): number =>
  measureRowsHeight(view) +
  (view.anomalyExplanation === undefined ? 0 : measureExplanationHeight(view.anomalyExplanation));

export function getClientRowY(area: RunPlotArea<ClientRowsView>, row: number): number {
  const { processes } = area.view;
  const { laneIndex } = getElementOrThrow(processes, row);
  if (laneIndex !== undefined) return area.y(laneIndex);
  return area.bottom + TOP_GAP_PX + (countRowsBelowLanes(processes.slice(0, row)) + 0.5) * ROW_HEIGHT_PX;
}

/** Draws the operation rows, and highlights and explains the run's anomaly. */
export function layoutClientRows(area: RunPlotArea<ClientRowsView>): void {
  const { view, builder, left } = area;
  view.processes.forEach((row, i) => {
    const y = getClientRowY(area, i);
    if (row.laneIndex === undefined)
      builder.addText(truncateToWidth(row.process, left - 30, 22), left - 16, y, {
        paint: 'muted',
        size: 22,
        align: 'right',
      });
    let usedUntilX = left;
    row.operations.forEach((operation, j) => {
      const next = row.operations[j + 1];
      const freeUntilX = next ? area.x(next.fromUs) : area.right;
      usedUntilX = layoutOperation(area, operation, y, usedUntilX, freeUntilX);
    });
  });
  if (view.anomalyExplanation !== undefined)
    layoutExplanation(builder, area, view.anomalyExplanation, area.bottom + measureRowsHeight(view));
}

const wrapExplanation = (explanation: string) => wrapText(explanation, EXPLANATION_WIDTH_PX, 20, 2);

export const measureExplanationHeight = (explanation: string): number =>
  wrapExplanation(explanation).length * EXPLANATION_LINE_HEIGHT_PX + 12;

/** Draws the text that explains why something is highlighted. */
export function layoutExplanation(
  builder: DiagramBuilder,
  { left }: Pick<RunPlotArea, 'left'>,
  explanation: string,
  top: number,
  hasMarker = true,
): void {
  if (hasMarker) layoutAlertMarker(builder, left - 26, top + 19);
  wrapExplanation(explanation).forEach((line, i) => {
    const y = top + 19 + i * EXPLANATION_LINE_HEIGHT_PX;
    const width = builder.addText(line, left, y);
    builder.boxes.push({
      x: left - 2,
      y: roundPx(y - 13),
      width: roundPx(width + 6),
      height: 26,
      fill: 'background',
    });
  });
}

export function layoutOperationBar(
  builder: DiagramBuilder,
  style: OperationStyle,
  bounds: DiagramRect,
): void {
  builder.boxes.push({
    ...bounds,
    radius: 4,
    fill: OPERATION_STYLES[style].fill,
    // The outline separates operations that run back to back.
    ...(bounds.width > 8 && { stroke: 'background', strokeWidth: 2 }),
    ...(style === 'open' && { stroke: 'quiet', strokeWidth: 2, dash: [2, 3] }),
  });
}

/**
 * Draws one operation and returns the x coordinate at which it ends. The label goes inside the bar if it
 * fits. Otherwise the bar shows only its symbol, and the label moves next to it or is dropped.
 */
function layoutOperation(
  { builder, x, right }: RunPlotArea,
  op: ClientOperationView,
  y: number,
  usedUntilX: number,
  freeUntilX: number,
): number {
  const style = getOperationStyle(op);
  const { sign, textPaint, label: outcome } = OPERATION_STYLES[style];
  const x1 = x(op.fromUs);
  const hasRoomForSign = sign !== '' && Math.min(freeUntilX - 4, right) - x1 >= SIGN_WIDTH_PX;
  const width = roundPx(Math.max(hasRoomForSign ? SIGN_WIDTH_PX : 4, x(op.toUs) - x1));
  const bar = { x: roundPx(x1), y: y - HALF_BAR_HEIGHT_PX, width, height: 2 * HALF_BAR_HEIGHT_PX };
  layoutOperationBar(builder, style, bar);
  if (op.isInCounterexample && style !== 'anomaly') layoutAlertOutline(builder, bar);
  const inside = { weight: 600, paint: textPaint, align: 'center' } as const;
  const [fullLabel = ''] = op.labels;
  const spelledOut = style === 'fail' || style === 'unknown' ? [`${fullLabel} ${outcome}`] : [];
  const addSign = (label: string) => `${sign} ${label}`.trim();
  // The options are in order of preference: the full label anywhere is better than a shortened one.
  const options = op.labels.flatMap((label) =>
    [20, builder.clampFontSize(17)].map((size) => ({ label, size })),
  );
  for (const { label, size } of options) {
    const text = findFittingLabel([...spelledOut, addSign(label)], width - 8, size, 600);
    if (text !== undefined) {
      builder.addText(text, x1 + width / 2, y, { ...inside, size });
      return x1 + width;
    }
    const labelWidth = measureTextWidth(label, size);
    const fitsAfter = x1 + width + 6 + labelWidth <= Math.min(freeUntilX - 10, right);
    const fitsBefore = x1 - 6 - labelWidth >= usedUntilX + 16;
    if (!fitsAfter && !fitsBefore) {
      if (style !== 'anomaly' || measureTextWidth(label, size, 600) > width - 4) continue;
      // The label fits without the symbol, so the symbol moves to the corner of the bar.
      builder.addText(label, x1 + width / 2, y, { ...inside, size });
      layoutAlertMarker(builder, bar.x + width, bar.y);
      return x1 + width;
    }
    layoutSign();
    const start = fitsAfter ? x1 + width + 6 : x1 - 6 - labelWidth;
    builder.addText(label, start, y, { paint: 'text', size });
    return fitsAfter ? start + labelWidth : x1 + width;
  }
  layoutSign();
  return x1 + width;

  function layoutSign(): void {
    if (width >= SIGN_WIDTH_PX) builder.addText(sign, x1 + width / 2, y, inside);
    else if (style === 'fail')
      builder.marks.push({ path: formatCrossPath(x1 + width / 2, y, 6), stroke: 'text', strokeWidth: 2 });
  }
}

export function layoutOutline(builder: DiagramBuilder, bounds: DiagramRect): void {
  builder.overlayAreas.push({ ...bounds, radius: 4, stroke: 'step', strokeWidth: 3 });
}

export function layoutAlertOutline(builder: DiagramBuilder, bounds: DiagramRect): void {
  layoutOutline(builder, bounds);
  layoutAlertMarker(builder, bounds.x + bounds.width, bounds.y);
}

/** Draws a disc with an exclamation mark. It sits on a bar's corner so that the label stays visible. */
function layoutAlertMarker(builder: DiagramBuilder, x: number, y: number): void {
  builder.overlayBoxes.push({
    x: roundPx(x - MARKER_RADIUS_PX),
    y: roundPx(y - MARKER_RADIUS_PX),
    width: 2 * MARKER_RADIUS_PX,
    height: 2 * MARKER_RADIUS_PX,
    radius: MARKER_RADIUS_PX,
    fill: 'warning',
    stroke: 'background',
    strokeWidth: 2,
  });
  builder.addOverlayText('!', x, y, {
    paint: 'on warning',
    size: builder.clampFontSize(17),
    weight: 700,
    align: 'center',
  });
}
