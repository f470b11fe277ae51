import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
let value: unknown = null;
let version = 0;

export function onClient(node: Node, request: Request) {
  if (request.op === 'put') {
    value = request.value;
    version++;
    // This lets the grader check that no two puts share a version. Report all of it, with any tiebreaker.
    node.report('version', { id: request.id, version });
    for (const peer of node.peers) node.send(peer, { type: 'Store', id: request.id, version, value });
  }
  // This is R = 1 and W = 1. Instead, store the request and reply once a quorum has responded.
  node.reply(request, value);
}

export function onMessage(_node: Node, _from: string, message: { type: string; id: number; value: unknown }) {
  // Is this value newer than the one this node has? The sender also needs an acknowledgment.
  if (message.type === 'Store') value = message.value;
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
