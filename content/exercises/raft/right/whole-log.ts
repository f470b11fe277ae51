import type { Node, Request } from 'quorum/exercise';

/**
 * This solution is a class whose leader always sends its snapshot and entire log, so it never searches for
 * the point where two logs diverge. A new leader starts with a no-op entry, and followers also poll the
 * leader on their own timer. It reports applied requests with 0-based indexes, and leaves out the no-ops.
 */
interface LogEntry {
  term: number;
  request: Request | null;
}
interface Snapshot {
  lastIndex: number;
  term: number;
  values: [string, unknown][];
  sessions: [string, { id: number; value: unknown }][];
}
interface Header {
  term: number;
  lastIndex: number;
  lastTerm: number;
}
interface FullLog extends Header {
  kind: 'FullLog';
  snapshot: Snapshot;
  log: LogEntry[];
  commitIndex: number;
}
type Message = FullLog | (Header & { kind: 'RequestVote' | 'VoteGranted' | 'Ack' | 'Poll' });

export default class Replica {
  term = 0;
  votedFor = '';
  snapshot: Snapshot = { lastIndex: 0, term: 0, values: [], sessions: [] };
  log: LogEntry[] = [];
  leaderId = '';
  /**
   * This is the highest log index received from the current term's leader. It is persisted so that a delayed
   * message cannot shorten the log after a restart.
   */
  lastReceivedIndex = 0;
  lastApplied = 0;
  values = new Map<string, unknown>();
  sessions = new Map<string, { id: number; value: unknown }>();
  votesReceived = new Set<string>();
  matchIndex: Record<string, number> = {};

  getLastIndex = () => this.snapshot.lastIndex + this.log.length;
  getLastTerm = () => this.log.at(-1)?.term ?? this.snapshot.term;

  onStart(node: Node) {
    this.resetElectionTimer(node);
    node.setTimer('poll', 500);
  }
  onRestart(
    node: Node,
    disk: Pick<Replica, 'term' | 'votedFor' | 'snapshot' | 'log' | 'lastReceivedIndex'> | null,
  ) {
    Object.assign(this, disk);
    this.restoreFromSnapshot();
    this.onStart(node);
  }
  restoreFromSnapshot() {
    this.values = new Map(this.snapshot.values);
    this.sessions = new Map(this.snapshot.sessions);
    this.lastApplied = this.snapshot.lastIndex;
  }
  persistState(node: Node) {
    const { term, votedFor, snapshot, log, lastReceivedIndex } = this;
    node.persist({ term, votedFor, snapshot, log, lastReceivedIndex });
    node.report('log', { term, lastIndex: this.getLastIndex(), lastTerm: this.getLastTerm() });
  }
  resetElectionTimer(node: Node) {
    node.setTimer('election', 350 + node.random() * 350);
  }
  sendMessage(node: Node, to: string, kind: Message['kind'], fields: Partial<Omit<FullLog, 'kind'>> = {}) {
    node.send(to, {
      kind,
      term: this.term,
      lastIndex: this.getLastIndex(),
      lastTerm: this.getLastTerm(),
      ...fields,
    });
  }
  replicate(node: Node, to = node.peers) {
    const { snapshot, log, lastApplied: commitIndex } = this;
    for (const peer of to) this.sendMessage(node, peer, 'FullLog', { snapshot, log, commitIndex });
  }

  onTimer(node: Node, timer: string) {
    if (timer === 'heartbeat') {
      this.replicate(node);
      node.setTimer('heartbeat', 90);
    } else if (timer === 'poll') {
      if (this.leaderId && this.leaderId !== node.id) this.sendMessage(node, this.leaderId, 'Poll');
      node.setTimer('poll', 500);
    } else {
      this.startTerm(this.term + 1);
      this.votedFor = node.id;
      this.votesReceived = new Set([node.id]);
      this.persistState(node);
      for (const peer of node.peers) this.sendMessage(node, peer, 'RequestVote');
      this.resetElectionTimer(node);
    }
  }

  startTerm(term: number) {
    this.term = term;
    this.votedFor = '';
    this.leaderId = '';
    this.lastReceivedIndex = 0;
  }

  onClient(node: Node, request: Request) {
    if (this.leaderId === node.id) this.appendEntry(node, request);
    else node.redirect(request, this.leaderId || null);
  }
  appendEntry(node: Node, request: Request | null) {
    this.log = [...this.log, { term: this.term, request }];
    this.persistState(node);
    this.replicate(node);
  }

  onMessage(node: Node, from: string, message: Message) {
    if (message.term > this.term) {
      if (this.leaderId === node.id) {
        node.cancelTimer('heartbeat');
        node.become('follower');
        this.resetElectionTimer(node);
      }
      this.startTerm(message.term);
      this.persistState(node);
    }
    if (message.term < this.term) return this.sendMessage(node, from, 'Poll');
    if (message.kind === 'RequestVote') {
      const isUpToDate =
        message.lastTerm > this.getLastTerm() ||
        (message.lastTerm === this.getLastTerm() && message.lastIndex >= this.getLastIndex());
      if (!isUpToDate || (this.votedFor && this.votedFor !== from)) return;
      this.votedFor = from;
      this.persistState(node);
      this.resetElectionTimer(node);
      this.sendMessage(node, from, 'VoteGranted');
    } else if (message.kind === 'VoteGranted') {
      this.votesReceived.add(from);
      if (this.leaderId || this.votesReceived.size < 3) return;
      this.leaderId = node.id;
      this.matchIndex = {};
      node.cancelTimer('election');
      node.become('leader', `term ${this.term}`);
      this.appendEntry(node, null);
      node.setTimer('heartbeat', 90);
    } else if (message.kind === 'FullLog') this.handleFullLog(node, from, message);
    else if (this.leaderId !== node.id) return;
    else if (message.kind === 'Poll') this.replicate(node, [from]);
    else {
      this.matchIndex[from] = Math.max(this.matchIndex[from] ?? 0, message.lastIndex);
      const majorityIndex =
        [this.getLastIndex(), ...node.peers.map((peer) => this.matchIndex[peer] ?? 0)].sort(
          (a, b) => b - a,
        )[2] ?? 0;
      // The no-op is the first entry of this term, so committing it also commits all earlier entries.
      if (
        majorityIndex > this.lastApplied &&
        this.log[majorityIndex - this.snapshot.lastIndex - 1]?.term === this.term
      )
        this.applyUpTo(node, majorityIndex);
    }
  }

  handleFullLog(node: Node, from: string, { lastIndex, snapshot, log, commitIndex }: FullLog) {
    this.leaderId = from;
    this.resetElectionTimer(node);
    if (lastIndex > this.lastReceivedIndex) {
      this.lastReceivedIndex = lastIndex;
      this.snapshot = snapshot;
      this.log = log;
      if (this.lastApplied < snapshot.lastIndex) this.restoreFromSnapshot();
      this.persistState(node);
    }
    this.sendMessage(node, from, 'Ack', { lastIndex });
    this.applyUpTo(node, Math.min(commitIndex, lastIndex));
  }

  applyUpTo(node: Node, commitIndex: number) {
    for (; this.lastApplied < commitIndex; this.lastApplied++) {
      const request = this.log[this.lastApplied - this.snapshot.lastIndex]?.request;
      if (!request) continue;
      node.apply(this.lastApplied, request);
      if ((this.sessions.get(request.client)?.id ?? 0) < request.id) {
        if (request.op === 'put') this.values.set(request.key, request.value);
        this.sessions.set(request.client, { id: request.id, value: this.values.get(request.key) ?? null });
      }
      const session = this.sessions.get(request.client);
      if (this.leaderId === node.id && session?.id === request.id) node.reply(request, session.value);
    }
    if (this.lastApplied - this.snapshot.lastIndex < 25) return;
    const term = this.log[this.lastApplied - this.snapshot.lastIndex - 1]?.term ?? this.snapshot.term;
    this.log = this.log.slice(this.lastApplied - this.snapshot.lastIndex);
    this.snapshot = {
      lastIndex: this.lastApplied,
      term,
      values: [...this.values],
      sessions: [...this.sessions],
    };
    this.persistState(node);
  }
}
