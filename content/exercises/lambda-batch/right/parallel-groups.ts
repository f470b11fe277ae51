import type { Node, Request } from 'quorum/exercise';

type SqsRecord = { messageId: string; groupId: string | null; body: { orderId: number } };
type Lane = { records: SqsRecord[]; attempts: number };

/**
 * This solution processes message groups in parallel, and treats each record of a standard queue as a group.
 * It times out each call, tries it three times, uses only half of its time, and remembers what it has shipped.
 */
export default class {
  shipped = new Set<number>();
  lanesByCall = new Map<string, Lane>();
  request: Request | undefined;
  records: SqsRecord[] = [];
  callCount = 0;

  onClient(node: Node, request: Request) {
    const { records, timeoutMs } = request.value as { records: SqsRecord[]; timeoutMs: number };
    this.request = request;
    this.records = records;
    node.setTimer('half time', timeoutMs / 2);
    for (const group of new Set(records.map(({ groupId, messageId }) => groupId ?? messageId)))
      this.advance(node, {
        records: records.filter(({ groupId, messageId }) => (groupId ?? messageId) === group),
        attempts: 0,
      });
    if (this.lanesByCall.size === 0) this.respond(node);
  }

  advance(node: Node, lane: Lane) {
    const orderId = lane.records.find(({ body }) => !this.shipped.has(body.orderId))?.body.orderId;
    if (orderId === undefined || lane.attempts++ === 3) return;
    const id = `${this.request?.id}/${this.callCount++}/${orderId}`;
    this.lanesByCall.set(id, lane);
    node.send('warehouse', { type: 'Ship', id, orderId, token: String(orderId) });
    node.setTimer(id, 61);
  }

  onMessage(node: Node, _from: string, { type, id }: { type: string; id: string }) {
    const lane = this.lanesByCall.get(id);
    if (type !== 'Failed') this.shipped.add(Number(id.split('/')[2]));
    if (type !== 'Failed' && lane) lane.attempts = 0;
    this.onTimer(node, id);
  }

  onTimer(node: Node, timer: string) {
    if (timer === 'half time') return this.respond(node);
    const lane = this.lanesByCall.get(timer);
    if (!lane) return;
    this.lanesByCall.delete(timer);
    this.advance(node, lane);
    if (this.lanesByCall.size === 0) this.respond(node);
  }

  respond(node: Node) {
    const batchItemFailures = this.records
      .filter(({ body }) => !this.shipped.has(body.orderId))
      .map(({ messageId }) => ({ itemIdentifier: messageId }));
    if (this.request) node.reply(this.request, batchItemFailures.length > 0 ? { batchItemFailures } : null);
    this.lanesByCall.clear();
    node.cancelTimer('half time');
  }
}
