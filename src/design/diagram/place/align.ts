// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.
import { clamp, median } from 'es-toolkit/math';

/** An item to be positioned horizontally. */
export interface HorizontallyAnchoredBox {
  /** Half of the width in pixels. It is 0 for the side of a frame. */
  readonly halfWidth: number;
  /** The items that this one should line up with, each with an offset from its center. */
  readonly anchors: readonly { readonly to: number; readonly offset: number }[];
  /** Marks the side of a frame, which stays as close to its contents as possible. */
  readonly side?: 'left' | 'right';
}

/**
 * The center of `b` must be at least `minDistance` pixels to the right of the center of `a`, which precedes
 * it in the order.
 */
export interface SeparationConstraint {
  readonly a: number;
  readonly b: number;
  readonly minDistance: number;
}

export interface HorizontalAlignment {
  /** The center of each item in pixels. */
  readonly xs: readonly number[];
  /** The overflow in pixels. `tight` lists the constraints that together cause it. */
  readonly excess: number;
  readonly tight: readonly SeparationConstraint[];
}

const MAX_ROUNDS = 8;

/**
 * Positions the items in the given order between 0 and `availableWidth`, or wider if they do not fit. Each
 * item is as close to its anchors as the constraints allow.
 */
export function alignHorizontally(
  items: readonly HorizontallyAnchoredBox[],
  order: readonly number[],
  gaps: readonly SeparationConstraint[],
  availableWidth: number,
): HorizontalAlignment {
  const before: SeparationConstraint[][] = items.map(() => []);
  const after: SeparationConstraint[][] = items.map(() => []);
  for (const gap of gaps) {
    before[gap.b]!.push(gap);
    after[gap.a]!.push(gap);
  }
  const reversed = order.toReversed();
  const minX = items.map(({ halfWidth }) => halfWidth);
  for (const i of order)
    for (const gap of before[i]!) minX[i] = Math.max(minX[i]!, minX[gap.a]! + gap.minDistance);
  const needed = items.reduce((max, { halfWidth }, i) => Math.max(max, minX[i]! + halfWidth), availableWidth);
  const maxX = items.map(({ halfWidth }) => needed - halfWidth);
  for (const i of reversed)
    for (const gap of after[i]!) maxX[i] = Math.min(maxX[i]!, maxX[gap.b]! - gap.minDistance);

  const positions = minX.map((low, i) => (low + maxX[i]!) / 2);
  const getLowerBound = (i: number) =>
    before[i]!.reduce((max, gap) => Math.max(max, positions[gap.a]! + gap.minDistance), minX[i]!);
  const getUpperBound = (i: number) =>
    after[i]!.reduce((min, gap) => Math.min(min, positions[gap.b]! - gap.minDistance), maxX[i]!);
  const settle = (i: number) => {
    const { anchors, side } = items[i]!;
    if (side === undefined && anchors.length === 0) return;
    // The median makes one line straight, whereas the mean would bend all of them slightly.
    const preferredX =
      side === 'left'
        ? getUpperBound(i)
        : side === 'right'
          ? getLowerBound(i)
          : median(anchors.map(({ to, offset }) => positions[to]! + offset));
    const x = clamp(preferredX, getLowerBound(i), getUpperBound(i));
    largestMove = Math.max(largestMove, Math.abs(x - positions[i]!));
    positions[i] = x;
  };
  let largestMove = 1;
  for (let round = 0; round < MAX_ROUNDS && largestMove > 0.5; round++) {
    largestMove = 0;
    order.forEach(settle);
    reversed.forEach(settle);
  }
  const isPinned = (i: number) => needed > availableWidth && maxX[i]! - minX[i]! < 0.5;
  return {
    xs: positions,
    excess: needed - availableWidth,
    tight: gaps.filter(
      ({ a, b, minDistance: d }) => isPinned(a) && isPinned(b) && positions[b]! - positions[a]! - d < 0.5,
    ),
  };
}
