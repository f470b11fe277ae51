// biome-ignore-all lint/style/noNonNullAssertion: The heap is the hottest path, and its indexes are bounded by its length.
/** A scheduled event. All kinds share one shape so that the heap stays monomorphic. */
export interface QueuedSimEvent<N> {
  atUs: number;
  seq: number;
  kind: 'deliver' | 'timer' | 'disk' | 'fault' | 'drop';
  node: N | undefined;
  /** The node's incarnation when the event was queued. A later incarnation ignores the event. */
  nodeEpoch: number;
  /** The timer's name, or the reason that a message was dropped. */
  name: string;
  data: unknown;
  sender: N | undefined;
  /** The message's id. */
  messageId: number;
  isCanceled: boolean;
}

/** A binary min-heap of events, ordered by time and then by sequence number. */
export class SimEventQueue<N extends { readonly epoch: number }> {
  #heap: QueuedSimEvent<N>[] = [];
  #seq = 0;

  /**
   * Queues an event after all others at the same time (µs). With `runsLast`, it also runs after events that
   * are queued later for that time.
   */
  add(
    kind: QueuedSimEvent<N>['kind'],
    atUs: number,
    node: N | undefined,
    name: string,
    data: unknown,
    runsLast = false,
  ): QueuedSimEvent<N> {
    const seq = runsLast ? ++this.#seq + 2 ** 52 : ++this.#seq;
    const nodeEpoch = node?.epoch ?? 0;
    const item = {
      atUs,
      seq,
      kind,
      node,
      nodeEpoch,
      name,
      data,
      sender: undefined,
      messageId: 0,
      isCanceled: false,
    };
    this.push(item);
    return item;
  }

  /** Puts a removed event back in the queue as if it were new. */
  requeue(item: QueuedSimEvent<N>, atUs: number): void {
    item.atUs = atUs;
    item.seq = ++this.#seq;
    this.push(item);
  }

  get size(): number {
    return this.#heap.length;
  }

  peek(): QueuedSimEvent<N> | undefined {
    return this.#heap[0];
  }

  push(item: QueuedSimEvent<N>): void {
    const heap = this.#heap;
    let i = heap.length;
    heap.push(item);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const parentItem = heap[parent]!;
      if (parentItem.atUs < item.atUs || (parentItem.atUs === item.atUs && parentItem.seq < item.seq)) break;
      heap[i] = parentItem;
      i = parent;
    }
    heap[i] = item;
  }

  pop(): QueuedSimEvent<N> | undefined {
    const heap = this.#heap;
    const top = heap[0];
    const last = heap.pop();
    if (top === undefined || last === undefined || heap.length === 0) return top;
    const size = heap.length;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      let smallest = heap[child]!;
      const right = child + 1;
      if (right < size) {
        const other = heap[right]!;
        if (other.atUs < smallest.atUs || (other.atUs === smallest.atUs && other.seq < smallest.seq)) {
          smallest = other;
          child = right;
        }
      }
      if (last.atUs < smallest.atUs || (last.atUs === smallest.atUs && last.seq < smallest.seq)) break;
      heap[i] = smallest;
      i = child;
    }
    heap[i] = last;
    return top;
  }
}
