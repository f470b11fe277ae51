import type { Node, Request } from 'quorum/exercise';

type LogResponse = { id: number; stream: string } & (
  | { type: 'Events'; events: { version: number; amount: number }[]; more: boolean }
  | { type: 'Appended'; version: number }
  | { type: 'Conflict' }
);

const requests = new Map<number, Request>();

export function onClient(node: Node, request: Request) {
  requests.set(request.id, request);
  node.send('log', { type: 'Read', id: request.id, stream: request.key, after: 0 });
}

export function onMessage(node: Node, _from: string, response: LogResponse) {
  const request = requests.get(response.id);
  if (!request) return;
  // Replay the events, then decide. To make a change, send { type: 'Append', id, stream, amount, expected }.
  node.reply(request, request.op === 'balance' ? 0 : 'refused');
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
