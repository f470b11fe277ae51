// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

/**
 * Arrows of one style between two rows. Vertical segments come from `topXs`, join one horizontal segment and
 * continue at `bottomXs`.
 */
export interface ArrowBundle {
  readonly topXs: number[];
  readonly bottomXs: number[];
  /** The lane index from the top. It is absent if the bundle is a single vertical line. */
  laneIndex?: number;
}

/** The minimum distance, in pixels, between two horizontal segments in the same lane. */
const CLEARANCE = 30;

const getLeft = ({ topXs, bottomXs }: ArrowBundle) => Math.min(...topXs, ...bottomXs);
const getRight = ({ topXs, bottomXs }: ArrowBundle) => Math.max(...topXs, ...bottomXs);
const isWithin = (x: number, bundle: ArrowBundle) => x > getLeft(bundle) - 1 && x < getRight(bundle) + 1;

/** Counts the vertical segments that are crossed if `upper` is placed above `lower`. */
const countCrossings = (upper: ArrowBundle, lower: ArrowBundle): number =>
  upper.bottomXs.filter((x) => isWithin(x, lower)).length +
  lower.topXs.filter((x) => isWithin(x, upper)).length;

/** Assigns lanes so that bundles never overlap and rarely cross. Returns the number of lanes. */
export function assignArrowLanes(allBundles: readonly ArrowBundle[]): number {
  const bundles = allBundles.filter((bundle) => getRight(bundle) - getLeft(bundle) >= 1);
  bundles.sort((a, b) => getLeft(a) - getLeft(b) || getRight(a) - getRight(b));
  // There are so few bundles that swapping neighbors converges quickly.
  for (let round = 0, hasImproved = true; hasImproved && round < bundles.length; round++) {
    hasImproved = false;
    for (let i = 0; i + 1 < bundles.length; i++) {
      const [a, b] = [bundles[i]!, bundles[i + 1]!];
      if (countCrossings(b, a) >= countCrossings(a, b)) continue;
      bundles[i] = b;
      bundles[i + 1] = a;
      hasImproved = true;
    }
  }
  let laneCount = 0;
  bundles.forEach((bundle, i) => {
    const overlapping = bundles
      .slice(0, i)
      .filter(
        (other) =>
          getLeft(bundle) < getRight(other) + CLEARANCE && getLeft(other) < getRight(bundle) + CLEARANCE,
      );
    bundle.laneIndex = Math.max(-1, ...overlapping.map((other) => other.laneIndex!)) + 1;
    laneCount = Math.max(laneCount, bundle.laneIndex + 1);
  });
  return laneCount;
}
