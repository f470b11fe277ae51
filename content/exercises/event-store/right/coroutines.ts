import type { Node, Request } from 'quorum/exercise';

type LogResponse = { type: string; id: number; events: { amount: number }[]; more: boolean };

/**
 * This solution runs each request as a coroutine that rebuilds its account from the last snapshot, so it
 * maintains no current state. A deposit cannot overdraw an account, so it is appended without a read or an
 * expected version.
 */
export default class {
  snapshots: Record<string, [number, number]> = {};
  coroutines = new Map<number, Generator<object, unknown, LogResponse>>();

  *serve(node: Node, { op, key: stream, value }: Request): Generator<object, unknown, LogResponse> {
    if (op === 'deposit') {
      yield { type: 'Append', stream, amount: value };
      return 'ok';
    }
    let [after, balance] = this.snapshots[stream] ?? [0, 0];
    for (;;) {
      const { events, more } = yield { type: 'Read', stream, after };
      after += events.length;
      balance = events.reduce((total, { amount }) => total + amount, balance);
      if (after >= (this.snapshots[stream]?.[0] ?? 0) + 10) {
        this.snapshots[stream] = [after, balance];
        node.persist(this.snapshots);
      }
      if (more) continue;
      if (op === 'balance') return balance;
      if (balance < Number(value)) return 'refused';
      const { type } = yield { type: 'Append', stream, amount: -Number(value), expected: after };
      if (type === 'Appended') return 'ok';
    }
  }

  onRestart(_node: Node, saved: this['snapshots'] | null) {
    this.snapshots = saved ?? {};
  }

  onClient(node: Node, request: Request) {
    this.coroutines.set(request.id, this.serve(node, request));
    this.onMessage(node, '', { id: request.id } as LogResponse);
  }

  onMessage(node: Node, _from: string, response: LogResponse) {
    const next = this.coroutines.get(response.id)?.next(response);
    if (next?.done) node.reply(response, next.value);
    else if (next) node.send('log', { ...next.value, id: response.id });
  }
}
