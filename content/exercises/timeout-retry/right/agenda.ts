import type { Node, Request } from 'quorum/exercise';

type Job = { id: number; delaysMs: number[]; dueAt: number; isInFlight: boolean };

/**
 * This solution draws all of a request's backoff delays in advance, using equal jitter. One periodic tick
 * handles whatever is due, and the retry budget is tracked as debt instead of tokens.
 */
export default class {
  jobs: Job[] = [];
  debt = 0;

  onClient(node: Node, { id }: Request) {
    const delaysMs = [100, 200, 300].map((maxDelayMs) => Math.round((maxDelayMs * (1 + node.random())) / 2));
    this.jobs.push({ id, delaysMs, dueAt: 0, isInFlight: false });
    this.onTimer(node);
  }

  onTimer(node: Node) {
    for (const job of this.jobs.filter(({ dueAt }) => dueAt <= node.now())) {
      if (job.isInFlight) this.onMessage(node, '', { id: job.id, status: 'timeout' });
      else {
        Object.assign(job, { isInFlight: true, dueAt: Math.floor(node.now()) + 100 });
        node.send('orders', { type: 'Call', id: job.id });
      }
    }
    if (this.jobs.length > 0) node.setTimer('tick', 15);
  }

  onMessage(node: Node, _from: string, { id, status }: { id: number; status: string }) {
    const job = this.jobs.find((other) => other.id === id);
    if (!job) return;
    const delayMs = job.delaysMs.shift();
    if (status === 'ok' && this.debt > 0) this.debt--;
    if (status === 'ok' || status === 'invalid' || delayMs === undefined || this.debt > 195) {
      this.jobs = this.jobs.filter((other) => other !== job);
      return node.reply(job, status);
    }
    this.debt += 5;
    Object.assign(job, { isInFlight: false, dueAt: node.now() + delayMs });
  }
}
