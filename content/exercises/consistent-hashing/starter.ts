import type { Node, Request } from 'quorum/exercise';

type Server = { name: string; weight: number };

let servers: Server[] = [];

/** Returns an unsigned 32-bit hash: FNV-1a, with MurmurHash3's finalizer to spread similar strings. */
function hash(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

export function onClient(node: Node, request: Request) {
  if (request.op === 'configure') {
    servers = request.value as Server[];
    return node.reply(request, true);
  }
  // What happens to this formula when the list changes?
  const owners = (request.value as string[]).map((key) => servers[hash(key) % servers.length]?.name);
  node.reply(request, owners);
}
