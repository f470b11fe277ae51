// biome-ignore-all lint/style/noNonNullAssertion: This hash table probes typed arrays with masked indexes.
/** Each state vector is preceded by its length, its parent state, and the move that led to it. */
const HEADER_LENGTH = 3;

/**
 * The set of discovered states. The integer vectors are packed into one array in order of discovery, so the
 * set doubles as the queue, and a state is identified by its offset. Adding a state allocates nothing. Whole
 * vectors are compared, so hash collisions never merge two states.
 */
export class StateVectorSet {
  static readonly FIRST = HEADER_LENGTH;
  size = 0;
  /** The array is replaced when it grows, but existing entries in an older reference stay valid. */
  data = new Int32Array(1 << 14);
  /** The offset of the next state. */
  end = HEADER_LENGTH;
  /** An open-addressing hash table of pairs: a state (0 for an empty slot) and its hash. */
  #slots = new Int32Array(1 << 12);

  length(state: number): number {
    return this.data[state - 1]!;
  }
  parent(state: number): number {
    return this.data[state - 2]!;
  }
  move(state: number): number {
    return this.data[state - 3]!;
  }
  nextState(state: number): number {
    return state + this.length(state) + HEADER_LENGTH;
  }

  /** Makes room for a vector of this length. The caller writes it at `end` and then calls `commit`. */
  reserve(length: number): Int32Array {
    if (this.end + length > this.data.length) {
      const larger = new Int32Array(2 * (this.end + length));
      larger.set(this.data);
      this.data = larger;
    }
    return this.data;
  }

  /** Adds the vector written at `end`. Returns false if it is already in the set. */
  commit(length: number, parent: number, move: number): boolean {
    const { data, end } = this;
    let hash = length;
    for (let i = 0; i < length; i++) {
      hash = Math.imul(hash ^ data[end + i]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const slots = this.#slots;
    const mask = slots.length - 2;
    let slot = hash & mask;
    for (; slots[slot] !== 0; slot = (slot + 2) & mask) {
      const other = slots[slot]!;
      if (slots[slot + 1] !== hash || data[other - 1] !== length) continue;
      let matched = 0;
      while (matched < length && data[other + matched] === data[end + matched]) matched++;
      if (matched === length) return false;
    }
    slots[slot] = end;
    slots[slot + 1] = hash;
    data[end - 1] = length;
    data[end - 2] = parent;
    data[end - 3] = move;
    this.end += length + HEADER_LENGTH;
    if (++this.size * 4 > slots.length) this.#rehash();
    return true;
  }

  #rehash(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 2;
    for (let i = 0; i < old.length; i += 2) {
      if (old[i] === 0) continue;
      let slot = old[i + 1]! & mask;
      while (slots[slot] !== 0) slot = (slot + 2) & mask;
      slots[slot] = old[i]!;
      slots[slot + 1] = old[i + 1]!;
    }
    this.#slots = slots;
  }
}
