// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph, DiagramRows } from './diagram.ts';
import type { ArrowBundle } from './lanes.ts';
import type { ArrowRoute } from './routes.ts';

/** The center of an arrow's label in the gap below a row. */
export interface ArrowLabelPosition {
  readonly rowAbove: number;
  readonly x: number;
}

/** The distance, in pixels, between a label and a line or another label. */
const CLEARANCE = 6;

/**
 * Places each label where its arrow meets the lower of its two boxes, either on the arrow or next to it if
 * others are close. Arrows with the same label and target share one label.
 */
export function placeArrowLabels(
  { arrows }: DiagramGraph,
  { boxes }: DiagramRows,
  routes: readonly (ArrowRoute | undefined)[],
  gaps: readonly ReadonlyMap<string, ArrowBundle>[],
): (ArrowLabelPosition | undefined)[] {
  const occupied = gaps.map((): [number, number][] => []);
  const placedLabels = new Set<string>();
  const verticals = gaps.map((rowAbove) => [...rowAbove.values()].flatMap((bundle) => bundle.bottomXs));
  return arrows.map(({ fromBoxIndex, toBoxIndex, label, width }, i): ArrowLabelPosition | undefined => {
    const route = routes[i];
    if (route === undefined || width === 0 || placedLabels.has(`${toBoxIndex} ${label}`)) return undefined;
    const isDownward = boxes[toBoxIndex]!.row > boxes[fromBoxIndex]!.row;
    const segment = isDownward ? route.at(-1)! : route[0]!;
    const arrowX = isDownward ? segment.toX : segment.fromX;
    const { rowAbove } = segment;
    const isFree = (x: number) => {
      const [left, right] = [x - width / 2 - CLEARANCE, x + width / 2 + CLEARANCE];
      return (
        occupied[rowAbove]!.every(([a, b]) => right < a || left > b) &&
        verticals[rowAbove]!.every((line) => line === arrowX || line < left || line > right)
      );
    };
    const x = [arrowX, arrowX + width / 2 + 2 * CLEARANCE, arrowX - width / 2 - 2 * CLEARANCE].find(isFree);
    if (x === undefined) return undefined;
    placedLabels.add(`${toBoxIndex} ${label}`);
    occupied[rowAbove]!.push([x - width / 2, x + width / 2]);
    return { rowAbove, x };
  });
}
