import type { Node, Request } from 'quorum/exercise';

export function onClient(node: Node, request: Request) {
  // Is an eventually consistent read good enough for every request.op?
  node.send('table', { type: 'GetItem', id: request.id, key: request.key, consistent: false });
}

export function onMessage(node: Node, _from: string, message: { type: string; id: number; value?: unknown }) {
  if (message.type === 'Item') node.reply({ id: message.id }, message.value);
  // Later stages also send 'Throttled' and 'Items'. Store the request so that you can retry it.
}

export function onTimer(node: Node, timer: string) {
  node.note(`should retry ${timer}`);
}
