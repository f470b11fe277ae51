/** Reads an Excalidraw file or clipboard (https://docs.excalidraw.com/docs/codebase/json-schema). */
// The full package probes for `eval`, which the web app's content security policy reports as a violation.

import { InvalidInputError, tryParseJson } from '@quorum/util';
import * as z from 'zod/mini';
import {
  type Canvas,
  type CanvasConnector,
  type CanvasRect,
  type CanvasShape,
  checkElementCount,
} from './canvas.ts';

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
  isDeleted: z.catch(z.boolean(), false),
  /** The innermost group comes first. */
  groupIds: z.catch(z.array(z.string()).check(z.maxLength(20)), []),
  text: optionalText,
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
    .filter(({ isDeleted }) => !isDeleted);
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
  const shapes = groupIcons(drawn, getLabel).map((parts): CanvasShape => {
    const [id = '', ...partIds] = parts.map((part) => part.id);
    return {
      id,
      partIds: [...partIds, ...parts.flatMap((part) => boundTexts.get(part.id)?.id ?? [])],
      label: parts.map(getLabel).join(''),
      rect: measureBounds(parts),
      isText: parts.every(({ type }) => type === 'text'),
    };
  });
  const connectors = elements
    .filter(({ type }) => type === 'arrow')
    .map((arrow): CanvasConnector => {
      const points = listPoints(arrow);
      return {
        label: getLabel(arrow),
        start: { boundId: arrow.startBinding?.elementId, point: points[0], hasHead: !!arrow.startArrowhead },
        // Without the field, an arrow has a head at its end.
        end: {
          boundId: arrow.endBinding?.elementId,
          point: points.at(-1),
          hasHead: arrow.endArrowhead !== null,
        },
      };
    });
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

function measureBounds(elements: readonly Element[]): CanvasRect {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y } of elements.flatMap(listPoints))
    [left, top, right, bottom] = [
      Math.min(left, x),
      Math.min(top, y),
      Math.max(right, x),
      Math.max(bottom, y),
    ];
  return { x: left, y: top, width: right - left, height: bottom - top };
}
