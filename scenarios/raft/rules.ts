import {
  hasExecutedCommand,
  type RaftLog,
  type RaftLogEntry,
  type RaftPersistentState,
  type RaftStateMachine,
} from './log.ts';

/**
 * The rules that Raft's safety depends on. Each is separate so that a mutant can run the same handlers with
 * one rule replaced. Section numbers refer to Ongaro's dissertation (2014).
 */
export interface RaftRules {
  /**
   * Timeouts are randomized, because with equal ones a split vote could repeat forever (§3.4). Returns
   * microseconds.
   */
  chooseElectionTimeout(randomUs: number, minTimeoutUs: number): number;
  /** Requests from a leader of an older term are rejected (§3.3). */
  isStaleTerm(messageTerm: number, term: number): boolean;
  /** A server votes at most once per term, first come, first served (§3.4). */
  canVoteFor(votedFor: string | null, candidate: string): boolean;
  /**
   * A candidate's log must be at least as up to date as the voter's: compare last terms, then lengths
   * (§3.6.1).
   */
  isLogUpToDate(log: RaftLog, lastLogTerm: number, lastLogIndex: number): boolean;
  /** A quorum is more than half of all members, including those that are down (§3.4). */
  getQuorumSize(members: number): number;
  /** The voters are the latest membership in the log, whether or not it is committed (§4.1). */
  getVoters(log: RaftLog): readonly string[];
  /** A duplicate response from the same voter counts once. */
  addVote(votes: readonly string[], voter: string): readonly string[];
  /** A restarted server recovers its term, its vote and its log (§3.8). */
  recoverDisk(disk: RaftPersistentState): RaftPersistentState;
  /** No response is sent until the state it depends on is durable (§3.8). */
  readonly persistsBeforeReplying: boolean;
  /** A follower accepts entries only if its log matches the leader's at the preceding index (§3.5). */
  hasMatchingEntry(log: RaftLog, prevLogIndex: number, prevLogTerm: number): boolean;
  /** Only conflicting entries are deleted, so a delayed, shorter message cannot undo a newer one (§3.5). */
  mergeEntries(log: RaftLog, prevLogIndex: number, entries: readonly RaftLogEntry[]): RaftLog;
  /** A follower commits no further than the last entry that this message has verified (figure 3.1). */
  getFollowerCommitIndex(leaderCommit: number, lastNewIndex: number): number;
  /**
   * Only entries of the current term are committed by counting replicas. Older ones commit indirectly
   * (§3.6.2).
   */
  canCommitByCounting(entryTerm: number, currentTerm: number): boolean;
  /** A leader does not know what is committed until it has committed an entry of its own term (§6.4). */
  getReadIndex(commitIndex: number, noopIndex: number): number;
  /** A retried command is answered without being executed again (§6.3). */
  isDuplicateCommand(machine: RaftStateMachine, client: string, serial: number): boolean;
  /** A snapshot holds the entire state machine, including client sessions (§6.3). */
  restoreSnapshot(machine: RaftStateMachine): RaftStateMachine;
  /**
   * Membership changes happen one at a time, and only after the leader has committed an entry of its term
   * (§4.1).
   */
  canChangeMembership(commitIndex: number, noopIndex: number, lastChangeIndex: number): boolean;
  /** A leader steps down once a membership that excludes it is committed (§4.2.2). */
  shouldStepDown(members: readonly string[], leader: string): boolean;
  /**
   * A server ignores vote requests within the minimum election timeout of hearing from a leader (§4.2.3).
   * Leases depend on this (§6.4.1).
   */
  isLeaderContactRecent(elapsedUs: number, minTimeoutUs: number): boolean;
}

export const DEFAULT_RAFT_RULES: RaftRules = {
  chooseElectionTimeout: (randomUs) => randomUs,
  isStaleTerm: (messageTerm, term) => messageTerm < term,
  canVoteFor: (votedFor, candidate) => votedFor === null || votedFor === candidate,
  isLogUpToDate: (log, lastLogTerm, lastLogIndex) =>
    lastLogTerm > log.lastTerm || (lastLogTerm === log.lastTerm && lastLogIndex >= log.lastIndex),
  getQuorumSize: (members) => Math.floor(members / 2) + 1,
  getVoters: (log) => log.members,
  addVote: (votes, voter) => (votes.includes(voter) ? votes : [...votes, voter]),
  recoverDisk: (disk) => disk,
  persistsBeforeReplying: true,
  hasMatchingEntry: (log, prevLogIndex, prevLogTerm) =>
    prevLogIndex < log.base.index || log.termAt(prevLogIndex) === prevLogTerm,
  mergeEntries(log, prevLogIndex, entries) {
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (index <= log.base.index) continue;
      const existingTerm = log.termAt(index);
      if (existingTerm === undefined) return log.append(entries.slice(i));
      if (existingTerm !== entry.term) return log.truncateAfter(index - 1).append(entries.slice(i));
    }
    return log;
  },
  getFollowerCommitIndex: (leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
  canCommitByCounting: (entryTerm, currentTerm) => entryTerm === currentTerm,
  getReadIndex: (commitIndex, noopIndex) => Math.max(commitIndex, noopIndex),
  isDuplicateCommand: hasExecutedCommand,
  restoreSnapshot: (machine) => machine,
  canChangeMembership: (commitIndex, noopIndex, lastChangeIndex) =>
    commitIndex >= noopIndex && commitIndex >= lastChangeIndex,
  shouldStepDown: (members, leader) => !members.includes(leader),
  isLeaderContactRecent: (elapsedUs, minTimeoutUs) => elapsedUs < minTimeoutUs,
};
