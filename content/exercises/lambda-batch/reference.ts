import type { Node, Request } from 'quorum/exercise';

type SqsRecord = { messageId: string; groupId: string | null; body: { orderId: number } };
type Batch = { records: SqsRecord[]; timeoutMs: number; fifo: boolean };
type Message = { type: 'Shipped' | 'Duplicate' | 'Failed'; id: string };
type Invocation = { request: Request; fifo: boolean; unprocessed: SqsRecord[]; failed: SqsRecord[] };

const REPLY_MARGIN_MS = 200;

let current: Invocation | undefined;

export function onClient(node: Node, request: Request) {
  const { records, timeoutMs, fifo } = request.value as Batch;
  current = { request, fifo, unprocessed: records, failed: [] };
  node.setTimer('deadline', timeoutMs - REPLY_MARGIN_MS);
  shipNextOrder(node, current);
}

export function onMessage(node: Node, _from: string, message: Message) {
  const record = current?.unprocessed[0];
  // The response may belong to an earlier invocation.
  if (!current || message.id !== record?.messageId) return;
  current.unprocessed.shift();
  if (message.type === 'Failed') {
    current.failed.push(record);
    if (current.fifo) return finishInvocation(node, current);
  }
  shipNextOrder(node, current);
}

export function onTimer(node: Node) {
  if (current) finishInvocation(node, current);
}

function shipNextOrder(node: Node, invocation: Invocation) {
  const [record] = invocation.unprocessed;
  if (!record) return finishInvocation(node, invocation);
  const { orderId } = record.body;
  node.send('warehouse', { type: 'Ship', id: record.messageId, orderId, token: `order/${orderId}` });
}

function finishInvocation(node: Node, { request, failed, unprocessed }: Invocation) {
  // A call that is still in flight may or may not succeed, and its token makes the retry safe.
  const retries = [...failed, ...unprocessed];
  node.reply(request, { batchItemFailures: retries.map(({ messageId }) => ({ itemIdentifier: messageId })) });
  current = undefined;
}
