/** Leader-only logic: commitment (§3.6), client requests (§6) and membership changes (§4). */

import { addTraceNote, type OperationRequest, sendRejection, sendResponse, setTimer } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { logEvent } from './event-data.ts';
import type { RaftCommand } from './log.ts';
import {
  applyCommittedEntries,
  broadcastAppendEntries,
  proposeRaftCommand,
  replicateToPeer,
} from './replication.ts';
import type { RaftRules } from './rules.ts';
import {
  type AppendEntriesResponse,
  becomeRaftFollower,
  createPeerProgress,
  createRaftLeaderRole,
  getMinElectionTimeoutUs,
  persistRaftStateBeforeEffects,
  type RaftContext,
  type RaftEffects,
  type RaftJoiningServer,
  type RaftLeaderRole,
  type RaftPeerProgress,
  type RaftServerState,
  type RaftTransition,
  replacePeerProgress,
  replaceRaftRole,
} from './server.ts';

export function handleRaftHeartbeatTimer(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind !== 'leader') return [state];
  const effects: RaftEffects = [];
  return [broadcastAppendEntries(state, ctx, rules, effects), ...effects];
}

export function handleRaftAppendEntriesResponse(
  state: RaftServerState,
  message: AppendEntriesResponse,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind !== 'leader' || message.term < state.disk.currentTerm) return [state];
  const { peers } = state.role;
  let i = 0;
  while (i < peers.length && peers[i]?.id !== from) i++;
  const previous = peers[i];
  if (!previous) return [state];
  const effects: RaftEffects = [];
  const sends: RaftEffects = [];
  const contact = Math.max(previous.lastContactUs, message.sentAtUs);
  let progress =
    contact === previous.lastContactUs
      ? previous
      : createPeerProgress(from, previous.nextIndex, previous.matchIndex, previous.lastSentIndex, contact);
  if (message.success) {
    if (message.index > progress.matchIndex)
      progress = createPeerProgress(
        from,
        Math.max(progress.nextIndex, message.index + 1),
        message.index,
        progress.lastSentIndex,
        contact,
      );
    if (progress.matchIndex < state.disk.log.lastIndex && progress.lastSentIndex <= progress.matchIndex)
      progress = replicateToPeer(state, progress, ctx, sends);
  } else if (message.index === progress.nextIndex - 1 && message.index > progress.matchIndex) {
    const next = Math.max(progress.matchIndex, Math.min(message.index - 1, message.backtrackIndex)) + 1;
    progress = replicateToPeer(
      state,
      createPeerProgress(from, next, progress.matchIndex, 0, contact),
      ctx,
      sends,
    );
  }
  if (progress === previous) return [state];
  const nextPeers = peers.slice();
  nextPeers[i] = progress;
  let next = replaceRaftRole(state, replacePeerProgress(state.role, nextPeers));
  if (progress.matchIndex > previous.matchIndex) {
    next = advanceCatchUp(next, progress, ctx, rules, effects);
    if (progress.matchIndex > next.commitIndex) next = advanceRaftCommitIndex(next, ctx, rules, effects);
  }
  next = serveConfirmedReads(next, ctx, rules, effects);
  if (sends.length > 0) effects.push(...persistRaftStateBeforeEffects(state, sends, rules));
  return [next, ...effects];
}

/**
 * Commits the highest entry that is durable on a majority, if it is from the current term (§3.6.2).
 *
 * The leader persists entries before sending them, so whatever a follower has acknowledged is on the leader's
 * disk too. A single-server cluster gets no acknowledgments and passes `durableIndex`, the last index known
 * to be on its disk.
 */
export function advanceRaftCommitIndex(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
  durableIndex = 0,
): RaftServerState {
  if (state.role.kind !== 'leader') return state;
  const isSoleVoter = rules.getQuorumSize(rules.getVoters(state.disk.log).length) === 1;
  const index = getMajorityValue(
    state,
    state.role,
    ctx,
    rules,
    isSoleVoter ? durableIndex : state.disk.log.lastIndex,
    'matchIndex',
  );
  const term = state.disk.log.termAt(index);
  if (
    index <= state.commitIndex ||
    term === undefined ||
    !rules.canCommitByCounting(term, state.disk.currentTerm)
  )
    return state;
  const next = applyCommittedEntries(state, index, ctx, rules, effects);
  return state.disk.log.membership.index > state.commitIndex
    ? finishMembershipChange(next, ctx, rules, effects)
    : next;
}

/** Returns the highest value of `field` that a majority of the members has reached. */
function getMajorityValue(
  state: RaftServerState,
  role: RaftLeaderRole,
  ctx: RaftContext,
  rules: RaftRules,
  ownValue: number,
  field: 'matchIndex' | 'lastContactUs',
): number {
  const members = rules.getVoters(state.disk.log);
  const reached: number[] = [];
  for (const id of members) {
    const value = id === ctx.nodeId ? ownValue : (role.peers.find((peer) => peer.id === id)?.[field] ?? 0);
    // This is an insertion sort in descending order, because it runs for every response and `sort` allocates.
    let position = reached.length;
    for (; position > 0 && getElementOrThrow(reached, position - 1) < value; position--)
      reached[position] = getElementOrThrow(reached, position - 1);
    reached[position] = value;
  }
  return reached[rules.getQuorumSize(members.length) - 1] ?? 0;
}

/** Handles a client request. A server that is not the leader redirects the client. */
export function handleRaftClientRequest(
  state: RaftServerState,
  message: OperationRequest,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind !== 'leader') {
    const leader = state.role.kind === 'follower' ? state.role.leader : null;
    return [state, sendRejection(from, message, leader)];
  }
  if (message.f === 'get') return handleRead(state, state.role, message, from, ctx, rules);
  if (rules.isDuplicateCommand(state.machine, from, message.serial)) {
    const session = state.machine.sessions[from];
    return session?.serial === message.serial
      ? [state, sendResponse(from, message.serial, session.reply)]
      : [state];
  }
  if (message.f === 'add' || message.f === 'remove')
    return changeMembers(state, state.role, message, from, ctx, rules);
  const command: RaftCommand = {
    kind: 'put',
    key: message.key,
    value: message.value,
    client: from,
    serial: message.serial,
  };
  return proposeRaftCommand(state, command, ctx, rules);
}

function handleRead(
  state: RaftServerState,
  role: RaftLeaderRole,
  message: OperationRequest,
  clientId: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const { reads } = ctx.params;
  const nowUs = ctx.uptimeUs;
  if (reads === 'local')
    return [state, sendResponse(clientId, message.serial, state.machine.data[message.key] ?? null)];
  if (reads === 'lease' && state.commitIndex >= rules.getReadIndex(state.commitIndex, role.noopIndex)) {
    const leaseStartUs = getMajorityValue(state, role, ctx, rules, nowUs, 'lastContactUs');
    if (leaseStartUs >= 0 && nowUs < leaseStartUs + ctx.params.lease * getMinElectionTimeoutUs(ctx.params))
      return [state, sendResponse(clientId, message.serial, state.machine.data[message.key] ?? null)];
  }
  const pendingRead = {
    readIndex: rules.getReadIndex(state.commitIndex, role.noopIndex),
    receivedAtUs: nowUs,
    clientId,
    request: message,
  };
  const effects: RaftEffects = [];
  const { noopIndex, peers, quorumCheckedAtUs, joiningServer } = role;
  const withRead = replaceRaftRole(
    state,
    createRaftLeaderRole(
      noopIndex,
      peers,
      [...role.pendingReads, pendingRead],
      quorumCheckedAtUs,
      joiningServer,
    ),
  );
  const next = broadcastAppendEntries(withRead, ctx, rules, effects);
  return [serveConfirmedReads(next, ctx, rules, effects), ...effects];
}

/**
 * Answers each pending read once a majority has confirmed this server's leadership since the read arrived
 * (§6.4).
 */
function serveConfirmedReads(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  if (state.role.kind !== 'leader' || state.role.pendingReads.length === 0) return state;
  const confirmedAtUs = getMajorityValue(state, state.role, ctx, rules, ctx.uptimeUs, 'lastContactUs');
  const ready = state.role.pendingReads.filter(
    (pendingRead) => pendingRead.readIndex <= state.commitIndex && pendingRead.receivedAtUs <= confirmedAtUs,
  );
  if (ready.length === 0) return state;
  for (const pendingRead of ready)
    effects.push(
      sendResponse(
        pendingRead.clientId,
        pendingRead.request.serial,
        state.machine.data[pendingRead.request.key] ?? null,
      ),
    );
  const { noopIndex, peers, pendingReads, quorumCheckedAtUs, joiningServer } = state.role;
  const waiting = pendingReads.filter((pendingRead) => !ready.includes(pendingRead));
  return replaceRaftRole(
    state,
    createRaftLeaderRole(noopIndex, peers, waiting, quorumCheckedAtUs, joiningServer),
  );
}

/**
 * Steps down if no majority responded within an election timeout, so that clients try another server (§6.2).
 */
export function stepDownIfQuorumLost(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  if (state.role.kind !== 'leader') return [state];
  const nextCheck = setTimer('checkQuorum', ctx.sampleUs(ctx.params.electionTimeout));
  const now = ctx.uptimeUs;
  if (getMajorityValue(state, state.role, ctx, rules, now, 'lastContactUs') >= state.role.quorumCheckedAtUs)
    return [
      replaceRaftRole(
        state,
        createRaftLeaderRole(
          state.role.noopIndex,
          state.role.peers,
          state.role.pendingReads,
          now,
          state.role.joiningServer,
        ),
      ),
      nextCheck,
    ];
  const [next, ...effects] = becomeRaftFollower(state, ctx, rules);
  return [next, ...effects, addTraceNote('loses contact with the majority and steps down')];
}

/** A new server that has not caught up after this many rounds is rejected (§4.2.1). */
const MAX_CATCH_UP_ROUNDS = 10;

/**
 * A server id that means whoever is leader when the request is handled. A retried request is answered from
 * the client's session, so it cannot remove a second server.
 */
export const CURRENT_LEADER_ALIAS = 'leader';

/**
 * Adds or removes one server at a time, so that any majorities of the old and new membership overlap (§4.1,
 * §4.2).
 */
function changeMembers(
  state: RaftServerState,
  role: RaftLeaderRole,
  message: OperationRequest,
  clientId: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const server = message.value === CURRENT_LEADER_ALIAS ? ctx.nodeId : String(message.value);
  const { log } = state.disk;
  const isApplied = log.members.includes(server) === (message.f === 'add');
  if (isApplied && state.commitIndex >= log.membership.index)
    return [state, sendResponse(clientId, message.serial, server)];
  if (
    role.joiningServer ||
    !rules.canChangeMembership(state.commitIndex, role.noopIndex, log.membership.index)
  )
    return [state, sendRejection(clientId, message, ctx.nodeId)];
  if (message.f === 'remove') {
    const members = log.members.filter((id) => id !== server);
    return proposeMembership(state, members, server, clientId, message, ctx, rules);
  }
  const joiningServer: RaftJoiningServer = {
    clientId,
    request: message,
    server,
    catchUpRound: 1,
    targetIndex: log.lastIndex,
    roundStartUs: ctx.uptimeUs,
  };
  const effects: RaftEffects = [
    addTraceNote(`starts replicating its log to ${server}, which cannot vote yet`),
  ];
  const progress = createPeerProgress(server, log.lastIndex + 1, 0, 0, -1);
  const sent = replicateToPeer(state, progress, ctx, effects);
  return [{ ...state, role: { ...role, joiningServer, peers: [...role.peers, sent] } }, ...effects];
}

/** When a new server finishes a catch-up round, adds it to the cluster or starts another round (§4.2.1). */
function advanceCatchUp(
  state: RaftServerState,
  progress: RaftPeerProgress,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  if (state.role.kind !== 'leader') return state;
  const { joiningServer } = state.role;
  if (
    !joiningServer ||
    joiningServer.server !== progress.id ||
    progress.matchIndex < joiningServer.targetIndex
  )
    return state;
  const now = ctx.uptimeUs;
  if (now - joiningServer.roundStartUs < ctx.params.electionTimeout.mean * 1000) {
    const members = [...state.disk.log.members, joiningServer.server];
    const caughtUp: RaftServerState = { ...state, role: { ...state.role, joiningServer: null } };
    const { server, clientId, request } = joiningServer;
    const [next, ...moreEffects] = proposeMembership(
      caughtUp,
      members,
      server,
      clientId,
      request,
      ctx,
      rules,
    );
    effects.push(...moreEffects);
    return next;
  }
  if (joiningServer.catchUpRound >= MAX_CATCH_UP_ROUNDS) {
    effects.push(sendRejection(joiningServer.clientId, joiningServer.request, ctx.nodeId));
    effects.push(addTraceNote(`cancels adding ${joiningServer.server}, which is too slow to catch up`));
    const peers = state.role.peers.filter((peer) => peer.id !== joiningServer.server);
    return { ...state, role: { ...state.role, joiningServer: null, peers } };
  }
  const nextRound = {
    ...joiningServer,
    catchUpRound: joiningServer.catchUpRound + 1,
    targetIndex: state.disk.log.lastIndex,
    roundStartUs: now,
  };
  return { ...state, role: { ...state.role, joiningServer: nextRound } };
}

function proposeMembership(
  state: RaftServerState,
  members: readonly string[],
  server: string,
  client: string,
  { serial }: OperationRequest,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const [next, ...effects] = proposeRaftCommand(
    state,
    { kind: 'members', members, server, client, serial },
    ctx,
    rules,
  );
  return [
    next,
    logEvent(`proposes ${members.length} members: ${members.join(' ')}`, {
      eventType: 'propose members',
      members,
    }),
    ...effects,
  ];
}

/**
 * Runs once the latest membership is committed. A leader that is not in it steps down, whether it started the
 * change or was re-elected to finish it (§4.2.2, §4.3).
 */
function finishMembershipChange(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  const { members, index } = state.disk.log.membership;
  if (state.role.kind !== 'leader' || state.commitIndex < index) return state;
  // A change that an earlier leader proposed may already have been committed by that leader.
  const isOwnChange = state.disk.log.termAt(index) === state.disk.currentTerm;
  effects.push(
    logEvent(
      `${isOwnChange ? 'commits the membership change' : 'sees that the membership change is committed'} (${members.length} members)`,
      {
        eventType: 'change members',
        members: members.length,
      },
    ),
  );
  const peers = state.role.peers.filter((p) => members.includes(p.id));
  const next: RaftServerState = { ...state, role: { ...state.role, peers } };
  if (!rules.shouldStepDown(members, ctx.nodeId)) return next;
  const [follower, ...moreEffects] = becomeRaftFollower(next, ctx, rules);
  effects.push(...moreEffects, addTraceNote('is no longer a member and steps down'));
  return follower;
}
