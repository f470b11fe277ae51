/** Log replication: what a leader sends, and how a follower handles it (§3.5, §3.6, §5). */

import { addTraceNote, scheduleUncancelableTimer, send, sendResponse, setTimer } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { logEvent } from './event-data.ts';
import { applyRaftCommand, type RaftCommand, type RaftLog, type RaftLogEntry } from './log.ts';
import type { RaftRules } from './rules.ts';
import {
  type AppendEntriesMessage,
  type AppendEntriesResponse,
  becomeRaftFollower,
  createPeerProgress,
  createRaftState,
  persistRaftStateBeforeEffects,
  type RaftContext,
  type RaftEffects,
  type RaftLeaderRole,
  type RaftMessage,
  type RaftPeerProgress,
  type RaftServerState,
  type RaftTransition,
  replacePeerProgress,
  replacePersistentState,
  replaceRaftRole,
  resetRaftElectionTimer,
} from './server.ts';

/** Appends a command to the leader's log, persists it, and then replicates it. */
export function proposeRaftCommand(
  state: RaftServerState,
  command: RaftCommand,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const { currentTerm, votedFor, log } = state.disk;
  const effects: RaftEffects = [];
  const withEntry = replacePersistentState(state, {
    currentTerm,
    votedFor,
    log: log.append([{ term: currentTerm, command }]),
  });
  return [broadcastAppendEntries(withEntry, ctx, rules, effects), ...effects];
}

/**
 * Replicates to every peer and resets the heartbeat timer. Any effect added after these also waits for the
 * disk, so call this last.
 */
export function broadcastAppendEntries(
  state: RaftServerState,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  const role = state.role as RaftLeaderRole;
  const sends: RaftEffects = [];
  const peers = role.peers.map((p) => replicateToPeer(state, p, ctx, sends));
  // A single-server cluster gets no acknowledgments, so a timer reports when the entry is durable.
  if (rules.getQuorumSize(state.disk.log.members.length) === 1)
    sends.push(scheduleUncancelableTimer('written', 0, state.disk.log.lastIndex));
  effects.push(
    setTimer('heartbeat', ctx.params.heartbeat * 1000),
    ...persistRaftStateBeforeEffects(state, sends, rules),
  );
  return replaceRaftRole(state, replacePeerProgress(role, peers));
}

/**
 * Sends a peer what it is missing (entries or a snapshot), or else a heartbeat, and returns its updated
 * progress.
 */
export function replicateToPeer(
  state: RaftServerState,
  progress: RaftPeerProgress,
  ctx: RaftContext,
  effects: RaftEffects,
): RaftPeerProgress {
  const { log, currentTerm } = state.disk;
  const sentAtUs = ctx.uptimeUs;
  if (progress.nextIndex <= log.base.index) {
    const message = { type: 'InstallSnapshot', term: currentTerm, snapshot: log.base, sentAtUs } as const;
    effects.push(send(progress.id, message, `to ${log.base.index}`));
    return progress.lastSentIndex >= log.base.index
      ? progress
      : createPeerProgress(
          progress.id,
          progress.nextIndex,
          progress.matchIndex,
          log.base.index,
          progress.lastContactUs,
        );
  }
  const prevLogIndex = progress.nextIndex - 1;
  const entries = log.entriesFrom(progress.nextIndex, ctx.params.batch);
  const message: AppendEntriesMessage = {
    type: entries.length > 0 ? 'AppendEntries' : 'Heartbeat',
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: requireDefined(log.termAt(prevLogIndex), 'the term of the previous entry'),
    entries,
    leaderCommit: state.commitIndex,
    sentAtUs,
  };
  effects.push(send(progress.id, message, entries.length > 0 ? formatEntriesLabel(entries) : undefined));
  const lastSentIndex = prevLogIndex + entries.length;
  return progress.lastSentIndex >= lastSentIndex
    ? progress
    : createPeerProgress(
        progress.id,
        progress.nextIndex,
        progress.matchIndex,
        lastSentIndex,
        progress.lastContactUs,
      );
}

function formatEntriesLabel(entries: readonly RaftLogEntry[]): string {
  const { command } = getElementOrThrow(entries, -1);
  const suffix = entries.length > 1 ? ` +${entries.length - 1}` : '';
  switch (command.kind) {
    case 'put':
      return `${command.key}=${command.value}${suffix}`;
    case 'members':
      return `${command.members.length} members${suffix}`;
    case 'noop':
      return `no-op${suffix}`;
  }
}

export function handleRaftAppendEntries(
  state: RaftServerState,
  message: AppendEntriesMessage,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const { currentTerm, log } = state.disk;
  if (rules.isStaleTerm(message.term, currentTerm))
    return [
      state,
      ...persistRaftStateBeforeEffects(
        state,
        [sendAppendEntriesResponse(from, currentTerm, false, message.prevLogIndex, 0, NO_CONTACT)],
        rules,
      ),
    ];
  const effects: RaftEffects = [];
  const afterPersist: RaftEffects = [];
  let next = followLeader(state, from, ctx, rules, effects);
  if (!rules.hasMatchingEntry(log, message.prevLogIndex, message.prevLogTerm)) {
    const backtrackIndex = findBacktrackIndex(log, message.prevLogIndex, ctx);
    effects.push(
      ...persistRaftStateBeforeEffects(
        next,
        [
          sendAppendEntriesResponse(
            from,
            currentTerm,
            false,
            message.prevLogIndex,
            backtrackIndex,
            message.sentAtUs,
          ),
        ],
        rules,
      ),
    );
    return [next, ...effects];
  }
  const lastNewIndex = message.prevLogIndex + message.entries.length;
  const merged = rules.mergeEntries(log, message.prevLogIndex, message.entries);
  if (merged !== log) {
    const lastRetainedIndex = Math.min(log.lastIndex, findLastSharedIndex(log, merged));
    if (lastRetainedIndex < log.lastIndex) {
      const index = lastRetainedIndex + 1;
      const conflictTerm = requireDefined(log.termAt(index), 'the term of the conflicting entry');
      const description =
        index === log.lastIndex
          ? `entry ${index} (term ${conflictTerm}), which conflicts`
          : `entries ${index} to ${log.lastIndex} (starting in term ${conflictTerm}), which conflict`;
      afterPersist.push(
        logEvent(`truncates ${description} with the leader’s log`, {
          eventType: 'truncate',
          index,
          term: conflictTerm,
        }),
      );
    }
    next = replacePersistentState(next, { currentTerm, votedFor: next.disk.votedFor, log: merged });
  }
  const commitIndex = rules.getFollowerCommitIndex(message.leaderCommit, lastNewIndex);
  if (commitIndex > next.commitIndex) next = applyCommittedEntries(next, commitIndex, ctx, rules, effects);
  afterPersist.push(
    sendAppendEntriesResponse(from, currentTerm, true, lastNewIndex, lastNewIndex, message.sentAtUs),
  );
  effects.push(...persistRaftStateBeforeEffects(next, afterPersist, rules));
  return [next, ...effects];
}

/** Accepts the sender as leader of the current term and resets the election timer. */
function followLeader(
  state: RaftServerState,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  const leaderContactUs = ctx.uptimeUs;
  effects.push(resetRaftElectionTimer(ctx, rules));
  if (state.role.kind === 'follower' && state.role.leader === from)
    return createRaftState(
      state.disk,
      state.role,
      state.commitIndex,
      state.machine,
      leaderContactUs,
      state.latestAttempts,
    );
  let next = state;
  if (state.role.kind !== 'follower') {
    const [follower, ...moreEffects] = becomeRaftFollower(state, ctx, rules);
    next = follower;
    effects.push(...moreEffects);
  }
  const role = { kind: 'follower', leader: from } as const;
  return createRaftState(
    next.disk,
    role,
    next.commitIndex,
    next.machine,
    leaderContactUs,
    next.latestAttempts,
  );
}

export function handleRaftInstallSnapshot(
  state: RaftServerState,
  message: Extract<RaftMessage, { type: 'InstallSnapshot' }>,
  from: string,
  ctx: RaftContext,
  rules: RaftRules,
): RaftTransition {
  const { currentTerm, log } = state.disk;
  const { snapshot } = message;
  if (rules.isStaleTerm(message.term, currentTerm))
    return [
      state,
      ...persistRaftStateBeforeEffects(
        state,
        [sendAppendEntriesResponse(from, currentTerm, false, snapshot.index, 0, NO_CONTACT)],
        rules,
      ),
    ];
  const effects: RaftEffects = [];
  const afterPersist: RaftEffects = [];
  let next = followLeader(state, from, ctx, rules, effects);
  if (snapshot.index > state.commitIndex) {
    const disk = { currentTerm, votedFor: next.disk.votedFor, log: log.withSnapshot(snapshot) };
    const machine = rules.restoreSnapshot(snapshot.machine);
    next = createRaftState(
      disk,
      next.role,
      snapshot.index,
      machine,
      next.leaderContactUs,
      next.latestAttempts,
    );
    afterPersist.push(
      logEvent(`installs the leader’s snapshot, which covers entries up to ${snapshot.index}`, {
        eventType: 'install snapshot',
      }),
    );
  }
  afterPersist.push(
    sendAppendEntriesResponse(from, currentTerm, true, snapshot.index, snapshot.index, message.sentAtUs),
  );
  effects.push(...persistRaftStateBeforeEffects(next, afterPersist, rules));
  return [next, ...effects];
}

/**
 * Applies entries up to `index`, and answers their clients if this server is the leader. Takes a snapshot
 * when one is due.
 */
export function applyCommittedEntries(
  state: RaftServerState,
  index: number,
  ctx: RaftContext,
  rules: RaftRules,
  effects: RaftEffects,
): RaftServerState {
  let { machine } = state;
  let commitIndex = state.commitIndex;
  for (; commitIndex < index; commitIndex++) {
    const command = state.disk.log.entryAt(commitIndex + 1)?.command;
    if (!command) break;
    if (command.kind === 'noop') continue;
    const { client, serial } = command;
    if (!rules.isDuplicateCommand(machine, client, serial)) machine = applyRaftCommand(machine, command);
    const session = machine.sessions[client];
    if (state.role.kind === 'leader' && session?.serial === serial)
      effects.push(sendResponse(client, serial, session.reply));
  }
  const next = createRaftState(
    state.disk,
    state.role,
    commitIndex,
    machine,
    state.leaderContactUs,
    state.latestAttempts,
  );
  const { log } = state.disk;
  const snapshotInterval = ctx.params.snapshotEvery;
  if (snapshotInterval === 0 || commitIndex - log.base.index < snapshotInterval) return next;
  const { currentTerm, votedFor } = state.disk;
  const compacted = replacePersistentState(next, {
    currentTerm,
    votedFor,
    log: log.compact(commitIndex, machine),
  });
  const announcement = addTraceNote(`compacts its log into a snapshot up to entry ${commitIndex}`);
  effects.push(...persistRaftStateBeforeEffects(compacted, [announcement], rules));
  return compacted;
}

/**
 * Replaces the echoed timestamp when a message from an older term is rejected. The follower did not count
 * that message as contact with a leader, so its response must not extend the lease of a sender that has since
 * been re-elected.
 */
const NO_CONTACT = -1;

const sendAppendEntriesResponse = (
  to: string,
  term: number,
  success: boolean,
  index: number,
  backtrackIndex: number,
  sentAtUs: number,
) =>
  send<AppendEntriesResponse>(
    to,
    { type: 'AppendEntriesResponse', term, success, index, backtrackIndex, sentAtUs },
    success ? undefined : 'no',
  );

/**
 * Returns the index the leader should try next: one entry back, or before the whole conflicting term (end of
 * §3.5).
 */
function findBacktrackIndex(log: RaftLog, prevLogIndex: number, ctx: RaftContext): number {
  if (log.lastIndex < prevLogIndex) return log.lastIndex;
  if (ctx.params.backtrack === 'entry') return prevLogIndex - 1;
  const term = log.termAt(prevLogIndex);
  let index = prevLogIndex - 1;
  while (index > log.base.index && log.termAt(index) === term) index--;
  return index;
}

function findLastSharedIndex(before: RaftLog, after: RaftLog): number {
  let index = Math.min(before.lastIndex, after.lastIndex);
  while (index > before.base.index && before.entryAt(index) !== after.entryAt(index)) index--;
  return index;
}
