import type { Node, Request } from 'quorum/exercise';

type Entry = { token: string; value: number };
type S3Response = { id: string; key: string } & (
  | { type: 'Found'; body: Entry }
  | { type: 'NotFound' | 'Written' | 'PreconditionFailed' | 'Conflict' | 'InternalError' }
);

const requests = new Map<string, Request>();

export function onClient(node: Node, request: Request) {
  const id = String(request.id);
  requests.set(id, request);
  node.send('s3', { type: 'Get', id, key: 'log/1' });
}

export function onMessage(node: Node, _from: string, response: S3Response) {
  const request = requests.get(response.id);
  if (!request) return;
  // Find the end of the log. To append, send { type: 'Put', id, key, body, ifNoneMatch: '*' }.
  node.reply(request, request.op === 'read' ? [] : 1);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
