/** Places new boxes and routes arrows on a diagram whose other boxes must not move. `layout.ts` lays out a whole design. */
import {
  type DiagramPoint,
  type DiagramRect,
  doOverlap,
} from '../../src/infra/render/architecture/place/diagram.ts';
import {
  type Corners,
  findLabelPosition,
  isClear,
  measureLabel,
  routeArrow,
} from '../../src/infra/render/drawing/geometry.ts';
import { DRAFT_LIMITS, type Whiteboard } from '../../src/lib/drafts.ts';
import { type CallEdgeRoute, type DesignLayout, type DesignOutline, NODE_SIZE } from './layout.ts';

/** The top left corners of components, by name. */
export type Positions = ReadonlyMap<string, DiagramPoint>;

/** The free space around a new box, which leaves room for an arrow and its label. */
const GAP = { x: 56, y: 64 };
const ORIGIN = { x: 0, y: 0 };

export const toBox = ({ x, y }: DiagramPoint): DiagramRect => ({ x, y, ...NODE_SIZE });

/** Lists the areas that the corners and the labels of arrows take. */
export const measureRoutes = (routes: readonly CallEdgeRoute[], labels: readonly string[]): DiagramRect[] =>
  routes.flatMap(({ corners, labelPosition }, i) => [
    ...corners.map((corner) => ({ ...corner, width: 0, height: 0 })),
    ...(labelPosition ? [measureLabel(labels[i] ?? '', labelPosition)] : []),
  ]);

/** Returns `wanted` if it is free, or else a free place nearby. Places in the same row are preferred. */
export function findFreePlace(wanted: DiagramRect, obstacles: readonly DiagramRect[]): DiagramPoint {
  for (let radius = 0; ; radius++) {
    const steps = Array.from({ length: 2 * radius + 1 }, (_, i) => (i % 2 ? (i + 1) / 2 : -i / 2));
    for (const row of steps)
      for (const column of steps) {
        const x = wanted.x + column * (NODE_SIZE.width + GAP.x);
        const y = wanted.y + row * (NODE_SIZE.height + GAP.y);
        if (!obstacles.some((obstacle) => doOverlap({ ...wanted, x, y }, obstacle, 20))) return { x, y };
      }
  }
}

/**
 * Gives every component a position. Only a position that the user chose can overlap another.
 *
 * @param saved The draft's positions, which always win.
 * @param shown Where the components were before the latest edit.
 */
export function placeComponents(
  design: DesignOutline,
  saved: Positions,
  shown: Positions,
  notes: readonly DiagramRect[],
): Positions {
  const names = design.components.map(({ name }) => name);
  const newNames = names.filter((name) => !saved.has(name) && !shown.has(name));
  const placed = new Map([...saved].filter(([name]) => names.includes(name)));
  const place = (name: string, wanted: DiagramPoint) =>
    placed.set(name, findFreePlace(toBox(wanted), [...[...placed.values()].map(toBox), ...notes]));

  for (const [name, position] of shown) {
    if (!names.includes(name) || placed.has(name)) continue;
    if ([...placed.values()].some((other) => doOverlap(toBox(position), toBox(other)))) place(name, position);
    else placed.set(name, position);
  }
  // Typing over a name removes one component and adds another, which should stay in its place.
  const vacated = [...shown].filter(([name]) => !names.includes(name)).map(([, position]) => position);
  const rowHeight = NODE_SIZE.height + GAP.y;
  const findWantedPlace = (name: string): DiagramPoint => {
    for (const { from, to } of design.calls) {
      const neighbor = to === name ? placed.get(from) : from === name ? placed.get(to) : undefined;
      if (neighbor) return { x: neighbor.x, y: neighbor.y + (to === name ? rowHeight : -rowHeight) };
    }
    return [...placed.values()].at(-1) ?? ORIGIN;
  };
  for (const name of newNames) place(name, vacated.shift() ?? findWantedPlace(name));
  return placed;
}

/** Returns the positions of an automatic layout, except that a box moves aside for a note. */
export function placeLayout(
  design: DesignOutline,
  layout: DesignLayout,
  notes: readonly DiagramRect[],
): Positions {
  const boxes = layout.nodePositions.map(toBox);
  for (const [i, box] of boxes.entries())
    if (notes.some((note) => doOverlap(box, note)))
      boxes[i] = toBox(findFreePlace(box, [...boxes, ...notes]));
  return new Map(
    design.components.map(({ name }, i) => [name, { x: boxes[i]?.x ?? 0, y: boxes[i]?.y ?? 0 }]),
  );
}

/**
 * Lists the positions to save. Those of missing components are kept while their place is free, so that a component
 * returns there after Undo, or after a typo is fixed.
 */
export function listPositionsToSave(
  current: Positions,
  saved: Whiteboard['positions'],
): Whiteboard['positions'] {
  const present = [...current].map(([name, { x, y }]) => ({ name, x, y }));
  const missing = saved.filter(
    (old) => !current.has(old.name) && !present.some((position) => doOverlap(toBox(old), toBox(position))),
  );
  return [...present, ...missing].slice(0, DRAFT_LIMITS.positions);
}

/** Returns a route for each call. The layout's route is kept while its ends haven't moved and nothing is in its way. */
export function routeCalls(
  design: DesignOutline,
  positions: Positions,
  layout: DesignLayout,
  labels: readonly string[],
): CallEdgeRoute[] {
  const boxes = new Map([...positions].map(([name, position]) => [name, toBox(position)]));
  const getBox = (name: string) => boxes.get(name) ?? toBox(ORIGIN);
  const unmoved = new Set(
    design.components
      .filter(
        ({ name }, i) =>
          getBox(name).x === layout.nodePositions[i]?.x && getBox(name).y === layout.nodePositions[i]?.y,
      )
      .map(({ name }) => name),
  );
  const moved = [...boxes].filter(([name]) => !unmoved.has(name)).map(([, box]) => box);
  const kept = design.calls.map(({ from, to }, i) => {
    const route = layout.routes[i];
    return route && unmoved.has(from) && unmoved.has(to) && isClear(route.corners, moved) ? route : undefined;
  });
  const occupied = [
    ...boxes.values(),
    ...kept.flatMap((route, i) =>
      route?.labelPosition ? measureLabel(labels[i] ?? '', route.labelPosition) : [],
    ),
  ];
  const bendsByPair = new Map<string, DiagramPoint[]>();
  return design.calls.map(({ from, to }, i) => {
    if (kept[i]) return kept[i];
    const [source, target] = [getBox(from), getBox(to)];
    const pair = [from, to].sort().join('\n');
    const usedBends = bendsByPair.get(pair) ?? [];
    bendsByPair.set(pair, usedBends);
    const obstacles = [...boxes.values()].filter((box) => box !== source && box !== target);
    const label = labels[i];
    const measureCost = (route: Corners) => (!label || findLabelPosition(label, route, occupied) ? 0 : 1);
    const corners = routeArrow(source, target, obstacles, usedBends, measureCost);
    if (!label) return { corners };
    const labelPosition = findLabelPosition(label, corners, occupied) ?? corners[1];
    occupied.push(measureLabel(label, labelPosition));
    return { corners, labelPosition };
  });
}
