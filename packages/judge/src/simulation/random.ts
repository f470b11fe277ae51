/** Seeded choices. They use only integers and the four basic operations, whose results are the same in every engine. */
import { mixBits } from '../interpreter/run.ts';

/** Returns a number from 0 up to but not including 1. */
export type Random = () => number;

const RANGE = 1 << 30;

/** The increment is that of SplitMix (Steele, Lea and Flood 2014), cut to 32 bits. */
export function createRandom(seed: number): Random {
  let state = mixBits(seed + 1);
  return () => {
    state = (state + 0x9e3779b9) | 0;
    return mixBits(state) / RANGE;
  };
}

/** Returns the seed of a stream that is independent of this one. */
export const drawSeed = (random: Random): number => random() * RANGE;

/** Returns one of the items, or undefined if there is none. An item that is listed twice is twice as likely. */
export function draw<Item>(random: Random, items: readonly [Item, ...Item[]]): Item;
export function draw<Item>(random: Random, items: readonly Item[]): Item | undefined;
export function draw<Item>(random: Random, items: readonly Item[]): Item | undefined {
  return items[Math.floor(random() * items.length)];
}

/** Returns a number from 1 to `max`, which is below 2^31. Each order of magnitude is about as likely as any other. */
export function drawMagnitude(random: Random, max: number): number {
  const bits = Math.floor(random() * (32 - Math.clz32(max)));
  return Math.min(max, (1 << bits) * (1 + random()));
}

/** Returns this many of the items, in their order, and always the same ones. */
export function drawSample<Item>(items: readonly Item[], count: number): Item[] {
  const random = createRandom(items.length);
  let wanted = count;
  return items.filter((_, index) => random() * (items.length - index) < wanted && wanted-- > 0);
}
