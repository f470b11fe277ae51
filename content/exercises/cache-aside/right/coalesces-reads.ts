import type { Node, Request } from 'quorum/exercise';

type Message = { type: string; id: string; value: unknown; lease: number };
type Callback = (response: Message) => void;

/**
 * This solution answers all the gets that were waiting for a key with one lookup, and it resends calls well
 * before they time out. It wraps cached values, and it deletes a key both before and after writing it.
 */
export default class {
  callbacks = new Map<string, Callback>();
  waitingByKey = new Map<string, Set<Request>>();
  deletes = new Map<number, Request>();

  call(node: Node, to: string, message: object, callback: Callback = () => {}) {
    // A counter would repeat after a crash.
    const id = `${node.now()}/${node.random()}`;
    this.callbacks.set(id, callback);
    node.send(to, { ...message, id });
  }

  onMessage(_node: Node, _from: string, message: Message) {
    this.callbacks.get(message.id)?.(message);
    this.callbacks.delete(message.id);
  }

  onClient(node: Node, request: Request) {
    const { id, key, value } = request;
    if (request.op === 'get') {
      const waiting = this.waitingByKey.get(key) ?? new Set();
      this.waitingByKey.set(key, waiting.add(request));
      return this.onTimer(node);
    }
    this.call(node, 'cache', { type: 'Delete', key });
    this.call(node, 'db', { type: 'Write', key, value }, () => {
      this.deletes.set(id, request);
      this.onTimer(node);
    });
  }

  onTimer(node: Node) {
    for (const { id, key } of this.deletes.values())
      this.call(node, 'cache', { type: 'Delete', key }, () => {
        if (this.deletes.delete(id)) node.reply({ id }, null);
      });
    for (const [key, waiting] of this.waitingByKey) this.lookUp(node, key, waiting);
    if (this.deletes.size + this.waitingByKey.size > 0) node.setTimer('resend', 120);
  }

  lookUp(node: Node, key: string, waiting: Set<Request>) {
    // A get that arrives later may follow a write that this lookup misses.
    const covered = [...waiting];
    const answer = (value: unknown) => {
      for (const request of covered) if (waiting.delete(request)) node.reply(request, value);
      if (this.waitingByKey.get(key)?.size === 0) this.waitingByKey.delete(key);
    };
    this.call(node, 'cache', { type: 'Get', key }, ({ type, value: cached, lease }) => {
      if (type === 'Hit') answer((cached as { price: unknown }).price);
      if (type !== 'Miss') return;
      this.call(node, 'db', { type: 'Read', key }, ({ value: price }) => {
        this.call(node, 'cache', { type: 'Set', key, value: { price }, lease }, () => answer(price));
      });
    });
  }
}
