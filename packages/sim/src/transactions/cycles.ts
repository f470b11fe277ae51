// biome-ignore-all lint/style/noNonNullAssertion: States and edges are indexes into arrays sized for them.
/**
 * Finds short cycles in linear time and without recursion.
 *
 * Snapshot isolation allows exactly the cycles that have two consecutive anti-dependencies (Cerone and Gotsman
 * 2016). To find the others, the search runs over states: `2 × vertex`, plus 1 if the path arrived by an
 * anti-dependency and therefore may not leave by one.
 */
import { type DependencyGraph, LINK, REALTIME, RW, WR, WW } from './graph.ts';

/** A dependency between two transactions. The indexes identify its micro-operations, or are -1. */
export interface DependencyCycleEdge {
  readonly kind: number;
  readonly fromVertex: number;
  readonly fromOpIndex: number;
  readonly toVertex: number;
  readonly toOpIndex: number;
}

interface EdgeFilter {
  readonly kindMask: number;
  readonly separatesAntiDependencies: boolean;
}

/** Each search closes a cycle through an edge of the `seed` kind with a path of the `path` kinds. */
const SEARCHES = [
  { seed: WW, paths: [WW], separatesAntiDependencies: false },
  { seed: WR, paths: [WW | WR], separatesAntiDependencies: false },
  { seed: RW, paths: [WW | WR, WW | WR | RW], separatesAntiDependencies: true },
  { seed: RW, paths: [WW | WR | RW], separatesAntiDependencies: false },
];

/**
 * These limit how long a search looks for better examples. A search's first attempt always finishes, and it
 * succeeds if its strongly connected component has a cycle, so the limits only affect which examples appear.
 */
const MAX_CYCLES_PER_SEARCH = 200;
const SPARE_EDGE_VISITS = 200_000;

const NONE = -1;

/** Yields simple cycles, including at least one for each isolation level that some cycle violates. */
export function* findCycles(graph: DependencyGraph): Generator<DependencyCycleEdge[]> {
  graph.indexEdges();
  const finder = new CycleFinder(graph);
  const logical = WW | WR | RW | LINK;
  if (!finder.restrictToCycles({ kindMask: logical | REALTIME, separatesAntiDependencies: false })) return;
  const logicalComponents = finder.findComponents({ kindMask: logical, separatesAntiDependencies: false });
  for (const timeKind of [0, REALTIME])
    for (const { seed, paths, separatesAntiDependencies } of SEARCHES) {
      const kindMask = paths.at(-1)! | LINK | timeKind;
      const components = finder.findComponents({ kindMask, separatesAntiDependencies });
      const seeds: number[] = [];
      for (let edge = 0; edge < graph.edgeCount; edge++) {
        if (graph.getKind(edge) !== seed) continue;
        const from = 2 * graph.getSource(edge);
        const to = 2 * graph.getTarget(edge);
        const arrival = separatesAntiDependencies ? to + 1 : to;
        if (components[from] === 0 || components[from] !== components[arrival]) continue;
        // An edge that is on a cycle even without real time has been covered by the first round.
        if (!timeKind || logicalComponents[from] !== logicalComponents[to]) seeds.push(edge);
      }
      for (const path of paths)
        yield* finder.closeCycles(seeds, components, {
          kindMask: path | LINK | timeKind,
          separatesAntiDependencies,
        });
    }
}

class CycleFinder {
  readonly #graph: DependencyGraph;
  readonly #stateCount: number;
  /** Marks the vertices that are on no cycle, which later searches skip. */
  readonly #excluded: Uint8Array;
  // Both algorithms use these arrays, indexed by state or by stack depth, as scratch space.
  readonly #marks: Int32Array;
  readonly #states: Int32Array;
  readonly #edges: Int32Array;
  readonly #lowLinks: Int32Array;
  readonly #unassigned: Int32Array;
  #edgeVisits = 0;

  constructor(graph: DependencyGraph) {
    this.#graph = graph;
    this.#stateCount = 2 * graph.vertexCount;
    this.#excluded = new Uint8Array(graph.vertexCount);
    this.#marks = new Int32Array(this.#stateCount);
    this.#states = new Int32Array(this.#stateCount);
    this.#edges = new Int32Array(this.#stateCount);
    this.#lowLinks = new Int32Array(this.#stateCount);
    this.#unassigned = new Int32Array(this.#stateCount);
  }

  /** Excludes the vertices that are on no cycle, and returns whether any remain. */
  restrictToCycles(filter: EdgeFilter): boolean {
    const components = this.findComponents(filter);
    const sizes = new Int32Array(this.#stateCount + 1);
    for (let state = 0; state < this.#stateCount; state += 2) sizes[components[state]!]!++;
    for (let state = 0; state < this.#stateCount; state += 2)
      if (sizes[components[state]!] === 1) this.#excluded[state >> 1] = 1;
    return this.#excluded.includes(0);
  }

  /** Numbers each state's strongly connected component from 1 (Tarjan 1972). Unreached states get 0. */
  findComponents(filter: EdgeFilter): Int32Array {
    const graph = this.#graph;
    const components = new Int32Array(this.#stateCount);
    const order = this.#marks.fill(0);
    const [path, nextEdges, lowLinks, unassigned] = [
      this.#states,
      this.#edges,
      this.#lowLinks,
      this.#unassigned,
    ];
    let visited = 0;
    let unassignedCount = 0;
    let depth = -1;
    const enter = (state: number) => {
      path[++depth] = state;
      nextEdges[depth] = graph.getFirstEdge(state >> 1);
      lowLinks[depth] = order[state] = ++visited;
      unassigned[unassignedCount++] = state;
    };
    for (let root = 0; root < this.#stateCount; root += 2) {
      if (order[root] === 0 && !this.#excluded[root >> 1]) enter(root);
      while (depth >= 0) {
        const state = path[depth]!;
        const edge = nextEdges[depth]!;
        if (edge !== NONE) {
          nextEdges[depth] = graph.getNextEdge(edge);
          const next = this.#follow(state, edge, filter);
          if (next === NONE || components[next] !== 0) continue;
          if (order[next] === 0) enter(next);
          else lowLinks[depth] = Math.min(lowLinks[depth]!, order[next]!);
          continue;
        }
        const lowLink = lowLinks[depth--]!;
        if (lowLink < order[state]!) lowLinks[depth] = Math.min(lowLinks[depth]!, lowLink);
        else while (components[state] === 0) components[unassigned[--unassignedCount]!] = lowLink;
      }
    }
    return components;
  }

  /** Yields the shortest cycle through each seed edge, until it reaches a limit. */
  *closeCycles(
    seeds: readonly number[],
    components: Int32Array,
    filter: EdgeFilter,
  ): Generator<DependencyCycleEdge[]> {
    const maxEdgeVisits = this.#edgeVisits + this.#graph.edgeCount + SPARE_EDGE_VISITS;
    let found = 0;
    this.#marks.fill(NONE);
    for (const seed of seeds) {
      if (found === MAX_CYCLES_PER_SEARCH || this.#edgeVisits > maxEdgeVisits) return;
      const edges = this.#findShortestCycle(seed, components, filter);
      if (!edges) continue;
      found++;
      yield extractSimpleCycle(this.#joinHubEdges(edges)).map((step) => this.#strengthen(step));
    }
  }

  /** Returns the state that an edge leads to, or `NONE` if the filter forbids it. */
  #follow(state: number, edge: number, { kindMask, separatesAntiDependencies }: EdgeFilter): number {
    const kind = this.#graph.getKind(edge);
    const target = this.#graph.getTarget(edge);
    if (!(kind & kindMask) || this.#excluded[target]) return NONE;
    if (kind === LINK) return 2 * target + (state & 1);
    if (kind !== RW || !separatesAntiDependencies) return 2 * target;
    return state & 1 ? NONE : 2 * target + 1;
  }

  /** Searches breadth first. A hub is expanded as soon as it is reached, so that it adds no length. */
  #findShortestCycle(seed: number, components: Int32Array, filter: EdgeFilter): number[] | undefined {
    const graph = this.#graph;
    const [reachedInSearch, parents, parentEdges] = [this.#marks, this.#states, this.#edges];
    const goal = 2 * graph.getSource(seed);
    const start = 2 * graph.getTarget(seed) + (filter.separatesAntiDependencies ? 1 : 0);
    const queue = [start];
    const hubs: number[] = [];
    reachedInSearch[start] = seed;
    for (let head = 0; reachedInSearch[goal] !== seed; ) {
      const state = hubs.pop() ?? queue[head++];
      if (state === undefined) return undefined;
      for (let edge = graph.getFirstEdge(state >> 1); edge !== NONE; edge = graph.getNextEdge(edge)) {
        this.#edgeVisits++;
        const next = this.#follow(state, edge, filter);
        if (next === NONE || components[next] !== components[goal] || reachedInSearch[next] === seed)
          continue;
        reachedInSearch[next] = seed;
        parents[next] = state;
        parentEdges[next] = edge;
        (next >> 1 < graph.history.length ? queue : hubs).push(next);
      }
    }
    const edges: number[] = [];
    for (let state = goal; state !== start; state = parents[state]!) edges.push(parentEdges[state]!);
    edges.push(seed);
    return edges.reverse();
  }

  #joinHubEdges(edges: readonly number[]): DependencyCycleEdge[] {
    const steps: DependencyCycleEdge[] = [];
    for (const edge of edges) {
      const step = this.#createStep(edge);
      steps.push(
        step.kind === LINK ? { ...steps.pop()!, toVertex: step.toVertex, toOpIndex: step.toOpIndex } : step,
      );
    }
    return steps;
  }

  /** Replaces an anti-dependency with a parallel ww or wr edge, so that a cycle gets its most serious type. */
  #strengthen(step: DependencyCycleEdge): DependencyCycleEdge {
    if (step.kind !== RW) return step;
    const graph = this.#graph;
    for (let edge = graph.getFirstEdge(step.fromVertex); edge !== NONE; edge = graph.getNextEdge(edge)) {
      this.#edgeVisits++;
      if (graph.getTarget(edge) === step.toVertex && graph.getKind(edge) & (WW | WR))
        return this.#createStep(edge);
    }
    return step;
  }

  #createStep(edge: number): DependencyCycleEdge {
    const graph = this.#graph;
    return {
      kind: graph.getKind(edge),
      fromVertex: graph.getSource(edge),
      fromOpIndex: graph.getSourceIndex(edge),
      toVertex: graph.getTarget(edge),
      toOpIndex: graph.getTargetIndex(edge),
    };
  }
}

/**
 * Returns the first loop in a closed walk. A shortest walk revisits a transaction only to arrive there without
 * an anti-dependency, so cutting the loop out never makes two of them consecutive.
 */
function extractSimpleCycle(walk: DependencyCycleEdge[]): DependencyCycleEdge[] {
  const departures = new Map<number, number>();
  for (const [i, step] of walk.entries()) {
    departures.set(step.fromVertex, i);
    const start = departures.get(step.toVertex);
    if (start !== undefined) return walk.slice(start, i + 1);
  }
  return walk;
}
