/**
 * The replicated log: its entries, the state machine they are applied to, and the snapshots that replace
 * them.
 */

import type { OperationValue } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';

export interface RaftLogEntry {
  readonly term: number;
  readonly command: RaftCommand;
}

/**
 * Replaces all entries up to `index` (§5). It holds the state machine, its client sessions and the
 * membership.
 */
export interface RaftSnapshot {
  readonly index: number;
  readonly term: number;
  readonly members: readonly string[];
  readonly machine: RaftStateMachine;
}

/** The latest membership in a log, linked to the earlier ones in case the log is truncated. */
interface Membership {
  readonly index: number;
  readonly members: readonly string[];
  readonly previous: Membership | null;
}

/**
 * An immutable log of the entries that follow a snapshot. Indexes start at 1.
 *
 * A log is the first `length` elements of an array that it shares with the logs that extend it. Appending to
 * the longest of them copies nothing. Appending to a shorter one (after a conflict, or in another branch of
 * the state space search) copies the array first.
 */
export class RaftLog {
  readonly base: RaftSnapshot;
  readonly length: number;
  readonly membership: Membership;
  readonly #entries: RaftLogEntry[];

  constructor(base: RaftSnapshot, entries: RaftLogEntry[] = [], length = 0, membership?: Membership) {
    this.base = base;
    this.#entries = entries;
    this.length = length;
    this.membership = membership ?? { index: base.index, members: base.members, previous: null };
  }

  get lastIndex(): number {
    return this.base.index + this.length;
  }

  get lastTerm(): number {
    return this.length > 0 ? getElementOrThrow(this.#entries, this.length - 1).term : this.base.term;
  }

  get members(): readonly string[] {
    return this.membership.members;
  }

  /** Returns `undefined` if the index is past the end or was compacted into the snapshot. */
  entryAt(index: number): RaftLogEntry | undefined {
    const i = index - this.base.index - 1;
    return i >= 0 && i < this.length ? this.#entries[i] : undefined;
  }

  /** Returns `undefined` if the index is past the end or before the snapshot's last entry. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /** Returns up to `maxEntries` entries, starting at `index`. */
  entriesFrom(index: number, maxEntries: number): readonly RaftLogEntry[] {
    const i = Math.max(0, index - this.base.index - 1);
    return i >= this.length ? NO_ENTRIES : this.#entries.slice(i, Math.min(this.length, i + maxEntries));
  }

  append(newEntries: readonly RaftLogEntry[]): RaftLog {
    if (newEntries.length === 0) return this;
    const entries =
      this.#entries.length === this.length ? this.#entries : this.#entries.slice(0, this.length);
    let membership = this.membership;
    let index = this.lastIndex;
    for (const entry of newEntries) {
      index++;
      entries.push(entry);
      if (entry.command.kind === 'members')
        membership = { index, members: entry.command.members, previous: membership };
    }
    return new RaftLog(this.base, entries, this.length + newEntries.length, membership);
  }

  truncateAfter(index: number): RaftLog {
    if (index >= this.lastIndex) return this;
    let membership = this.membership;
    while (membership.index > index && membership.previous) membership = membership.previous;
    return new RaftLog(this.base, this.#entries, Math.max(0, index - this.base.index), membership);
  }

  /** Replaces every entry up to and including `index` with a snapshot. */
  compact(index: number, machine: RaftStateMachine): RaftLog {
    let membership: Membership = this.membership;
    while (membership.index > index && membership.previous) membership = membership.previous;
    const term = requireDefined(this.termAt(index), 'the term of the last compacted entry');
    return this.withSnapshot({ index, term, members: membership.members, machine });
  }

  /**
   * Installs a snapshot. Later entries are retained only if this log contains the snapshot's last entry
   * (figure 5.3).
   */
  withSnapshot(base: RaftSnapshot): RaftLog {
    if (this.termAt(base.index) !== base.term) return new RaftLog(base);
    return new RaftLog(base).append(this.entriesFrom(base.index + 1, this.length));
  }

  /** Two logs that share an array are identical up to the shorter one's end, so they need no comparison. */
  sharesStorageWith(other: RaftLog): boolean {
    return this.#entries === other.#entries && this.base.index === other.base.index;
  }

  toJSON() {
    return { base: this.base, entries: this.#entries.slice(0, this.length) };
  }
}

/** The state that must survive a crash (figure 3.1). It is written before any response that depends on it. */
export interface RaftPersistentState {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly log: RaftLog;
}

const NO_ENTRIES: readonly RaftLogEntry[] = [];

export const isSameRaftLogEntry = (a: RaftLogEntry, b: RaftLogEntry): boolean =>
  a === b || (a.term === b.term && isSameCommand(a.command, b.command));

/**
 * Returns the last index up to which two logs are identical. Entries covered by a snapshot count as
 * identical.
 */
export function findLastMatchingLogIndex(oldLog: RaftLog, log: RaftLog): number {
  const end = Math.min(oldLog.lastIndex, log.lastIndex);
  if (oldLog.sharesStorageWith(log)) return end;
  let index = Math.max(oldLog.base.index, log.base.index);
  for (; index < end; index++) {
    const oldEntry = oldLog.entryAt(index + 1);
    const entry = log.entryAt(index + 1);
    if (!oldEntry || !entry || !isSameRaftLogEntry(oldEntry, entry)) break;
  }
  return index;
}

function isSameCommand(a: RaftCommand, b: RaftCommand): boolean {
  if ('serial' in a && 'serial' in b) return a.client === b.client && a.serial === b.serial;
  return a.kind === b.kind;
}

export type RaftCommand =
  /** A new leader's first entry. Committing it also commits every earlier entry (§6.4). */
  | { readonly kind: 'noop' }
  /** A new membership, which takes effect as soon as it is in the log, even before it is committed (§4.1). */
  | {
      readonly kind: 'members';
      readonly members: readonly string[];
      /** The server that was added or removed. */
      readonly server: string;
      readonly client: string;
      readonly serial: number;
    }
  | {
      readonly kind: 'put';
      readonly key: string;
      readonly value: OperationValue;
      readonly client: string;
      readonly serial: number;
    };

/**
 * The replicated state machine: a small key-value store. It also records each client's last command and
 * reply, so that a retried command is answered without being executed again (§6.3).
 */
export interface RaftStateMachine {
  readonly data: Readonly<Record<string, OperationValue>>;
  readonly sessions: Readonly<Record<string, RaftClientSession>>;
  /** The number of puts applied, not counting duplicates. */
  readonly putCount: number;
}

interface RaftClientSession {
  readonly serial: number;
  readonly reply: OperationValue;
}

export const EMPTY_RAFT_STATE_MACHINE: RaftStateMachine = { data: {}, sessions: {}, putCount: 0 };

export function applyRaftCommand(machine: RaftStateMachine, command: RaftCommand): RaftStateMachine {
  if (command.kind === 'noop') return machine;
  const { client, serial } = command;
  if (command.kind === 'members')
    return { ...machine, sessions: { ...machine.sessions, [client]: { serial, reply: command.server } } };
  const { key, value } = command;
  return {
    data: { ...machine.data, [key]: value },
    sessions: { ...machine.sessions, [client]: { serial, reply: value } },
    putCount: machine.putCount + 1,
  };
}

/** Checks whether this command, or a later one from the same client, has been executed. */
export const hasExecutedCommand = (machine: RaftStateMachine, client: string, serial: number): boolean =>
  (machine.sessions[client]?.serial ?? 0) >= serial;
