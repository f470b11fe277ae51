/**
 * Turns a canvas of shapes, text and connectors into a sketch. On a canvas, a label often only lies on top of its
 * shape, and an arrow often only ends near its target, so this module decides by position what belongs together.
 */

import { formatThousands, InvalidInputError } from '@quorum/util';
import { minBy } from 'es-toolkit';
import {
  checkDiagramSize,
  type Sketch,
  type SketchArrow,
  type SketchPoint,
  splitLabelIntoLines,
} from './sketch.ts';
import type { BoxKind } from './vocabulary.ts';

export interface Canvas {
  readonly shapes: readonly CanvasShape[];
  readonly connectors: readonly CanvasConnector[];
  /** The names of all pages in the file, if its format has pages. */
  readonly pageNames?: readonly string[];
}

export interface CanvasRect extends SketchPoint {
  readonly width: number;
  readonly height: number;
}

export interface CanvasShape {
  readonly id: string;
  /** Plain text, which may be empty or have several lines. */
  readonly label: string;
  readonly rect: CanvasRect;
  /** It is only text, without an outline. */
  readonly isText: boolean;
  readonly suggestedKind?: BoxKind;
  /** The ids of the elements that it is made of, such as the strokes of an icon or the rows of a table. */
  readonly partIds?: readonly string[];
}

export interface CanvasConnector {
  readonly start: ConnectorEnd;
  readonly end: ConnectorEnd;
  readonly label: string;
}

export interface ConnectorEnd {
  /** The id of the element that the end is bound to. */
  readonly boundId?: string;
  readonly point?: SketchPoint;
  readonly hasHead: boolean;
}

/** Positions are compared in pairs, so this bounds the time that a canvas takes. */
const MAX_ELEMENTS = 3000;
/** Text this close to an icon, in pixels, is its caption. */
const MAX_CAPTION_DISTANCE = 40;
const MAX_LABEL_LENGTH = 2000;

/** @throws InvalidInputError if a drawing has too many elements. */
export function checkElementCount(count: number): void {
  if (count > MAX_ELEMENTS)
    throw new InvalidInputError(
      `A drawing can have at most ${formatThousands(MAX_ELEMENTS)} elements. Select the part that you need, copy it and paste it here.`,
    );
}

const getCenter = ({ x, y, width, height }: CanvasRect): SketchPoint => ({
  x: x + width / 2,
  y: y + height / 2,
});
const getArea = ({ rect }: CanvasShape): number => rect.width * rect.height;

/** Returns the gap between two rectangles, which is 0 if they touch. A point is a rectangle without a size. */
const measureGap = (
  a: CanvasRect,
  { x, y, width = 0, height = 0 }: SketchPoint & Partial<CanvasRect>,
): number =>
  Math.hypot(
    Math.max(0, a.x - x - width, x - a.x - a.width),
    Math.max(0, a.y - y - height, y - a.y - a.height),
  );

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

/** @throws InvalidInputError if the canvas has no boxes, or too many. */
export function convertCanvasToSketch({ shapes: drawn, connectors }: Canvas): Sketch {
  const boundIds = new Set(connectors.flatMap(({ start, end }) => [start.boundId, end.boundId]));
  const isBound = ({ id, partIds = [] }: CanvasShape) => [id, ...partIds].some((one) => boundIds.has(one));
  const shapes = attachFreeText(drawn, isBound);
  const isLabeled = ({ label }: CanvasShape) => splitLabel(label).length > 0;
  const outlines = shapes.filter((shape) => isBound(shape) || (!shape.isText && isLabeled(shape)));
  if (outlines.length === 0)
    throw new InvalidInputError(
      'This drawing has no labeled boxes. Draw a shape for each component, type its name in it, and connect the shapes with arrows.',
    );
  const containers = new Map(outlines.map((shape) => [shape, findContainer(shape, outlines)]));
  // An icon inside a box does not make the box a group.
  const groups = new Set(outlines.filter(isLabeled).flatMap((shape) => containers.get(shape) ?? []));
  const boxes = outlines.filter((shape) => !groups.has(shape));
  checkDiagramSize('boxes', boxes.length);

  const shapesById = new Map(
    outlines.flatMap((shape) => [shape.id, ...(shape.partIds ?? [])].map((id) => [id, shape] as const)),
  );
  const findBound = ({ boundId = '' }: ConnectorEnd) => shapesById.get(boundId);
  const attach = (end: ConnectorEnd) => {
    const { point } = end;
    return findBound(end) ?? (point && minBy(boxes, ({ rect }) => measureGap(rect, point)));
  };
  // A line without heads that is bound to nothing is a divider or part of a picture.
  const candidates = connectors.filter(({ start, end }) =>
    [start, end].some((one) => one.hasHead || findBound(one)),
  );
  const arrows = candidates.flatMap(({ start, end, label }): SketchArrow[] => {
    const [from, to] = (start.hasHead && !end.hasHead ? [end, start] : [start, end]).map(attach);
    return from && to && from !== to ? [{ from: from.id, to: to.id, label }] : [];
  });

  const getText = (shape: CanvasShape) => (isLabeled(shape) ? splitLabel(shape.label) : ['Unlabeled']);
  const locate = (shape: CanvasShape) => ({ id: shape.id, center: getCenter(shape.rect) });
  return {
    boxes: boxes.map((shape) => ({
      ...locate(shape),
      text: getText(shape),
      suggestedKind: shape.suggestedKind,
      group: containers.get(shape)?.id,
    })),
    groups: [...groups].map((shape) => ({ ...locate(shape), title: getText(shape).join(' ') })),
    arrows,
  };
}

/** Makes text the label of the unlabeled shape that it lies in, or of the icon with an arrow that it stands beside. */
function attachFreeText(
  shapes: readonly CanvasShape[],
  isBound: (shape: CanvasShape) => boolean,
): CanvasShape[] {
  const outlines = shapes.filter(({ isText }) => !isText);
  const unlabeled = new Set(outlines.filter(({ label }) => label.trim() === ''));
  const icons = [...unlabeled].filter(isBound);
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
  for (const [text, container] of containers)
    if (container && unlabeled.has(container) && !frames.has(container)) attach(text, container);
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
      return { ...shape, label: own.map(({ label }) => label).join('\n'), partIds };
    });
}
