/** A leaderboard as members see it: without former members, and with the rest of a large tie counted. */

import { formatCountWithNoun, formatThousands } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import { disambiguateNames, shortenDisplayName } from '../../../chat/display-names.ts';
import { type MessageBlock, table } from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner, type WorkspaceIdentity } from '../../../infra/db/index.ts';
import { getWeekSpan } from '../../season/index.ts';
import type { LeaderboardViewServices, LeaderboardViewStore } from '../services.ts';
import type { Board } from '../store/leaderboards.ts';
import { MAX_FORMER_MEMBERS, takeCurrentMembers } from './current-members.ts';
import { loadCurrentStreak, loadStreakDays } from './streak.ts';
import { listWithTiesBroken } from './ties.ts';

const MIN_NAMES_PER_TIE = 3;
const NEIGHBORS_PER_SIDE = 2;

export interface RankingViewContext extends LeaderboardViewServices {
  readonly channelRef: WorkspaceIdentity;
  /** The member who is asking, if anyone is. */
  readonly learner?: Learner;
}

export interface RankingRow {
  /** Equal points and streaks share a rank. */
  readonly rank: number;
  /** Plain text. For the rest of a large tie, it is a count such as `23 others`, and there is no `learner`. */
  readonly name: string;
  readonly points: number;
  readonly learner?: number;
}

export interface Ranking {
  /** The top of the board. */
  readonly rows: readonly RankingRow[];
  /** Everyone with points, best first. Names may be ambiguous, and only the top has been checked for former members. */
  readonly standings: readonly Required<RankingRow>[];
  /** The row of the member who is asking. */
  readonly ownRow?: RankingRow;
}

/**
 * Ranks a board, with `rows` for everyone ranked up to `lastRank`.
 * If a tie would make more than `maxRows` rows, its first members are named and one row counts the rest.
 */
export async function loadRanking(
  board: Board,
  context: RankingViewContext,
  { lastRank, maxRows } = { lastRank: 10, maxRows: 20 },
): Promise<Ranking> {
  const { channelRef, learner } = context;
  const count = maxRows + MAX_FORMER_MEMBERS;
  const all = await listWithTiesBroken(
    board,
    { count, around: learner?.id, perSide: NEIGHBORS_PER_SIDE },
    context,
  );
  const candidates = all.slice(0, count);
  const own = all.find((row) => row.learner === learner?.id);
  const top = await takeCurrentMembers(candidates, lastRank, channelRef, context, learner?.id);
  const last = top.members.at(-1);
  if (!last) return { rows: [], standings: [] };
  const tied = candidates
    .slice(top.members.length + top.formerMembers.length)
    .filter(({ rank }) => rank === last.rank);
  const rest = await takeCurrentMembers(tied, maxRows + 1 - lastRank, channelRef, context, learner?.id);
  const members = [...top.members, ...rest.members];
  const former = [...top.formerMembers, ...rest.formerMembers];
  const current = all.filter((row) => !former.includes(row));
  const adjustRank = (row: Required<RankingRow>) => ({
    ...row,
    rank: row.rank - former.filter(({ rank }) => rank < row.rank).length,
  });
  const everyone = own ? [...members, own] : members;
  const named = disambiguateNames(everyone).map(adjustRank);
  const rows: RankingRow[] = named.slice(0, members.length);
  if (rows.length > maxRows) {
    const { rank, points } = adjustRank(last);
    const namedCount = Math.min(maxRows - 1, Math.max(lastRank, rank - 1 + MIN_NAMES_PER_TIE));
    const otherCount = current.filter((row) => row.rank <= last.rank).length - namedCount;
    rows.splice(namedCount, rows.length, { rank, points, name: formatCountWithNoun(otherCount, 'other') });
  }
  return { rows, standings: current.map(adjustRank), ownRow: named[members.length] };
}

/** Returns the row of the member who is asking between those just above and below it, or none if they aren't ranked. */
export async function loadNeighbors(
  { rows, standings }: Ranking,
  context: RankingViewContext,
): Promise<RankingRow[]> {
  const index = standings.findIndex((row) => row.learner === context.learner?.id);
  const own = standings[index];
  if (!own) return [];
  const takeNearest = async (side: typeof standings) =>
    (await takeCurrentMembers(side, NEIGHBORS_PER_SIDE, context.channelRef, context, own.learner)).members;
  const [above, below] = await Promise.all([
    takeNearest(standings.slice(0, index).reverse()),
    takeNearest(standings.slice(index + 1)),
  ]);
  const neighbors = [...above.toReversed(), own, ...below];
  return disambiguateNames(neighbors, [...standings.slice(0, rows.length), ...neighbors]);
}

/** Returns the top of the board, followed by the member who is asking and their neighbors if the top doesn't name that member. */
export async function appendNeighbors(
  ranking: Ranking,
  context: RankingViewContext,
): Promise<readonly RankingRow[]> {
  const { rows, ownRow } = ranking;
  if (!ownRow || rows.some(({ learner }) => learner === ownRow.learner)) return rows;
  const neighbors = await loadNeighbors(ranking, context);
  return uniqBy([...rows, ...neighbors], ({ learner }) => learner);
}

/** Builds a table that reads the same for everyone, with the streaks as of `at` (epoch milliseconds). */
export async function buildRankingTable(
  rows: readonly RankingRow[],
  at: number,
  store: LeaderboardViewStore,
): Promise<MessageBlock> {
  const cells = await Promise.all(
    rows.map(async (row) => {
      const days = await loadStreakDays(row, at, store);
      return [
        String(row.rank),
        shortenDisplayName(row.name),
        formatThousands(row.points),
        days > 1 ? `${days} days` : '',
      ];
    }),
  );
  const columns = [
    { title: 'Rank' },
    { title: 'Member' },
    { title: 'Points', align: 'right' },
    { title: 'Streak' },
  ] as const;
  const width = columns.length - (cells.some((row) => row.at(-1)) ? 0 : 1);
  return table(
    columns.slice(0, width),
    cells.map((row) => row.slice(0, width)),
  );
}

/** Returns how many of a board's daily questions a member got right, as plain text for them alone. It is empty if they played none. */
export async function describeAccuracy(
  board: Board,
  learner: number,
  store: LeaderboardViewStore,
): Promise<string> {
  const { played, right } = await store.leaderboards.countOwnPosts(board, learner);
  return played > 0 ? `You got ${right} of ${formatCountWithNoun(played, 'daily question')} right.` : '';
}

/**
 * Returns a member's rank and streak as two sentences of Markdown, which only they should see.
 *
 * @param view A board, and the words that name it in a sentence. The default is this week's in the member's workspace.
 * @example
 * await describeStanding(context); // 'You’re **#2** of 5 this week, with 160 points. Your streak is **6 days**.'
 */
export async function describeStanding(
  context: RankingViewContext & { readonly learner: Learner },
  view?: { readonly board: Board; readonly phrase: string },
): Promise<string> {
  const { store, learner, channelRef, now } = context;
  const { lengthDays } = await loadCurrentStreak(store, learner, now());
  const streak =
    lengthDays > 0
      ? `Your streak is **${formatCountWithNoun(lengthDays, 'day')}**.`
      : 'Any practice today starts a streak.';
  if (learner.hidden) return `You’re hidden from leaderboards. ${streak}`;
  const scope = getWorkspaceScope(channelRef);
  const { board, phrase } = view ?? {
    board: { scope, ...getWeekSpan((await store.seasons.getGroup(scope)).timezone, now()) },
    phrase: 'this week',
  };
  const { ownRow, standings } = await loadRanking(board, context);
  if (!ownRow) return `You have no points ${phrase}. ${streak}`;
  const { rank, points } = ownRow;
  const isOwnRankShared = standings.some((row) => row.learner !== learner.id && row.rank === rank);
  return `You’re ${isOwnRankShared ? 'tied for ' : ''}**#${rank}** of ${standings.length} ${phrase}, with ${formatThousands(points)} points. ${streak}`;
}
