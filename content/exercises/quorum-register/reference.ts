import type { Node, Request } from 'quorum/exercise';

/**
 * This is the multi-writer ABD register (Attiya, Bar-Noy and Dolev). Every operation queries a majority and
 * then stores the newest value on a majority. The id of the put breaks ties between equal versions.
 */
type VersionedValue = { version: number; putId: number; value: unknown };
type Message = { id: number } & (
  | { type: 'Query' }
  | { type: 'QueryResponse'; versioned: VersionedValue }
  | { type: 'Store'; versioned: VersionedValue }
  | { type: 'StoreAck' }
);

const QUORUM_SIZE = 3;

let local: VersionedValue = { version: 0, putId: 0, value: null };
const pendingOperations = new Map<
  number,
  { request: Request; awaiting: 'QueryResponse' | 'StoreAck'; responders: string[]; newest: VersionedValue }
>();

const isNewer = (a: VersionedValue, b: VersionedValue) => (a.version - b.version || a.putId - b.putId) > 0;

function broadcast(node: Node, message: Message) {
  for (const to of [node.id, ...node.peers]) node.send(to, message);
}

export function onRestart(node: Node, saved: VersionedValue | null) {
  if (saved) local = saved;
  node.become('holds', `${local.value}`);
}

export function onClient(node: Node, request: Request) {
  pendingOperations.set(request.id, { request, awaiting: 'QueryResponse', responders: [], newest: local });
  broadcast(node, { type: 'Query', id: request.id });
}

export function onMessage(node: Node, from: string, message: Message) {
  const { id } = message;
  if (message.type === 'Query') return node.send(from, { type: 'QueryResponse', id, versioned: local });
  if (message.type !== 'Store') return handleResponse(node, from, message);
  if (isNewer(message.versioned, local)) {
    local = message.versioned;
    node.persist(local);
    node.become('holds', `${local.value}`);
  }
  node.send(from, { type: 'StoreAck', id });
}

function handleResponse(node: Node, from: string, message: Message) {
  const { id } = message;
  const op = pendingOperations.get(id);
  if (!op || op.awaiting !== message.type || op.responders.includes(from)) return;
  op.responders.push(from);
  if (message.type === 'QueryResponse' && isNewer(message.versioned, op.newest))
    op.newest = message.versioned;
  if (op.responders.length < QUORUM_SIZE) return;
  if (op.awaiting === 'StoreAck') {
    pendingOperations.delete(id);
    return node.reply(op.request, op.newest.value);
  }
  const version = op.newest.version + 1;
  if (op.request.op === 'put') {
    op.newest = { version, putId: id, value: op.request.value };
    node.report('version', { id, version: [version, op.newest.putId] });
  }
  op.awaiting = 'StoreAck';
  op.responders = [];
  broadcast(node, { type: 'Store', id, versioned: op.newest });
}
