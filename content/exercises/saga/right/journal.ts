import type { Node, Request } from 'quorum/exercise';

const SERVICES = ['stock', 'payment', 'shipping', 'stock'];

/**
 * This solution has no state machine. It journals every response and derives the next message from the
 * journal. It retries as rarely and aborts as early as the rules allow, and it compensates both early steps
 * whether or not they ran.
 */
export default class {
  journal: Record<string, { id: number; startedAt: number; entries: string[] }> = {};

  onStart(node: Node) {
    node.setTimer('sweep', 300);
  }

  onRestart(node: Node, saved: this['journal'] | null) {
    this.journal = saved ?? {};
    this.onStart(node);
  }

  onTimer(node: Node) {
    for (const saga in this.journal) this.advance(node, saga);
    this.onStart(node);
  }

  onClient(node: Node, { id, key }: Request) {
    this.journal[key] = { id, startedAt: node.now(), entries: [] };
    this.advance(node, key);
  }

  onMessage(node: Node, _from: string, { type, saga, step }: { type: string; saga: string; step: number }) {
    const entries = this.journal[saga]?.entries;
    const entry = type === 'Refused' ? 'abort' : type + step;
    if (!entries || entries.includes(entry)) return;
    entries.push(entry);
    this.advance(node, saga);
  }

  advance(node: Node, saga: string) {
    const order = this.journal[saga];
    if (!order) return;
    const { id, startedAt, entries } = order;
    if (!entries.includes('Done1') && node.now() - startedAt > 1000) entries.push('abort');
    const isCompensating = entries.includes('abort');
    const step = (isCompensating ? [1, 0] : [0, 1, 2, 3]).find(
      (index) => !entries.includes((isCompensating ? 'Undone' : 'Done') + index),
    );
    const service = step === undefined ? undefined : SERVICES[step];
    if (!service) delete this.journal[saga];
    node.persist(this.journal);
    if (!service) node.reply({ id }, isCompensating ? 'undone' : 'done');
    else node.send(service, { type: isCompensating ? 'Undo' : 'Do', saga, step });
  }
}
