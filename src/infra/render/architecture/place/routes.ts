// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph, DiagramRows } from './diagram.ts';
import type { ArrowBundle } from './lanes.ts';
import { assignArrowPorts } from './ports.ts';
import { chooseArrowPassagesThroughRows } from './row-crossings.ts';

/** The part of an arrow that lies in the gap below a row. */
interface RouteSegment {
  /** The index of the row above this segment. */
  readonly rowAbove: number;
  readonly bundle: ArrowBundle;
  /** The x coordinates, in pixels, in the direction of the arrow. */
  readonly fromX: number;
  readonly toX: number;
  readonly isUpward: boolean;
  /** The arrow connects two boxes in the same row by going down, sideways and back up. */
  readonly isUTurn: boolean;
}

/** The segments of an arrow from source to target. */
export type ArrowRoute = readonly RouteSegment[];

/**
 * Splits arrows into segments and adds them to the bundles of each gap. An arrow between neighbors in a row
 * has no route.
 */
export function routeArrows(
  diagram: DiagramGraph,
  rows: DiagramRows,
  getArrowStyle: (arrow: number) => string,
  gaps: readonly Map<string, ArrowBundle>[],
): (ArrowRoute | undefined)[] {
  const ports = assignArrowPorts(diagram, rows, getArrowStyle);
  const crossings = chooseArrowPassagesThroughRows(diagram, rows, ports);
  return diagram.arrows.map(({ fromBoxIndex, toBoxIndex }, i): ArrowRoute | undefined => {
    if (rows.isArrowWithinChain[i]) return undefined;
    const [first, last] = [rows.boxes[fromBoxIndex]!.row, rows.boxes[toBoxIndex]!.row];
    const [isUpward, isUTurn] = [last < first, last === first];
    const xs = [ports.startXs[i]!, ...crossings[i]!, ports.endXs[i]!];
    return xs.slice(1).map((x, step): RouteSegment => {
      const before = xs[step]!;
      const rowAbove = isUpward ? first - 1 - step : first + step;
      // Arrows with the same source and style share their first segment.
      const key = step === 0 ? `${fromBoxIndex} ${getArrowStyle(i)}` : `${i}`;
      const bundle = gaps[rowAbove]!.get(key) ?? { topXs: [], bottomXs: [] };
      gaps[rowAbove]!.set(key, bundle);
      if (isUTurn) bundle.topXs.push(before, x);
      else {
        bundle.topXs.push(isUpward ? x : before);
        bundle.bottomXs.push(isUpward ? before : x);
      }
      return { rowAbove, bundle, fromX: before, toX: x, isUpward, isUTurn };
    });
  });
}
