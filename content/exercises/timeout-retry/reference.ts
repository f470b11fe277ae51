import type { Node, Request } from 'quorum/exercise';

const CALL_TIMEOUT_MS = 100;
const MAX_ATTEMPTS = 4;
const BASE_DELAY_MS = 50;
const MAX_DELAY_MS = 300;
const MAX_TOKENS = 200;
const TOKENS_PER_RETRY = 5;

let tokens = MAX_TOKENS;
/** This counts the attempts made so far, keyed by request id. */
const attempts = new Map<number, number>();

export function onClient(node: Node, request: Request) {
  startAttempt(node, request.id);
}

export function onMessage(node: Node, _from: string, { id, status }: { id: number; status: string }) {
  node.cancelTimer(`timeout ${id}`);
  finishAttempt(node, id, status);
}

export function onTimer(node: Node, timer: string) {
  const [kind, id] = timer.split(' ');
  if (kind === 'retry') startAttempt(node, Number(id));
  else finishAttempt(node, Number(id), 'timeout');
}

function startAttempt(node: Node, id: number) {
  attempts.set(id, (attempts.get(id) ?? 0) + 1);
  node.send('orders', { type: 'Call', id });
  node.setTimer(`timeout ${id}`, CALL_TIMEOUT_MS);
}

function finishAttempt(node: Node, id: number, status: string) {
  const attemptCount = attempts.get(id) ?? 0;
  const hasFailed = status === 'error' || status === 'timeout';
  if (hasFailed && attemptCount < MAX_ATTEMPTS && tokens >= TOKENS_PER_RETRY) {
    tokens -= TOKENS_PER_RETRY;
    const maxBackoffMs = Math.min(MAX_DELAY_MS, BASE_DELAY_MS * 2 ** attemptCount);
    return node.setTimer(`retry ${id}`, node.random() * maxBackoffMs);
  }
  if (status === 'ok') tokens = Math.min(MAX_TOKENS, tokens + 1);
  attempts.delete(id);
  node.reply({ id }, status);
}
