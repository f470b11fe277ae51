// biome-ignore-all lint/style/noNonNullAssertion: Vertices and edges are indexes into arrays sized for them.
import type { KeyAccess } from './accesses.ts';
import type { Transaction } from './types.ts';

/** Edge kinds are bits, so that a set of kinds is a mask. */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const REALTIME = 8;
/** An edge that leaves a hub. It continues the dependency that entered the hub. */
export const LINK = 16;

const FIELDS_PER_EDGE = 5;

/** The micro-operation at one end of a dependency. */
export type GraphEndpoint = Pick<KeyAccess, 'vertex' | 'opIndex'>;

/**
 * Adya's direct serialization graph. The first vertices are the transactions, and the rest are hubs. A hub
 * stands for a dependency from each of its predecessors to each of its successors, which takes m + n edges
 * instead of m × n.
 */
export class DependencyGraph {
  readonly history: readonly Transaction[];
  vertexCount: number;
  edgeCount = 0;
  #fields: Int32Array;
  /** Each vertex's outgoing edges form a linked list, which -1 ends. */
  #firstEdges = new Int32Array(0);
  #nextEdges = new Int32Array(0);

  constructor(history: readonly Transaction[]) {
    this.history = history;
    this.vertexCount = history.length;
    this.#fields = new Int32Array(FIELDS_PER_EDGE * (8 * history.length + 1));
  }

  getSource(edge: number): number {
    return this.#fields[edge * FIELDS_PER_EDGE]!;
  }
  getTarget(edge: number): number {
    return this.#fields[edge * FIELDS_PER_EDGE + 1]!;
  }
  getKind(edge: number): number {
    return this.#fields[edge * FIELDS_PER_EDGE + 2]!;
  }
  /** Returns the index of the source's micro-operation that causes the edge, or -1. */
  getSourceIndex(edge: number): number {
    return this.#fields[edge * FIELDS_PER_EDGE + 3]!;
  }
  getTargetIndex(edge: number): number {
    return this.#fields[edge * FIELDS_PER_EDGE + 4]!;
  }
  getFirstEdge(vertex: number): number {
    return this.#firstEdges[vertex]!;
  }
  getNextEdge(edge: number): number {
    return this.#nextEdges[edge]!;
  }

  /** Adds a dependency, unless both accesses belong to one transaction. */
  addDependency(kind: number, from: GraphEndpoint, to: GraphEndpoint): void {
    if (from.vertex !== to.vertex) this.#addEdge(from.vertex, to.vertex, kind, from.opIndex, to.opIndex);
  }

  /** Adds an anti-dependency from each read of a version to each write that is known to follow that version. */
  addAntiDependencies(reads: readonly KeyAccess[], writes: readonly KeyAccess[]): void {
    if (reads.length <= 1 || writes.length <= 1) {
      for (const read of reads) for (const write of writes) this.addDependency(RW, read, write);
      return;
    }
    const hub = this.vertexCount++;
    for (const write of writes) this.#addEdge(hub, write.vertex, LINK, -1, write.opIndex);
    // A reader that is also one of the writers would reach itself through the hub. The first such reader gets
    // direct edges instead. Any other reaches the writers through the first.
    const writers = new Set(writes.map(({ vertex }) => vertex));
    const first = reads.find(({ vertex }) => writers.has(vertex));
    const firstWrite = writes.find(({ vertex }) => vertex === first?.vertex);
    if (first) this.addAntiDependencies([first], writes);
    for (const read of reads)
      if (firstWrite && writers.has(read.vertex)) this.addDependency(RW, read, firstWrite);
      else this.#addEdge(read.vertex, hub, RW, read.opIndex, -1);
  }

  /**
   * Makes each committed transaction precede those that began after it returned, through a chain of hubs in
   * time order. A transaction with an unknown outcome may commit at any later time, so it precedes nothing.
   */
  addRealTimeDependencies(): void {
    const { history } = this;
    const deadlines = new Float64Array(history.length).map((_, i) => getCommitDeadline(history[i]!));
    const sorted = deadlines.toSorted();
    const times = sorted.subarray(0, countBelow(sorted, Number.POSITIVE_INFINITY));
    const firstHub = this.vertexCount;
    this.vertexCount += times.length;
    for (let i = 1; i < times.length; i++) this.#addEdge(firstHub + i - 1, firstHub + i, LINK, -1, -1);
    history.forEach(({ outcome, invoke }, vertex) => {
      if (outcome === 'fail') return;
      const earlier = countBelow(times, invoke);
      if (earlier > 0) this.#addEdge(firstHub + earlier - 1, vertex, LINK, -1, -1);
      const own = countBelow(times, deadlines[vertex]!);
      if (own < times.length) this.#addEdge(vertex, firstHub + own, REALTIME, -1, -1);
    });
  }

  /** Builds the adjacency lists. Call it after adding the last edge. */
  indexEdges(): void {
    this.#firstEdges = new Int32Array(this.vertexCount).fill(-1);
    this.#nextEdges = new Int32Array(this.edgeCount);
    for (let edge = this.edgeCount - 1; edge >= 0; edge--) {
      const source = this.getSource(edge);
      this.#nextEdges[edge] = this.#firstEdges[source]!;
      this.#firstEdges[source] = edge;
    }
  }

  #addEdge(source: number, target: number, kind: number, sourceIndex: number, targetIndex: number): void {
    const offset = this.edgeCount++ * FIELDS_PER_EDGE;
    if (offset === this.#fields.length) {
      const grown = new Int32Array(2 * offset);
      grown.set(this.#fields);
      this.#fields = grown;
    }
    const fields = this.#fields;
    fields[offset] = source;
    fields[offset + 1] = target;
    fields[offset + 2] = kind;
    fields[offset + 3] = sourceIndex;
    fields[offset + 4] = targetIndex;
  }
}

/** Returns the time by which a transaction had certainly committed, or infinity. */
export const getCommitDeadline = (transaction: Transaction): number =>
  transaction.outcome === 'ok' && transaction.return !== null
    ? Math.max(transaction.invoke, transaction.return)
    : Number.POSITIVE_INFINITY;

/** Counts the elements of a sorted array that are less than a limit. */
export function countBelow(sorted: ArrayLike<number>, limit: number): number {
  let low = 0;
  for (let high = sorted.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
