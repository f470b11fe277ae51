/** People make a line point both ways by laying a short arrow on its end. That is a head, and no arrow of its own. */
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import { getCenter } from '../infra/render/drawing/geometry.ts';
import type { Canvas, CanvasConnector, ConnectorEnd } from './canvas-elements.ts';
import {
  MAX_SNAP_DISTANCE,
  MAX_TRACED,
  measureDistance,
  measureGap,
  measureGapToPath,
  measurePath,
  TOUCH_DISTANCE,
  toRect,
} from './gaps.ts';

/** An arrow that covers more of a line than this is a connection of its own, such as a response. */
const MAX_COVERED_SHARE = 0.6;
/** The cosine of the widest angle between a head and its line. */
const MIN_ALIGNMENT = 0.8;

type Side = 'start' | 'end';

/** Returns a canvas's connectors, with each such arrow turned into a head of the line that it lies on. */
export function mergeArrowheads({ shapes, connectors }: Canvas): readonly CanvasConnector[] {
  if (connectors.length > MAX_TRACED.connectors) return connectors;
  const rects = new Map(
    shapes.flatMap(({ id, partIds = [], rect }) => [id, ...partIds].map((one) => [one, rect])),
  );
  const getBoundRect = ({ boundId = '' }: ConnectorEnd) => rects.get(boundId);
  const locate = (end: ConnectorEnd): DiagramRect | undefined =>
    end.point ? toRect(end.point) : getBoundRect(end);
  // draw.io leaves the route to the editor, so a straight one stands in for it.
  const getRoute = ({ path, start, end }: CanvasConnector): readonly DiagramPoint[] =>
    path.length > 0 ? path : [start, end].flatMap((one) => locate(one) ?? []).map(getCenter);
  const lines = connectors.map((connector) => {
    const route = getRoute(connector);
    return { connector, route, length: route.length > MAX_TRACED.points ? 0 : measurePath(route) };
  });
  type Line = (typeof lines)[number];

  function isHeadOf(short: Line, long: Line, side: Side): boolean {
    const { start, end, label } = short.connector;
    const [tail, head] = end.hasHead ? [start, end] : [end, start];
    const target = long.connector[side];
    const [headRect, targetRect] = [locate(head), locate(target)];
    const [tip, base] = listFromEnd(short.route, end.hasHead ? 'end' : 'start');
    const [last, previous] = listFromEnd(long.route, side);
    if (!headRect || !targetRect || !tip || !base || !last || !previous) return false;
    const boundRects = new Set([tail, head, target].flatMap((one) => getBoundRect(one) ?? []));
    const product = (tip.x - base.x) * (last.x - previous.x) + (tip.y - base.y) * (last.y - previous.y);
    const tailRect = locate(tail);
    return (
      boundRects.size <= 1 &&
      !(label && long.connector.label) &&
      measureGap(headRect, targetRect) <= MAX_SNAP_DISTANCE &&
      product > MIN_ALIGNMENT * measureDistance(tip, base) * measureDistance(last, previous) &&
      tailRect !== undefined &&
      measureGapToPath(tailRect, long.route) <= TOUCH_DISTANCE &&
      measureGapToPath(toRect(base), long.route) <= TOUCH_DISTANCE
    );
  }

  const merged = new Set<Line>();
  for (const short of lines.toSorted((a, b) => a.length - b.length)) {
    const { start, end, label } = short.connector;
    if (start.hasHead === end.hasHead) continue;
    const [match] = lines
      .filter((long) => short.length < MAX_COVERED_SHARE * long.length)
      .flatMap((long) =>
        (['start', 'end'] as const)
          .filter((side) => isHeadOf(short, long, side))
          .map((side) => ({ long, side })),
      );
    if (!match) continue;
    const { long, side } = match;
    const [own, head] = [long.connector[side], end.hasHead ? end : start];
    long.connector = {
      ...long.connector,
      label: long.connector.label || label,
      [side]: { point: head.point ?? own.point, boundId: own.boundId ?? head.boundId, hasHead: true },
    };
    merged.add(short);
  }
  return lines.filter((line) => !merged.has(line)).map(({ connector }) => connector);
}

const listFromEnd = (route: readonly DiagramPoint[], side: Side): readonly DiagramPoint[] =>
  side === 'start' ? route : route.toReversed();
