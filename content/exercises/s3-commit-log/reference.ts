import type { Node, Request } from 'quorum/exercise';

type Entry = { token: string; value: number };
type S3Response = { id: string; key: string } & (
  | { type: 'Found'; body: Entry }
  | { type: 'NotFound' | 'Written' | 'PreconditionFailed' | 'Conflict' | 'InternalError' }
);

const TIMEOUT_MS = 200;

/** The entries that this writer has read so far. They never change, so they are safe to cache. */
const log: Entry[] = [];
const calls = new Map<string, { request: Request; position: number }>();
let callCount = 0;

export function onClient(node: Node, request: Request) {
  advance(node, request);
}

export function onMessage(node: Node, _from: string, response: S3Response) {
  const call = calls.get(response.id);
  if (!call) return;
  calls.delete(response.id);
  const { request, position } = call;
  if (response.type === 'Written') return node.reply(request, position);
  if (response.type === 'NotFound') return handleEndOfLog(node, request, position);
  if (response.type === 'Found') log[position - 1] = response.body;
  // No error tells us whose entry is at the position, or whether there is one, so we read it.
  advance(node, request);
}

export function onTimer(node: Node, id: string) {
  const call = calls.get(id);
  if (!call) return;
  calls.delete(id);
  advance(node, call.request);
}

/** Replies if the request's token is in the log, and otherwise reads the next entry. */
function advance(node: Node, request: Request) {
  const index = log.findIndex((entry) => entry.token === request.key);
  if (index >= 0) return node.reply(request, index + 1);
  callS3(node, request, log.length + 1, { type: 'Get' });
}

function handleEndOfLog(node: Node, request: Request, position: number) {
  if (request.op === 'append') return putEntry(node, request, position);
  const values = log.map((entry) => entry.value);
  node.reply(request, values);
}

function putEntry(node: Node, request: Request, position: number) {
  const body = { token: request.key, value: request.value };
  callS3(node, request, position, { type: 'Put', body, ifNoneMatch: '*' });
}

function callS3(node: Node, request: Request, position: number, message: object) {
  // The counter starts over after a crash, so it could match a late response if it were the whole ID.
  const id = `${request.id}.${callCount++}`;
  calls.set(id, { request, position });
  node.send('s3', { key: `log/${position}`, ...message, id });
  node.setTimer(id, TIMEOUT_MS);
}
