/** Searching and formatting virtual time. All times are in µs. */

import { chooseTimeUnit } from '@quorum/util';

export interface TimeRange {
  readonly startUs: number;
  readonly endUs: number;
}

interface Timestamped {
  readonly at: number;
}

/** Counts the items at or before a time. They must be in chronological order. */
export function countUntil(items: readonly Timestamped[], time: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.at ?? 0) <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const findLatest = <T extends Timestamped>(items: readonly T[], time: number): T | undefined =>
  items[countUntil(items, time) - 1];

/** Returns the nearest item strictly after (1) or strictly before (-1) a time. */
export const findNeighbor = <T extends Timestamped>(items: readonly T[], time: number, direction: 1 | -1) =>
  direction === 1 ? items[countUntil(items, time)] : findLatest(items, time - 1);

/** Formats a time in the one unit that suits the whole run, so that times in a list are easy to compare. */
export function formatTime(time: number, duration: number): string {
  const unit = chooseTimeUnit(duration);
  return `${(time / unit.sizeUs).toFixed(unit.name === 'ms' ? 1 : 3)} ${unit.name}`;
}

/** Returns the smallest of 1, 2 and 5 times a power of ten that is at least `value`. */
export function roundUpToStep(value: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(value));
  return magnitude * ([1, 2, 5].find((factor) => factor * magnitude >= value) ?? 10);
}

export function listTimeTicks({ startUs, endUs }: TimeRange, maxCount: number, duration: number) {
  const unit = chooseTimeUnit(duration);
  const step = roundUpToStep((endUs - startUs) / unit.sizeUs / maxCount);
  const ticks: { at: number; label: string }[] = [];
  for (let i = Math.ceil(startUs / unit.sizeUs / step); i * step * unit.sizeUs <= endUs; i++)
    ticks.push({ at: i * step * unit.sizeUs, label: `${Number((i * step).toPrecision(10))} ${unit.name}` });
  return ticks;
}
