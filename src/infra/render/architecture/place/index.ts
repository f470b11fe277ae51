// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

/**
 * Computes the position of everything in a design diagram, in pixels. This folder is pure geometry.
 *
 * Read in this order:
 * 1. `diagram.ts` defines the input. `rows.ts` assigns boxes to rows (`chains.ts`, and dagre in `ranks.ts`)
 *   and
 *    positions them (`order.ts` tries orders, `align.ts` positions and `cost.ts` scores).
 * 2. `routes.ts` routes each arrow: where it attaches (`ports.ts`), where it crosses rows
 *   (`row-crossings.ts`) and
 *    which lane it uses between two rows (`lanes.ts`).
 * 3. `labels.ts` positions arrow labels.
 */
import type { DiagramGraph, DiagramPoint, DiagramRect, DiagramRows } from './diagram.ts';
import { placeArrowLabels } from './labels.ts';
import { type ArrowBundle, assignArrowLanes } from './lanes.ts';
import { type ArrowRoute, routeArrows } from './routes.ts';
import { arrangeBoxesInRows } from './rows.ts';

export type { DiagramGraph, DiagramPoint, DiagramRect };

/** Placing more than this takes over 100 ms. */
export const MAX_PLACED = { components: 20, calls: 30 };

/** The position of every element of a diagram, in pixels. */
export interface DiagramPlacement {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly DiagramRect[];
  /** The corners of each arrow. Every segment is horizontal or vertical. */
  readonly arrows: readonly (readonly DiagramPoint[])[];
  /** The center of each arrow's label, or `undefined` if there is no space for it. */
  readonly labels: readonly (DiagramPoint | undefined)[];
}

/**
 * The vertical spacing between two rows, in pixels: above the first lane, for upward arrowheads, between
 * lanes and above the next row.
 */
const SPACING = { above: 18, head: 10, lane: 18, below: 30 };

/**
 * Arranges boxes in rows with callers above their callees, within `availableWidth` pixels if possible. Arrows
 * are orthogonal and get separate lanes where they would overlap. Arrows with the same source and style share
 * their first segment.
 */
export function placeDiagram(
  diagram: DiagramGraph,
  availableWidth: number,
  getArrowStyle: (arrow: number) => string,
): DiagramPlacement {
  const rows = arrangeBoxesInRows(diagram, availableWidth);
  const gaps = rows.heights.map(() => new Map<string, ArrowBundle>());
  const routes = routeArrows(diagram, rows, getArrowStyle, gaps);
  const lanes = gaps.map((gap) => assignArrowLanes([...gap.values()]));
  const compact = placeVertically(diagram, rows, routes, lanes, {
    lane: SPACING.lane,
    labels: diagram.labelHeight,
  });
  if (diagram.arrows.every(({ width }, i) => width === 0 || compact.labels[i])) return compact;
  // This leaves room for labels in neighboring lanes, and for one above another.
  const lane = diagram.labelHeight + 4;
  return placeVertically(diagram, rows, routes, lanes, { lane, labels: 2 * lane });
}

/** The heights, in pixels, of a lane and of the space for labels above a row. */
interface GapHeights {
  readonly lane: number;
  readonly labels: number;
}

function placeVertically(
  diagram: DiagramGraph,
  rows: DiagramRows,
  routes: readonly (ArrowRoute | undefined)[],
  lanes: readonly number[],
  gapHeights: GapHeights,
): DiagramPlacement {
  const levels = computeVerticalPositions(diagram, rows, routes, lanes, gapHeights);
  const boxes = rows.boxes.map(({ row, x, width, height }) => ({
    x: x - width / 2,
    y: levels.tops[row]! + (rows.heights[row]! - height) / 2,
    width,
    height,
  }));
  const arrows = diagram.arrows.map(({ fromBoxIndex, toBoxIndex }, i) =>
    computeArrowCorners(
      boxes[fromBoxIndex]!,
      boxes[toBoxIndex]!,
      routes[i],
      (leg) => levels.lines[leg.rowAbove]! + leg.bundle.laneIndex! * gapHeights.lane,
    ),
  );
  const labels = placeArrowLabels(diagram, arrows, boxes);
  return translateToOrigin(diagram, {
    height: levels.height,
    boxes,
    arrows,
    labels,
  });
}

/** Computes the y coordinate of each row, and of the first lane below it. */
function computeVerticalPositions(
  diagram: DiagramGraph,
  rows: DiagramRows,
  routes: readonly (ArrowRoute | undefined)[],
  lanes: readonly number[],
  gapHeights: GapHeights,
) {
  const { arrows } = diagram;
  // There is room for a label above the lower of its arrow's boxes.
  const labeledRows = arrows.flatMap(({ fromBoxIndex, toBoxIndex, width }) => {
    const [from, to] = [rows.boxes[fromBoxIndex]!.row, rows.boxes[toBoxIndex]!.row];
    return width > 0 && from !== to ? Math.max(from, to) : [];
  });
  const fromBelow = new Set(
    arrows.flatMap(({ toBoxIndex }, i) => {
      const leg = routes[i]?.at(-1);
      return leg && leg.rowAbove === rows.boxes[toBoxIndex]!.row ? [leg.rowAbove] : [];
    }),
  );
  const [tops, lines]: [number[], number[]] = [[], []];
  let y = 0;
  rows.heights.forEach((height, row) => {
    tops.push(y);
    y += height;
    const isLastRow = row === rows.heights.length - 1;
    if (isLastRow && lanes[row] === 0) return;
    if (fromBelow.has(row)) y += SPACING.head;
    lines.push(y + SPACING.above);
    y += SPACING.above + Math.max(0, lanes[row]! - 1) * gapHeights.lane;
    if (labeledRows.includes(row + 1)) y += gapHeights.labels;
    if (!isLastRow) y += SPACING.below;
  });
  return { height: y, tops, lines };
}

function computeArrowCorners(
  a: DiagramRect,
  b: DiagramRect,
  route: ArrowRoute | undefined,
  getLaneY: (leg: ArrowRoute[number]) => number,
): DiagramPoint[] {
  if (route === undefined) {
    const y = a.y + a.height / 2;
    return [
      { x: a.x + a.width, y },
      { x: b.x, y },
    ];
  }
  const [first, last] = [route[0]!, route.at(-1)!];
  return [
    { x: first.fromX, y: first.isUpward ? a.y : a.y + a.height },
    ...route.flatMap((leg) => {
      if (leg.bundle.laneIndex === undefined || leg.fromX === leg.toX) return [];
      const y = getLaneY(leg);
      return [
        { x: leg.fromX, y },
        { x: leg.toX, y },
      ];
    }),
    { x: last.toX, y: last.isUpward || last.isUTurn ? b.y + b.height : b.y },
  ];
}

/** Shifts everything so that the leftmost element starts at 0. */
function translateToOrigin(
  diagram: DiagramGraph,
  placement: Omit<DiagramPlacement, 'width'>,
): DiagramPlacement {
  const { boxes, arrows, labels, height } = placement;
  const spans = [
    ...boxes.map((area) => [area.x, area.x + area.width] as const),
    ...arrows.flat().map(({ x }) => [x, x] as const),
    ...labels.flatMap((label, i) => {
      const half = diagram.arrows[i]!.width / 2;
      return label && half > 0 ? [[label.x - half, label.x + half] as const] : [];
    }),
  ];
  const left = Math.min(...spans.map(([from]) => from));
  const right = Math.max(...spans.map(([, to]) => to));
  const move = <T extends DiagramPoint>(point: T): T => ({ ...point, x: point.x - left });
  return {
    width: right - left,
    height: Math.max(height, ...labels.map((label) => (label ? label.y + diagram.labelHeight / 2 : 0))),
    boxes: boxes.map(move),
    arrows: arrows.map((points) => points.map(move)),
    labels: labels.map((point) => point && move(point)),
  };
}
