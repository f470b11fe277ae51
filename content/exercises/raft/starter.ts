import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
let term = 0;
let leaderId: string | null = null;
const log: { term: number; request: Request }[] = [];

/** Call this whenever the term, the vote, or the log changes. */
function persistState(node: Node) {
  node.persist({ term, log });
  // This lets the grader check your commits. Once you compact the log, count the snapshot's entries too.
  node.report('log', { term, lastIndex: log.length, lastTerm: log.at(-1)?.term ?? 0 });
}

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
    leaderId = null;
    persistState(node);
    node.become('candidate', term);
    // Request a vote from each peer with node.send(peer, { type: 'RequestVote', term }).
  }
}

export function onMessage(node: Node, from: string, message: { type: string; term: number }) {
  node.note(`received ${message.type} from ${from}`);
}

export function onClient(node: Node, request: Request) {
  // Only the leader serves clients. It calls node.reply(request, value) once a majority has stored the entry.
  // Every node calls node.apply(index, entry) for each committed entry that it applies.
  node.redirect(request, leaderId);
}
