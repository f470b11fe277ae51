/** Who interviews whom in a week. Members are learner IDs, and times are epoch milliseconds. */

import { shuffleList } from '@quorum/sim';
import { chunk, minBy, sortBy } from 'es-toolkit';

/** How many earlier pairings a new one takes into account. */
export const REMEMBERED_PAIRINGS = 12;
const MAX_IGNORED_PAIRINGS = 2;

export interface PoolMember {
  readonly learner: number;
  readonly joinedAt: number;
  /** When they last had two partners, or 0. */
  readonly doubledAt: number;
}

/** One member's place in one pair. */
export interface PairSeat {
  readonly pairing: number;
  /** It counts from 0 within the pairing. */
  readonly pair: number;
  readonly learner: number;
  /** Whether they have pressed My pair, or anything on the pair's card. */
  readonly hasResponded: boolean;
  readonly at: number;
}

export type Pair = readonly [number, number];

/** Returns the `dedupeKey` of a pair's lobby. */
export const getPairKey = ({ pairing, pair }: Pick<PairSeat, 'pairing' | 'pair'>): string =>
  `pair ${pairing} ${pair}`;

/** @param history Their group's seats, newest first. */
export function hasStoppedResponding(
  { learner, joinedAt }: PoolMember,
  history: readonly PairSeat[],
): boolean {
  const own = history.filter((seat) => seat.learner === learner && seat.at > joinedAt);
  const latest = [...Map.groupBy(own, ({ pairing }) => pairing).values()].slice(0, MAX_IGNORED_PAIRINGS);
  return latest.length === MAX_IGNORED_PAIRINGS && !latest.flat().some(({ hasResponded }) => hasResponded);
}

/** Returns what pairing two members again costs. Each earlier pairing counts half as much as the one after it. */
function createRepeatCost(history: readonly PairSeat[]): (pair: Pair) => number {
  const getKey = (members: readonly number[]) => members.toSorted((a, b) => a - b).join();
  const pairings = [...new Set(history.map(({ pairing }) => pairing))];
  const costs = new Map<string, number>();
  for (const seats of Map.groupBy(history, getPairKey).values()) {
    const key = getKey(seats.map(({ learner }) => learner));
    costs.set(key, (costs.get(key) ?? 0) + 2 ** -pairings.indexOf(seats[0]?.pairing ?? 0));
  }
  return (pair) => (pair[0] === pair[1] ? Number.POSITIVE_INFINITY : (costs.get(getKey(pair)) ?? 0));
}

/**
 * Pairs the members at random, and then swaps partners between two pairs for as long as that lowers the cost of repeats.
 * While everyone has met fewer than half of the group, such a swap exists for every repeat, so none is left.
 *
 * @param history Their group's seats, newest first.
 * @returns The pairs, starting with those of the member who has two partners, if the number is odd.
 */
export function drawPairs(
  members: readonly PoolMember[],
  history: readonly PairSeat[],
  random: () => number,
): Pair[] {
  if (members.length < 2) return [];
  const shuffled = shuffleList(members, random);
  const doubled = members.length % 2 === 1 ? minBy(shuffled, ({ doubledAt }) => doubledAt) : undefined;
  const seats = [...shuffled, ...(doubled ? [doubled] : [])].map(({ learner }) => learner);
  const pairs = chunk(seats, 2) as unknown as Pair[];
  const getCost = createRepeatCost(history);
  const improve = ([a, b]: Pair, index: number): boolean =>
    getCost([a, b]) > 0 &&
    pairs.some(([c, d], other) => {
      const swaps: [Pair, Pair][] = [
        [
          [a, c],
          [b, d],
        ],
        [
          [a, d],
          [b, c],
        ],
      ];
      const better =
        other !== index &&
        swaps.find(([one, two]) => getCost(one) + getCost(two) < getCost([a, b]) + getCost([c, d]));
      if (better) [pairs[index], pairs[other]] = better;
      return better;
    });
  while (pairs.some(improve));
  return sortBy(pairs, [(pair) => !pair.some((learner) => learner === doubled?.learner)]);
}
