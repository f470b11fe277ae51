import type { Node, Request } from 'quorum/exercise';

type Ask = { id: number; key: string; cost: number };
type Message = ({ type: 'Ask' } & Ask) | { type: 'Verdict'; id: number; waitMs: number };

/**
 * This solution uses the generic cell rate algorithm (GCRA), which stores only the time at which each bucket
 * will be full. The last gateway decides for every customer. The others poll for overdue answers, and after
 * one they decide alone for 300 ms, like an open circuit breaker.
 */
export default class {
  fullAt: Record<string, number> = {};
  waiting: (Ask & { deadline: number })[] = [];
  aloneUntil = 0;

  computeWait(node: Node, { key, cost }: Ask): number {
    const now = Math.floor(node.now());
    const fullAt = Math.max(now, this.fullAt[key] ?? 0) + 100 * cost;
    if (fullAt - now <= 500) this.fullAt[key] = fullAt;
    return fullAt - now - 500;
  }

  answer(node: Node, id: number, waitMs: number) {
    this.waiting = this.waiting.filter((ask) => ask.id !== id);
    node.reply({ id }, waitMs > 0 ? waitMs : 'allowed');
  }

  onClient(node: Node, { id, key, value }: Request) {
    const ask = { id, key, cost: value as number };
    const coordinator = node.peers.reduce((last, peer) => (peer > last ? peer : last), node.id);
    if (coordinator === node.id || node.now() < this.aloneUntil)
      return this.answer(node, id, this.computeWait(node, ask));
    node.send(coordinator, { type: 'Ask', ...ask });
    if (this.waiting.push({ ...ask, deadline: node.now() + 80 }) === 1) node.setTimer('poll', 15);
  }

  onMessage(node: Node, from: string, message: Message) {
    if (message.type === 'Verdict') this.answer(node, message.id, message.waitMs);
    else node.send(from, { type: 'Verdict', id: message.id, waitMs: this.computeWait(node, message) });
  }

  onTimer(node: Node) {
    for (const ask of this.waiting.filter(({ deadline }) => deadline <= node.now())) {
      this.aloneUntil = node.now() + 300;
      this.answer(node, ask.id, this.computeWait(node, ask));
    }
    if (this.waiting.length > 0) node.setTimer('poll', 15);
  }
}
