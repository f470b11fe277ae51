import type { Node, Request } from 'quorum/exercise';

export function onClient(node: Node, request: Request) {
  // Allow the request only if the bucket for request.key has request.value tokens.
  // Otherwise, reply with the number of milliseconds to wait.
  node.reply(request, 'allowed');
}

/** You need messages and timers only in the last two stages. */
export function onMessage(node: Node, from: string, _message: unknown) {
  node.note(`message from ${from}`);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
