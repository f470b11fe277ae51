import type { Node, Request } from 'quorum/exercise';

const CALL_TIMEOUT_MS = 200;
const OPEN_DURATION_MS = 1000;
const WINDOW_SIZE = 10;
const FAILURE_THRESHOLD = 5;

type State = 'closed' | 'open' | 'half-open';
let state: State = 'closed';
let stateChangedAt = 0;
/** This sliding window holds the outcomes of the most recent calls. A failure is `true`. */
let outcomes: boolean[] = [];
const inFlight = new Set<number>();

function transitionTo(node: Node, next: State) {
  state = next;
  stateChangedAt = node.now();
  outcomes = [];
  node.become(state);
}

export function onStart(node: Node) {
  transitionTo(node, 'closed');
}

export function onClient(node: Node, request: Request) {
  if (state === 'open' && node.now() - stateChangedAt >= OPEN_DURATION_MS) transitionTo(node, 'half-open');
  else if (state !== 'closed') return node.reply(request, 'rejected');
  inFlight.add(request.id);
  node.send('payments', { type: 'Call', id: request.id });
  node.setTimer(String(request.id), CALL_TIMEOUT_MS);
}

export function onMessage(node: Node, _from: string, result: { id: number; status: string }) {
  node.cancelTimer(String(result.id));
  finishCall(node, result.id, result.status);
}

export function onTimer(node: Node, timer: string) {
  finishCall(node, Number(timer), 'timeout');
}

function finishCall(node: Node, id: number, status: string) {
  if (!inFlight.delete(id)) return;
  node.reply({ id }, status);
  const hasFailed = status === 'error' || status === 'timeout';
  // The breaker stays open longer than the call timeout, so only the probe can finish while it is half-open.
  if (state === 'half-open') transitionTo(node, hasFailed ? 'open' : 'closed');
  else if (state === 'closed') {
    outcomes = [...outcomes, hasFailed].slice(-WINDOW_SIZE);
    if (outcomes.length === WINDOW_SIZE && outcomes.filter(Boolean).length >= FAILURE_THRESHOLD)
      transitionTo(node, 'open');
  }
}
