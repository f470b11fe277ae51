import type { Node, Request } from 'quorum/exercise';

type Result = { type: 'Result'; id: number; status: 'ok' | 'invalid' | 'error' };

export function onStart(node: Node) {
  node.become('closed');
}

export function onClient(node: Node, request: Request) {
  // While the breaker is open, call node.reply(request, 'rejected') instead of calling the service.
  node.send('payments', { type: 'Call', id: request.id });
  // The result may never arrive, so start a timeout with node.setTimer(name, ms).
}

export function onMessage(node: Node, _from: string, { id, status }: Result) {
  node.reply({ id }, status);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
