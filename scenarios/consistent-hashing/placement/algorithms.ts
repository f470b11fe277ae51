/** Four ways to assign keys to servers. All hashes are unsigned 32-bit integers. */

import { getElementOrThrow } from '@quorum/util';

export const HASH_SPACE = 2 ** 32;
/** The number of hash slots in a Valkey or Redis cluster. */
const SLOT_COUNT = 16_384;

/** Returns the server that owns a hash. */
export type Placement = (hash: number) => string;

/**
 * Hashes text with FNV-1a and then MurmurHash3's finalizer. Without the finalizer, names that differ only in their
 * last character would cluster on the ring.
 */
export function hashText(text: string, salt: number): number {
  let hash = 0x811c9dc5 ^ salt;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

export const createModuloPlacement =
  (servers: readonly string[]): Placement =>
  (hash) =>
    getElementOrThrow(servers, hash % servers.length);

/**
 * Gives each hash to the first point at or after it, wrapping around at the end (Karger et al. 1997).
 * `getIdentity` returns the text from which a server's points are derived.
 */
export function createRingPlacement(
  servers: readonly string[],
  pointsPerServer: number,
  salt: number,
  getIdentity: (server: string, index: number) => string = (server) => server,
): Placement {
  const points = servers
    .flatMap((server, index) =>
      Array.from({ length: pointsPerServer }, (_, point) => ({
        server,
        position: hashText(`${getIdentity(server, index)}#${point}`, salt),
      })),
    )
    .sort((a, b) => a.position - b.position);
  return (hash) => {
    let [low, high] = [0, points.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (getElementOrThrow(points, middle).position < hash) low = middle + 1;
      else high = middle;
    }
    return getElementOrThrow(points, low % points.length).server;
  };
}

/** Returns a bucket from 0 to `bucketCount` − 1 for an integer key (Lamping and Veach 2014, figure 1). */
export function computeJumpHash(key: number, bucketCount: number): number {
  let state = BigInt(key);
  let bucket = 0;
  for (let next = 0; next < bucketCount; ) {
    bucket = next;
    state = BigInt.asUintN(64, state * 2862933555777941757n + 1n);
    next = Math.floor((bucket + 1) * (2 ** 31 / (Number(state >> 33n) + 1)));
  }
  return bucket;
}

export const createJumpPlacement =
  (servers: readonly string[]): Placement =>
  (hash) =>
    getElementOrThrow(servers, computeJumpHash(hash, servers.length));

/**
 * Returns the owner of each slot. Every server gets an equal share and keeps as many of its `previous` slots as
 * that share allows.
 */
export function assignSlots(servers: readonly string[], previous: readonly string[] = []): string[] {
  const room = new Map(
    servers.map((server, i) => [server, Math.floor((SLOT_COUNT + i) / servers.length)] as const),
  );
  const takeSlot = (server: string | undefined) => {
    const free = server === undefined ? 0 : (room.get(server) ?? 0);
    if (server === undefined || free === 0) return undefined;
    room.set(server, free - 1);
    return server;
  };
  const kept = Array.from({ length: SLOT_COUNT }, (_, slot) => takeSlot(previous[slot]));
  const unfilled = [...room].flatMap(([server, free]) => Array<string>(free).fill(server));
  let next = 0;
  return kept.map((server) => server ?? getElementOrThrow(unfilled, next++));
}

export const createSlotPlacement =
  (owners: readonly string[]): Placement =>
  (hash) =>
    getElementOrThrow(owners, Math.floor((hash / HASH_SPACE) * SLOT_COUNT));
