import type { Node, Request } from 'quorum/exercise';

const MAX_CONCURRENT_CALLS = 3;
const MAX_QUEUE_LENGTH = 2;
const MAX_WAIT_MS = 100;
const CALL_TIMEOUT_MS = 300;

type Pool = { running: Set<number>; waiting: Request[] };
const pools: Record<string, Pool> = {};

function getPool(service: string): Pool {
  pools[service] ??= { running: new Set(), waiting: [] };
  return pools[service];
}

export function onClient(node: Node, request: Request) {
  const { running, waiting } = getPool(request.key);
  if (running.size < MAX_CONCURRENT_CALLS) return startCall(node, request);
  if (waiting.length >= MAX_QUEUE_LENGTH) return node.reply(request, 'rejected');
  waiting.push(request);
  node.setTimer(`${request.key} ${request.id}`, MAX_WAIT_MS);
}

function startCall(node: Node, { key, id }: Request) {
  getPool(key).running.add(id);
  node.send(key, { type: 'Call', id });
  // Reusing the timer's name replaces the queue timeout with the call timeout.
  node.setTimer(`${key} ${id}`, CALL_TIMEOUT_MS);
}

export function onMessage(node: Node, from: string, result: { id: number; status: string }) {
  finishCall(node, getPool(from), result.id, result.status);
}

export function onTimer(node: Node, timer: string) {
  const [service = '', requestId] = timer.split(' ');
  const pool = getPool(service);
  const id = Number(requestId);
  const queueIndex = pool.waiting.findIndex((request) => request.id === id);
  if (queueIndex < 0) return finishCall(node, pool, id, 'timeout');
  pool.waiting.splice(queueIndex, 1);
  node.reply({ id }, 'rejected');
}

function finishCall(node: Node, pool: Pool, id: number, status: string) {
  if (!pool.running.delete(id)) return;
  node.reply({ id }, status);
  const next = pool.waiting.shift();
  if (next) startCall(node, next);
}
