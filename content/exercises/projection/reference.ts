import type { Node, Request } from 'quorum/exercise';

type Event = { position: number; account: string; amount: number };

let view = { position: 0, balances: {} as Record<string, number> };
/** This buffers events that arrived out of order, keyed by position. */
const buffered = new Map<number, Event>();
const pendingQueries = new Set<Request>();

export function onStart(node: Node) {
  node.setTimer('poll', 0);
}

export function onRestart(node: Node, saved: typeof view | null) {
  view = saved ?? view;
  onStart(node);
}

export function onTimer(node: Node) {
  node.send('log', { type: 'Read', after: view.position });
  node.setTimer('poll', 200);
}

export function onMessage(node: Node, _from: string, { events }: { events: Event[] }) {
  for (const event of events) if (event.position > view.position) buffered.set(event.position, event);
  for (let next = buffered.get(view.position + 1); next; next = buffered.get(view.position + 1))
    applyEvent(node, next);
  answerReadyQueries(node);
}

export function onClient(node: Node, request: Request) {
  pendingQueries.add(request);
  answerReadyQueries(node);
}

function applyEvent(node: Node, { position, account, amount }: Event) {
  buffered.delete(position);
  view.balances[account] = (view.balances[account] ?? 0) + amount;
  view.position = position;
  node.persist(view);
  node.become('applied', `#${position}`);
}

function answerReadyQueries(node: Node) {
  for (const request of pendingQueries) {
    if (Number(request.value) > view.position) continue;
    pendingQueries.delete(request);
    node.reply(request, { balance: view.balances[request.key] ?? 0, position: view.position });
  }
}
