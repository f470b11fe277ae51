import type { Node, Request } from 'quorum/exercise';

/**
 * This solution checks all deadlines, in whole milliseconds, on one periodic tick. It stores the sliding
 * window as ten bits and the state as a number of permits, and it never calls `become`.
 */
export default class {
  deadlines = new Map<number, number>();
  failureBits = 0;
  callCount = 0;
  permits = Number.POSITIVE_INFINITY;
  probeId = 0;
  halfOpenAt = Number.POSITIVE_INFINITY;

  onStart(node: Node) {
    node.setTimer('tick', 15);
  }

  onTimer(node: Node) {
    for (const [id, deadline] of this.deadlines)
      if (deadline <= node.now()) this.onMessage(node, '', { id, status: 'timeout' });
    if (this.halfOpenAt <= node.now()) [this.permits, this.halfOpenAt] = [1, Number.POSITIVE_INFINITY];
    this.onStart(node);
  }

  onClient(node: Node, { id }: Request) {
    if (this.permits === 0) return node.reply({ id }, 'rejected');
    if (--this.permits === 0) this.probeId = id;
    this.deadlines.set(id, Math.floor(node.now()) + 200);
    node.send('payments', { type: 'Call', id, probe: this.probeId === id });
  }

  onMessage(node: Node, _from: string, { id, status }: { id: number; status: string }) {
    if (!this.deadlines.delete(id)) return;
    const failureBit = ['ok', 'invalid'].includes(status) ? 0 : 1;
    this.failureBits = ((this.failureBits << 1) | failureBit) & 1023;
    const shouldTrip = ++this.callCount >= 10 && this.failureBits.toString(2).replaceAll('0', '').length >= 5;
    if (id === this.probeId ? failureBit : shouldTrip && this.permits > 1)
      [this.permits, this.halfOpenAt] = [0, Math.floor(node.now()) + 1000];
    else if (id === this.probeId) [this.permits, this.callCount] = [Number.POSITIVE_INFINITY, 0];
    node.reply({ id }, status);
  }
}
