// biome-ignore-all lint/style/noNonNullAssertion: This hash table copies and hashes fixed-width rows of typed arrays.
/** A hash set of fixed-width integer rows. The first integer of a row must not be negative. */
export class IntegerRowHashSet {
  /** The buffer that the caller fills before calling `add`. */
  readonly row: Int32Array;
  readonly #width: number;
  #capacity = 64;
  #count = 0;
  #rows: Int32Array;

  constructor(width: number) {
    this.#width = width;
    this.row = new Int32Array(width);
    this.#rows = new Int32Array(this.#capacity * width).fill(-1);
  }

  /** Adds `row`, and returns false if it was already in the set. */
  add(): boolean {
    if (this.#count * 2 >= this.#capacity) this.#grow();
    if (!this.#insert(this.row, 0)) return false;
    this.#count++;
    return true;
  }

  #insert(from: Int32Array, at: number): boolean {
    const width = this.#width;
    const rows = this.#rows;
    let hash = 0;
    for (let w = 0; w < width; w++) {
      hash = Math.imul(hash ^ from[at + w]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    for (let slot = hash & (this.#capacity - 1); ; slot = (slot + 1) & (this.#capacity - 1)) {
      const to = slot * width;
      if (rows[to] === -1) {
        for (let w = 0; w < width; w++) rows[to + w] = from[at + w]!;
        return true;
      }
      let w = 0;
      while (w < width && rows[to + w] === from[at + w]) w++;
      if (w === width) return false;
    }
  }

  #grow(): void {
    const old = this.#rows;
    this.#capacity *= 4;
    this.#rows = new Int32Array(this.#capacity * this.#width).fill(-1);
    for (let at = 0; at < old.length; at += this.#width) if (old[at] !== -1) this.#insert(old, at);
  }
}
