// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';

/**
 * Holds the requests that wait for a slot at each instance. There is one first-in, first-out list per instance
 * and priority rank, linked through `visits.next`. Methods that remove a visit return -1 if there is none.
 */
export class InstanceWaitQueues {
  readonly #visits: ComponentVisitTable;
  readonly #rankCount: number;
  /** The first and the last visit of each list, at index instance × `#rankCount` + rank. */
  readonly #head: Int32Array;
  readonly #tail: Int32Array;

  constructor(visits: ComponentVisitTable, instanceCount: number, rankCount: number) {
    this.#visits = visits;
    this.#rankCount = rankCount;
    this.#head = new Int32Array(instanceCount * rankCount).fill(-1);
    this.#tail = new Int32Array(instanceCount * rankCount).fill(-1);
  }

  add(instance: number, visit: number): void {
    const { next, priorityRank } = this.#visits;
    const list = instance * this.#rankCount + priorityRank[visit]!;
    next[visit] = -1;
    if (this.#head[list]! < 0) this.#head[list] = visit;
    else next[this.#tail[list]!] = visit;
    this.#tail[list] = visit;
  }

  /** Removes the oldest visit of the highest priority. */
  takeNext(instance: number): number {
    const first = instance * this.#rankCount;
    for (let list = first; list < first + this.#rankCount; list++)
      if (this.#head[list]! >= 0) return this.#takeHead(list);
    return -1;
  }

  /** Removes the oldest visit of the lowest priority, provided that its priority is below that of `rank`. */
  takeLessImportant(instance: number, rank: number): number {
    const first = instance * this.#rankCount;
    for (let list = first + this.#rankCount - 1; list > first + rank; list--)
      if (this.#head[list]! >= 0) return this.#takeHead(list);
    return -1;
  }

  /** Removes a visit of any priority that started before `cutoffUs`. */
  takeOlderThan(instance: number, cutoffUs: number): number {
    const first = instance * this.#rankCount;
    for (let list = first; list < first + this.#rankCount; list++) {
      const visit = this.#head[list]!;
      if (visit >= 0 && this.#visits.startedAtUs[visit]! < cutoffUs) return this.#takeHead(list);
    }
    return -1;
  }

  clear(instance: number): void {
    this.#head.fill(-1, instance * this.#rankCount, (instance + 1) * this.#rankCount);
  }

  #takeHead(list: number): number {
    const visit = this.#head[list]!;
    this.#head[list] = this.#visits.next[visit]!;
    return visit;
  }
}
