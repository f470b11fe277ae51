import { getElementOrThrow } from '@quorum/util';
import type { MaelstromSettings } from '../settings.ts';

/**
 * The integer keys that are in use. As in Maelstrom, each key is picked twice as often as the next, so that
 * requests collide, and a key is retired after `maxWritesPerKey` writes, so that its history stays short.
 */
export class KeyPool {
  readonly #slots: { key: number; writeCount: number }[];
  readonly #maxWritesPerKey: number;
  #nextKey: number;

  constructor({ keyCount, maxWritesPerKey }: MaelstromSettings) {
    this.#slots = Array.from({ length: keyCount }, (_, key) => ({ key, writeCount: 0 }));
    this.#maxWritesPerKey = maxWritesPerKey;
    this.#nextKey = keyCount;
  }

  pickKey(random: () => number): number {
    const index = Math.floor(-Math.log2(1 - random())) % this.#slots.length;
    return getElementOrThrow(this.#slots, index).key;
  }

  /** Returns up to `count` keys, starting with the one that is picked most often. */
  listHottestKeys(count: number): number[] {
    return this.#slots.slice(0, count).map(({ key }) => key);
  }

  recordWrite(key: number): void {
    const slot = this.#slots.find((candidate) => candidate.key === key);
    if (slot && ++slot.writeCount === this.#maxWritesPerKey)
      Object.assign(slot, { key: this.#nextKey++, writeCount: 0 });
  }
}
