// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import { Graph, layout } from '@dagrejs/dagre';
import type { BoxChain } from './chains.ts';
import type { DiagramGraph } from './diagram.ts';

/** The spacing passed to dagre, in pixels. Only the row assignment is used from its result. */
const GAPS = { ranksep: 40, nodesep: 30, edgesep: 16 };

/** Uses dagre to assign each chain a row, counting from 0 at the top, with callers above their callees. */
export function assignBoxChainRows(diagram: DiagramGraph, chains: readonly BoxChain[]): number[] {
  const chainByBox = new Map(chains.flatMap((chain, i) => chain.boxIndexes.map((box) => [box, i] as const)));
  const graph = new Graph();
  graph.setGraph({ rankdir: 'TB', ...GAPS });
  chains.forEach(({ lengthPx, thicknessPx }, i) => {
    graph.setNode(`${i}`, { width: lengthPx, height: thicknessPx });
  });
  const links = diagram.arrows.map(({ fromBoxIndex, toBoxIndex }) => ({
    from: chainByBox.get(fromBoxIndex)!,
    to: chainByBox.get(toBoxIndex)!,
  }));
  const depths = computeDepths(chains.length, links);
  for (const { from, to } of links) {
    const [upperChain, lowerChain] = depths[to]! < depths[from]! ? [to, from] : [from, to];
    // The dagre library throws if an edge has no label.
    if (upperChain !== lowerChain) graph.setEdge(`${upperChain}`, `${lowerChain}`, { width: 0, height: 0 });
  }
  // A virtual root keeps the sources of requests in the top row instead of directly above their callees.
  graph.setNode('top', { width: 0, height: 0 });
  chains.forEach((_, i) => {
    if (depths[i] === 0) graph.setEdge('top', `${i}`, { width: 0, height: 0, weight: 3 });
  });
  // The left-to-right order is computed in `order.ts`.
  layout(graph, { disableOptimalOrderHeuristic: true });
  const ys = chains.map((_, i) => (graph.node(`${i}`) as { readonly y: number }).y);
  const levels = [...new Set(ys)].sort((a, b) => a - b);
  return ys.map((y) => levels.indexOf(y));
}

/** Moves a chain down one row and pushes its neighbors in that row further down. */
export function moveBoxChainDownOneRow(
  chain: number,
  ranks: number[],
  links: readonly { fromChainIndex: number; toChainIndex: number }[],
): void {
  const neighbors = links.flatMap(({ fromChainIndex: from, toChainIndex: to }) =>
    from === chain ? [to] : to === chain ? [from] : [],
  );
  const below = neighbors.filter((other) => ranks[other]! > ranks[chain]!);
  ranks[chain]!++;
  for (const other of below) if (ranks[other] === ranks[chain]) moveBoxChainDownOneRow(other, ranks, links);
}

/**
 * Computes each chain's distance from a source of requests, so that a call back toward the source does not
 * reverse the rows.
 */
function computeDepths(
  count: number,
  links: readonly { readonly from: number; readonly to: number }[],
): number[] {
  const called = new Set(links.filter(({ from, to }) => from !== to).map(({ to }) => to));
  const depths = Array.from({ length: count }, (_, i) => (called.has(i) ? count : 0));
  if (called.size === count) depths[0] = 0;
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const { from, to } of links)
      if (depths[from]! + 1 < depths[to]!) {
        depths[to] = depths[from]! + 1;
        hasChanged = true;
      }
  }
  return depths;
}
