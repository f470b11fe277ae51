import type { Node, Request } from 'quorum/exercise';

type Row = { id: number; service: string; isRunning: boolean; deadline: number; status?: string };

/**
 * This solution uses one table instead of a pool per service, and rescans it after every event and on a
 * periodic tick. It sends new calls before the replies that freed their slots.
 */
export default class {
  rows: Row[] = [];

  onClient(node: Node, { id, key }: Request) {
    this.rows.push({ id, service: key, isRunning: false, deadline: Math.floor(node.now()) + 100 });
    this.onTimer(node);
  }

  onMessage(node: Node, _from: string, { id, status }: { id: number; status: string }) {
    for (const row of this.rows) if (row.id === id) row.status = status;
    this.onTimer(node);
  }

  onTimer(node: Node) {
    const remaining: Row[] = [];
    for (const row of this.rows) {
      const position = remaining.filter(({ service }) => service === row.service).length;
      if (row.deadline <= node.now() || position >= 5) row.status ??= row.isRunning ? 'timeout' : 'rejected';
      if (row.status) continue;
      remaining.push(row);
      if (row.isRunning || position >= 3) continue;
      Object.assign(row, { isRunning: true, deadline: node.now() + 300 });
      node.send(row.service, { type: 'Call', id: row.id });
    }
    for (const row of this.rows) if (row.status) node.reply(row, row.status);
    this.rows = remaining;
    if (remaining.length > 0) node.setTimer('tick', 15);
  }
}
