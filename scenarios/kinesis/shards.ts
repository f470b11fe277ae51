import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { requireDefined } from '@quorum/util';

/**
 * A partition key is hashed to 128 bits and belongs to the open shard whose hash key range contains it. Both
 * bounds are inclusive and have 32 hex digits, so string order equals numeric order.
 */
interface HashKeyRange {
  readonly lo: string;
  readonly hi: string;
}

export interface KinesisShardInfo extends HashKeyRange {
  readonly id: string;
  /** A child of a split has one parent, and the child of a merge has two. */
  readonly parents: readonly string[];
  readonly open: boolean;
}

export const createUserPartitionKey = (index: number): string => `user-${index + 1}`;
/** Kinesis maps a partition key to a hash key with MD5. The result has 32 hex digits. */
export const hashPartitionKey = (key: string): string => bytesToHex(md5(utf8ToBytes(key)));

const HASH_KEY_COUNT = 2n ** 128n;
const toHex = (n: bigint): string => n.toString(16).padStart(32, '0');
const parseHex = (text: string): bigint => BigInt(`0x${text}`);
const formatShardId = (n: number): string => `shard${n}`;

/** Creates shards with equal hash key ranges, as CreateStream does. */
export function createEqualRangeShards(count: number): KinesisShardInfo[] {
  return Array.from({ length: count }, (_, i) => ({
    id: formatShardId(i),
    lo: toHex((HASH_KEY_COUNT * BigInt(i)) / BigInt(count)),
    hi: toHex((HASH_KEY_COUNT * BigInt(i + 1)) / BigInt(count) - 1n),
    parents: [],
    open: true,
  }));
}

/** Each resharding mutant changes one of these rules. */
export interface ReshardingRules {
  /** Whether the second child of a split starts right after the first one ends. */
  readonly splitsWithoutGap: boolean;
  readonly closesBothParents: boolean;
}
export const DEFAULT_RESHARDING_RULES: ReshardingRules = { splitsWithoutGap: true, closesBothParents: true };

/** Models SplitShard at the midpoint: the parent closes and two children share its range. */
export function splitShard<S extends KinesisShardInfo>(
  shards: readonly S[],
  id: string,
  createShard: (info: KinesisShardInfo) => S,
  rules: ReshardingRules,
): S[] {
  const parent = requireDefined(
    shards.find((s) => s.id === id),
    `the shard ${id}`,
  );
  const middle = (parseHex(parent.lo) + parseHex(parent.hi)) / 2n;
  const createChild = (n: number, lo: string, hi: string) =>
    createShard({ id: formatShardId(shards.length + n), lo, hi, parents: [id], open: true });
  return [
    ...shards.map((s) => (s.id === id ? { ...s, open: false } : s)),
    createChild(0, parent.lo, toHex(middle)),
    createChild(1, toHex(middle + (rules.splitsWithoutGap ? 1n : 2n ** 120n)), parent.hi),
  ];
}

/**
 * Models MergeShards for a shard and its upper neighbor: both close and one child gets the combined range.
 */
export function mergeShardWithUpperNeighbor<S extends KinesisShardInfo>(
  shards: readonly S[],
  id: string,
  createShard: (info: KinesisShardInfo) => S,
  rules: ReshardingRules,
): S[] {
  const low = requireDefined(
    shards.find((s) => s.id === id),
    `the shard ${id}`,
  );
  const high = shards.find((s) => s.open && s.lo === toHex(parseHex(low.hi) + 1n));
  if (!high) return [...shards];
  const shouldClose = (s: S) => s.id === id || (s.id === high.id && rules.closesBothParents);
  const child = {
    id: formatShardId(shards.length),
    lo: low.lo,
    hi: high.hi,
    parents: [id, high.id],
    open: true,
  };
  return [...shards.map((s) => (shouldClose(s) ? { ...s, open: false } : s)), createShard(child)];
}

const containsHashKey = (range: HashKeyRange, hash: string): boolean => range.lo <= hash && hash <= range.hi;

export const findOpenShardForHashKey = <S extends KinesisShardInfo>(
  shards: readonly S[],
  hash: string,
): S | undefined => shards.find((s) => s.open && containsHashKey(s, hash));

/**
 * Describes a gap or overlap in the open shards' ranges, or returns `undefined` if they cover all 2^128 hash
 * keys exactly once.
 */
export function findShardCoverageError(shards: readonly KinesisShardInfo[]): string | undefined {
  const open = shards.filter((shard) => shard.open).sort((a, b) => (a.lo < b.lo ? -1 : 1));
  let next = 0n;
  for (const shard of open) {
    if (parseHex(shard.lo) > next)
      return `no open shard owns the hash keys just below ${shard.id} (${abbreviateHashKey(toHex(next))}…)`;
    if (parseHex(shard.lo) < next)
      return `${shard.id} and the shard before it both own hash key ${abbreviateHashKey(shard.lo)}…`;
    next = parseHex(shard.hi) + 1n;
  }
  return next === HASH_KEY_COUNT ? undefined : 'no open shard owns the highest hash keys';
}

const abbreviateHashKey = (hash: string): string => hash.slice(0, 6);

/** Both variants check this property, each with its own monitor. */
export const hashKeyCoveragePropertyBase = {
  kind: 'always',
  description:
    'At all times, each of the 2^128 hash keys belongs to exactly one open shard (Developer Guide, Merge two shards).',
} as const;
