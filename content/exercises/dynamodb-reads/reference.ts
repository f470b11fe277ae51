import type { Node, Request } from 'quorum/exercise';

type Item = { key: string; value: number | null };
type TableResponse = { id: string } & (
  | ({ type: 'Item' } & Item)
  | { type: 'Items'; items: Item[]; unprocessed: string[] }
  | { type: 'Throttled' }
);

const pendingReads = new Map<
  string,
  { request: Request; missing: string[]; items: Item[]; attempts: number }
>();

export function onClient(node: Node, request: Request) {
  const missing = request.op === 'basket' ? (request.value as string[]) : [request.key];
  pendingReads.set(`${request.id}`, { request, missing, items: [], attempts: 0 });
  onTimer(node, `${request.id}`);
}

/**
 * One timer serves as both timeout and backoff. When it fires, the next attempt reads whatever is missing.
 */
export function onTimer(node: Node, id: string) {
  const read = pendingReads.get(id);
  if (!read) return;
  const { op, key } = read.request;
  const consistent = op !== 'browse';
  if (op === 'basket') node.send('table', { type: 'BatchGetItem', id, keys: read.missing, consistent });
  else node.send('table', { type: 'GetItem', id, key, consistent });
  node.setTimer(id, 50 + node.random() * Math.min(1000, 50 * 2 ** read.attempts++));
}

function finishRead(node: Node, id: string, value: unknown) {
  node.reply({ id: Number(id) }, value);
  node.cancelTimer(id);
  pendingReads.delete(id);
}

export function onMessage(node: Node, _from: string, response: TableResponse) {
  const read = pendingReads.get(response.id);
  if (!read) return;
  if (response.type === 'Throttled') return;
  if (response.type === 'Item') return finishRead(node, response.id, response.value);
  read.items.push(...response.items);
  read.missing = response.unprocessed;
  if (read.missing.length > 0) return;
  const getPrice = (key: string) => read.items.find((item) => item.key === key)?.value ?? null;
  finishRead(node, response.id, (read.request.value as string[]).map(getPrice));
}
