import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
const cart = new Set<string>();

/** This also runs after a crash, unless you export `onRestart(node, saved)`. */
export function onStart(node: Node) {
  node.setTimer('gossip', 200);
}

export function onTimer(node: Node) {
  // Send your state to each of node.peers with node.send(peer, { type: 'State', … }).
  node.setTimer('gossip', 200);
}

export function onMessage(node: Node, from: string, message: { type: string }) {
  node.note(`should merge the ${message.type} message from ${from}`);
}

export function onClient(node: Node, request: Request) {
  if (request.op === 'add') cart.add(request.key);
  if (request.op === 'remove') cart.delete(request.key);
  node.become('has', [...cart].join(' ') || 'nothing');
  node.reply(request, request.op === 'read' ? [...cart] : null);
}
