import type { HistoryOperation } from '@quorum/sim/checkers';

export const MICROSECONDS_PER_TIME_UNIT = { ns: 0.001, us: 1, ms: 1000, s: 1_000_000 } as const;
type TimeUnit = keyof typeof MICROSECONDS_PER_TIME_UNIT;

/**
 * What clients observed of a system, and optionally what was happening to it. Only the operations affect a verdict.
 * All times are on one clock, in `metadata.timeUnit`.
 */
export interface Recording {
  readonly metadata: RecordingMetadata;
  /** A transaction has `f: 'txn'`, and a value such as `[['r', 'x', [1]], ['append', 'y', 2]]`. */
  readonly operations: readonly HistoryOperation[];
  readonly faults: readonly RecordedFault[];
  readonly roles: readonly RecordedRole[];
}

export interface RecordingMetadata {
  readonly product?: string;
  readonly version?: string;
  /** The day of the recording, as YYYY-MM-DD. */
  readonly date?: string;
  /** Without a unit, times only give the order of events. */
  readonly timeUnit?: TimeUnit;
}

export interface RecordedFault {
  /** A short label, such as `partition`. */
  readonly fault: string;
  readonly from: number;
  /** It is null if the fault lasted until the end, and equal to `from` for an instant such as a promotion. */
  readonly to: number | null;
  /** The affected nodes. If omitted, the fault affects all of them. */
  readonly nodes?: readonly string[];
  /** The sides of a partition. */
  readonly groups?: readonly (readonly string[])[];
}

/** A node has a role from `at` until its next one. */
export interface RecordedRole {
  readonly node: string;
  /**
   * Any text. Diagrams have styles for leader, primary, follower, replica, standby, crashed and paused. A lane that is
   * named after a transaction's process can show its steps: read, write, committed and aborted.
   */
  readonly role: string;
  readonly at: number;
  /** Extra text for the label, such as `term 3`. */
  readonly detail?: string;
}

/** Returns a label such as `etcd 3.4.16, recorded on 2026-01-31`, or an empty string if there is no metadata. */
export function describeRecordingSource({ product, version, date }: RecordingMetadata): string {
  return [[product, version].filter(Boolean).join(' '), date && `recorded on ${date}`]
    .filter(Boolean)
    .join(', ');
}

/** A recording as it was read from a file. */
export interface NumberedRecording {
  readonly recording: Recording;
  /** What an operation's number counts. It is `entry` if several entries share a line. */
  readonly numberedBy: 'line' | 'entry';
}
