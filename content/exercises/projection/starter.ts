import type { Node, Request } from 'quorum/exercise';

type Event = { position: number; account: string; amount: number };

const balances: Record<string, number> = {};
let position = 0;

export function onMessage(node: Node, _from: string, { events }: { events: Event[] }) {
  for (const event of events) {
    // Is this the next event in the log?
    balances[event.account] = (balances[event.account] ?? 0) + event.amount;
    position = event.position;
  }
  node.become('applied', `#${position}`);
}

export function onClient(node: Node, request: Request) {
  node.reply(request, { balance: balances[request.key] ?? 0, position });
}

// Later stages need onStart(node), onTimer(node, timer) and onRestart(node, saved).
