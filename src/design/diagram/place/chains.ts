// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph } from './diagram.ts';

/** Boxes that call each other in sequence and are drawn in a single row. */
export interface BoxChain {
  /** The box indexes in call order. */
  readonly boxes: readonly number[];
  /** The space, in pixels, between each box and the next for the arrow and its label. */
  readonly gaps: readonly number[];
  /** The extent along the row in pixels. `depth` is the extent across it. */
  readonly length: number;
  readonly depth: number;
}

/** The length, in pixels, of an arrow within a row. */
const GAP = 52;

interface Step {
  readonly to: number;
  readonly gap: number;
}

/**
 * Finds the box that follows each box in its row. That is its only callee, or its only callee that has no
 * other caller and makes calls of its own. Other callees go in lower rows.
 */
function findRowSuccessors({ boxes, arrows }: DiagramGraph): Map<number, Step> {
  const outDegree = boxes.map(() => 0);
  const inDegree = boxes.map(() => 0);
  for (const { from, to } of arrows) {
    outDegree[from]!++;
    inDegree[to]!++;
  }
  const steps = new Map<number, Step>();
  boxes.forEach(({ frame }, box) => {
    const candidates = arrows.filter(({ from, to }) => from === box && to !== box && inDegree[to] === 1);
    const [only] = candidates;
    if (candidates.length !== 1 || only === undefined || boxes[only.to]!.frame !== frame) return;
    if (outDegree[box] === 1 || outDegree[only.to]! > 0)
      steps.set(box, { to: only.to, gap: only.width === 0 ? GAP : only.width + GAP });
  });
  return steps;
}

/** Assigns every box to exactly one chain of at most `maxLength` pixels. Most chains have a single box. */
export function buildBoxChains(diagram: DiagramGraph, maxLength: number): BoxChain[] {
  const { boxes } = diagram;
  const next = findRowSuccessors(diagram);
  const successors = new Set([...next.values()].map(({ to }) => to));
  const chains: BoxChain[] = [];
  const seen = new Set<number>();
  const walk = (start: number) => {
    let current: number | undefined = start;
    let chain = { boxes: [] as number[], gaps: [] as number[], length: 0, depth: 0 };
    let gap = 0;
    while (current !== undefined && !seen.has(current)) {
      seen.add(current);
      const { width, height } = boxes[current]!;
      if (chain.boxes.length > 0 && chain.length + gap + width > maxLength) {
        chains.push(chain);
        chain = { boxes: [], gaps: [], length: 0, depth: 0 };
      }
      if (chain.boxes.length > 0) {
        chain.gaps.push(gap);
        chain.length += gap;
      }
      chain.boxes.push(current);
      chain.length += width;
      chain.depth = Math.max(chain.depth, height);
      const step = next.get(current);
      current = step?.to;
      gap = step?.gap ?? 0;
    }
    if (chain.boxes.length > 0) chains.push(chain);
  };
  boxes.forEach((_, i) => {
    if (!successors.has(i)) walk(i);
  });
  // A cycle has no first box, so the loop above misses it.
  boxes.forEach((_, i) => {
    walk(i);
  });
  return chains;
}
