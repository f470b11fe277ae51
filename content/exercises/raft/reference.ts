import type { Node, Request } from 'quorum/exercise';

/**
 * This is Raft with snapshots (Ongaro and Ousterhout 2014, figures 2 and 13). Reads go through the log, just
 * as writes do.
 */
interface LogEntry {
  term: number;
  request: Request;
}

/** A snapshot is the state machine after applying every entry up to and including `lastIncludedIndex`. */
interface Snapshot {
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  data: Record<string, unknown>;
  /** Each client's last request and result are stored so that a retry is not applied twice. */
  sessions: Record<string, { id: number; value: unknown }>;
}

type Message =
  | { type: 'RequestVote'; term: number; lastLogIndex: number; lastLogTerm: number }
  | { type: 'RequestVoteResponse'; term: number; voteGranted: boolean }
  | {
      type: 'AppendEntries';
      term: number;
      prevLogIndex: number;
      prevLogTerm: number;
      entries: LogEntry[];
      leaderCommit: number;
    }
  | { type: 'AppendEntriesResponse'; term: number; success: boolean; index: number }
  | { type: 'InstallSnapshot'; term: number; snapshot: Snapshot };

/** The log is compacted into a snapshot once it holds this many applied entries. */
const SNAPSHOT_THRESHOLD = 40;

// This state is persisted before the node responds to any message.
let term = 0;
let votedFor: string | null = null;
let snapshot: Snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, data: {}, sessions: {} };
let log: LogEntry[] = [];

// This state is volatile and is rebuilt after a restart.
let role: 'follower' | 'candidate' | 'leader' = 'follower';
let leaderId: string | null = null;
let commitIndex = 0;
let lastApplied = 0;
let data: Snapshot['data'] = {};
let sessions: Snapshot['sessions'] = {};
let votesReceived: string[] = [];
const nextIndex: Record<string, number> = {};
const matchIndex: Record<string, number> = {};

const getLastLogIndex = () => snapshot.lastIncludedIndex + log.length;
/** Returns the term of the entry at this index, or -1 if the log has no such entry. */
const getTermAt = (index: number) =>
  index === snapshot.lastIncludedIndex
    ? snapshot.lastIncludedTerm
    : (log[index - snapshot.lastIncludedIndex - 1]?.term ?? -1);
const resetElectionTimer = (node: Node) => node.setTimer('election', 300 + node.random() * 300);

function persistState(node: Node) {
  node.persist({ term, votedFor, snapshot, log });
  node.report('log', { term, lastIndex: getLastLogIndex(), lastTerm: getTermAt(getLastLogIndex()) });
}

export function onStart(node: Node) {
  node.become('follower', term);
  resetElectionTimer(node);
}

interface PersistentState {
  term: number;
  votedFor: string | null;
  snapshot: Snapshot;
  log: LogEntry[];
}

export function onRestart(node: Node, saved: PersistentState | null) {
  if (saved) ({ term, votedFor, snapshot, log } = saved);
  restoreFromSnapshot();
  onStart(node);
}

function restoreFromSnapshot() {
  data = { ...snapshot.data };
  sessions = { ...snapshot.sessions };
  commitIndex = lastApplied = snapshot.lastIncludedIndex;
}

function becomeFollower(node: Node, newTerm: number) {
  if (newTerm > term) {
    term = newTerm;
    votedFor = null;
    leaderId = null;
    persistState(node);
  } else if (role === 'follower') return;
  if (role === 'leader') {
    node.cancelTimer('heartbeat');
    resetElectionTimer(node);
  }
  role = 'follower';
  node.become('follower', term);
}

export function onTimer(node: Node, timer: string) {
  if (timer === 'heartbeat') {
    for (const peer of node.peers) replicateTo(node, peer);
    node.setTimer('heartbeat', 100);
    return;
  }
  role = 'candidate';
  term++;
  votedFor = node.id;
  leaderId = null;
  votesReceived = [node.id];
  persistState(node);
  node.become('candidate', term);
  const lastLogTerm = getTermAt(getLastLogIndex());
  for (const peer of node.peers)
    node.send(peer, { type: 'RequestVote', term, lastLogIndex: getLastLogIndex(), lastLogTerm });
  resetElectionTimer(node);
}

export function onClient(node: Node, request: Request) {
  if (role !== 'leader') return node.redirect(request, leaderId);
  log.push({ term, request });
  persistState(node);
  for (const peer of node.peers) replicateTo(node, peer);
}

function replicateTo(node: Node, peer: string) {
  const prevLogIndex = (nextIndex[peer] ?? 1) - 1;
  if (prevLogIndex < snapshot.lastIncludedIndex)
    return node.send(peer, { type: 'InstallSnapshot', term, snapshot });
  const entries = log.slice(prevLogIndex - snapshot.lastIncludedIndex);
  node.send(peer, {
    type: 'AppendEntries',
    term,
    prevLogIndex,
    prevLogTerm: getTermAt(prevLogIndex),
    entries,
    leaderCommit: commitIndex,
  });
}

export function onMessage(node: Node, from: string, message: Message) {
  if (message.term > term) becomeFollower(node, message.term);
  switch (message.type) {
    case 'RequestVote': {
      const lastLogTerm = getTermAt(getLastLogIndex());
      const isUpToDate =
        message.lastLogTerm > lastLogTerm ||
        (message.lastLogTerm === lastLogTerm && message.lastLogIndex >= getLastLogIndex());
      const voteGranted = message.term === term && (votedFor === null || votedFor === from) && isUpToDate;
      if (voteGranted) {
        votedFor = from;
        persistState(node);
        resetElectionTimer(node);
      }
      return node.send(from, { type: 'RequestVoteResponse', term, voteGranted });
    }
    case 'RequestVoteResponse':
      if (
        role !== 'candidate' ||
        message.term !== term ||
        !message.voteGranted ||
        votesReceived.includes(from)
      )
        return;
      votesReceived.push(from);
      if (votesReceived.length > (node.peers.length + 1) / 2) becomeLeader(node);
      return;
    case 'AppendEntries':
      return handleAppendEntries(node, from, message);
    case 'AppendEntriesResponse':
      return handleAppendEntriesResponse(node, from, message);
    case 'InstallSnapshot':
      return handleInstallSnapshot(node, from, message);
  }
}

function becomeLeader(node: Node) {
  role = 'leader';
  leaderId = node.id;
  node.become('leader', term);
  node.cancelTimer('election');
  for (const peer of node.peers) {
    nextIndex[peer] = getLastLogIndex() + 1;
    matchIndex[peer] = 0;
  }
  onTimer(node, 'heartbeat');
}

function handleAppendEntries(node: Node, from: string, message: Extract<Message, { type: 'AppendEntries' }>) {
  if (message.term < term)
    return node.send(from, { type: 'AppendEntriesResponse', term, success: false, index: 0 });
  becomeFollower(node, message.term);
  leaderId = from;
  resetElectionTimer(node);
  const hasMatchingEntry =
    message.prevLogIndex < snapshot.lastIncludedIndex ||
    getTermAt(message.prevLogIndex) === message.prevLogTerm;
  if (!hasMatchingEntry) {
    const index = Math.min(message.prevLogIndex - 1, getLastLogIndex());
    return node.send(from, { type: 'AppendEntriesResponse', term, success: false, index });
  }
  let hasLogChanged = false;
  message.entries.forEach((entry, i) => {
    const index = message.prevLogIndex + 1 + i;
    if (index <= snapshot.lastIncludedIndex || getTermAt(index) === entry.term) return;
    log.length = index - snapshot.lastIncludedIndex - 1;
    log.push(entry);
    hasLogChanged = true;
  });
  if (hasLogChanged) persistState(node);
  const index = message.prevLogIndex + message.entries.length;
  node.send(from, { type: 'AppendEntriesResponse', term, success: true, index });
  commitIndex = Math.max(commitIndex, Math.min(message.leaderCommit, index));
  applyCommittedEntries(node);
}

function handleAppendEntriesResponse(
  node: Node,
  from: string,
  message: Extract<Message, { type: 'AppendEntriesResponse' }>,
) {
  if (role !== 'leader' || message.term !== term) return;
  const newMatchIndex = Math.max(matchIndex[from] ?? 0, message.index);
  if (!message.success) {
    nextIndex[from] = newMatchIndex + 1;
    return replicateTo(node, from);
  }
  matchIndex[from] = newMatchIndex;
  nextIndex[from] = Math.max(nextIndex[from] ?? 1, newMatchIndex + 1);
  // An entry stored on a majority is committed only if it is from the current term. Figure 8 of the paper
  // shows why.
  const matchIndexes = [getLastLogIndex(), ...node.peers.map((peer) => matchIndex[peer] ?? 0)].sort(
    (a, b) => b - a,
  );
  const majorityIndex = matchIndexes[Math.floor(matchIndexes.length / 2)] ?? 0;
  if (majorityIndex > commitIndex && getTermAt(majorityIndex) === term) {
    commitIndex = majorityIndex;
    applyCommittedEntries(node);
  }
}

function handleInstallSnapshot(
  node: Node,
  from: string,
  message: Extract<Message, { type: 'InstallSnapshot' }>,
) {
  if (message.term < term) return;
  becomeFollower(node, message.term);
  leaderId = from;
  resetElectionTimer(node);
  if (message.snapshot.lastIncludedIndex > commitIndex) {
    log =
      getTermAt(message.snapshot.lastIncludedIndex) === message.snapshot.lastIncludedTerm
        ? log.slice(message.snapshot.lastIncludedIndex - snapshot.lastIncludedIndex)
        : [];
    snapshot = message.snapshot;
    restoreFromSnapshot();
    persistState(node);
  }
  node.send(from, {
    type: 'AppendEntriesResponse',
    term,
    success: true,
    index: message.snapshot.lastIncludedIndex,
  });
}

function applyCommittedEntries(node: Node) {
  while (lastApplied < commitIndex) {
    const entry = log[lastApplied - snapshot.lastIncludedIndex];
    if (!entry) throw new Error(`committed entry ${lastApplied + 1} is missing from the log`);
    lastApplied++;
    node.apply(lastApplied, entry);
    const { request } = entry;
    const session = sessions[request.client];
    if (session && session.id > request.id) continue;
    if (session?.id !== request.id) {
      if (request.op === 'put') data[request.key] = request.value;
      sessions[request.client] = { id: request.id, value: data[request.key] ?? null };
    }
    if (role === 'leader') node.reply(request, sessions[request.client]?.value);
  }
  if (lastApplied - snapshot.lastIncludedIndex < SNAPSHOT_THRESHOLD) return;
  const remainingEntries = log.slice(lastApplied - snapshot.lastIncludedIndex);
  snapshot = {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: getTermAt(lastApplied),
    data: { ...data },
    sessions: { ...sessions },
  };
  log = remainingEntries;
  persistState(node);
}
