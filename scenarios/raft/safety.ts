import type {
  CorrectnessProperty,
  LiveSimulationState,
  PropertyMonitor,
  ViolationMessage,
} from '@quorum/sim';
import { createHistoryConsistencyMonitor, getClockRateRatio } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { findLastMatchingLogIndex, isSameRaftLogEntry, type RaftLog, type RaftLogEntry } from './log.ts';
import type { RaftParams } from './params.ts';
import type { RaftStates } from './roles.ts';
import type { RaftServerState } from './server.ts';

/**
 * Raft's safety properties, checked after every event. The first five are from figure 3.2 of Ongaro's
 * dissertation. Each monitor inspects only what a handler changed: logs share their entries, so an append is
 * detected without reading the rest.
 */

/** Creates a monitor of server state changes. `before` is undefined on a start, and `after` on a crash. */
export const createRaftStateChangeMonitor = (
  onChange: (
    node: string,
    before: RaftServerState | undefined,
    after: RaftServerState | undefined,
    world: LiveSimulationState<RaftStates>,
  ) => ViolationMessage,
): PropertyMonitor<RaftStates> => ({
  changed: ({ role, node, before, after }, world) =>
    role === 'server' ? onChange(node, before, after, world) : undefined,
});

/**
 * Defines an invariant as a fold, so that the explorer can check it for every event order. Crashes are
 * skipped.
 */
const defineFoldInvariant = <Accumulator>(
  description: string,
  start: Accumulator,
  changed: (
    accumulator: Accumulator,
    node: string,
    before: RaftServerState | undefined,
    after: RaftServerState,
  ) => Accumulator | string,
): CorrectnessProperty<RaftParams, RaftStates> => ({
  kind: 'always',
  description,
  fold: () => ({
    start,
    changed: (accumulator: Accumulator, { role, node, before, after }) =>
      role === 'server' && after ? changed(accumulator, node, before, after) : accumulator,
  }),
});

const electionSafety = defineFoldInvariant<Readonly<Record<number, string>>>(
  'At most one leader is elected per term (Ongaro 2014, Figure 3.2).',
  {},
  (leaders, node, before, after) => {
    if (!becameLeader(before, after)) return leaders;
    const { currentTerm } = after.disk;
    const other = leaders[currentTerm];
    if (other === node) return leaders;
    return other === undefined
      ? { ...leaders, [currentTerm]: node }
      : `${other} and ${node} were both elected in term ${currentTerm}`;
  },
);

const becameLeader = (before: RaftServerState | undefined, after: RaftServerState): boolean =>
  after.role.kind === 'leader' &&
  !(before?.role.kind === 'leader' && before.disk.currentTerm === after.disk.currentTerm);

const leaderAppendOnly = defineFoldInvariant<null>(
  'A leader never overwrites or deletes entries in its own log (Figure 3.2).',
  null,
  (_accumulator, node, before, after) => {
    if (before?.role.kind !== 'leader' || after.role.kind !== 'leader') return null;
    const [oldLog, log] = [before.disk.log, after.disk.log];
    if (oldLog === log || before.disk.currentTerm !== after.disk.currentTerm) return null;
    const lastMatchingIndex = findLastMatchingLogIndex(oldLog, log);
    return lastMatchingIndex < oldLog.lastIndex
      ? `${node}, the leader of term ${after.disk.currentTerm}, lost entry ${lastMatchingIndex + 1} from its own log`
      : null;
  },
);

/**
 * Checks by induction instead of comparing logs. If all entries with a given index and term hold the same
 * command and follow an entry of the same term, then two logs that share an entry are identical up to it.
 */
const logMatching: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'always',
  description:
    'If two logs have an entry with the same index and term, they are identical up to that entry (Figure 3.2).',
  monitor: () => {
    const known = new Map<number, { entry: RaftLogEntry; previousTerm: number; node: string }>();
    return createRaftStateChangeMonitor((node, before, after) => {
      if (!after || before?.disk.log === after.disk.log) return undefined;
      const { log } = after.disk;
      for (
        let i = before ? findLastMatchingLogIndex(before.disk.log, log) + 1 : log.base.index + 1;
        i <= log.lastIndex;
        i++
      ) {
        const entry = log.entryAt(i);
        if (!entry) continue;
        const previous = log.termAt(i - 1) ?? -1;
        const key = entry.term * 2 ** 32 + i;
        const first = known.get(key);
        if (!first) known.set(key, { entry, previousTerm: previous, node });
        else if (
          !isSameRaftLogEntry(first.entry, entry) ||
          (first.previousTerm !== previous && previous >= 0)
        )
          return `the logs of ${first.node} and ${node} both have entry ${i} from term ${entry.term}, but they differ at or before it`;
      }
      return undefined;
    });
  },
};

interface CommittedEntry {
  readonly entry: RaftLogEntry;
  /** The term in which the entry was committed. */
  readonly commitTerm: number;
}

/**
 * The entries that any server knows to be committed, from index 1 on. Like `RaftLog`, it is immutable and
 * shares its array with the sequences that extend it.
 */
class CommittedLog {
  readonly length: number;
  readonly #entries: CommittedEntry[];

  constructor(entries: CommittedEntry[] = [], length = 0) {
    this.#entries = entries;
    this.length = length;
  }

  at(index: number): CommittedEntry | undefined {
    return index <= this.length ? this.#entries[index - 1] : undefined;
  }

  /**
   * Adds the entries that this server just committed, or describes the violation if they contradict known
   * entries.
   */
  learn(node: string, before: RaftServerState | undefined, after: RaftServerState): CommittedLog | string {
    const { log, currentTerm } = after.disk;
    if (after.commitIndex <= (before?.commitIndex ?? 0)) return this;
    let entries = this.#entries;
    let length = this.length;
    for (let i = Math.max(before?.commitIndex ?? 0, log.base.index) + 1; i <= after.commitIndex; i++) {
      const entry = log.entryAt(i) ?? before?.disk.log.entryAt(i);
      if (!entry) continue;
      const known = this.at(i);
      if (known && !isSameRaftLogEntry(known.entry, entry))
        return `${node} applies ${formatEntry(entry)} at index ${i}, but another server applied ${formatEntry(known.entry)} at that index`;
      if (i !== length + 1) continue;
      if (entries.length > length) entries = entries.slice(0, length);
      entries.push({ entry, commitTerm: currentTerm });
      length++;
    }
    return length === this.length ? this : new CommittedLog(entries, length);
  }

  /** Returns the index of the first entry that was committed before `commitTerm` and is missing from `log`. */
  findMissingIndex(log: RaftLog, term: number): number | undefined {
    for (let i = log.base.index + 1; i <= this.length; i++) {
      const known = getElementOrThrow(this.#entries, i - 1);
      const existing = log.entryAt(i);
      if (known.commitTerm < term && !(existing && isSameRaftLogEntry(existing, known.entry))) return i;
    }
    return undefined;
  }

  toJSON() {
    return this.#entries.slice(0, this.length);
  }
}

function formatEntry(entry: RaftLogEntry): string {
  const { command } = entry;
  const commandText =
    command.kind === 'put'
      ? `${command.key}=${command.value}`
      : command.kind === 'members'
        ? `members ${command.members.join(' ')}`
        : 'no-op';
  return `${commandText} from term ${entry.term}`;
}

const stateMachineSafety = defineFoldInvariant<CommittedLog>(
  'No two servers apply different entries at the same index (Figure 3.2).',
  new CommittedLog(),
  (committed, node, before, after) => committed.learn(node, before, after),
);

const leaderCompleteness = defineFoldInvariant<CommittedLog>(
  'A committed entry is in the log of every leader of a later term (Figure 3.2).',
  new CommittedLog(),
  (committed, node, before, after) => {
    const learned = committed.learn(node, before, after);
    // A contradiction between two servers is reported by State Machine Safety instead.
    const known = typeof learned === 'string' ? committed : learned;
    if (!becameLeader(before, after)) return known;
    const missingIndex = known.findMissingIndex(after.disk.log, after.disk.currentTerm);
    return missingIndex === undefined
      ? known
      : `${node} is the leader of term ${after.disk.currentTerm} but is missing committed entry ${missingIndex} (${formatEntry(requireDefined(known.at(missingIndex), 'the missing entry').entry)})`;
  },
);

const committedEntriesSurvive: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'always',
  description: 'A committed entry stays on a majority of servers across crashes and restarts (§3.8).',
  monitor: () => {
    let committed = new CommittedLog();
    const logs = new Map<string, RaftLog>();
    return createRaftStateChangeMonitor((node, before, after) => {
      if (!after) return undefined;
      const { log } = after.disk;
      const previousLog = logs.get(node);
      const learned = committed.learn(node, before, after);
      if (typeof learned !== 'string') committed = learned;
      if (previousLog === log) return undefined;
      logs.set(node, log);
      // An entry can only drop below a majority when a member's log loses entries.
      const lastMatchingIndex = previousLog ? findLastMatchingLogIndex(previousLog, log) : log.lastIndex;
      if (!previousLog || lastMatchingIndex >= previousLog.lastIndex || !log.members.includes(node))
        return undefined;
      for (
        let i = Math.max(lastMatchingIndex, log.base.index) + 1;
        i <= Math.min(previousLog.lastIndex, committed.length);
        i++
      ) {
        const { entry } = requireDefined(committed.at(i), 'a committed entry');
        const countCopies = (members: readonly string[]) =>
          members.filter((id) => {
            const other = logs.get(id);
            const existing = other?.entryAt(i);
            return other && (i <= other.base.index || (existing && isSameRaftLogEntry(existing, entry)));
          }).length;
        // This log may end before the latest membership change, so a majority of any server's membership is
        // enough.
        const isOnMajority = [...logs.values()].some(
          ({ members }) => countCopies(members) * 2 > members.length,
        );
        if (!isOnMajority)
          return `entry ${i} (${formatEntry(entry)}) was committed, but it is in only ${countCopies(log.members)} of ${log.members.length} logs after ${node} ${before ? 'removed it' : 'restarted'}`;
      }
      return undefined;
    });
  },
};

const exactlyOnce: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'always',
  description: 'A command takes effect only once, no matter how many times the client retries it (§6.3).',
  monitor: () => {
    const ids: Set<string> = new Set();
    /** The number of distinct commands among the committed entries up to each index. */
    const distinct: number[] = [0];
    return createRaftStateChangeMonitor((node, before, after) => {
      if (!after || after.commitIndex <= (before?.commitIndex ?? 0)) return undefined;
      for (let i = distinct.length; i <= after.commitIndex; i++) {
        const command = (after.disk.log.entryAt(i) ?? before?.disk.log.entryAt(i))?.command;
        if (command?.kind === 'put') ids.add(`${command.client} ${command.serial}`);
        distinct[i] = ids.size;
      }
      const { putCount } = after.machine;
      const distinctCount = getElementOrThrow(distinct, after.commitIndex);
      return putCount > distinctCount
        ? `${node} executed ${putCount} commands, but clients sent only ${distinctCount} distinct commands`
        : undefined;
    });
  },
};

const removedLeaderStepsDown: CorrectnessProperty<RaftParams, RaftStates> = {
  ...defineFoldInvariant<null>(
    'A leader steps down once its removal from the cluster is committed, even if it was reelected (§4.2.2, §4.3).',
    null,
    (_accumulator, node, _before, after) => {
      const { members, index } = after.disk.log.membership;
      return after.role.kind === 'leader' && after.commitIndex >= index && !members.includes(node)
        ? `${node} is still the leader of term ${after.disk.currentTerm} after its removal was committed`
        : null;
    },
  ),
  isChecked: (params) => params.change === 'remove-leader',
};

const linearizable: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'always',
  description:
    'Every operation appears to take effect atomically at some point between its request and its response (Herlihy & Wing 1990).',
  exemptions: [
    {
      applies: (params) => params.reads !== 'read-index' && params.reads !== 'lease',
      reason: 'A server that answers reads without confirming that it is the leader can return stale data.',
    },
    {
      applies: (params, faults) =>
        params.reads === 'lease' && (params.lease >= 1 || params.lease * getClockRateRatio(faults) > 1),
      reason:
        'A lease is safe only if it ends before the election timeout, with enough margin for the drift between clocks.',
    },
  ],
  monitor: () => createHistoryConsistencyMonitor('map', 'linearizable', (f) => f === 'put' || f === 'get'),
};

export const raftSafetyProperties = {
  'election safety': electionSafety,
  'leader append-only': leaderAppendOnly,
  'log matching': logMatching,
  'leader completeness': leaderCompleteness,
  'state machine safety': stateMachineSafety,
  'committed entries are durable': committedEntriesSurvive,
  'exactly-once execution': { ...exactlyOnce, testedBy: ['ops_ok', 'ops_unknown'] },
  'removed leader steps down': removedLeaderStepsDown,
  linearizable,
} satisfies Record<string, CorrectnessProperty<RaftParams, RaftStates>>;
