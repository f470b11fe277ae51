// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph, DiagramRect, DiagramRows } from './diagram.ts';

/** The padding, in pixels, at the sides of a frame, at the top (where its name goes) and at the bottom. */
const PADDING = { side: 22, head: 26, foot: 14 };

/**
 * Returns each frame's nesting depth, counting the frame itself, and all the boxes inside it at any depth.
 */
function computeNesting({
  frames,
  boxes,
}: DiagramGraph): { readonly depth: number; readonly inside: readonly number[] }[] {
  const depths = frames.map(() => 0);
  const inside: number[][] = frames.map(() => []);
  boxes.forEach(({ frameIndex }, box) => {
    for (
      let current = frameIndex, level = 1;
      current !== undefined;
      current = frames[current]!.parentFrameIndex, level++
    ) {
      depths[current] = Math.max(depths[current]!, level);
      inside[current]!.push(box);
    }
  });
  return frames.map((_, i) => ({ depth: depths[i]!, inside: inside[i]! }));
}

/** Returns the space, in pixels, that frames need above and below each row. */
export function computeFramePadding(
  diagram: DiagramGraph,
  rows: DiagramRows,
): { readonly above: readonly number[]; readonly below: readonly number[] } {
  const above = rows.heights.map(() => 0);
  const below = rows.heights.map(() => 0);
  for (const { depth, inside } of computeNesting(diagram)) {
    const rowIndexes = inside.map((box) => rows.boxes[box]!.row);
    const first = Math.min(...rowIndexes);
    const last = Math.max(...rowIndexes);
    above[first] = Math.max(above[first]!, depth * PADDING.head);
    below[last] = Math.max(below[last]!, depth * PADDING.foot);
  }
  return { above, below };
}

export function computeFrameBounds(diagram: DiagramGraph, boxes: readonly DiagramRect[]): DiagramRect[] {
  return computeNesting(diagram).map(({ depth, inside }) => {
    const contents = inside.map((box) => boxes[box]!);
    const left = Math.min(...contents.map((box) => box.x)) - depth * PADDING.side;
    const right = Math.max(...contents.map((box) => box.x + box.width)) + depth * PADDING.side;
    const top = Math.min(...contents.map((box) => box.y)) - depth * PADDING.head;
    const bottom = Math.max(...contents.map((box) => box.y + box.height)) + depth * PADDING.foot;
    return { x: left, y: top, width: right - left, height: bottom - top };
  });
}
