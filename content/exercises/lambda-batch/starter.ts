import type { Node, Request } from 'quorum/exercise';

type SqsRecord = { messageId: string; groupId: string | null; body: { orderId: number } };
type Batch = { records: SqsRecord[]; timeoutMs: number; fifo: boolean };
type Message = { type: 'Shipped' | 'Duplicate' | 'Failed'; id: string };

export function onClient(node: Node, request: Request) {
  const { records } = request.value as Batch;
  for (const { messageId, body } of records)
    node.send('warehouse', { type: 'Ship', id: messageId, orderId: body.orderId });
  // This tells Lambda to delete the whole batch. Wait for the responses, and list the failures.
  node.reply(request, { batchItemFailures: [] });
}

export function onMessage(node: Node, _from: string, message: Message) {
  node.note(`call ${message.id} returned ${message.type}`);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
