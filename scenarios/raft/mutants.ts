import type { Mutant } from '@quorum/sim';
import type { params } from './params.ts';
import { createRaftProtocol } from './protocol.ts';
import { DEFAULT_RAFT_RULES, type RaftRules } from './rules.ts';

/** Builds Raft with one rule broken. Each mutant is a bug that has shipped in a real implementation. */
const mutateRules = (overrides: Partial<RaftRules>) => ({
  server: createRaftProtocol({ ...DEFAULT_RAFT_RULES, ...overrides }),
});

export const mutants: Readonly<Record<string, Mutant<typeof params>>> = {
  'votes-twice': {
    description: 'a server votes for every candidate that asks, even within the same term',
    breaks: 'election safety',
    roles: mutateRules({ canVoteFor: () => true }),
    preset: 'split-vote',
  },
  'forgets-vote': {
    description: 'a server does not persist its vote, so it can vote again after a restart',
    breaks: 'election safety',
    roles: mutateRules({ recoverDisk: (disk) => ({ ...disk, votedFor: null }) }),
    preset: 'voter-restart',
  },
  'counts-duplicate-votes': {
    description: 'a candidate counts messages instead of voters, so a duplicated vote counts twice',
    breaks: 'election safety',
    roles: mutateRules({ addVote: (votes, voter) => [...votes, voter] }),
    preset: 'split-vote',
    settings: { duplicate: 0.5 },
  },
  'half-is-enough': {
    description: 'exactly half of the servers counts as a majority',
    breaks: 'election safety',
    roles: mutateRules({ getQuorumSize: (members) => Math.max(1, Math.floor(members / 2)) }),
    preset: 'split-vote',
    settings: { nodes: 4 },
  },
  'fixed-election-timeout': {
    description: 'the election timeout is not randomized',
    breaks: 'eventual leader election',
    roles: mutateRules({ chooseElectionTimeout: (_randomUs, minTimeoutUs) => minTimeoutUs }),
    preset: 'split-vote',
    settings: { latency: 'fixed:10', duration: 5000 },
  },
  'no-election-restriction': {
    description: 'a server votes without checking that the candidate’s log is up to date',
    breaks: 'leader completeness',
    roles: mutateRules({ isLogUpToDate: () => true }),
    preset: 'pre-vote',
    settings: { preVote: false },
  },
  'commits-old-term-entries': {
    description: 'a leader commits an entry from an earlier term as soon as a majority stores it (Figure 8)',
    breaks: 'leader completeness',
    roles: mutateRules({ canCommitByCounting: () => true }),
    preset: 'figure-8',
  },
  'responds-before-fsync': {
    description: 'a server responds before its state is written to disk',
    breaks: 'committed entries are durable',
    roles: mutateRules({ persistsBeforeReplying: false }),
    preset: 'power-outage',
    settings: { fsync: 'fixed:40' },
  },
  'no-consistency-check': {
    description: 'a follower appends entries without checking that the previous entry matches',
    breaks: 'log matching',
    roles: mutateRules({ hasMatchingEntry: () => true }),
    preset: 'log-repair',
  },
  'keeps-conflicts': {
    description: 'a follower keeps entries that conflict with the leader’s log',
    breaks: 'state machine safety',
    roles: mutateRules({
      mergeEntries: (log, prevLogIndex, entries) =>
        log.append(entries.slice(Math.max(0, log.lastIndex - prevLogIndex))),
    }),
    preset: 'log-repair',
  },
  'truncates-too-much': {
    description: 'a follower truncates its log after every AppendEntries, even when there is no conflict',
    breaks: 'committed entries are durable',
    roles: mutateRules({
      mergeEntries: (log, prevLogIndex, entries) =>
        prevLogIndex < log.base.index ? log : log.truncateAfter(prevLogIndex).append(entries),
    }),
    settings: { nodes: 3, latency: 'uniform:1:45', think: 'uniform:5:20', clients: 4 },
  },
  'accepts-stale-leaders': {
    description: 'a follower accepts entries from a leader with a stale term',
    breaks: 'committed entries are durable',
    roles: mutateRules({ isStaleTerm: () => false }),
    preset: 'partition',
    settings: { electionTimeout: 'uniform:150:450' },
  },
  'commits-unmatched-entries': {
    description:
      'a follower applies entries up to the leader’s commit index without checking that they match',
    breaks: 'state machine safety',
    roles: mutateRules({ getFollowerCommitIndex: (leaderCommit) => leaderCommit }),
    preset: 'log-repair',
    settings: { batch: 1, backtrack: 'term' },
  },
  'no-sessions': {
    description: 'retried commands are not deduplicated, so they run twice',
    breaks: 'exactly-once execution',
    roles: mutateRules({ isDuplicateCommand: () => false }),
    preset: 'leader-crash',
    settings: { loss: 0.1, retry: 60 },
  },
  'snapshot-without-sessions': {
    description: 'snapshots leave out the client sessions that are used to detect duplicates',
    breaks: 'exactly-once execution',
    roles: mutateRules({ restoreSnapshot: (machine) => ({ ...machine, sessions: {} }) }),
    preset: 'snapshot',
    settings: { loss: 0.1, retry: 40, clients: 4 },
  },
  'reads-before-no-op': {
    description: 'a new leader serves reads before it has committed an entry in its own term',
    breaks: 'linearizable',
    roles: mutateRules({ getReadIndex: (commitIndex) => commitIndex }),
    preset: 'fresh-leader-read',
  },
  'removed-leader-stays': {
    description: 'a leader does not step down after its removal is committed',
    breaks: 'removed leader steps down',
    roles: mutateRules({ shouldStepDown: () => false }),
    settings: { change: 'remove-leader' },
  },
  'votes-during-lease': {
    description: 'a server grants a vote while the current leader’s lease may still be valid',
    breaks: 'linearizable',
    roles: mutateRules({ isLeaderContactRecent: () => false }),
    preset: 'lease',
  },
  'old-quorum': {
    description: 'the quorum size stays at two after the cluster grows to five servers',
    breaks: 'state machine safety',
    roles: mutateRules({ getQuorumSize: (members) => Math.floor(Math.min(members, 3) / 2) + 1 }),
    preset: 'membership',
  },
};
