import type { OperationValue } from '../trace.ts';
import {
  type ConsistencyResult,
  describeHistoryOperation,
  type HistoryOperation,
  isRead,
  isWrite,
} from './operation.ts';

/**
 * The session guarantees of Terry et al. (1994), checked from what clients observed. A session is a process.
 * Writes to a key must have distinct values, so that each read identifies the write that it saw.
 *
 * The order of writes is inferred only from the sessions: the initial value precedes every write, a session's
 * writes are ordered, and a value that a session saw precedes its next write. Concurrent writes may be read
 * in either order, but a session that reads one, then the other, and then the first again has gone back in
 * time. A write with an unknown outcome may have happened late or never, so missing it is not a violation.
 */
export type SessionGuarantee =
  | 'read-your-writes'
  | 'monotonic-reads'
  | 'monotonic-writes'
  | 'writes-follow-reads';

export function checkSessionGuarantee(
  guarantee: SessionGuarantee,
  ops: readonly HistoryOperation[],
  initial: OperationValue = null,
): ConsistencyResult {
  const sessions = new Sessions(ops, initial);
  if (sessions.ambiguity) return { holds: undefined, gaveUp: sessions.ambiguity };
  const violation = checks[guarantee](sessions);
  if (!violation) return { holds: true };
  const violatingOps = [...new Set(violation.ops)].sort((a, b) => a.invoke - b.invoke || a.op - b.op);
  return {
    holds: false,
    counterexample: {
      ops: violatingOps.map((op) => op.op),
      keys: [...new Set(violatingOps.map((op) => op.key))],
      detail: violation.detail,
    },
  };
}

interface SessionViolation {
  readonly ops: readonly HistoryOperation[];
  readonly detail: string;
}

const toVersionKey = (key: string, value: OperationValue) => `${key}\n${JSON.stringify(value)}`;

class Sessions {
  /**
   * The reads and writes of each session in order, excluding failed operations and reads without a result.
   */
  readonly all: HistoryOperation[][] = [];
  readonly writes = new Map<string, HistoryOperation>();
  readonly initial: OperationValue;
  ambiguity: string | undefined;
  readonly #older = new Map<string, Set<string>>();

  constructor(ops: readonly HistoryOperation[], initial: OperationValue) {
    this.initial = initial;
    const sessions = new Map<string, HistoryOperation[]>();
    for (const op of [...ops].sort((a, b) => a.invoke - b.invoke)) {
      if (op.outcome === 'fail' || (isRead(op) && op.outcome !== 'ok') || !(isRead(op) || isWrite(op)))
        continue;
      const session = sessions.get(op.process);
      if (session) session.push(op);
      else sessions.set(op.process, [op]);
      if (!isWrite(op)) continue;
      const version = toVersionKey(op.key, op.value);
      if (this.writes.has(version))
        this.ambiguity ??= `${describeHistoryOperation(op)} repeats an earlier value, but checking session guarantees needs unique values`;
      this.writes.set(version, op);
    }
    this.all = [...sessions.values()];
    for (const session of this.all) this.#recordVersionOrder(session);
  }

  /**
   * Records that the last value that a session wrote or read for a key is older than its next write to that
   * key.
   */
  #recordVersionOrder(session: readonly HistoryOperation[]): void {
    const last = new Map<string, string>();
    for (const op of session) {
      const version = toVersionKey(op.key, op.value);
      const before = last.get(op.key);
      if (isWrite(op) && before !== undefined && before !== version) {
        const older = this.#older.get(version);
        if (older) older.add(before);
        else this.#older.set(version, new Set([before]));
      }
      if (op.outcome === 'ok') last.set(op.key, version);
    }
  }

  /** Checks whether the value that a read saw is older than another version of the same key. */
  isOlder(read: HistoryOperation, other: HistoryOperation): boolean {
    const seen = toVersionKey(read.key, read.value);
    const start = toVersionKey(other.key, other.value);
    if (seen === start) return false;
    if (!this.writes.has(seen)) return this.isInitial(read) && this.writes.has(start);
    const visited = new Set<string>();
    const stack = [start];
    for (let version = stack.pop(); version !== undefined; version = stack.pop()) {
      for (const before of this.#older.get(version) ?? []) {
        if (before === seen) return true;
        if (!visited.has(before)) {
          visited.add(before);
          stack.push(before);
        }
      }
    }
    return false;
  }

  isInitial(read: HistoryOperation): boolean {
    return JSON.stringify(read.value) === JSON.stringify(this.initial) || read.value === null;
  }
}

/** Finds the first read that misses an earlier operation of its own session. */
function findStaleRead(
  sessions: Sessions,
  isRelevant: (op: HistoryOperation) => boolean,
  describe: (read: HistoryOperation, before: HistoryOperation) => string,
) {
  for (const session of sessions.all)
    for (const [i, read] of session.entries()) {
      if (!isRead(read)) continue;
      for (let j = i - 1; j >= 0; j--) {
        // biome-ignore lint/style/noNonNullAssertion: This quadratic scan stays within the session.
        const before = session[j]!;
        if (before.key !== read.key || !isRelevant(before) || before.outcome !== 'ok') continue;
        if (sessions.isOlder(read, before)) return { ops: [before, read], detail: describe(read, before) };
      }
    }
  return undefined;
}

const describeRegression = (read: HistoryOperation, seen: HistoryOperation) =>
  `${describeHistoryOperation(read)} returned an older value than ${describeHistoryOperation(seen)}, which came first.`;

/** Finds a session that reads one value, then another, and then the first again. */
function findRevertedRead(sessions: Sessions): SessionViolation | undefined {
  for (const session of sessions.all) {
    const superseded = new Map<string, { seen: HistoryOperation; other: HistoryOperation }>();
    const last = new Map<string, HistoryOperation>();
    for (const read of session) {
      if (!isRead(read)) continue;
      const before = last.get(read.key);
      last.set(read.key, read);
      if (!before || JSON.stringify(before.value) === JSON.stringify(read.value)) continue;
      superseded.set(toVersionKey(read.key, before.value), { seen: before, other: read });
      const previous = superseded.get(toVersionKey(read.key, read.value));
      if (previous)
        return {
          ops: [previous.seen, previous.other, read],
          detail: describeRegression(read, previous.other),
        };
    }
  }
  return undefined;
}

/**
 * Finds a session that saw a write (`later`) and then missed an operation that it depends on (`first`, an
 * earlier read or write in the writer's session). The two must have different keys, because seeing an older
 * value of the same key violates monotonic reads instead.
 */
function findMissedDependency(
  sessions: Sessions,
  isDependency: (op: HistoryOperation) => boolean,
  describe: (
    first: HistoryOperation,
    later: HistoryOperation,
    observingRead: HistoryOperation,
    staleRead: HistoryOperation,
  ) => string,
): SessionViolation | undefined {
  /** For each write, the earlier operations of its session that must be visible wherever the write is. */
  const before = new Map<HistoryOperation, HistoryOperation[]>();
  for (const session of sessions.all) {
    const dependencies: HistoryOperation[] = [];
    for (const op of session) {
      if (isWrite(op)) before.set(op, dependencies.slice());
      if (isDependency(op) && op.outcome === 'ok') dependencies.push(op);
    }
  }
  for (const session of sessions.all)
    for (const [i, observingRead] of session.entries()) {
      const later = isRead(observingRead)
        ? sessions.writes.get(toVersionKey(observingRead.key, observingRead.value))
        : undefined;
      if (!later) continue;
      for (let j = i + 1; j < session.length; j++) {
        // biome-ignore lint/style/noNonNullAssertion: This quadratic scan stays within the session.
        const staleRead = session[j]!;
        if (!isRead(staleRead)) continue;
        for (const first of before.get(later) ?? [])
          if (first.key === staleRead.key && first.key !== later.key && sessions.isOlder(staleRead, first))
            return {
              ops: [first, later, observingRead, staleRead],
              detail: describe(first, later, observingRead, staleRead),
            };
      }
    }
  return undefined;
}

const checks: Record<SessionGuarantee, (sessions: Sessions) => SessionViolation | undefined> = {
  'read-your-writes': (sessions) =>
    findStaleRead(
      sessions,
      isWrite,
      (read, write) =>
        `${describeHistoryOperation(read)} missed ${describeHistoryOperation(write)}, the client's own earlier write.`,
    ),
  'monotonic-reads': (sessions) =>
    findStaleRead(sessions, isRead, describeRegression) ?? findRevertedRead(sessions),
  'monotonic-writes': (sessions) =>
    findMissedDependency(
      sessions,
      isWrite,
      (first, later, observingRead, staleRead) =>
        `${describeHistoryOperation(observingRead)} saw ${describeHistoryOperation(later)}, but ${describeHistoryOperation(staleRead)} missed ${describeHistoryOperation(first)}, an earlier write from the same session.`,
    ),
  'writes-follow-reads': (sessions) =>
    findMissedDependency(
      sessions,
      isRead,
      (first, later, observingRead, staleRead) =>
        `${describeHistoryOperation(observingRead)} saw ${describeHistoryOperation(later)}, but ${describeHistoryOperation(staleRead)} missed a value that the writer had already read (${describeHistoryOperation(first)}).`,
    ),
};
