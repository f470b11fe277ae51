/** Reads an Excalidraw file or clipboard (https://docs.excalidraw.com/docs/codebase/json-schema). */
// The full package probes for `eval`, which the web app's content security policy reports as a violation.

import { InvalidInputError, tryParseJson } from '@quorum/util';
import * as z from 'zod/mini';
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import { getCenter } from '../infra/render/drawing/geometry.ts';
import {
  type Canvas,
  type CanvasConnector,
  type CanvasShape,
  checkElementCount,
  isArrowhead,
} from './canvas-elements.ts';

// Many tools write this format, so a missing or malformed field gets a default.
const coordinate = z.catch(z.number().check(z.gte(-1e9), z.lte(1e9)), 0);
const optionalText = z.catch(z.optional(z.string()), undefined);
const binding = z.catch(z.optional(z.object({ elementId: z.string() })), undefined);
const arrowhead = z.catch(z.nullish(z.string()), undefined);

const elementSchema = z.object({
  id: z.string(),
  type: z.string(),
  x: coordinate,
  y: coordinate,
  width: coordinate,
  height: coordinate,
  /** In radians, clockwise around the center. */
  angle: coordinate,
  isDeleted: z.catch(z.boolean(), false),
  /** The innermost group comes first. */
  groupIds: z.catch(z.array(z.string()).check(z.maxLength(20)), []),
  text: optionalText,
  fontSize: z.catch(z.number(), 20),
  /** The text as it was typed, without the line breaks that make it fit its container. */
  originalText: optionalText,
  containerId: optionalText,
  /** The title of a frame. */
  name: optionalText,
  /** They are relative to `x` and `y`. */
  points: z.catch(z.array(z.tuple([coordinate, coordinate], z.unknown())), []),
  startBinding: binding,
  endBinding: binding,
  startArrowhead: arrowhead,
  endArrowhead: arrowhead,
});
type Element = z.infer<typeof elementSchema>;

/** In pixels. Smaller text in an icon is filler, such as the page on a phone's screen. */
const MIN_ICON_FONT_SIZE = 4;

const fileSchema = z.object({ elements: z.array(z.unknown()) });

function parseElements(text: string): Element[] {
  const elements = fileSchema.safeParse(tryParseJson(text)).data?.elements;
  if (!elements)
    throw new InvalidInputError(
      'This Excalidraw drawing is incomplete or damaged. Save it again as an `.excalidraw` file, or copy its shapes and paste them.',
    );
  checkElementCount(elements.length);
  return elements
    .flatMap((one) => elementSchema.safeParse(one).data ?? [])
    .filter(
      ({ isDeleted, fontSize, groupIds }) =>
        !isDeleted && (fontSize >= MIN_ICON_FONT_SIZE || groupIds.length === 0),
    );
}

/** @throws InvalidInputError if the text is not a complete drawing, or is too large. */
export function readExcalidraw(text: string): Canvas {
  const elements = parseElements(text);
  const ids = new Set(elements.map(({ id }) => id));
  const isBoundText = ({ containerId = '' }: Element) => ids.has(containerId);
  const boundTexts = new Map(elements.filter(isBoundText).map((one) => [one.containerId, one]));
  const getLabel = (element: Element): string => {
    const source = boundTexts.get(element.id) ?? element;
    return source.originalText || source.text || source.name || '';
  };
  const drawn = elements.filter((element) => element.type !== 'arrow' && !isBoundText(element));
  const figures = groupIcons(drawn, getLabel);
  const lines = new Set(figures.filter((parts) => parts.length === 1 && parts.every(isOpenLine)));
  const shapes = figures
    .filter((parts) => !lines.has(parts))
    .map((parts): CanvasShape => {
      const [id = '', ...partIds] = parts.map((part) => part.id);
      return {
        id,
        partIds: [...partIds, ...parts.flatMap((part) => boundTexts.get(part.id)?.id ?? [])],
        label: parts.map(getLabel).join(''),
        rect: measureBounds(parts.flatMap(listRotatedPoints)),
        isText: parts.every(({ type }) => type === 'text'),
        isPicture: parts.every(({ type }) => type === 'image'),
      };
    });
  const connectors = [...elements.filter(({ type }) => type === 'arrow'), ...[...lines].flat()].map(
    (arrow): CanvasConnector => {
      const points = listRotatedPoints(arrow);
      // Without the field, an arrow has a head at its end.
      const { endArrowhead = arrow.type === 'arrow' ? 'arrow' : null } = arrow;
      return {
        id: arrow.id,
        label: getLabel(arrow),
        path: points,
        start: {
          boundId: arrow.startBinding?.elementId,
          point: points[0],
          hasHead: isArrowhead(arrow.startArrowhead),
        },
        end: {
          boundId: arrow.endBinding?.elementId,
          point: points.at(-1),
          hasHead: isArrowhead(endArrowhead),
        },
      };
    },
  );
  return { shapes, connectors };
}

/** An icon from a library is a group of strokes with at most one label. Returns the elements of each shape. */
function groupIcons(elements: readonly Element[], getLabel: (element: Element) => string): Element[][] {
  const labelCounts = new Map<string, number>();
  for (const { groupIds } of elements.filter((element) => getLabel(element) !== ''))
    for (const id of groupIds) labelCounts.set(id, (labelCounts.get(id) ?? 0) + 1);
  const findIcon = (element: Element) =>
    element.groupIds.findLast((id) => (labelCounts.get(id) ?? 0) <= 1) ?? element;
  return [...Map.groupBy(elements, findIcon).values()];
}

/** Lists the points of a line, or two opposite corners of any other element. */
function listPoints({ x, y, width, height, points }: Element) {
  const corners = [
    { x, y },
    { x: x + width, y: y + height },
  ];
  return points.length > 0 ? points.map(([dx, dy]) => ({ x: x + dx, y: y + dy })) : corners;
}

function listRotatedPoints(element: Element): DiagramPoint[] {
  const points = listPoints(element);
  if (element.angle === 0) return points;
  const center = getCenter(measureBounds(points));
  const [cos, sin] = [Math.cos(element.angle), Math.sin(element.angle)];
  return points.map(({ x, y }) => ({
    x: center.x + (x - center.x) * cos - (y - center.y) * sin,
    y: center.y + (x - center.x) * sin + (y - center.y) * cos,
  }));
}

/** A line that returns to its start is the outline of a shape. */
function isOpenLine({ type, points }: Element): boolean {
  const [[startX, startY] = [0, 0], [endX, endY] = [0, 0]] = [points[0], points.at(-1)];
  return type === 'line' && (points.length < 4 || Math.hypot(endX - startX, endY - startY) > 10);
}

function measureBounds(points: readonly DiagramPoint[]): DiagramRect {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y } of points)
    [left, top, right, bottom] = [
      Math.min(left, x),
      Math.min(top, y),
      Math.max(right, x),
      Math.max(bottom, y),
    ];
  return { x: left, y: top, width: right - left, height: bottom - top };
}
