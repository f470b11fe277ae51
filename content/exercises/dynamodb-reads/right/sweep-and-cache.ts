import type { Node, Request } from 'quorum/exercise';

/**
 * This solution uses neither batches nor jitter. A periodic sweep sends one GetItem for each price that is
 * due, and product pages are served from a cache.
 */
type PendingRead = {
  key: string;
  consistent: boolean;
  dueAt: number;
  backoffMs: number;
  onPrice: (price: unknown) => void;
};

export default class Shop {
  pendingReads = new Map<number, PendingRead>();
  cache = new Map<string, { price: unknown; expiresAt: number }>();
  lastReadId = 0;

  onClient(node: Node, request: Request) {
    const cached = this.cache.get(request.key);
    const consistent = request.op !== 'browse';
    if (!consistent && cached && node.now() < cached.expiresAt) return node.reply(request, cached.price);
    const keys = (request.value as string[] | null) ?? [request.key];
    const prices: unknown[] = keys.map(() => undefined);
    keys.forEach((key, i) => {
      const onPrice = (price: unknown) => {
        prices[i] = price;
        if (!prices.includes(undefined)) node.reply(request, request.op === 'basket' ? prices : price);
      };
      this.pendingReads.set(++this.lastReadId, { key, consistent, dueAt: 0, backoffMs: 40, onPrice });
    });
    node.setTimer('sweep', 5);
  }

  onTimer(node: Node) {
    for (const [id, read] of this.pendingReads) {
      if (read.dueAt > node.now()) continue;
      node.send('table', {
        type: 'GetItem',
        id,
        key: read.key,
        ...(read.consistent && { consistent: true }),
      });
      read.backoffMs *= 1.5;
      read.dueAt = node.now() + read.backoffMs;
    }
    if (this.pendingReads.size > 0) node.setTimer('sweep', 50);
  }

  onMessage(node: Node, _from: string, response: { type: string; id: number; key: string; value: unknown }) {
    if (response.type !== 'Item') return;
    this.cache.set(response.key, { price: response.value, expiresAt: node.now() + 900 });
    this.pendingReads.get(response.id)?.onPrice(response.value);
    this.pendingReads.delete(response.id);
  }
}
