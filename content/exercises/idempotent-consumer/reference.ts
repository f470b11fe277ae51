import type { Node } from 'quorum/exercise';

type Delivery = { type: 'Delivery'; id: number; receipt: number; body: { key: string } };
type Message =
  | Delivery
  | { type: 'Empty' | 'Deleted' }
  | { type: 'Credited' | 'Duplicate' | 'Failed'; key: string };

const HEARTBEAT_INTERVAL_MS = 10_000;

let inFlight: Delivery | undefined;

export function onStart(node: Node) {
  inFlight = undefined;
  node.become('idle');
  node.send('queue', { type: 'Receive' });
}

export function onMessage(node: Node, _from: string, message: Message) {
  if (message.type === 'Empty') return onStart(node);
  if (message.type === 'Delivery') {
    inFlight = message;
    node.become('working', inFlight.body.key);
    node.setTimer('heartbeat', HEARTBEAT_INTERVAL_MS);
    return creditPayment(node, inFlight);
  }
  // The response may belong to a credit from before a crash.
  if (!('key' in message) || message.key !== inFlight?.body.key) return;
  // A failed message is not deleted, so the queue redelivers it and counts the attempts.
  if (message.type !== 'Failed') sendToQueue(node, 'Delete', inFlight);
  onStart(node);
}

export function onTimer(node: Node, timer: string) {
  if (!inFlight) return;
  sendToQueue(node, 'Extend', inFlight);
  node.setTimer(timer, HEARTBEAT_INTERVAL_MS);
}

function creditPayment(node: Node, { body }: Delivery) {
  node.send('table', { type: 'Credit', key: body.key, token: body.key });
}

function sendToQueue(node: Node, type: 'Delete' | 'Extend', { id, receipt }: Delivery) {
  node.send('queue', { type, id, receipt });
}
