/** Measures distances on a canvas, in pixels. */
import { clamp, sum } from 'es-toolkit';
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import { getCenter } from '../infra/render/drawing/geometry.ts';

/** Things this close together touch. */
export const TOUCH_DISTANCE = 15;
/** How far an arrow may stop short of the shape that it points at. */
export const MAX_SNAP_DISTANCE = 50;
/** Beyond these, nothing is taken to touch a line, which bounds the time. */
export const MAX_TRACED = { connectors: 200, points: 12, branches: 4 };

export const toRect = (point: DiagramPoint): DiagramRect => ({ ...point, width: 0, height: 0 });

export const measureDistance = (a: DiagramPoint, b: DiagramPoint): number => Math.hypot(a.x - b.x, a.y - b.y);

export const measurePath = (path: readonly DiagramPoint[]): number =>
  sum(path.map((point, i) => measureDistance(point, path[i - 1] ?? point)));

/** Returns the gap between two rectangles, which is 0 if they touch. A point is a rectangle without a size. */
export const measureGap = (
  a: DiagramRect,
  { x, y, width = 0, height = 0 }: DiagramPoint & Partial<DiagramRect>,
): number =>
  Math.hypot(
    Math.max(0, a.x - x - width, x - a.x - a.width),
    Math.max(0, a.y - y - height, y - a.y - a.height),
  );

/** Returns the gap between a rectangle and the point of a path that is nearest to its center. */
export function measureGapToPath(rect: DiagramRect, path: readonly DiagramPoint[]): number {
  const { x, y } = getCenter(rect);
  return path.reduce((gap, to, i) => {
    const from = path[i - 1];
    if (!from) return gap;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const share = clamp(((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1), 0, 1);
    return Math.min(gap, measureGap(rect, { x: from.x + share * dx, y: from.y + share * dy }));
  }, Infinity);
}
