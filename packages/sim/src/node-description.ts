/** How a scenario describes a node's state to the live simulator (see `Scenario.describeNode`). */
import type { OperationValue } from './trace.ts';

export interface DescribedNode<P = unknown> {
  readonly id: string;
  readonly role: string;
  readonly params: P;
}

export interface NodeDescription {
  /**
   * The values to show, by label, most important first. Null is shown as "none", and undefined omits the field.
   * A list is joined with commas.
   */
  readonly fields: Readonly<Record<string, FieldValue | undefined>>;
  readonly log?: NodeLog;
}

export type FieldValue = string | number | boolean | null | readonly (string | number)[];

/** The end of a log, a queue or any other sequence that a node holds. */
export interface NodeLog {
  /** Such as `Log` or `Queue`. */
  readonly title: string;
  /** What an entry's `group` is, such as `term` or `ballot`. */
  readonly groupName?: string;
  /** The index of `entries[0]`. Earlier entries were compacted or left out for length. */
  readonly firstIndex: number;
  readonly entries: readonly NodeLogEntry[];
}

export interface NodeLogEntry {
  /** A few characters, such as `x=3`. */
  readonly label: string;
  /** The term, ballot or epoch in which the entry was written. It selects the entry's color. */
  readonly group?: number;
  /**
   * `committed` is final, `uncommitted` may still be lost, and `rejected` was aborted or has failed. An entry to which
   * none of these applies has no status.
   */
  readonly status?: 'committed' | 'uncommitted' | 'rejected';
}

/**
 * Builds a scenario's `describeNode` from one function per role. Nodes with other roles show no state.
 * `S` is the scenario's `StatesByRole`, and `P` is its parameter values.
 */
export const describeNodesByRole =
  <S, P = unknown>(
    describers: { readonly [Role in keyof S]?: (state: S[Role], params: P) => NodeDescription },
  ) =>
  (state: unknown, { role, params }: DescribedNode): NodeDescription | undefined =>
    describers[role as keyof S]?.(state as S[keyof S], params as P);

export const formatAssignment = (key: string, value: unknown): string =>
  `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`;

/** Lists a record's entries as `x=3`, sorted by key so that replicas with the same data look the same. */
export const listAssignments = <T>(
  record: Readonly<Record<string, T>>,
  getValue?: (item: T) => OperationValue,
): string[] =>
  Object.entries(record)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, item]) => formatAssignment(key, getValue ? getValue(item) : item));

export const getCommitStatus = (isCommitted: boolean): NodeLogEntry['status'] =>
  isCommitted ? 'committed' : 'uncommitted';

/** Stands for a position at which a log has no entry yet. */
export const LOG_GAP: NodeLogEntry = { label: '–' };

/** Only the end of a longer log is described, so that describing a node takes constant time. */
const MAX_DESCRIBED_LOG_ENTRIES = 40;

/**
 * Describes the last entries of a log with `length` entries, which are numbered from `firstIndex` (1 by default).
 * `describeEntry` receives an entry's position, counted from 0.
 */
export function describeLog(
  {
    length,
    firstIndex = 1,
    ...names
  }: Pick<NodeLog, 'title' | 'groupName'> & { length: number; firstIndex?: number },
  describeEntry: (position: number) => NodeLogEntry,
): NodeLog {
  const skipped = Math.max(0, length - MAX_DESCRIBED_LOG_ENTRIES);
  return {
    ...names,
    firstIndex: firstIndex + skipped,
    entries: Array.from({ length: length - skipped }, (_, i) => describeEntry(skipped + i)),
  };
}

/** Works like `describeLog` for a log that is an array. */
export const describeList = <T>(
  options: Pick<NodeLog, 'title' | 'groupName'> & { firstIndex?: number },
  items: readonly T[],
  describeEntry: (item: T, position: number) => NodeLogEntry,
): NodeLog => describeLog({ ...options, length: items.length }, (i) => describeEntry(items[i] as T, i));
