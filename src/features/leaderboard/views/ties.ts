/** Breaks ties on a board by the longer streak. */

import { sortBy } from 'es-toolkit';
import type { LeaderboardViewServices } from '../services.ts';
import type { Board, LeaderboardRow } from '../store/leaderboards.ts';
import { loadStreakDays } from './streak.ts';

/** Each streak takes several queries, so a larger tie stands. */
const MAX_TIE_SIZE = 100;

/**
 * Lists a board, best first. Members share a rank if their points and their streaks at the board's end are equal.
 *
 * @param shown The rows that will be read: the first few, and those around a member's. The other ties stand.
 */
export async function listWithTiesBroken(
  board: Board,
  shown: { readonly count: number; readonly around?: number | undefined; readonly perSide: number },
  { store, now }: LeaderboardViewServices,
): Promise<LeaderboardRow[]> {
  const rows = await store.leaderboards.list(board);
  const ties = [...Map.groupBy(rows, ({ rank }) => rank)];
  const ownIndex = ties.findIndex(([, tied]) => tied.some(({ learner }) => learner === shown.around));
  const at = Math.min(now(), (board.to ?? Infinity) - 1);
  const broken = ties.map(async ([rank, tied], index) => {
    const isShown = rank <= shown.count || (ownIndex >= 0 && Math.abs(index - ownIndex) <= shown.perSide);
    if (!isShown || tied.length === 1 || tied.length > MAX_TIE_SIZE) return tied;
    const streaks = await Promise.all(
      tied.map(async (row) => ({ row, days: await loadStreakDays(row, at, store) })),
    );
    const sorted = sortBy(streaks, [({ days }) => -days]);
    return sorted.map(({ row, days }) => ({
      ...row,
      rank: rank + sorted.findIndex((one) => one.days === days),
    }));
  });
  return (await Promise.all(broken)).flat();
}
