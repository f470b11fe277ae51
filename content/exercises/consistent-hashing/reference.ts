// biome-ignore-all lint/style/noNonNullAssertion: The ring is never empty, and every index is within it.

import type { Node, Request } from 'quorum/exercise';

type Server = { name: string; weight: number };

const POINTS_PER_WEIGHT = 100;
const REPLICA_COUNT = 3;

let servers: Server[];
let ring: { position: number; name: string }[];

/** Returns an unsigned 32-bit hash: FNV-1a, with MurmurHash3's finalizer to spread similar strings. */
function hash(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

function buildRing() {
  ring = [];
  for (const { name, weight } of servers) {
    const points = weight * POINTS_PER_WEIGHT;
    for (let i = 0; i < points; i++) ring.push({ position: hash(`${name}#${i}`), name });
  }
  // Names break ties, so that a hash collision can't make the ring depend on the order of the list.
  ring.sort((a, b) => a.position - b.position || a.name.localeCompare(b.name));
}

/** Returns the index of the first point at or after the key's hash. */
function findPoint(key: string): number {
  const position = hash(key);
  let low = 0;
  let high = ring.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (ring[middle]!.position < position) low = middle + 1;
    else high = middle;
  }
  return low % ring.length;
}

const findOwner = (key: string) => ring[findPoint(key)]!.name;

function findReplicas(key: string): string[] {
  const names: string[] = [];
  const count = Math.min(REPLICA_COUNT, servers.length);
  for (let i = findPoint(key); names.length < count; i++) {
    const { name } = ring[i % ring.length]!;
    if (!names.includes(name)) names.push(name);
  }
  return names;
}

export function onClient(node: Node, request: Request) {
  if (request.op === 'configure') {
    servers = request.value as Server[];
    buildRing();
    return node.reply(request, true);
  }
  const keys = request.value as string[];
  node.reply(request, request.op === 'lookup' ? keys.map(findOwner) : keys.map(findReplicas));
}
