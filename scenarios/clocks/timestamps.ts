import { getElementOrThrow, type NonEmptyArray } from '@quorum/util';
import type { ClocksParams } from './params.ts';

/**
 * A timestamp from one of the clock algorithms, which are all pure functions.
 *
 *   wall     [ms]     The node's own wall clock, unmodified.
 *   lamport  [n]      Adds 1 on every event, after taking the maximum on receive (Lamport 1978, IR1, IR2).
 *   vector   [n, …]   Like lamport, with one slot per node (Fidge 1988, Mattern 1988).
 *   hybrid   [l, c]   l is the highest wall clock seen; c counts within it (Kulkarni et al. 2014, fig. 5).
 *   truetime [ms]     The upper bound on the true time (Corbett et al., OSDI 2012, §3 and §4.1.2).
 */
export type ClockTimestamp = NonEmptyArray<number>;
export type ClockKind = ClocksParams['clock'];

/** The local information that a node uses to compute a timestamp. */
export interface NodeTimestampInputs {
  /** The node's physical time (its wall clock) in whole milliseconds. */
  readonly physicalTimeMs: number;
  /** The node's slot in a vector clock, starting at 0. */
  readonly nodeIndex: number;
}

export interface ClockAlgorithm {
  createInitial(nodeCount: number): ClockTimestamp;
  /** Returns the timestamp of a local event or a send event. */
  tick(localStamp: ClockTimestamp, local: NodeTimestampInputs): ClockTimestamp;
  /** Returns the timestamp of a receive event. */
  receive(
    localStamp: ClockTimestamp,
    remoteStamp: ClockTimestamp,
    local: NodeTimestampInputs,
  ): ClockTimestamp;
}

const wall: ClockAlgorithm = {
  createInitial: () => [0],
  tick: (_localStamp, local) => [local.physicalTimeMs],
  receive: (_localStamp, _remoteStamp, local) => [local.physicalTimeMs],
};

const lamport: ClockAlgorithm = {
  createInitial: () => [0],
  tick: ([count]) => [count + 1],
  receive: ([localCount], [remoteCount]) => [Math.max(localCount, remoteCount) + 1],
};

/** Like `Array.prototype.map`, but the result is still known to have a first slot. */
export const mapTimestampComponents = (
  [first, ...rest]: ClockTimestamp,
  transform: (n: number, slot: number) => number,
): ClockTimestamp => [transform(first, 0), ...rest.map((n, i) => transform(n, i + 1))];

export const incrementVectorSlot = (stamp: ClockTimestamp, slot: number): ClockTimestamp =>
  mapTimestampComponents(stamp, (n, i) => (i === slot ? n + 1 : n));

const vector: ClockAlgorithm = {
  createInitial: (nodeCount) => [0, ...new Array<number>(nodeCount - 1).fill(0)],
  tick: (localStamp, local) => incrementVectorSlot(localStamp, local.nodeIndex),
  receive: (localStamp, remoteStamp, local) =>
    incrementVectorSlot(
      mapTimestampComponents(localStamp, (n, i) => Math.max(n, getElementOrThrow(remoteStamp, i))),
      local.nodeIndex,
    ),
};

const hybrid: ClockAlgorithm = {
  createInitial: () => [0, 0],
  tick(localStamp, local) {
    const [l, c] = localStamp as readonly [number, number];
    const next = Math.max(l, local.physicalTimeMs);
    return [next, next === l ? c + 1 : 0];
  },
  receive(localStamp, remoteStamp, local) {
    const [l, c] = localStamp as readonly [number, number];
    const [lm, cm] = remoteStamp as readonly [number, number];
    const next = Math.max(l, lm, local.physicalTimeMs);
    if (next === l && next === lm) return [next, Math.max(c, cm) + 1];
    if (next === l) return [next, c + 1];
    return [next, next === lm ? cm + 1 : 0];
  },
};

/**
 * The register computes TrueTime timestamps itself because it must wait for them, so `truetime` is a
 * placeholder.
 */
export const CLOCK_ALGORITHMS: Readonly<Record<ClockKind, ClockAlgorithm>> = {
  wall,
  lamport,
  vector,
  hybrid,
  truetime: wall,
};

/**
 * Returns whether `a` is strictly less than `b`. Vectors are compared slot by slot, and others
 * lexicographically.
 */
export function isTimestampBefore(a: ClockTimestamp, b: ClockTimestamp, clock: ClockKind): boolean {
  if (clock === 'vector')
    return a.every((n, i) => n <= getElementOrThrow(b, i)) && a.some((n, i) => n < getElementOrThrow(b, i));
  for (const [i, n] of a.entries()) {
    const other = b[i];
    if (n !== other) return other !== undefined && n < other;
  }
  return false;
}

/** Formats a timestamp losslessly for display, such as `142`, `[2,0,1]`, or `142.2`. */
export function formatClockTimestamp(stamp: ClockTimestamp, clock: ClockKind): string {
  if (clock === 'vector') return `[${stamp.join(',')}]`;
  return stamp.join('.');
}

export function parseClockTimestamp(text: string): ClockTimestamp {
  const [first, ...rest] = text.replace(/[[\]]/g, '').split(/[,.]/);
  return [Number(first), ...rest.map(Number)];
}

export const areTimestampsEqual = (a: ClockTimestamp, b: ClockTimestamp): boolean =>
  a.length === b.length && a.every((n, i) => n === b[i]);
