import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
let counter = 0;

export function onClient(node: Node, request: Request) {
  if (request.op === 'compare') {
    const [x, y] = request.value as [number, number];
    return node.reply(request, x < y ? 'before' : 'after');
  }
  counter++;
  node.become('at', JSON.stringify(counter));
  if (request.op === 'send') node.send(request.value as string, { type: 'Hello' });
  node.reply(request, counter);
}

export function onMessage(node: Node, from: string, message: { type: string }) {
  // Every later event on this node happens after the send. What does the message need to carry?
  node.note(`received ${message.type} from ${from}`);
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
