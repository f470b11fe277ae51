import type { Node, Request } from 'quorum/exercise';

const CAPACITY = 5;
const MS_PER_TOKEN = 100;
const OWNER_TIMEOUT_MS = 30;

type Response = 'allowed' | number;
type Message = { type: 'Take'; request: Request } | { type: 'Decision'; id: number; response: Response };

const buckets = new Map<string, { tokens: number; updatedAt: number }>();
const forwarded = new Map<number, Request>();

function takeTokens(node: Node, { key, value }: Request): Response {
  const cost = Number(value);
  const now = node.now();
  const bucket = buckets.get(key) ?? { tokens: CAPACITY, updatedAt: now };
  buckets.set(key, bucket);
  bucket.tokens = Math.min(CAPACITY, bucket.tokens + (now - bucket.updatedAt) / MS_PER_TOKEN);
  bucket.updatedAt = now;
  if (bucket.tokens < cost) return Math.ceil((cost - bucket.tokens) * MS_PER_TOKEN);
  bucket.tokens -= cost;
  return 'allowed';
}

/** Hashing spreads the customers over the gateways, and sorting makes every gateway agree. */
function findOwner(node: Node, key: string): string {
  const gateways = [node.id, ...node.peers].sort();
  const hash = [...key].reduce((sum, character) => sum + character.charCodeAt(0), 0);
  return gateways[hash % gateways.length] as string;
}

export function onClient(node: Node, request: Request) {
  const owner = findOwner(node, request.key);
  if (owner === node.id) return node.reply(request, takeTokens(node, request));
  forwarded.set(request.id, request);
  node.send(owner, { type: 'Take', request });
  node.setTimer(String(request.id), OWNER_TIMEOUT_MS);
}

export function onMessage(node: Node, from: string, message: Message) {
  if (message.type === 'Take') {
    const response = takeTokens(node, message.request);
    node.send(from, { type: 'Decision', id: message.request.id, response });
  } else if (forwarded.delete(message.id)) node.reply(message, message.response);
}

export function onTimer(node: Node, timer: string) {
  const request = forwarded.get(Number(timer));
  if (!request) return;
  forwarded.delete(request.id);
  // The owner is unreachable, so this gateway's own bucket for the customer decides.
  node.reply(request, takeTokens(node, request));
}
