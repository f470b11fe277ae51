import type { Node } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
let term = 0;

export function onStart(node: Node) {
  node.become('follower', term);
  node.setTimer('election', 300 + node.random() * 300);
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
  onStart(node);
}

export function onTimer(node: Node, timer: string) {
  if (timer === 'election') {
    term++;
    node.become('candidate', term);
    // Request a vote from each peer with node.send(peer, { type: 'RequestVote', term }).
  }
}

export function onMessage(node: Node, from: string, message: { type: string; term: number }) {
  node.note(`received ${message.type} from ${from}`);
  if (message.type === 'RequestVote' && message.term > term) {
    term = message.term;
    grantVote(node, from);
  }
  // Vote at most once per term. Once a majority has voted for you, call node.become('leader', term).
}

function grantVote(node: Node, candidate: string) {
  // This lets the grader check how votes are cast and counted.
  node.report('vote', { term, candidate });
  node.send(candidate, { type: 'Vote', term });
}
