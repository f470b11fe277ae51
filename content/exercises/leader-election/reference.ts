import type { Node } from 'quorum/exercise';

/** This is Raft's leader election without the log (Ongaro and Ousterhout 2014, section 5.2). */
type Message =
  | { type: 'RequestVote'; term: number }
  | { type: 'RequestVoteResponse'; term: number; voteGranted: boolean }
  | { type: 'Heartbeat'; term: number };

let role: 'follower' | 'candidate' | 'leader' = 'follower';
let term = 0;
let votedFor: string | null = null;
let votesReceived = new Set<string>();

const resetElectionTimer = (node: Node) => node.setTimer('election', 300 + node.random() * 300);

function becomeFollower(node: Node, newTerm: number) {
  if (newTerm > term) {
    term = newTerm;
    votedFor = null;
    node.persist({ term, votedFor });
  }
  if (role !== 'follower') {
    role = 'follower';
    node.cancelTimer('heartbeat');
    resetElectionTimer(node);
  }
  node.become('follower', term);
}

export function onStart(node: Node) {
  node.become('follower', term);
  resetElectionTimer(node);
}

export function onRestart(node: Node, saved: { term: number; votedFor: string | null } | null) {
  if (saved) ({ term, votedFor } = saved);
  onStart(node);
}

export function onTimer(node: Node, timer: string) {
  if (timer === 'heartbeat') {
    for (const peer of node.peers) node.send(peer, { type: 'Heartbeat', term });
    node.setTimer('heartbeat', 100);
    return;
  }
  role = 'candidate';
  term++;
  votedFor = node.id;
  votesReceived = new Set([node.id]);
  node.persist({ term, votedFor });
  node.become('candidate', term);
  for (const peer of node.peers) node.send(peer, { type: 'RequestVote', term });
  resetElectionTimer(node);
  becomeLeaderIfElected(node);
}

function becomeLeaderIfElected(node: Node) {
  if (role !== 'candidate' || votesReceived.size <= (node.peers.length + 1) / 2) return;
  role = 'leader';
  node.become('leader', term);
  node.cancelTimer('election');
  onTimer(node, 'heartbeat');
}

export function onMessage(node: Node, from: string, message: Message) {
  if (message.term > term) becomeFollower(node, message.term);
  switch (message.type) {
    case 'RequestVote': {
      const voteGranted = message.term === term && (votedFor === null || votedFor === from);
      if (voteGranted) {
        votedFor = from;
        node.persist({ term, votedFor });
        resetElectionTimer(node);
        node.report('vote', { term, candidate: from });
      }
      node.send(from, { type: 'RequestVoteResponse', term, voteGranted });
      return;
    }
    case 'RequestVoteResponse':
      if (message.voteGranted && message.term === term) votesReceived.add(from);
      becomeLeaderIfElected(node);
      return;
    case 'Heartbeat':
      if (message.term < term) return;
      becomeFollower(node, message.term);
      resetElectionTimer(node);
  }
}
