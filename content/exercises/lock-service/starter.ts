import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
let token = 0;

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}

export function onClient(node: Node, request: Request) {
  switch (request.op) {
    case 'acquire':
      // This grants the lock to everyone. Reply with null while a lease is active. node.now() returns the
      // time in milliseconds.
      token++;
      return node.reply(request, token);
    case 'renew':
    case 'release':
      // request.value is the client's token. Does it still hold the lock?
      return node.reply(request, true);
    case 'read':
      // In the last stage, read and write requests are sent to the node named `store`.
      return node.reply(request, null);
    case 'write':
      return node.reply(request, false);
  }
}
