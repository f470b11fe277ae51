/**
 * Turns a canvas of shapes, text and connectors into a parsed diagram. On a canvas, a label often only lies on top of its
 * shape, and an arrow often only ends near its target, so this module decides by position what belongs together.
 */

import { memoize, minBy, partition } from 'es-toolkit';
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import { getCenter } from '../infra/render/drawing/geometry.ts';
import { mergeArrowheads } from './arrowheads.ts';
import type { Canvas, CanvasConnector, CanvasShape, ConnectorEnd } from './canvas-elements.ts';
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
import {
  checkDiagramSize,
  flattenLabel,
  MAX_NAME_LENGTH,
  NothingToImportError,
  orientArrow,
  type ParsedArrow,
  type ParsedDiagram,
  type ParsedNote,
  splitLabelIntoLines,
  UNLABELED_NAME,
} from './parsed-diagram.ts';

/** Text this close to an icon, in pixels, is its caption. */
const MAX_CAPTION_DISTANCE = 40;
/** Text this close to a single unlabeled arrow, in pixels, is its label. */
const MAX_LABEL_DISTANCE = 25;
const MAX_LABEL_LENGTH = 2000;
/** An unlabeled shape up to this size, in pixels, is a dot where lines meet. */
const MAX_JUNCTION_SIZE = 20;
/** A loop turns back, so its ends are at most this share of its length apart. */
const MAX_LOOP_OPENING = 0.9;
/** A picture that is larger than this, in pixels, is a screenshot or a photo, and not an icon. */
const MAX_ICON_SIZE = 200;

const getArea = ({ rect }: CanvasShape): number => rect.width * rect.height;

const isInside = (inner: CanvasShape, outer: CanvasShape): boolean =>
  inner !== outer &&
  !outer.isText &&
  // Text often sticks out of its shape, but a shape that is much smaller is not its container.
  getArea(outer) > getArea(inner) * (inner.isText ? 0.5 : 1) &&
  measureGap(outer.rect, getCenter(inner.rect)) === 0;

const findContainer = (shape: CanvasShape, candidates: readonly CanvasShape[]): CanvasShape | undefined =>
  minBy(
    candidates.filter((other) => isInside(shape, other)),
    getArea,
  );

const splitLabel = (label: string): string[] => splitLabelIntoLines(label.slice(0, MAX_LABEL_LENGTH));

const listIds = ({ id, partIds = [] }: CanvasShape): string[] => [id, ...partIds];
const orient = ({ start, end }: CanvasConnector) => orientArrow(start, end, start.hasHead, end.hasHead);

const listTouching = (
  rect: DiagramRect,
  connectors: readonly CanvasConnector[],
  maxGap = TOUCH_DISTANCE,
): CanvasConnector[] =>
  connectors.length > MAX_TRACED.connectors
    ? []
    : connectors.filter(
        ({ path }) => path.length <= MAX_TRACED.points && measureGapToPath(rect, path) <= maxGap,
      );

/** Outlines that nearly cover each other stand for the instances of one component, unless their labels differ. */
function mergeStacks(shapes: readonly CanvasShape[]): CanvasShape[] {
  const isStacked = (one: CanvasShape, other: CanvasShape) => {
    if (one.isText || other.isText || (one.label && other.label && one.label !== other.label)) return false;
    const [a, b] = [one.rect, other.rect];
    const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
    const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
    return width > 0 && width * height > 0.6 * Math.max(getArea(one), getArea(other));
  };
  const merged: CanvasShape[] = [];
  for (const shape of shapes) {
    const index = merged.findIndex((one) => isStacked(one, shape));
    const below = merged[index];
    if (!below) merged.push(shape);
    else
      merged[index] = {
        ...shape,
        label: shape.label || below.label,
        suggestedKind: shape.suggestedKind ?? below.suggestedKind,
        partIds: [...listIds(below), ...(shape.partIds ?? [])],
      };
  }
  return merged;
}

/** Binds each loose end of an arrow to the shape or text that it touches, or that it points at from nearby. */
function snapArrows({ shapes, connectors }: Canvas): CanvasConnector[] {
  const ids = new Set([...shapes.flatMap(listIds), ...connectors.map(({ id }) => id)]);
  const isFrame = memoize((shape: CanvasShape) =>
    shapes.some(
      (inner) => !inner.isText && isInside(inner, shape) && (inner.label !== '' || shape.label === ''),
    ),
  );
  const snap = (end: ConnectorEnd, previous: DiagramPoint | undefined): ConnectorEnd => {
    const { point, boundId = '' } = end;
    if (!point || ids.has(boundId)) return end;
    const { x, y } = point;
    const [dx, dy] = previous ? [x - previous.x, y - previous.y] : [0, 0];
    const length = Math.hypot(dx, dy);
    const measureDepth = ({ rect }: CanvasShape) =>
      Math.max(0, Math.min(x - rect.x, y - rect.y, rect.x + rect.width - x, rect.y + rect.height - y));
    const reached = shapes.filter((shape) => {
      const { rect } = shape;
      const gap = measureGap(rect, point);
      if (gap > MAX_SNAP_DISTANCE) return false;
      // The empty space in a frame is not the frame.
      if (measureDepth(shape) > TOUCH_DISTANCE) return !isFrame(shape);
      if (gap <= TOUCH_DISTANCE || length === 0) return gap <= (shape.isText ? 1 : 2) * TOUCH_DISTANCE;
      return measureGap(rect, { x: x + (dx * gap) / length, y: y + (dy * gap) / length }) <= gap / 2;
    });
    // A box wins over text, which may be the arrow's own label, and over a frame whose border is not clearly nearer.
    const measurePenalty = (shape: CanvasShape) =>
      shape.isText ? MAX_SNAP_DISTANCE : isFrame(shape) ? measureDepth(shape) + TOUCH_DISTANCE / 3 : 0;
    const target = minBy(reached, (shape) => measureGap(shape.rect, point) + measurePenalty(shape));
    return { ...end, boundId: target?.id };
  };
  // Excalidraw can keep both ends bound to one shape after one of them has been dragged to another.
  const dropStaleBinding = (end: ConnectorEnd, other: ConnectorEnd): ConnectorEnd => {
    const shape = end.boundId === other.boundId && shapes.find(({ id }) => id === end.boundId);
    const isStale = shape && end.point && measureGap(shape.rect, end.point) > MAX_SNAP_DISTANCE;
    return isStale ? { ...end, boundId: undefined } : end;
  };
  // A plain line may be a divider or an underline, so it must not make a box of whatever it touches.
  return connectors.map((one) =>
    orient(one).heads === 'none'
      ? one
      : {
          ...one,
          start: snap(dropStaleBinding(one.start, one.end), one.path[1]),
          end: snap(dropStaleBinding(one.end, one.start), one.path.at(-2)),
        },
  );
}

/**
 * Finds the two shapes that each connector joins. An arrow that branches off another line shares its source, and one
 * that merges into another line shares its target.
 */
function traceConnectors(
  connectors: readonly CanvasConnector[],
  findShape: (end: ConnectorEnd) => CanvasShape | undefined,
) {
  const findTrunk = memoize((end: ConnectorEnd) => {
    const touching = end.point
      ? listTouching(toRect(end.point), connectors)
      : connectors.filter(({ id }) => id === end.boundId);
    const others = touching.filter((one) => one.start !== end && one.end !== end);
    return others.length === 1 ? others[0] : undefined;
  });
  const trunks = new Set<CanvasConnector>();
  const trace = (
    end: ConnectorEnd,
    side: 'from' | 'to',
    route: readonly CanvasConnector[],
  ): CanvasShape | undefined => {
    const shape = findShape(end);
    const trunk = shape || route.length > MAX_TRACED.branches ? undefined : findTrunk(end);
    if (!trunk || route.includes(trunk)) return shape;
    const ends = orient(trunk);
    const found = (ends.heads ? [ends.from, ends.to] : [ends[side]]).flatMap(
      (next) => trace(next, side, [...route, trunk]) ?? [],
    );
    if (found.length !== 1) return undefined;
    trunks.add(trunk);
    return found[0];
  };
  const links = connectors.map((connector) => {
    const { from, to, heads } = orient(connector);
    const [source, target] = [findShape(from), findShape(to)];
    // An arrow between text and a line comments on that line.
    const canBranch = !heads && !source?.isText && !target?.isText;
    return {
      connector,
      heads,
      from: canBranch ? trace(from, 'from', [connector]) : source,
      to: canBranch ? trace(to, 'to', [connector]) : target,
    };
  });
  // Arrows drawn end to end are one connection, and a line that only carries branches is none.
  const seen = new Set<string>();
  return links.filter(({ connector, from, to }) => {
    if (!trunks.has(connector) || connector.label !== '') return true;
    const key = `${from?.id}\n${to?.id}`;
    return from && to && !seen.has(key) && seen.add(key);
  });
}

/** @throws InvalidInputError if the canvas has no boxes, or too many. */
export function convertCanvasToDiagram(canvas: Canvas): ParsedDiagram {
  checkDiagramSize(
    'arrows',
    canvas.connectors.filter(({ start, end }) => start.hasHead || end.hasHead).length,
  );
  const [pictures, figures] = partition(canvas.shapes, isPastedPicture);
  const drawn = mergeStacks(figures);
  const connectors = snapArrows({ shapes: drawn, connectors: mergeArrowheads({ ...canvas, shapes: drawn }) });
  const boundIds = new Set(connectors.flatMap(({ start, end }) => [start.boundId, end.boundId]));
  const isBound = (shape: CanvasShape) => listIds(shape).some((one) => boundIds.has(one));
  const shapes = attachFreeText(drawn, isBound);
  const isLabeled = ({ label }: CanvasShape) => splitLabel(label).length > 0;
  const outlines = shapes.filter((shape) => isBound(shape) || (!shape.isText && isLabeled(shape)));
  if (outlines.length === 0)
    throw new NothingToImportError(
      'This drawing has no labeled boxes. Draw a shape for each component, type its name in it, and connect the shapes with arrows.',
    );
  const containers = new Map(outlines.map((shape) => [shape, findContainer(shape, outlines)]));
  // An icon inside a box does not make the box a group, but a labeled shape does, at any depth.
  const groups = new Set(outlines.filter(isLabeled).flatMap((shape) => containers.get(shape) ?? []));
  for (const group of groups) groups.add(containers.get(group) ?? group);
  const findOwner = (shape: CanvasShape): CanvasShape => {
    const container = containers.get(shape);
    return container && !groups.has(container) ? findOwner(container) : shape;
  };
  const isNote = (shape: CanvasShape) =>
    shape.isText && (!isBound(shape) || shape.label.length > MAX_NAME_LENGTH);
  const [junctions, boxes] = partition(
    outlines.filter((shape) => !groups.has(shape) && !isNote(shape) && findOwner(shape) === shape),
    isDot,
  );
  checkDiagramSize('boxes', boxes.length);

  const shapesById = new Map(
    outlines.flatMap((shape) => listIds(shape).map((id) => [id, findOwner(shape)] as const)),
  );
  const findShape = memoize(({ boundId = '', point }: ConnectorEnd) => {
    if (!point || shapesById.has(boundId)) return shapesById.get(boundId);
    const nearest = minBy(boxes, ({ rect }) => measureGap(rect, point));
    return nearest && measureGap(nearest.rect, point) <= TOUCH_DISTANCE ? nearest : undefined;
  });
  const links = traceConnectors(connectors, findShape);

  const getText = (shape: CanvasShape) => (isLabeled(shape) ? splitLabel(shape.label) : [UNLABELED_NAME]);
  const locate = (shape: CanvasShape) => ({ id: shape.id, center: getCenter(shape.rect) });
  const notes: ParsedNote[] = [];
  const labels = new Map(connectors.map((one) => [one, one.label.trim()]));
  const joining = links.filter(({ from, to }) => from && to && from !== to).map(({ connector }) => connector);
  for (const shape of shapes.filter(isNote)) {
    const canLabel = !isBound(shape) && shape.label.length <= MAX_NAME_LENGTH;
    const [touched, other] = canLabel ? listTouching(shape.rect, joining, MAX_LABEL_DISTANCE) : [];
    if (touched && !other && !labels.get(touched)) labels.set(touched, shape.label);
    else notes.push({ ...locate(shape), text: shape.label });
  }

  const arrows: ParsedArrow[] = [];
  let looseCount = 0;
  for (const { connector, from, to, heads } of links) {
    const { id, start, end, path } = connector;
    const label = labels.get(connector);
    const anchor = from ?? to;
    const isFalseLoop = from && from === to && !isLoop(connector, from, findShape);
    // A stroke that stays within one shape is part of its icon.
    if (isFalseLoop && !label && isWithin(path, from)) continue;
    if (from && to && !isFalseLoop) arrows.push({ from: from.id, to: to.id, label, heads });
    else if (label) {
      const side = anchor && isLabeled(anchor) ? ` ${from ? 'from' : 'to'} ${getText(anchor)[0]}` : '';
      const center = (findShape(start) ? end : start).point ?? (anchor && getCenter(anchor.rect));
      notes.push({ id, text: `${label} (on a loose ${heads === 'none' ? 'line' : 'arrow'}${side})`, center });
    } else looseCount++;
  }

  return {
    boxes: boxes.map((shape) => ({
      ...locate(shape),
      text: getText(shape),
      label: shape.label,
      suggestedKind: shape.suggestedKind,
      group: containers.get(shape)?.id,
    })),
    groups: [...groups].map((shape) => ({
      ...locate(shape),
      title: flattenLabel(shape.label),
      group: containers.get(shape)?.id,
    })),
    arrows,
    notes,
    junctionIds: junctions.map(({ id }) => id),
    omitted: {
      pictures: pictures.length,
      connectors: looseCount,
      shapes: shapes.filter(
        (shape) => !shape.isText && !containers.has(shape) && !findContainer(shape, boxes),
      ).length,
    },
  };
}

const isPastedPicture = ({ isPicture, label, rect }: CanvasShape): boolean =>
  isPicture && label === '' && Math.max(rect.width, rect.height) > MAX_ICON_SIZE;

const isWithin = (path: readonly DiagramPoint[], { rect }: CanvasShape): boolean =>
  path.length > 0 && path.every((point) => measureGap(rect, point) <= TOUCH_DISTANCE);

/**
 * Whether a connector that leads back to its shape was drawn as a loop. A stub, a stroke of an icon, a pointer to a
 * caption and a branch of another line can all have both ends at one shape too.
 */
function isLoop(
  { path, start, end, label }: CanvasConnector,
  shape: CanvasShape,
  findShape: (end: ConnectorEnd) => CanvasShape | undefined,
): boolean {
  if (findShape(start) !== findShape(end)) return false;
  const [first, last] = [path[0], path.at(-1)];
  if (!first || !last) return !start.point && !end.point && start.boundId === end.boundId;
  const turnsBack = measureDistance(first, last) <= MAX_LOOP_OPENING * measurePath(path);
  return turnsBack && (label !== '' || ((start.hasHead || end.hasHead) && !isWithin(path, shape)));
}

const isDot = ({ label, rect }: CanvasShape): boolean =>
  label === '' && Math.max(rect.width, rect.height) <= MAX_JUNCTION_SIZE;

/** Makes text the label of the unlabeled shape that it lies in, or of the icon with an arrow that it stands beside. */
function attachFreeText(
  shapes: readonly CanvasShape[],
  isBound: (shape: CanvasShape) => boolean,
): CanvasShape[] {
  const outlines = shapes.filter(({ isText }) => !isText);
  const unlabeled = new Set(outlines.filter(({ label }) => label.trim() === ''));
  const icons = [...unlabeled].filter((one) => isBound(one) && !isDot(one));
  const frames = new Set(
    outlines.flatMap((one) =>
      unlabeled.has(one) && !isBound(one) ? [] : (findContainer(one, outlines) ?? []),
    ),
  );
  const textsByOwner = new Map<CanvasShape, CanvasShape[]>();
  const attached = new Set<CanvasShape>();
  const attach = (text: CanvasShape, owner: CanvasShape) => {
    textsByOwner.set(owner, [...(textsByOwner.get(owner) ?? []), text]);
    attached.add(text);
  };
  const texts = shapes.filter(({ isText }) => isText).sort((a, b) => a.rect.y - b.rect.y);
  const containers = new Map(texts.map((text) => [text, findContainer(text, outlines)]));
  // A titled shape without arrows is a panel, and the text in it continues its title.
  const isPanelText = (text: CanvasShape, container: CanvasShape) => !isBound(container) && !isBound(text);
  for (const [text, container] of containers)
    if (container && (unlabeled.has(container) || isPanelText(text, container)) && !frames.has(container))
      attach(text, container);
  for (const icon of icons.filter((one) => !textsByOwner.has(one) && !frames.has(one))) {
    const free = texts.filter((text) => !attached.has(text));
    const caption = minBy(free, ({ rect }) => measureGap(icon.rect, rect));
    if (caption && measureGap(icon.rect, caption.rect) <= MAX_CAPTION_DISTANCE) attach(caption, icon);
  }
  // The topmost text in a frame around other shapes is its title.
  for (const [text, frame] of containers)
    if (frame && unlabeled.has(frame) && !textsByOwner.has(frame) && !attached.has(text) && !isBound(text))
      attach(text, frame);
  return shapes
    .filter((shape) => !attached.has(shape))
    .map((shape) => {
      const own = textsByOwner.get(shape);
      if (!own) return shape;
      const partIds = [...(shape.partIds ?? []), ...own.map(({ id }) => id)];
      return {
        ...shape,
        label: [shape, ...own]
          .map(({ label }) => label)
          .join('\n')
          .trim(),
        partIds,
      };
    });
}
