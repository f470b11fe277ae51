/** A node as the kernel holds it, and the queue of what waits to happen to nodes. */
import { stream } from './chance.ts';
import type { AnyParams, Values } from './params.ts';
import type { Here, Sampler } from './protocol.ts';
import type { Actor, AnyProtocol, Network, Scenario } from './scenario.ts';

/** What a node needs of the kernel that runs it. */
export interface Clockwork {
  readonly now: number;
  /** timers fired, in a run by schedule; undefined in a run by time */
  readonly fired: number | undefined;
  readonly parts: ReadonlyMap<string, readonly string[]>;
  readonly options: {
    readonly params: Values<AnyParams>;
    readonly network: Network;
    readonly schedule?: readonly unknown[];
  };
  unique(): number;
}

/** In a schedule a timer that fires means that this much time has passed, µs: longer than any wait for a leader. */
const SCHEDULE_TIMER = 1_000_000;

export class Node implements Here<Values<AnyParams>> {
  readonly self: string;
  readonly index: number;
  /** the part it plays in the scenario */
  readonly role: string;
  readonly params: Values<AnyParams>;
  readonly peers: readonly string[];
  protocol: AnyProtocol;
  state: unknown;
  /** handlers run */
  steps = 0;
  up = false;
  paused = false;
  epoch = 0;
  disk: unknown;
  /** the newest image written or being written */
  writing: unknown;
  diskFree = 0;
  diskTime: Sampler | undefined;
  behaviour: NonNullable<Scenario['behaviours']>[string] | undefined;
  readonly timers = new Map<string, Pending>();
  /** what came while paused, in order */
  backlog: Pending[] = [];
  readonly random: () => number;
  readonly #kernel: Clockwork;
  #offset = 0;
  #rate = 1;
  #since = 0;
  #uptime = 0;

  constructor(
    kernel: Clockwork,
    actor: Actor,
    index: number,
    protocol: AnyProtocol,
    peers: readonly string[],
    seed: number,
  ) {
    this.#kernel = kernel;
    this.self = actor.id;
    this.index = index;
    this.role = actor.part;
    this.protocol = protocol;
    this.peers = peers;
    this.params = kernel.options.params;
    this.random = kernel.options.schedule ? () => 0.5 : stream(seed, `node:${actor.id}`);
    this.diskTime = kernel.options.network.disk;
  }

  part(name: string): readonly string[] {
    return this.#kernel.parts.get(name) ?? [];
  }
  get uptime(): number {
    if (this.#kernel.fired !== undefined) return this.#kernel.fired * SCHEDULE_TIMER;
    return Math.round(this.#uptime + (this.#kernel.now - this.#since) * this.#rate);
  }
  get clock(): number {
    return this.uptime + this.#offset;
  }
  between(low: number, high: number): number {
    return low + Math.floor(this.random() * (high - low + 1));
  }
  draw(ms: Sampler): number {
    return Math.max(0, Math.round(ms.sample(this.random) * 1000));
  }
  unique(): number {
    return this.#kernel.unique();
  }

  skew(offsetMs: number, driftPpm: number): void {
    this.#uptime += (this.#kernel.now - this.#since) * this.#rate;
    this.#since = this.#kernel.now;
    this.#rate = 1 + driftPpm / 1e6;
    this.#offset += Math.round(offsetMs * 1000);
  }
  /** a duration by this node's oscillator, as true time */
  trueDuration(us: number): number {
    return this.#rate === 1 ? Math.max(0, Math.round(us)) : Math.max(0, Math.round(us / this.#rate));
  }
}

/** What waits to happen. One shape for every kind, so that the heap stays monomorphic. */
export interface Pending {
  at: number;
  seq: number;
  kind: 'deliver' | 'timer' | 'disk' | 'fault' | 'drop';
  node: Node | undefined;
  /** the node's incarnation when this was queued; another one ignores it */
  epoch: number;
  /** timer or reason */
  name: string;
  data: unknown;
  from: Node | undefined;
  /** message id */
  id: number;
  dead: boolean;
}

/** Binary min-heap in (at, seq) order. */
export class Queue {
  #heap: Pending[] = [];
  #seq = 0;

  /** Queued behind all that waits for the same instant (µs); `last` also behind what is queued for it later. */
  add(
    kind: Pending['kind'],
    at: number,
    node: Node | undefined,
    name: string,
    data: unknown,
    last = false,
  ): Pending {
    const seq = last ? ++this.#seq + 2 ** 52 : ++this.#seq;
    const epoch = node?.epoch ?? 0;
    const item = { at, seq, kind, node, epoch, name, data, from: undefined, id: 0, dead: false };
    this.push(item);
    return item;
  }

  /** What was taken out waits again, as if it were new. */
  again(item: Pending, at: number): void {
    item.at = at;
    item.seq = ++this.#seq;
    this.push(item);
  }

  get size(): number {
    return this.#heap.length;
  }

  peek(): Pending | undefined {
    return this.#heap[0];
  }

  push(item: Pending): void {
    const heap = this.#heap;
    let i = heap.length;
    heap.push(item);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = heap[parent]!;
      if (above.at < item.at || (above.at === item.at && above.seq < item.seq)) break;
      heap[i] = above;
      i = parent;
    }
    heap[i] = item;
  }

  pop(): Pending | undefined {
    const heap = this.#heap;
    const top = heap[0];
    const last = heap.pop();
    if (top === undefined || last === undefined || heap.length === 0) return top;
    const size = heap.length;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      let least = heap[child]!;
      const right = child + 1;
      if (right < size) {
        const other = heap[right]!;
        if (other.at < least.at || (other.at === least.at && other.seq < least.seq)) {
          least = other;
          child = right;
        }
      }
      if (last.at < least.at || (last.at === least.at && last.seq < least.seq)) break;
      heap[i] = least;
      i = child;
    }
    heap[i] = last;
    return top;
  }
}
