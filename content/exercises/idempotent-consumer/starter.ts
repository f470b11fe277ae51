import type { Node } from 'quorum/exercise';

type Delivery = { type: 'Delivery'; id: number; receipt: number; body: { key: string } };
type Message =
  | Delivery
  | { type: 'Empty' | 'Deleted' }
  | { type: 'Credited' | 'Duplicate' | 'Failed'; key: string };

/** This also runs after a crash. */
export function onStart(node: Node) {
  node.send('queue', { type: 'Receive' });
}

export function onMessage(node: Node, _from: string, message: Message) {
  if (message.type === 'Delivery') {
    node.become('working', message.body.key);
    node.send('table', { type: 'Credit', key: message.body.key });
  }
  // Once the table responds, send { type: 'Delete', id, receipt } to the queue and receive the next message.
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
