/**
 * The parts of a run that support its headline, for the diagram to highlight. The metrics collector provides
 * them.
 */
export type HeadlineEvidence = HighlightedOperations | HighlightedReplicaLogs | KeyOwnership;

interface HighlightedOperations {
  /**
   * What the operations have in common, such as `Acknowledged, then lost`. The diagram adds which ones they
   * are.
   */
  readonly text: string;
  /** The operation numbers. The list is empty if the run has no such operation. */
  readonly ops: readonly number[];
  /** Set if the operations show correct behavior. They are then left for the scenario's span to point out. */
  readonly isExpected?: boolean;
}

export interface HighlightedReplicaLogs {
  /** Explains what a cell shows and why some cells are highlighted. */
  readonly text: string;
  /** The time of the event that the logs explain, in µs. The diagram keeps it in view. */
  readonly at?: number;
  /** One or two snapshots, drawn side by side. */
  readonly logs: readonly ReplicaLogsAtMoment[];
}

/** The nodes' logs at one moment, starting at index `firstIndex`. */
export interface ReplicaLogsAtMoment {
  readonly title: string;
  readonly firstIndex: number;
  /** Each row has at most `MAX_VISIBLE_LOG_ENTRIES` cells, and `hiddenEntryCount` counts the entries after them. */
  readonly rows: readonly {
    readonly node: string;
    readonly cells: readonly ReplicaLogCell[];
    readonly hiddenEntryCount: number;
  }[];
}

export interface ReplicaLogCell {
  /** At most three characters. */
  readonly text: string;
  /**
   * The term or generation in which the entry was written, which sets its color. It is omitted for a gap or
   * an entry replaced by a snapshot.
   */
  readonly term?: number;
  readonly isHighlighted?: boolean;
}

/** Which node owns which part of the hash space, and the load that results. */
export interface KeyOwnership {
  /** Explains what the rings and bars show. */
  readonly text: string;
  /** One or two snapshots, drawn side by side. The second marks the sectors whose owner differs from the first. */
  readonly rings: readonly KeyOwnershipAtMoment[];
  /** A few of the keys. `position` is the share of the way around the ring, and `owners` has one node per ring. */
  readonly keys: readonly {
    readonly name: string;
    readonly position: number;
    readonly owners: readonly string[];
  }[];
}

export interface KeyOwnershipAtMoment {
  readonly title: string;
  /** The owner of each of the ring's equal sectors, clockwise from the top. */
  readonly sectors: readonly string[];
  /** Each node's share of the load, from 0 to 1. */
  readonly loads: readonly { readonly node: string; readonly share: number }[];
}

/** The number of log entries that remain legible side by side in a chat message. */
export const MAX_VISIBLE_LOG_ENTRIES = 9;

export const highlightLostOperations = (ops: readonly number[]): HeadlineEvidence => ({
  text: 'Acknowledged, then lost',
  ops,
});
