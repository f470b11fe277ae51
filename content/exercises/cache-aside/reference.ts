import type { Node, Request } from 'quorum/exercise';

type Message =
  | { type: 'Hit' | 'Row'; id: number; value: number | null }
  | { type: 'Miss'; id: number; lease: number }
  | { type: 'Wait' | 'Stored' | 'Rejected' | 'Deleted' | 'Written'; id: number };

/** This is longer than a round trip, so a request never has two calls to the cache in flight. */
const CACHE_TIMEOUT_MS = 450;
const LEASE_WAIT_MS = 50;

const pending = new Map<number, Request & { lease?: number }>();

export function onClient(node: Node, request: Request) {
  const { id, op, key, value } = request;
  pending.set(id, request);
  if (op === 'get') callCache(node, request);
  else node.send('db', { type: 'Write', id, key, value });
}

export function onMessage(node: Node, _from: string, message: Message) {
  const request = pending.get(message.id);
  // The request has been answered, or it arrived before a crash.
  if (!request) return;
  const { id, key } = request;
  node.cancelTimer(String(id));
  if (message.type === 'Hit') finishRequest(node, id, message.value);
  if (message.type === 'Wait') node.setTimer(String(id), LEASE_WAIT_MS);
  if (message.type === 'Miss') {
    request.lease = message.lease;
    node.send('db', { type: 'Read', id, key });
  }
  if (message.type === 'Row') {
    node.send('cache', { type: 'Set', id, key, value: message.value, lease: request.lease });
    finishRequest(node, id, message.value);
  }
  // Deleting after the write also ends the lease of anyone who may have read the old value.
  if (message.type === 'Written') callCache(node, request);
  if (message.type === 'Deleted') finishRequest(node, id, true);
}

export function onTimer(node: Node, timer: string) {
  const request = pending.get(Number(timer));
  if (request) callCache(node, request);
}

function callCache(node: Node, { id, op, key }: Request) {
  node.send('cache', { type: op === 'get' ? 'Get' : 'Delete', id, key });
  node.setTimer(String(id), CACHE_TIMEOUT_MS);
}

function finishRequest(node: Node, id: number, value: unknown) {
  node.reply({ id }, value);
  pending.delete(id);
}
