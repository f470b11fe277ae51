// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import { meanBy } from 'es-toolkit/math';
import { alignHorizontally, type HorizontallyAnchoredBox, type SeparationConstraint } from './align.ts';
import { type BoxChainOrderingInput, computeLayoutPenalty } from './cost.ts';

/**
 * A chain, or a frame with its children from left to right.
 */
interface LayoutNode {
  readonly leftItemIndex: number;
  readonly rightItemIndex: number;
  readonly firstRow: number;
  readonly lastRow: number;
  readonly children?: LayoutNode[];
}

/**
 * The gap, in pixels, between boxes in a row (wide enough for a passing arrow) and between a frame and its
 * contents.
 */
const GAP = { boxes: 40, frame: 22 };
const MAX_ROUNDS = 4;
/** A reordering must reduce the penalty by this much. Otherwise, what was written first stays on the left. */
const MIN_IMPROVEMENT = 20;

export interface BoxChainOrdering {
  /** The center of each chain in pixels. */
  readonly centerXs: readonly number[];
  /** The overflow in pixels. */
  readonly overflowPx: number;
  /** Pairs of adjacent chains in rows that overflow. */
  readonly overflowingPairs: readonly (readonly [number, number])[];
}

/**
 * Positions the chains, reordering them for as long as arrows get shorter and cross less. A frame never
 * encloses a chain that does not belong to it.
 */
export function orderBoxChains(problem: BoxChainOrderingInput): BoxChainOrdering {
  const items = buildAlignmentItems(problem);
  const nodes = buildLayoutTree(problem);
  const measure = () => {
    const order: number[] = [];
    const gaps: SeparationConstraint[] = [];
    addConstraints(nodes, items, order, gaps);
    const alignment = alignHorizontally(items, order, gaps, problem.availableWidth);
    return { ...alignment, cost: computeLayoutPenalty(problem, alignment.centerXs) };
  };
  let best = measure();
  const improve = (list: LayoutNode[]): boolean => {
    let hasImproved = false;
    for (const node of list.slice()) {
      for (const step of [1, -1]) {
        const from = list.indexOf(node);
        for (let to = from + step; to >= 0 && to < list.length; to += step) {
          if (!hasSharedRow(node, list[to]!)) continue;
          move(list, from, to);
          const alignment = measure();
          if (alignment.cost < best.cost - MIN_IMPROVEMENT) {
            best = alignment;
            hasImproved = true;
            break;
          }
          move(list, to, from);
        }
      }
      if (node.children && improve(node.children)) hasImproved = true;
    }
    return hasImproved;
  };
  for (let round = 0; round < MAX_ROUNDS && improve(nodes); round++);
  const { chains } = problem;
  const tight = best.overflowingConstraints.filter(
    ({ leftIndex, rightIndex }) => leftIndex < chains.length && rightIndex < chains.length,
  );
  return {
    centerXs: best.centerXs.slice(0, chains.length),
    overflowPx: best.overflowPx,
    overflowingPairs: tight.map(({ leftIndex, rightIndex }) => [leftIndex, rightIndex]),
  };
}

/** Two nodes that share a row must be placed side by side. */
const hasSharedRow = (a: LayoutNode, b: LayoutNode) => a.firstRow <= b.lastRow && b.firstRow <= a.lastRow;

function move<T>(list: T[], from: number, to: number): void {
  const [item] = list.splice(from, 1);
  list.splice(to, 0, item!);
}

/** Lists the chains, followed by the left and right side of each frame. */
function buildAlignmentItems({ chains, frames, links }: BoxChainOrderingInput): HorizontallyAnchoredBox[] {
  const anchors = chains.map((): { itemIndex: number; offset: number }[] => []);
  for (const { fromChainIndex, toChainIndex, fromOffset, toOffset } of links) {
    anchors[fromChainIndex]!.push({ itemIndex: toChainIndex, offset: toOffset - fromOffset });
    anchors[toChainIndex]!.push({ itemIndex: fromChainIndex, offset: fromOffset - toOffset });
  }
  return [
    ...chains.map(({ halfWidth }, i) => ({ halfWidth, alignWith: anchors[i]! })),
    ...frames.flatMap((): HorizontallyAnchoredBox[] => [
      { halfWidth: 0, alignWith: [], frameSide: 'left' },
      { halfWidth: 0, alignWith: [], frameSide: 'right' },
    ]),
  ];
}

function buildLayoutTree({ chains, frames }: BoxChainOrderingInput): LayoutNode[] {
  const getChildren = (outer: number | undefined): (LayoutNode & { readonly x: number })[] =>
    [
      ...chains.flatMap(({ row, frameIndex }, i) =>
        frameIndex === outer
          ? [{ leftItemIndex: i, rightItemIndex: i, firstRow: row, lastRow: row, x: i }]
          : [],
      ),
      ...frames.flatMap(({ parentFrameIndex }, f) => {
        if (parentFrameIndex !== outer) return [];
        const children = getChildren(f);
        const left = chains.length + 2 * f;
        return [
          {
            leftItemIndex: left,
            rightItemIndex: left + 1,
            firstRow: Math.min(...children.map((node) => node.firstRow)),
            lastRow: Math.max(...children.map((node) => node.lastRow)),
            children,
            x: meanBy(children, (node) => node.x),
          },
        ];
      }),
    ].sort((a, b) => a.x - b.x);
  return getChildren(undefined);
}

/** Constrains each node to lie to the right of the earlier nodes that share a row with it. */
function addConstraints(
  nodes: readonly LayoutNode[],
  items: readonly HorizontallyAnchoredBox[],
  order: number[],
  gaps: SeparationConstraint[],
): void {
  nodes.forEach((node, i) => {
    for (const before of nodes.slice(0, i))
      if (hasSharedRow(before, node)) {
        const minDistance =
          items[before.rightItemIndex]!.halfWidth + GAP.boxes + items[node.leftItemIndex]!.halfWidth;
        gaps.push({ leftIndex: before.rightItemIndex, rightIndex: node.leftItemIndex, minDistance });
      }
    order.push(node.leftItemIndex);
    if (node.children === undefined) return;
    addConstraints(node.children, items, order, gaps);
    for (const { leftItemIndex, rightItemIndex } of node.children) {
      gaps.push({
        leftIndex: node.leftItemIndex,
        rightIndex: leftItemIndex,
        minDistance: GAP.frame + items[leftItemIndex]!.halfWidth,
      });
      gaps.push({
        leftIndex: rightItemIndex,
        rightIndex: node.rightItemIndex,
        minDistance: GAP.frame + items[rightItemIndex]!.halfWidth,
      });
    }
    order.push(node.rightItemIndex);
  });
}
