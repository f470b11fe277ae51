import type { Node, Request } from 'quorum/exercise';

const NODES = ['a', 'b', 'c'];

let clock = [0, 0, 0];

const hasLargerEntry = (x: number[], y: number[]) => x.some((count, i) => count > (y[i] ?? 0));

function compareClocks([x, y]: [number[], number[]]) {
  if (hasLargerEntry(x, y)) return hasLargerEntry(y, x) ? 'concurrent' : 'after';
  return hasLargerEntry(y, x) ? 'before' : 'same';
}

export function onRestart(_node: Node, saved: number[] | null) {
  if (saved) clock = saved;
}

export function onClient(node: Node, request: Request) {
  if (request.op === 'compare')
    return node.reply(request, compareClocks(request.value as [number[], number[]]));
  clock = clock.map((count, i) => (NODES[i] === node.id ? count + 1 : count));
  node.persist(clock);
  node.become('at', clock.join());
  if (request.op === 'send') node.send(request.value as string, { type: 'Hello', clock });
  node.reply(request, clock);
}

export function onMessage(node: Node, _from: string, message: { clock: number[] }) {
  clock = clock.map((count, i) => Math.max(count, message.clock[i] ?? 0));
  node.persist(clock);
  node.become('at', clock.join());
}
