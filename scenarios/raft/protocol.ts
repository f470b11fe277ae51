import { recordAttemptIfNew, saveToDisk, setStateLabel } from '@quorum/sim';
import {
  becomeLeaderIfSoleVoter,
  handleRaftElectionTimeout,
  handleRaftPreVote,
  handleRaftPreVoteResponse,
  handleRaftRequestVote,
  handleRaftRequestVoteResponse,
  hasRecentLeaderContact,
} from './election.ts';
import {
  advanceRaftCommitIndex,
  handleRaftAppendEntriesResponse,
  handleRaftClientRequest,
  handleRaftHeartbeatTimer,
  stepDownIfQuorumLost,
} from './leader.ts';
import { EMPTY_RAFT_STATE_MACHINE, RaftLog, type RaftLogEntry, type RaftPersistentState } from './log.ts';
import { handleRaftAppendEntries, handleRaftInstallSnapshot } from './replication.ts';
import { DEFAULT_RAFT_RULES, type RaftRules } from './rules.ts';
import {
  adoptHigherTerm,
  createRaftState,
  type RaftContext,
  type RaftEffects,
  type RaftProtocol,
  resetRaftElectionTimer,
} from './server.ts';

/**
 * Creates a Raft server, following Ongaro, "Consensus: Bridging Theory and Practice" (2014), figure 3.1 and
 * chapters 3 to 6.
 *
 *   RequestVote            candidate → all     Asks for a vote in a new term.                §3.4, §3.6.1
 *   RequestVoteResponse    voter → candidate   Grants or denies the term's one vote.         §3.4
 *   PreVote                server → all        Asks whether it could win the next term.      §9.6
 *   PreVoteResponse        voter → server      Says whether the vote would be granted.       §9.6
 *   AppendEntries          leader → follower   Replicates entries after `prevLogIndex`.      §3.5
 *   Heartbeat              leader → follower   An AppendEntries with no entries.             §3.4
 *   AppendEntriesResponse  follower → leader   Reports how far the logs match.               §3.5
 *   InstallSnapshot        leader → follower   Replaces entries the leader has compacted.    §5
 *   Request                client → server     Puts, gets, or adds or removes a server.      §6, §4
 *   Answer, Refusal        server → client     Returns the result, or redirects the client.  §6
 *
 * Read `server.ts` and `log.ts` first, then `election.ts`, `replication.ts` and `leader.ts`.
 *
 * @param rules The safety rules. A mutant replaces one of them; see `rules.ts`.
 * @example
 * const server = createRaftProtocol();
 * const doubleVoter = createRaftProtocol({ ...DEFAULT_RAFT_RULES, canVoteFor: () => true });
 */
export function createRaftProtocol(rules: RaftRules = DEFAULT_RAFT_RULES): RaftProtocol {
  return {
    start(ctx, disk) {
      const persisted =
        disk === undefined ? createInitialDisk(ctx) : rules.recoverDisk(disk as RaftPersistentState);
      const { base } = persisted.log;
      // Leases rely on followers not voting too soon. A restarted server may have forgotten a recent
      // heartbeat, so it assumes that it just received one (§6.4.1).
      const leaderContactUs = disk !== undefined && ctx.params.reads === 'lease' ? ctx.uptimeUs : null;
      const state = createRaftState(
        persisted,
        { kind: 'follower', leader: null },
        base.index,
        base.machine,
        leaderContactUs,
        {},
      );
      return [
        state,
        saveToDisk(persisted, 0),
        setStateLabel('follower', `term ${persisted.currentTerm}`),
        resetRaftElectionTimer(ctx, rules),
      ];
    },

    beforeMessage(state, message, _from, ctx) {
      if (!('term' in message) || message.term <= state.disk.currentTerm || message.type === 'PreVote')
        return [state];
      if (message.type === 'RequestVote' && hasRecentLeaderContact(state, ctx, rules)) return [state];
      return adoptHigherTerm(state, message.term, ctx, rules);
    },

    onMessage: {
      RequestVote: (state, message, from, ctx) => handleRaftRequestVote(state, message, from, ctx, rules),
      RequestVoteResponse: (state, message, from, ctx) =>
        handleRaftRequestVoteResponse(state, from, message, ctx, rules),
      PreVote: (state, message, from, ctx) => handleRaftPreVote(state, message, from, ctx, rules),
      PreVoteResponse: (state, message, from, ctx) =>
        handleRaftPreVoteResponse(state, from, message, ctx, rules),
      AppendEntries: (state, message, from, ctx) => handleRaftAppendEntries(state, message, from, ctx, rules),
      Heartbeat: (state, message, from, ctx) => handleRaftAppendEntries(state, message, from, ctx, rules),
      AppendEntriesResponse: (state, message, from, ctx) =>
        handleRaftAppendEntriesResponse(state, message, from, ctx, rules),
      InstallSnapshot: (state, message, from, ctx) =>
        handleRaftInstallSnapshot(state, message, from, ctx, rules),
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const { disk, role, commitIndex, machine, leaderContactUs } = state;
        return handleRaftClientRequest(
          createRaftState(disk, role, commitIndex, machine, leaderContactUs, latestAttempts),
          message,
          from,
          ctx,
          rules,
        );
      },
    },

    onTimer: {
      election: (state, ctx) => handleRaftElectionTimeout(state, ctx, rules),
      heartbeat: (state, ctx) => handleRaftHeartbeatTimer(state, ctx, rules),
      checkQuorum: (state, ctx) => stepDownIfQuorumLost(state, ctx, rules),
      written(state, ctx, index) {
        if (state.role.kind !== 'leader') return becomeLeaderIfSoleVoter(state, ctx, rules);
        const effects: RaftEffects = [];
        return [advanceRaftCommitIndex(state, ctx, rules, effects, index as number), ...effects];
      },
    },
  };
}

/**
 * Returns a server's disk before its first boot. With `logs=distinct`, a leader of term 1 has replicated one
 * more entry to each successive server.
 */
function createInitialDisk(ctx: RaftContext): RaftPersistentState {
  const servers = ctx.nodesWithRole('server');
  const initialMembers = servers.slice(0, ctx.params.nodes);
  const members = initialMembers.includes(ctx.nodeId) ? initialMembers : [];
  const base = { index: 0, term: 0, members, machine: EMPTY_RAFT_STATE_MACHINE };
  if (ctx.params.logs === 'equal' || members.length === 0)
    return { currentTerm: 0, votedFor: null, log: new RaftLog(base) };
  const entries = initialMembers
    .slice(0, initialMembers.indexOf(ctx.nodeId) + 1)
    .map((): RaftLogEntry => ({ term: 1, command: { kind: 'noop' } }));
  return { currentTerm: 1, votedFor: initialMembers.at(-1) ?? null, log: new RaftLog(base).append(entries) };
}
