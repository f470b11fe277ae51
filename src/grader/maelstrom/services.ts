/** The services that nodes can call like other nodes, following Maelstrom's doc/services.md. */

import { createRandomStream, pickRandom } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import {
  createMaelstromErrorBody,
  formatJsonExcerpt,
  KEY_NOT_FOUND_CODE,
  type MaelstromBody,
  NOT_SUPPORTED_CODE,
  PRECONDITION_FAILED_CODE,
  toCanonicalJson,
} from './wire.ts';

export type MaelstromService = (caller: string, request: MaelstromBody) => MaelstromBody;

interface TimestampedValue {
  readonly value: unknown;
  readonly timestamp: number;
}

export const MAELSTROM_SERVICE_NAMES = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const;

export function createMaelstromServices(seed: number): ReadonlyMap<string, MaelstromService> {
  let ts = 0;
  return new Map<(typeof MAELSTROM_SERVICE_NAMES)[number], MaelstromService>([
    ['lin-kv', createSequentialStore(1, () => 0)],
    ['seq-kv', createSequentialStore(32, createRandomStream(seed, 'seq-kv'))],
    ['lww-kv', createLastWriteWinsStore(createRandomStream(seed, 'lww-kv'))],
    [
      'lin-tso',
      (_, { type }) =>
        type === 'ts'
          ? { type: 'ts_ok', ts: ts++ }
          : createMaelstromErrorBody(NOT_SUPPORTED_CODE, 'lin-tso supports only ts'),
    ],
  ]);
}

/** Returns the reply for a key whose value is `current`, and the new value if the request writes one. */
function applyRequest(
  current: TimestampedValue | undefined,
  request: MaelstromBody,
): { reply: MaelstromBody; written?: unknown } {
  const keyNotFound = { reply: createMaelstromErrorBody(KEY_NOT_FOUND_CODE, 'key does not exist') };
  switch (request.type) {
    case 'read':
      return current ? { reply: { type: 'read_ok', value: current.value } } : keyNotFound;
    case 'write':
      return { reply: { type: 'write_ok' }, written: request.value ?? null };
    case 'cas':
      if (!current && !request.create_if_not_exists) return keyNotFound;
      if (current && toCanonicalJson(current.value) !== toCanonicalJson(request.from))
        return {
          reply: createMaelstromErrorBody(
            PRECONDITION_FAILED_CODE,
            `current value ${formatJsonExcerpt(current.value)} is not ${formatJsonExcerpt(request.from)}`,
          ),
        };
      return { reply: { type: 'cas_ok' }, written: request.to ?? null };
    default:
      return {
        reply: createMaelstromErrorBody(
          NOT_SUPPORTED_CODE,
          'key-value services support only read, write, and cas',
        ),
      };
  }
}

/**
 * A request that changes nothing is answered from any of the last `depth` states that is not older than what
 * the caller has seen. A change applies to the newest state. With a depth of 1, the store is linearizable.
 */
function createSequentialStore(depth: number, random: () => number): MaelstromService {
  const keys = new Map<string, TimestampedValue[]>();
  const seenStamps = new Map<string, number>();
  let newest = 0;
  return (caller, request) => {
    const key = toCanonicalJson(request.key);
    const versions = keys.get(key) ?? [];
    const oldest = Math.max(seenStamps.get(caller) ?? 0, newest - depth + 1);
    const readStamp = oldest + Math.floor(random() * (newest - oldest + 1));
    const staleVersion = versions.findLast(({ timestamp }) => timestamp <= readStamp);
    const staleResult = applyRequest(staleVersion, request);
    if (
      staleResult.written === undefined ||
      (staleVersion && toCanonicalJson(staleVersion.value) === toCanonicalJson(staleResult.written))
    ) {
      seenStamps.set(caller, readStamp);
      return staleResult.reply;
    }
    const { reply, written } = applyRequest(versions.at(-1), request);
    if (written !== undefined)
      keys.set(key, [...versions, { value: written, timestamp: ++newest }].slice(-depth));
    seenStamps.set(caller, newest);
    return reply;
  };
}

/**
 * One of two replicas answers at random. Occasionally they synchronize the requested key, and the later write
 * wins.
 */
function createLastWriteWinsStore(random: () => number): MaelstromService {
  const replicas = [new Map<string, TimestampedValue>(), new Map<string, TimestampedValue>()];
  let clock = 0;
  return (_, request) => {
    const key = toCanonicalJson(request.key);
    const [latest] = replicas
      .flatMap((replica) => replica.get(key) ?? [])
      .sort((a, b) => b.timestamp - a.timestamp);
    if (latest && random() < 0.25) for (const replica of replicas) replica.set(key, latest);
    const replica = requireDefined(pickRandom(replicas, random), 'a replica');
    const { reply, written } = applyRequest(replica.get(key), request);
    if (written !== undefined) replica.set(key, { value: written, timestamp: ++clock });
    return reply;
  };
}
