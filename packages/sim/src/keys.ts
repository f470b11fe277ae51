import { getElementOrThrow, InvalidInputError } from '@quorum/util';

/** The popularity of keys among requests. Key 0 is the most popular. */
export interface KeyDistribution {
  readonly text: string;
  /** Returns each key's share of requests in descending order. The shares add up to 1. Do not modify them. */
  shares(keyCount: number): Float64Array;
  /** Returns a sampler that draws a key index in constant time from one uniform random number. */
  start(keyCount: number): (random: () => number) => number;
}

/**
 * Parses `uniform`, `zipf:1` (key k's share is proportional to 1/k^s, for an exponent s from 0 to 5), or
 * `hot:0.5` (one key gets that share and the others split the rest equally). In `hot:0.5:8`, the hot key has been
 * split into eight keys that get that share between them.
 * @throws InvalidInputError if the text is invalid.
 */
export function parseKeyDistribution(text: string, name = 'skew'): KeyDistribution {
  const trimmed = text.trim();
  const reject = (reason: string): never => {
    throw new InvalidInputError(
      `Invalid ${name} \`${trimmed.slice(0, 60)}\`: ${reason}. Use uniform, zipf:1 (with the Zipf exponent), or hot:0.5 (with the hot key's share of traffic).`,
    );
  };
  const [kind = '', ...rest] = trimmed.split(':');
  const parseArgument = () => {
    const value =
      rest.length === 1 && getElementOrThrow(rest, 0).trim() !== '' ? Number(rest[0]) : Number.NaN;
    if (!Number.isFinite(value)) reject(`${kind} takes one number`);
    return value;
  };
  switch (kind) {
    case 'uniform':
      if (rest.length > 0) reject('uniform takes no arguments');
      return createKeyDistribution(trimmed, () => 1);
    case 'zipf': {
      const exponent = parseArgument();
      if (exponent < 0 || exponent > 5) reject('the exponent must be from 0 to 5');
      return createKeyDistribution(`zipf:${exponent}`, (k) => (k + 1) ** -exponent);
    }
    case 'hot': {
      const parts = rest.length === 2 ? Number(rest.pop()) : 1;
      if (!Number.isInteger(parts) || parts < 1) reject('the number of hot keys must be a positive integer');
      const share = parseArgument();
      if (share < 0 || share > 1) reject("the hot key's share must be from 0 to 1");
      return createKeyDistribution(`hot:${share}${parts === 1 ? '' : `:${parts}`}`, (k, keyCount) =>
        keyCount <= parts ? 1 : k < parts ? share / parts : (1 - share) / (keyCount - parts),
      );
    }
    default:
      return reject('unknown key distribution');
  }
}

function createKeyDistribution(
  text: string,
  weight: (k: number, keyCount: number) => number,
): KeyDistribution {
  // The shares and the sampler are cached because a search runs the same design many times.
  let lastShares: Float64Array | undefined;
  const shares = (keyCount: number) => {
    if (lastShares?.length === keyCount) return lastShares;
    const weights = Float64Array.from({ length: keyCount }, (_, k) => weight(k, keyCount));
    const total = weights.reduce((sum, w) => sum + w, 0);
    lastShares = weights.map((w) => w / total);
    return lastShares;
  };
  let last: { readonly n: number; readonly draw: (random: () => number) => number } | undefined;
  const start = (keyCount: number) => {
    if (last?.n !== keyCount) last = { n: keyCount, draw: createAliasSampler(shares(keyCount)) };
    return last.draw;
  };
  return { text, shares, start };
}

// biome-ignore-start lint/style/noNonNullAssertion: The table is built and sampled in typed arrays sized by key count.
/**
 * Implements the alias method (Walker 1977, with the construction of Vose 1991). Each column is shared by its
 * own key and one other.
 */
function createAliasSampler(shares: Float64Array): (random: () => number) => number {
  const keyCount = shares.length;
  const ownProbability = shares.map((p) => p * keyCount);
  const aliasKey = new Int32Array(keyCount);
  const small: number[] = [];
  const large: number[] = [];
  for (let k = 0; k < keyCount; k++) (ownProbability[k]! < 1 ? small : large).push(k);
  while (small.length > 0 && large.length > 0) {
    const low = small.pop()!;
    const high = large.pop()!;
    aliasKey[low] = high;
    ownProbability[high] = ownProbability[high]! - (1 - ownProbability[low]!);
    (ownProbability[high]! < 1 ? small : large).push(high);
  }
  for (const k of [...small, ...large]) ownProbability[k] = 1;
  // A column's two values are adjacent so that a draw touches only one cache line.
  const columns = new Float64Array(2 * keyCount);
  for (let k = 0; k < keyCount; k++) {
    columns[2 * k] = ownProbability[k]!;
    columns[2 * k + 1] = aliasKey[k]!;
  }
  return (random) => {
    const u = random() * keyCount;
    const column = Math.min(keyCount - 1, Math.floor(u));
    return u - column < columns[2 * column]! ? column : columns[2 * column + 1]!;
  };
}
// biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.
