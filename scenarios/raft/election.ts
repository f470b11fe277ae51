import {
  broadcast,
  cancelTimer,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { logEvent } from './event-data.ts';
import { broadcastAppendEntries } from './replication.ts';
import type { RaftRules } from './rules.ts';
import {
  createPeerProgress,
  createRaftLeaderRole,
  getMinElectionTimeoutUs,
  type PreVoteMessage,
  persistRaftStateBeforeEffects,
  type RaftCandidateRole,
  type RaftContext,
  type RaftEffects,
  type RaftServerState,
  type RaftTransition,
  type RequestVoteMessage,
  resetRaftElectionTimer,
} from './server.ts';

/** Leader election (§3.4, §3.6.1), and two guards against disruptive servers (§4.2.3, §9.6). */

/** Starts an election, or a pre-vote if that is enabled, because no leader was heard from in time. */
export function handleRaftElectionTimeout(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind === 'leader') return [state];
  if (!canStartElection(state, ctx.nodeId)) return [state, resetRaftElectionTimer(ctx, rules)];
  return ctx.params.preVote ? startPreVote(state, ctx, rules) : startElection(state, ctx, rules);
}

function startPreVote(state: RaftServerState, ctx: RaftContext, rules: RaftRules): RaftTransition {
  const term = state.disk.currentTerm + 1;
  const role: RaftCandidateRole = { kind: 'candidate', isPreVote: true, votes: [ctx.nodeId] };
  const next: RaftServerState = { ...state, role };
  if (hasMajority(next, role, rules)) return startElection(state, ctx, rules);
  const request: PreVoteMessage = {
    type: 'PreVote',
    term,
    lastLogIndex: state.disk.log.lastIndex,
    lastLogTerm: state.disk.log.lastTerm,
  };
  return [
    next,
    ...(state.role.kind === 'candidate' && !state.role.isPreVote
      ? [setStateLabel('follower', `term ${state.disk.currentTerm}`)]
      : []),
    logEvent(`requests pre-votes for term ${term}`, { eventType: 'start pre-vote' }),
    resetRaftElectionTimer(ctx, rules),
    ...broadcast(getOtherMembers(state, ctx), request, `T${term}?`),
  ];
}

function startElection(state: RaftServerState, ctx: RaftContext, rules: RaftRules): RaftTransition {
  const { log } = state.disk;
  const term = state.disk.currentTerm + 1;
  const candidate: RaftCandidateRole = { kind: 'candidate', isPreVote: false, votes: [ctx.nodeId] };
  const next: RaftServerState = {
    ...state,
    disk: { currentTerm: term, votedFor: ctx.nodeId, log },
    role: candidate,
  };
  const request: RequestVoteMessage = {
    type: 'RequestVote',
    term,
    lastLogIndex: log.lastIndex,
    lastLogTerm: log.lastTerm,
  };
  const requests = broadcast(getOtherMembers(state, ctx), request, `T${term}`);
  const announcement = logEvent(`starts an election for term ${term}`, { eventType: 'start election', term });
  return [
    next,
    setStateLabel('candidate', `term ${term}`),
    resetRaftElectionTimer(ctx, rules),
    ...persistRaftStateBeforeEffects(
      next,
      [
        announcement,
        ...(hasMajority(next, candidate, rules) ? [scheduleUncancelableTimer('written', 0)] : requests),
      ],
      rules,
    ),
  ];
}

/**
 * Checks whether a leader was heard from within the minimum election timeout. If so, the server neither
 * adopts a candidate's term nor votes. This keeps a removed or partitioned server from deposing a healthy
 * leader (§4.2.3) and prevents an election while a read lease is valid (§6.4.1).
 */
export function hasRecentLeaderContact(state: RaftServerState, ctx: RaftContext, rules: RaftRules): boolean {
  if (state.role.kind === 'leader') return true;
  return (
    state.leaderContactUs !== null &&
    rules.isLeaderContactRecent(ctx.uptimeUs - state.leaderContactUs, getMinElectionTimeoutUs(ctx.params))
  );
}

export function handleRaftRequestVote(
  state: RaftServerState,
  message: RequestVoteMessage,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (message.term > state.disk.currentTerm) return [state];
  const { currentTerm, votedFor, log } = state.disk;
  // Another message may already have raised the term, so recent contact with a leader is checked again here.
  const voteGranted =
    message.term === currentTerm &&
    rules.canVoteFor(votedFor, from) &&
    rules.isLogUpToDate(log, message.lastLogTerm, message.lastLogIndex) &&
    !hasRecentLeaderContact(state, ctx, rules);
  const response = send(
    from,
    { type: 'RequestVoteResponse', term: currentTerm, voteGranted } as const,
    voteGranted ? 'yes' : 'no',
  );
  if (!voteGranted) return [state, ...persistRaftStateBeforeEffects(state, [response], rules)];
  const next: RaftServerState =
    votedFor === from ? state : { ...state, disk: { currentTerm, votedFor: from, log } };
  // The vote is traced together with the response, because a vote that a crash kept off the disk was never
  // cast.
  const grantEffects = [
    logEvent(`votes for ${from} in term ${currentTerm}`, { eventType: 'vote', for: from, term: currentTerm }),
    response,
  ];
  return [
    next,
    resetRaftElectionTimer(ctx, rules),
    ...persistRaftStateBeforeEffects(next, grantEffects, rules, ctx.sampleUs(ctx.params.voteDelay)),
  ];
}

export function handleRaftRequestVoteResponse(
  state: RaftServerState,
  voter: string,
  message: { term: number; voteGranted: boolean },
  ctx: RaftContext,
  rules: RaftRules,
) {
  if (
    state.role.kind !== 'candidate' ||
    state.role.isPreVote ||
    message.term !== state.disk.currentTerm ||
    !message.voteGranted
  )
    return [state] as const;
  const role: RaftCandidateRole = { ...state.role, votes: rules.addVote(state.role.votes, voter) };
  const next: RaftServerState = { ...state, role };
  return hasMajority(next, role, rules) ? becomeLeader(next, ctx, rules) : ([next] as const);
}

export function handleRaftPreVote(
  state: RaftServerState,
  message: PreVoteMessage,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const voteGranted =
    message.term > state.disk.currentTerm &&
    !hasRecentLeaderContact(state, ctx, rules) &&
    rules.isLogUpToDate(state.disk.log, message.lastLogTerm, message.lastLogIndex);
  const response = {
    type: 'PreVoteResponse',
    term: state.disk.currentTerm,
    proposedTerm: message.term,
    voteGranted,
  } as const;
  return [
    state,
    ...persistRaftStateBeforeEffects(state, [send(from, response, voteGranted ? 'yes' : 'no')], rules),
  ];
}

export function handleRaftPreVoteResponse(
  state: RaftServerState,
  voter: string,
  message: { proposedTerm: number; voteGranted: boolean },
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (
    state.role.kind !== 'candidate' ||
    !state.role.isPreVote ||
    message.proposedTerm !== state.disk.currentTerm + 1 ||
    !message.voteGranted
  )
    return [state];
  const role: RaftCandidateRole = { ...state.role, votes: rules.addVote(state.role.votes, voter) };
  const next: RaftServerState = { ...state, role };
  return hasMajority(next, role, rules) ? startElection(next, ctx, rules) : [next];
}

/** In a single-server cluster, a candidate has a majority as soon as its own vote is durable. */
export function becomeLeaderIfSoleVoter(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind !== 'candidate' || state.role.isPreVote) return [state];
  return hasMajority(state, state.role, rules) ? becomeLeader(state, ctx, rules) : [state];
}

function hasMajority(state: RaftServerState, role: RaftCandidateRole, rules: RaftRules): boolean {
  const members = rules.getVoters(state.disk.log);
  let count = 0;
  for (const voter of role.votes) if (members.includes(voter)) count++;
  return count >= rules.getQuorumSize(members.length);
}

/**
 * Becomes leader and replicates a no-op entry for the new term (§6.4), which also announces the election
 * result.
 */
function becomeLeader(state: RaftServerState, ctx: RaftContext, rules: RaftRules): RaftTransition {
  const { currentTerm } = state.disk;
  const log = state.disk.log.append([{ term: currentTerm, command: { kind: 'noop' } }]);
  const noopIndex = log.lastIndex;
  const peers = getOtherMembers(state, ctx).map((id) => createPeerProgress(id, noopIndex, 0, 0, -1));
  const next: RaftServerState = {
    ...state,
    disk: { ...state.disk, log },
    role: createRaftLeaderRole(noopIndex, peers, [], ctx.uptimeUs, null),
  };
  const effects: RaftEffects = [
    setStateLabel('leader', `term ${currentTerm}`),
    logEvent(`wins the election for term ${currentTerm}`, { eventType: 'become leader', term: currentTerm }),
    cancelTimer('election'),
    setTimer('checkQuorum', ctx.sampleUs(ctx.params.electionTimeout)),
  ];
  return [broadcastAppendEntries(next, ctx, rules, effects), ...effects];
}

const getOtherMembers = (state: RaftServerState, ctx: RaftContext): readonly string[] =>
  state.disk.log.members.filter((id) => id !== ctx.nodeId);

/**
 * A server that is waiting to be added never starts an election. A removed server may still be needed to
 * commit its own removal (§4.2.2), so it can be a candidate until it knows that the removal is committed.
 */
function canStartElection({ disk: { log }, commitIndex }: RaftServerState, id: string): boolean {
  if (log.members.includes(id)) return true;
  if (commitIndex >= log.membership.index) return false;
  for (let membership = log.membership.previous; membership; membership = membership.previous)
    if (membership.members.includes(id)) return true;
  return false;
}
