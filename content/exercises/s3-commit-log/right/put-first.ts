import type { Node, Request } from 'quorum/exercise';

type Entry = { token: string; value: unknown };
type S3Response = { type: string; id: number; key: string; body: Entry };

/**
 * This solution serves one request at a time and keeps its copy of the log on disk. An append writes without
 * looking first and reads only after a 412. After any other error, or a timeout, it repeats the same call.
 */
export default class {
  known: Entry[] = [];
  queue: Request[] = [];
  isTaken = false;

  get nextKey() {
    return `log/${this.known.length + 1}`;
  }

  onRestart(_node: Node, saved: Entry[] | null) {
    this.known = saved ?? [];
  }

  onClient(node: Node, request: Request) {
    if (this.queue.push(request) === 1) this.onTimer(node);
  }

  onTimer(node: Node) {
    for (let [head] = this.queue; head; [head] = this.queue) {
      const { id, op, key: token, value } = head;
      const position = this.known.map((entry) => entry.token).indexOf(token) + 1;
      if (position === 0) {
        const put = { type: 'Put', body: { token, value, writer: node.id }, ifNoneMatch: '*' };
        node.send('s3', {
          id,
          key: this.nextKey,
          ...(op === 'read' || this.isTaken ? { type: 'Get' } : put),
        });
        return node.setTimer('repeat', 500);
      }
      node.reply(head, position);
      this.queue.shift();
    }
  }

  onMessage(node: Node, _from: string, { type, id, key, body }: S3Response) {
    const [head] = this.queue;
    if (head?.id !== id || key !== this.nextKey) return;
    if (type === 'Conflict' || type === 'InternalError')
      return node.setTimer('repeat', 50 * node.random() + 5);
    this.isTaken = type === 'PreconditionFailed';
    if (type === 'NotFound') {
      node.reply(
        head,
        this.known.map(({ value }) => value),
      );
      this.queue.shift();
    } else if (!this.isTaken) {
      this.known.push(type === 'Found' ? body : { token: head.key, value: head.value });
      node.persist(this.known);
    }
    this.onTimer(node);
  }
}
