import { SECONDS_PER_DAY } from '@quorum/util';

/**
 * How long things can take in the Races test, in seconds. These are part of every problem, like its faults: they are our
 * assumptions about a healthy system in one Region, and a design may rely on them. The brief and the catalog page state them.
 */
export const TIMING = {
  /** Without a pause, a statement or a send finishes within this time. A call finishes within its p99. */
  statementSeconds: 0.1,
  /** Without a pause, a message or a change reaches its consumer within this time, plus the window of a `batch`. */
  deliverySeconds: 0.5,
  /** Without a spike in lag, a replica or an index has a write within this time. */
  replicationSeconds: 1,
  /** The clocks of two servers differ by at most this much. */
  clockSkewSeconds: 0.1,
  /** A call that has timed out takes effect within this time, or never. */
  lateCallSeconds: 5 * 60,
  /** A retry or a duplicate comes within this time. A run that has a fault therefore has no longer pause. */
  retryWindowSeconds: 15 * 60,
} as const;

/** How long background work may go on in a scenario that has no deadline. */
export const DEFAULT_HORIZON_SECONDS = 3 * SECONDS_PER_DAY;
