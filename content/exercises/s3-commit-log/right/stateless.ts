import type { Node, Request } from 'quorum/exercise';

type S3Response = { type: string; id: number; key: string; body: { token: string; value: number } };
type Scan = { request: Request; values: number[]; timeoutMs: number };

/** This solution caches nothing. Each request scans the log from the start and backs off after a timeout. */
const scans = new Map<number, Scan>();

const getKey = (scan: Scan) => `log/${scan.values.length + 1}`;

function send(node: Node, scan: Scan, fields: object = { type: 'Get' }) {
  node.send('s3', { ...fields, id: scan.request.id, key: getKey(scan) });
  node.setTimer(String(scan.request.id), scan.timeoutMs);
}

export function onClient(node: Node, request: Request) {
  const scan = { request, values: [], timeoutMs: 100 };
  scans.set(request.id, scan);
  send(node, scan);
}

export function onTimer(node: Node, timer: string) {
  const scan = scans.get(Number(timer));
  if (!scan) return;
  scan.timeoutMs *= 2;
  send(node, scan);
}

export function onMessage(node: Node, _from: string, { type, id, key, body }: S3Response) {
  const scan = scans.get(id);
  if (!scan || key !== getKey(scan)) return;
  const { op, key: token, value } = scan.request;
  if (type === 'Found' && body.token !== token) scan.values.push(body.value);
  else if (type === (op === 'read' ? 'NotFound' : 'Found')) {
    scans.delete(id);
    return node.reply(scan.request, op === 'read' ? scan.values : scan.values.length + 1);
  }
  send(
    node,
    scan,
    type === 'NotFound' ? { type: 'Put', body: { token, value }, ifNoneMatch: '*' } : undefined,
  );
}
