import type { Node, Request } from 'quorum/exercise';

type Result = { type: 'Result'; id: number; status: 'ok' | 'error' };

export function onClient(node: Node, request: Request) {
  // Call the service only if it has a free slot. Otherwise, use node.reply(request, 'rejected').
  node.send(request.key, { type: 'Call', id: request.id });
}

/** `_from` is the name of the service that responded. */
export function onMessage(node: Node, _from: string, { id, status }: Result) {
  node.reply({ id }, status);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
