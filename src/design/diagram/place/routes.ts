// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph, DiagramRows } from './diagram.ts';
import type { ArrowBundle } from './lanes.ts';
import { assignArrowPorts } from './ports.ts';
import { chooseArrowPassagesThroughRows } from './row-crossings.ts';

/** The part of an arrow that lies in the gap below a row. */
interface RouteSegment {
  /** The index of the row above this segment. */
  readonly gap: number;
  readonly bundle: ArrowBundle;
  /** The x coordinates, in pixels, in the direction of the arrow. */
  readonly from: number;
  readonly to: number;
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
  return diagram.arrows.map(({ from, to }, i): ArrowRoute | undefined => {
    if (rows.steps[i]) return undefined;
    const [first, last] = [rows.boxes[from]!.row, rows.boxes[to]!.row];
    const [isUpward, isUTurn] = [last < first, last === first];
    const xs = [ports.leave[i]!, ...crossings[i]!, ports.arrive[i]!];
    return xs.slice(1).map((x, step): RouteSegment => {
      const before = xs[step]!;
      const gap = isUpward ? first - 1 - step : first + step;
      // Arrows with the same source and style share their first segment.
      const key = step === 0 ? `${from} ${getArrowStyle(i)}` : `${i}`;
      const bundle = gaps[gap]!.get(key) ?? { above: [], below: [] };
      gaps[gap]!.set(key, bundle);
      if (isUTurn) bundle.above.push(before, x);
      else {
        bundle.above.push(isUpward ? x : before);
        bundle.below.push(isUpward ? before : x);
      }
      return { gap, bundle, from: before, to: x, isUpward, isUTurn };
    });
  });
}
