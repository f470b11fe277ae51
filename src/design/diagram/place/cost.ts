// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

/** The chains and frames to be ordered from left to right. */
export interface BoxChainOrderingInput {
  /** The chains in the order written, each with its row, half of its width and its frame. */
  readonly chains: readonly {
    readonly row: number;
    readonly halfWidth: number;
    readonly frame?: number;
  }[];
  readonly frames: readonly { readonly parentFrame?: number }[];
  /** The arrows between chains. Each end has an offset from the center of its chain. */
  readonly links: readonly Link[];
  readonly availableWidth: number;
}

interface Link {
  readonly from: number;
  readonly to: number;
  readonly fromOffset: number;
  readonly toOffset: number;
}

/**
 * The penalties for a crossing, a detour around a box and each pixel of overflow, in equivalent pixels of
 * horizontal line.
 */
const PENALTIES = { crossing: 140, detour: 70, outside: 50 };
/** The distance, in pixels, between an arrow and a box that it passes. */
const CLEARANCE = 16;

/** Scores how hard a layout is to read, treating arrows as straight lines. Lower is better. */
export function computeLayoutPenalty(
  { chains, links, availableWidth }: BoxChainOrderingInput,
  xs: readonly number[],
): number {
  let cost = 0;
  chains.forEach(({ halfWidth }, i) => {
    cost += Math.max(0, xs[i]! + halfWidth - availableWidth) * PENALTIES.outside;
  });
  const lines = links.map((link) => toLine(link, chains, xs));
  lines.forEach((a, i) => {
    cost += Math.abs(a.x1 - a.x2);
    chains.forEach(({ row, halfWidth }, k) => {
      if (row > a.top && row < a.bottom && Math.abs(getXAtRow(a, row) - xs[k]!) < halfWidth + CLEARANCE)
        cost += PENALTIES.detour;
    });
    for (let k = 0; k < i; k++) {
      const b = lines[k]!;
      const from = Math.max(a.top, b.top);
      const to = Math.min(a.bottom, b.bottom);
      if (from < to && (getXAtRow(a, from) - getXAtRow(b, from)) * (getXAtRow(a, to) - getXAtRow(b, to)) < 0)
        cost += PENALTIES.crossing;
    }
  });
  return cost;
}

interface Line {
  readonly top: number;
  readonly bottom: number;
  readonly x1: number;
  readonly x2: number;
}

function toLine(
  { from, to, fromOffset, toOffset }: Link,
  chains: BoxChainOrderingInput['chains'],
  xs: readonly number[],
): Line {
  const [a, b] = [chains[from]!.row, chains[to]!.row];
  const [x1, x2] = [xs[from]! + fromOffset, xs[to]! + toOffset];
  return a <= b ? { top: a, bottom: b, x1, x2 } : { top: b, bottom: a, x1: x2, x2: x1 };
}

const getXAtRow = ({ top, bottom, x1, x2 }: Line, row: number) =>
  bottom === top ? x1 : x1 + ((x2 - x1) * (row - top)) / (bottom - top);
