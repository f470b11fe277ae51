import type { Node } from 'quorum/exercise';

type ReceiptHandle = { id: number; receipt: number };
type Message = ReceiptHandle & { type: string; key: string; body: { key: string }; credited?: boolean };

/**
 * This solution polls continuously and groups the duplicate deliveries of a payment. It looks a payment up
 * before crediting it, and it retries a failed credit twice without waiting.
 */
export default class {
  jobs = new Map<string, { deliveries: ReceiptHandle[]; attempts: number }>();

  onStart(node: Node) {
    node.send('queue', { type: 'Receive' });
    this.onTimer(node);
  }

  onTimer(node: Node) {
    for (const { deliveries } of this.jobs.values())
      for (const delivery of deliveries) node.send('queue', { ...delivery, type: 'Extend' });
    node.setTimer('extend all', 25_000);
  }

  onMessage(node: Node, from: string, message: Message) {
    if (from === 'table') return this.onTableResponse(node, message);
    if (message.type !== 'Deleted') node.send('queue', { type: 'Receive' });
    if (message.type !== 'Delivery') return;
    const { key } = message.body;
    const job = this.jobs.get(key) ?? { deliveries: [], attempts: 0 };
    this.jobs.set(key, job);
    if (job.deliveries.push(message) === 1) node.send('table', { type: 'Lookup', key });
  }

  onTableResponse(node: Node, { type, key, credited }: Message) {
    const job = this.jobs.get(key);
    if (!job) return;
    const isCredited = credited ?? type !== 'Failed';
    if (!isCredited && job.attempts++ < 3)
      return node.send('table', { type: 'Credit', key, token: `payment/${key}` });
    this.jobs.delete(key);
    if (isCredited)
      for (const delivery of job.deliveries) node.send('queue', { ...delivery, type: 'Delete' });
  }
}
