import type { Node, Request } from 'quorum/exercise';

type Result = { type: 'Result'; id: number; status: 'ok' | 'invalid' | 'error' };

export function onClient(node: Node, request: Request) {
  node.send('orders', { type: 'Call', id: request.id });
  // The result may never arrive, so start a timeout with node.setTimer(name, ms).
}

export function onMessage(node: Node, _from: string, { id, status }: Result) {
  // Would another attempt help?
  node.reply({ id }, status);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
