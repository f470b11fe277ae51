import type { ImportedBox } from '../../src/drawings/components.ts';
import type { Whiteboard } from '../../src/lib/drafts.ts';
import { NODE_SIZE } from '../design/layout.ts';

export interface ImportedDesign {
  /** The whole new text of the design. */
  readonly text: string;
  /** It is empty for Mermaid, which has no positions. */
  readonly positions: Whiteboard['positions'];
}

/** The space for arrows between two nodes, in pixels. */
const GAP = 40;
/** Boxes that were drawn almost on top of each other must not make the whole diagram tiny. */
const MAX_SCALE = 2.5;

/** Keeps the arrangement of a drawing, scaled so that the canvas's nodes, which all have one size, fit between each other. */
export function placeBoxes(boxes: readonly Pick<ImportedBox, 'name' | 'center'>[]): Whiteboard['positions'] {
  const placed = boxes.flatMap(({ name, center }) => (center ? [{ name, ...center }] : []));
  const neededScales = placed.flatMap((a, i) =>
    placed
      .slice(0, i)
      .map((b) =>
        Math.min(
          (NODE_SIZE.width + GAP) / Math.abs(a.x - b.x),
          (NODE_SIZE.height + GAP) / Math.abs(a.y - b.y),
        ),
      ),
  );
  const scale = Math.min(MAX_SCALE, Math.max(0, ...neededScales));
  const [left, top] = [Math.min(...placed.map(({ x }) => x)), Math.min(...placed.map(({ y }) => y))];
  return placed.map(({ name, x, y }) => ({
    name,
    x: Math.round((x - left) * scale),
    y: Math.round((y - top) * scale),
  }));
}
