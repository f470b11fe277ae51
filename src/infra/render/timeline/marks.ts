/** Draws circled numbers at the events that a lesson explains step by step. */

import type { TraceEvent } from '@quorum/sim';
import { clamp } from 'es-toolkit/math';
import type { DiagramPoint, DiagramRect } from '../architecture/place/diagram.ts';
import { type DiagramBuilder, formatCirclePath, formatLinePath, roundPx } from '../diagram-layout.ts';
import { measureTextWidth } from '../text-metrics.ts';
import type { RunPlotArea, TimelineBuildContext } from './frame.ts';
import { type ClientRowsView, type ClientRowView, getClientRowY } from './operations.ts';

/** A mark with neither a lane nor a row is drawn on the time axis. */
export interface NumberedMarkView {
  readonly atUs: number;
  readonly laneIndex?: number;
  /** The index of the client row. */
  readonly clientRowIndex?: number;
}

export interface NumberedMarksView {
  readonly marks?: readonly NumberedMarkView[];
}

export function buildMarkViews(
  { run, laneIndexByNode, marks }: TimelineBuildContext,
  rows: readonly ClientRowView[],
): NumberedMarkView[] {
  return marks.map(({ atUs, eventIndex }) => {
    const event = eventIndex === undefined ? undefined : run.events[eventIndex];
    if (event === undefined) return { atUs };
    const node = findEventNode(run.events, event);
    const lane = laneIndexByNode.get(node ?? '');
    const row =
      event.kind === 'invoke' || event.kind === 'return'
        ? rows.findIndex(({ operations }) => operations.some(({ opId }) => opId === event.op))
        : rows.findIndex(({ process }) => process === node);
    return row >= 0 && (lane === undefined || 'op' in event)
      ? { atUs, clientRowIndex: row }
      : { atUs, ...(lane !== undefined && { laneIndex: lane }) };
  });
}

export function findEventNode(events: readonly TraceEvent[], event: TraceEvent): string | undefined {
  switch (event.kind) {
    case 'note':
    case 'state':
      return event.node;
    case 'fault':
      return event.nodes.length === 1 && event.fault !== 'partition' ? event.nodes[0] : undefined;
    case 'send':
      return event.from;
    case 'invoke':
      return event.process;
    case 'sample':
      return undefined;
    default: {
      const start = findStartEvent(events, event);
      return start?.kind === 'send' && event.kind === 'deliver'
        ? start.to
        : start && findEventNode(events, start);
    }
  }
}

/** Returns the event that started the message or operation that `event` ends. */
export function findStartEvent(events: readonly TraceEvent[], event: TraceEvent): TraceEvent | undefined {
  if (event.kind === 'return') return events.find((e) => e.kind === 'invoke' && e.op === event.op);
  if (event.kind === 'deliver' || event.kind === 'drop')
    return events.find((e) => e.kind === 'send' && e.id === event.id);
  return undefined;
}

const RADIUS_PX = 19;
const DOT_RADIUS_PX = 7;
const SPACING_PX = 2 * RADIUS_PX + 5;

const isOnAxis = (mark: NumberedMarkView) =>
  mark.laneIndex === undefined && mark.clientRowIndex === undefined;

/** Returns the height of the row above the time axis that holds the marks without a lane. */
export const measureAxisMarksHeight = ({ marks = [] }: NumberedMarksView): number =>
  marks.some(isOnAxis) ? SPACING_PX + 6 : 0;

/**
 * Draws each number next to a dot at its event. Call it after the lanes and rows are drawn, so that the
 * numbers can avoid their labels. `axisRowTop` is the top of the row for marks without a lane.
 */
export function layoutMarks(area: RunPlotArea<NumberedMarksView & ClientRowsView>, axisRowTop: number): void {
  const { builder, view } = area;
  const marks = (view.marks ?? []).map((mark) => ({
    mark,
    x: area.x(mark.atUs),
    y:
      mark.laneIndex !== undefined
        ? area.y(mark.laneIndex)
        : mark.clientRowIndex !== undefined
          ? getClientRowY(area, mark.clientRowIndex)
          : axisRowTop - 2,
  }));
  const labels = builder.texts.map(({ x, y, text, size, weight, align }): DiagramRect => {
    const width = measureTextWidth(text, size, weight);
    const offset = { left: 0, center: width / 2, right: width }[align];
    return { x: x - offset, y: y - size / 2, width, height: size };
  });
  const placed: DiagramPoint[] = [];
  marks.forEach(({ mark, ...event }, i) => {
    const getCost = (center: DiagramPoint) =>
      getDistance(center, event) +
      60 * labels.filter((label) => isTouching(center, label)).length +
      200 * marks.filter((other) => getDistance(center, other) < RADIUS_PX + 6).length;
    const [center = event] = listCenters(event, isOnAxis(mark))
      .filter(({ x, y }) => x >= area.left - 8 && x <= area.right + 4 && y >= area.top - 4)
      .filter(({ y }) => isOnAxis(mark) || y <= axisRowTop - 10)
      .filter((candidate) => placed.every((other) => getDistance(candidate, other) >= SPACING_PX))
      .sort((a, b) => getCost(a) - getCost(b));
    placed.push(center);
    // A dot that would cover a bar's label moves to the edge of the bar.
    const isOverLabel = !isOnAxis(mark) && labels.some((label) => isTouching(event, label, DOT_RADIUS_PX));
    const dot = isOverLabel ? { x: event.x, y: event.y + (center.y > event.y ? 17 : -17) } : event;
    builder.overlayLines.push(
      isOnAxis(mark)
        ? {
            path: formatLinePath(event.x, area.top, event.x, event.y),
            stroke: 'step',
            strokeWidth: 2,
            dash: [6, 5],
          }
        : {
            path: formatCirclePath(dot.x, dot.y, DOT_RADIUS_PX),
            fill: 'step',
            stroke: 'background',
            strokeWidth: 2,
          },
      { path: formatLinePath(dot.x, dot.y, center.x, center.y), stroke: 'step', strokeWidth: 3 },
    );
    layoutMarkNumber(builder, i + 1, center);
  });
}

export function layoutMarkNumber(builder: DiagramBuilder, number: number, center: DiagramPoint): void {
  builder.overlayBoxes.push({
    x: roundPx(center.x - RADIUS_PX),
    y: roundPx(center.y - RADIUS_PX),
    width: 2 * RADIUS_PX,
    height: 2 * RADIUS_PX,
    radius: RADIUS_PX,
    fill: 'step',
    stroke: 'background',
    strokeWidth: 3,
  });
  builder.addOverlayText(String(number), center.x, center.y, {
    paint: 'background',
    size: 27,
    weight: 700,
    align: 'center',
  });
}

/** Lists possible centers for a number. There are enough of them for every mark to fall on the same event. */
function listCenters({ x, y }: DiagramPoint, isAxisMark: boolean): DiagramPoint[] {
  const columns = Array.from({ length: 29 }, (_, i) => x + ((i - 14) * SPACING_PX) / 2);
  const rows = isAxisMark ? [y + RADIUS_PX + 8] : [y - 27, y + 27, y];
  return rows.flatMap((row) => columns.map((column) => ({ x: column, y: row })));
}

const getDistance = (a: DiagramPoint, b: DiagramPoint) => Math.hypot(a.x - b.x, a.y - b.y);

const isTouching = (center: DiagramPoint, box: DiagramRect, radius = RADIUS_PX) =>
  getDistance(center, {
    x: clamp(center.x, box.x, box.x + box.width),
    y: clamp(center.y, box.y, box.y + box.height),
  }) < radius;
