/** Routes arrows between boxes that must not move. The browser and the pictures in chat share it. */
import { minBy, range } from 'es-toolkit';
import { type DiagramPoint, type DiagramRect, doOverlap } from '../architecture/place/diagram.ts';

const LABEL_CHARACTER_WIDTH = 7.2;
export const LABEL_HEIGHT = 20;

export const getCenter = ({ x, y, width, height }: DiagramRect): DiagramPoint => ({
  x: x + width / 2,
  y: y + height / 2,
});

export function measureBounds(rects: readonly DiagramRect[]): DiagramRect {
  const x = Math.min(...rects.map((rect) => rect.x));
  const y = Math.min(...rects.map((rect) => rect.y));
  return {
    x,
    y,
    width: Math.max(...rects.map((rect) => rect.x + rect.width)) - x,
    height: Math.max(...rects.map((rect) => rect.y + rect.height)) - y,
  };
}

/** Formats corners as an SVG path. */
export const formatPath = (corners: readonly DiagramPoint[]): string =>
  `M${corners.map(({ x, y }) => `${x},${y}`).join('L')}`;

/** Estimates the area that an arrow's label covers. */
export function measureLabel(label: string, center: DiagramPoint): DiagramRect {
  const width = measureLabelWidth(label);
  return { x: center.x - width / 2, y: center.y - LABEL_HEIGHT / 2, width, height: LABEL_HEIGHT };
}

export const measureLabelWidth = (label: string): number =>
  label === '' ? 0 : label.length * LABEL_CHARACTER_WIDTH + 12;

/** Checks whether a segment passes through a rectangle, by clipping it (Liang & Barsky 1984). */
function doesCross(from: DiagramPoint, to: DiagramPoint, { x, y, width, height }: DiagramRect): boolean {
  const [dx, dy] = [to.x - from.x || 1e-6, to.y - from.y || 1e-6];
  const [left, right] = [(x - from.x) / dx, (x + width - from.x) / dx];
  const [top, bottom] = [(y - from.y) / dy, (y + height - from.y) / dy];
  return (
    Math.max(0, Math.min(left, right), Math.min(top, bottom)) <
    Math.min(1, Math.max(left, right), Math.max(top, bottom))
  );
}

export const isClear = (corners: readonly DiagramPoint[], obstacles: readonly DiagramRect[]): boolean =>
  corners.every((to, i) => i === 0 || !obstacles.some((box) => doesCross(corners[i - 1] ?? to, to, box)));

export const interpolate = (from: DiagramPoint, to: DiagramPoint, share: number): DiagramPoint => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
});

/** Returns where the line from a box's center to `target` leaves the box. */
function findExit(box: DiagramRect, target: DiagramPoint): DiagramPoint {
  const center = getCenter(box);
  const [dx, dy] = [Math.abs(target.x - center.x), Math.abs(target.y - center.y)];
  return interpolate(center, target, Math.min(1, box.width / 2 / dx, box.height / 2 / dy));
}

/** How far an arrow may bend to either side, in pixels, in order of preference. */
const BENDS = [0, 50, -50, 100, -100, 160, -160, 240, -240];
/** With more obstacles than this, searching for a narrow gap would slow down dragging. */
const MAX_SEARCHED_OBSTACLES = 25;
/** Where a label may sit, as a share of its arrow's length, in order of preference. */
const LABEL_SHARES = [0.5, 0.65, 0.35, 0.8, 0.2];

export type Corners = readonly [start: DiagramPoint, bend: DiagramPoint, end: DiagramPoint];

export const listLabelPositions = ([start, bend, end]: Corners): DiagramPoint[] =>
  LABEL_SHARES.map((share) =>
    share < 0.5 ? interpolate(start, bend, share * 2) : interpolate(bend, end, share * 2 - 1),
  );

/** Returns undefined if the label would cover something everywhere along the arrow. */
export const findLabelPosition = (label: string, corners: Corners, occupied: readonly DiagramRect[]) =>
  listLabelPositions(corners).find(
    (point) => !occupied.some((rect) => doOverlap(measureLabel(label, point), rect)),
  );

/**
 * Returns a straight arrow, or one that bends once to avoid a box or an earlier arrow between the same two boxes. Of the
 * routes that avoid every box, it takes the first with the lowest cost.
 */
export function routeArrow(
  from: DiagramRect,
  to: DiagramRect,
  obstacles: readonly DiagramRect[],
  usedBends: DiagramPoint[],
  measureCost: (corners: Corners) => number,
): Corners {
  const [start, end] = [getCenter(from), getCenter(to)];
  const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  const middle = interpolate(start, end, 0.5);
  const listBends = (shares: number[], offsets: number[]) =>
    shares
      .flatMap((share) => {
        const { x, y } = interpolate(start, end, share);
        return offsets.map((offset) => ({
          x: x + (offset * (end.y - start.y)) / length,
          y: y - (offset * (end.x - start.x)) / length,
        }));
      })
      .filter(({ x, y }) => !usedBends.some((used) => Math.hypot(used.x - x, used.y - y) < 1));
  const toCorners = (point: DiagramPoint): Corners => [findExit(from, point), point, findExit(to, point)];
  const avoidsBoxes = (point: DiagramPoint) => isClear([start, point, end], obstacles);
  const bends = listBends([0.5], BENDS);
  let clearBends = bends.filter(avoidsBoxes);
  if (clearBends.length === 0 && obstacles.length <= MAX_SEARCHED_OBSTACLES)
    clearBends = listBends(
      range(2, 19).map((i) => i / 20),
      range(-240, 241, 15),
    ).filter(avoidsBoxes);
  const bend = minBy(clearBends, (point) => measureCost(toCorners(point))) ?? bends[0] ?? middle;
  usedBends.push(bend);
  return toCorners(bend);
}
