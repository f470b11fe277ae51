/** Chooses where the boxes and notes of an imported drawing go. The whiteboard's sizes differ from those in the file. */
import { Graph, layout } from '@dagrejs/dagre';
import { clamp, sumBy } from 'es-toolkit';
import {
  type DiagramPoint,
  type DiagramRect,
  doOverlap,
} from '../infra/render/architecture/place/diagram.ts';
import { measureLabelWidth } from '../infra/render/drawing/geometry.ts';
import { breakIntoLines } from '../infra/render/drawing/layout.ts';
import { BOX_SIZE, type DrawingArrow, NOTE_WIDTH } from '../lib/drawing.ts';

interface Item {
  readonly id: string;
  readonly text: string;
  readonly isNote: boolean;
  readonly center?: DiagramPoint;
}

/** The least space between two items, and the space that an arrow needs, in pixels. */
const GAP = { least: 16, arrow: 50 };
/** This bounds the time that a layout takes. Further arrows are kept, but do not affect positions. */
const MAX_RANKED_ARROWS = 80;
/** In pixels. A draft with far larger coordinates could not be saved. */
const MAX_COORDINATE = 1e7;

/** No font is at hand, so this errs on the wide side. */
const estimateWidth = (text: string): number =>
  sumBy([...text], (character) => (character > '\u2e7f' ? 15 : /[A-Zmw]/.test(character) ? 12 : 8));

function estimateSize({ text, isNote }: Item) {
  const width = isNote ? NOTE_WIDTH : BOX_SIZE.width;
  const lineCount = breakIntoLines(text, (line) => estimateWidth(line.trimEnd()) <= width - 28).length;
  return { width, height: Math.max(BOX_SIZE.height, 18 * lineCount + 20) };
}

const estimateLabelWidth = (label: string): number => Math.min(150, measureLabelWidth(label));

/**
 * Returns the top left corner of each item, by its ID. No two items overlap, and earlier ones keep their places.
 *
 * @param direction The way that arrows run if no item has a position, such as `LR`.
 */
export function placeItems(
  items: readonly Item[],
  arrows: readonly DrawingArrow[],
  direction = 'TB',
): Map<string, DiagramPoint> {
  const centers = items.some(({ center }) => center)
    ? scaleCenters(items, arrows)
    : layOutCenters(items, arrows, direction);
  const points = centers.size > 0 ? [...centers.values()] : [{ x: 0, y: 0 }];
  const below = {
    x: Math.min(...points.map(({ x }) => x)),
    y: Math.max(...points.map(({ y }) => y)) + BOX_SIZE.height + GAP.least,
  };
  const placed = new Map<string, DiagramRect>();
  let footnoteCount = 0;
  for (const item of items) {
    const size = estimateSize(item);
    const { x, y } = centers.get(item.id) ?? {
      x: below.x + (footnoteCount++ % 4) * (NOTE_WIDTH + GAP.least),
      y: below.y + size.height / 2,
    };
    // Boxes in a row stay level, whatever their heights turn out to be.
    const top = y - (item.isNote ? size : BOX_SIZE).height / 2;
    placed.set(
      item.id,
      moveClear({ ...size, x: Math.round(x - size.width / 2), y: Math.round(top) }, [...placed.values()]),
    );
  }
  const rects = [...placed.values()];
  const [left, top] = [Math.min(...rects.map(({ x }) => x)), Math.min(...rects.map(({ y }) => y))];
  return new Map([...placed].map(([id, { x, y }]) => [id, { x: x - left, y: y - top }]));
}

/** Slides a rectangle past whatever it overlaps, in the direction that moves it least. */
function moveClear(wanted: DiagramRect, obstacles: readonly DiagramRect[]): DiagramRect {
  const slide = (getPast: (obstacle: DiagramRect) => Partial<DiagramPoint>, rect = wanted): DiagramRect => {
    const obstacle = obstacles.find((one) => doOverlap(rect, one, GAP.least));
    return obstacle ? slide(getPast, { ...rect, ...getPast(obstacle) }) : rect;
  };
  const measureMove = ({ x, y }: DiagramPoint) => Math.hypot(x - wanted.x, y - wanted.y);
  return [
    slide(({ y, height }) => ({ y: y + height + GAP.least })),
    slide(({ x, width }) => ({ x: x + width + GAP.least })),
    slide(({ y }) => ({ y: y - wanted.height - GAP.least })),
    slide(({ x }) => ({ x: x - wanted.width - GAP.least })),
  ].reduce((best, rect) => (measureMove(rect) < measureMove(best) ? rect : best));
}

/** Keeps the arrangement, at a scale where most boxes have room for their arrows. A few crowded ones don't decide it. */
function scaleCenters(items: readonly Item[], arrows: readonly DrawingArrow[]): Map<string, DiagramPoint> {
  const located = items.flatMap((item) =>
    item.center ? { ...item, ...item.center, ...estimateSize(item) } : [],
  );
  const boxes = located.filter(({ isNote }) => !isNote);
  const labels = new Map(arrows.map(({ from, to, label }) => [`${from} ${to}`, label]));
  const neededScales = boxes.map((a) =>
    Math.max(
      0,
      ...boxes
        .filter((b) => b !== a)
        .map((b) => {
          const label = labels.get(`${a.id} ${b.id}`) ?? labels.get(`${b.id} ${a.id}`);
          const gap = label === undefined ? GAP.least : GAP.arrow;
          return Math.min(
            (a.width + gap + estimateLabelWidth(label ?? '')) / Math.abs(a.x - b.x),
            ((a.y < b.y ? a : b).height + gap) / Math.abs(a.y - b.y),
          );
        }),
    ),
  );
  const scale = clamp(neededScales.sort((a, b) => a - b)[Math.floor(0.8 * boxes.length)] || 1, 0.2, 2.5);
  const scaleCoordinate = (value: number) => clamp(value * scale, -MAX_COORDINATE, MAX_COORDINATE);
  return new Map(located.map(({ id, x, y }) => [id, { x: scaleCoordinate(x), y: scaleCoordinate(y) }]));
}

/** Uses dagre, as Mermaid does, so the result resembles what the author saw. Notes without arrows get no position. */
function layOutCenters(
  items: readonly Item[],
  arrows: readonly DrawingArrow[],
  direction: string,
): Map<string, DiagramPoint> {
  const linkedIds = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const nodes = items.filter(({ id, isNote }) => !isNote || linkedIds.has(id));
  const graph = new Graph().setGraph({ rankdir: direction, ranksep: GAP.arrow, nodesep: 30 });
  for (const item of nodes) graph.setNode(item.id, estimateSize(item));
  for (const { from, to, label } of arrows.slice(0, MAX_RANKED_ARROWS))
    graph.setEdge(from, to, { width: estimateLabelWidth(label), height: label ? 20 : 0, labelpos: 'c' });
  layout(graph, { disableOptimalOrderHeuristic: arrows.length > MAX_RANKED_ARROWS / 2 });
  return new Map(nodes.map(({ id }) => [id, graph.node(id)]));
}
