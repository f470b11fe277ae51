/** A week's board, which marks who took part on each day. No mark depends on whether an answer was right. */

import { escapeMarkdown, formatCountWithNoun, formatThousands, getElementOrThrow } from '@quorum/util';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { shortenDisplayName } from '../../../chat/display-names.ts';
import { type Button, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import { getWorkspaceScope, type WorkspaceIdentity } from '../../../infra/db/index.ts';
import { SHORT_WEEKDAY_NAMES } from '../../../lib/time/format.ts';
import { getIsoWeekday } from '../../../lib/time/index.ts';
import { leaderboardActions } from '../actions.ts';
import type { DayMark } from '../api.ts';
import type { LeaderboardViewServices, LeaderboardViewStore } from '../services.ts';
import type { Board } from '../store/leaderboards.ts';
import { loadRanking, type Ranking, type RankingRow } from './ranking.ts';

/** A result of `getWeekSpan`, in epoch milliseconds. */
interface Week {
  readonly from: number;
  readonly to: number;
}

const MAX_ROWS = 10;
/** The symbols are equally wide, so they form columns at the start of a line. */
const MARKS = {
  wrote: { symbol: '⭐', label: 'shared an answer' },
  played: { symbol: '🟦', label: 'played' },
  absent: { symbol: '➖', label: 'didn’t play' },
} satisfies Record<DayMark, unknown>;

/**
 * Returns the `days` of a week's board that had a post, such as `Mon`, and the rows with a mark for each of them. A row
 * that counts a tie has no marks. A mark belongs to the day of the post, whenever it was played.
 */
export async function loadMarks(board: Board, rows: readonly RankingRow[], store: LeaderboardViewStore) {
  const { timezone } = await store.seasons.getGroup(board.scope);
  const posts = await store.leaderboards.listPosts(board);
  const plays = await store.leaderboards.listPlays(
    posts.map(({ id }) => id),
    rows.flatMap(({ learner }) => learner ?? []),
  );
  const postsByDay = Map.groupBy(posts, ({ at }) => getLocalDate(timezone, at));
  const listMarks = (learner: number) =>
    [...postsByDay.values()].map((daysPosts): DayMark => {
      const own = plays.filter(
        (play) => play.learner === learner && daysPosts.some(({ id }) => id === play.postId),
      );
      if (own.length === 0) return 'absent';
      return own.some(({ sharedAnswerId }) => sharedAnswerId !== null) ? 'wrote' : 'played';
    });
  return {
    days: [...postsByDay.keys()].map((day) => getElementOrThrow(SHORT_WEEKDAY_NAMES, getIsoWeekday(day) - 1)),
    rows: rows.map((row) => ({ ...row, marks: row.learner === undefined ? [] : listMarks(row.learner) })),
  };
}

/** Builds a line for each row, and the legend. `rest` is a last line, and the `viewer`'s row is pointed out. */
export async function buildMarkedRows(
  board: Board,
  rows: readonly RankingRow[],
  { store, now }: LeaderboardViewServices,
  { rest, viewer }: { readonly rest?: string; readonly viewer?: number },
): Promise<MessageBlock[]> {
  const { days, rows: marked } = await loadMarks(board, rows, store);
  // Early in the week, crowns would single out everyone who was right.
  const isOver = board.to !== undefined && board.to <= now();
  const members = marked.map(({ marks, points, name, rank, learner }) => {
    const crown = isOver && rank === 1 ? ' 👑' : '';
    const shortName = shortenDisplayName(name);
    return {
      name: (learner === viewer ? 'You' : shortName) + crown,
      markdown: (learner === viewer ? '**You**' : escapeMarkdown(shortName)) + crown,
      marks: marks.map((mark) => MARKS[mark]),
      points,
    };
  });
  const lines = members.map(({ markdown, marks, points }) =>
    // Without marks before it, a number would read as a rank.
    days.length === 0
      ? `${markdown} · ${formatCountWithNoun(points, 'point')}`
      : `${marks.map(({ symbol }) => symbol).join('')} **${formatThousands(points)}** ${markdown}`,
  );
  const grid = {
    columns: ['Member', ...days, 'Points'],
    rows: members.map(({ name, marks, points }) => [name, ...marks, formatThousands(points)]),
  };
  const legend = [MARKS.played, MARKS.wrote].map(({ symbol, label }) => `${symbol} ${label}`);
  return [
    { kind: 'text', markdown: lines.join('\n'), grid },
    ...(rest ? [text(rest)] : []),
    ...(days.length > 0 ? [footnote([formatDays(days), ...legend].join(' · '))] : []),
  ];
}

function formatDays(days: readonly string[]): string {
  const isRange = days.length > 2 && SHORT_WEEKDAY_NAMES.join().includes(days.join());
  return isRange ? `${days[0]} to ${days.at(-1)}` : days.join(', ');
}

/** Builds the first ten rows of a week's board, and counts the rest. */
export function buildTopRows(
  board: Board,
  { rows, standings }: Ranking,
  services: LeaderboardViewServices,
): Promise<MessageBlock[]> {
  const top = rows.slice(0, MAX_ROWS);
  const others = standings.slice(top.length);
  const points = top.at(-1)?.points;
  const tiedCount = others.filter((row) => row.points === points).length;
  const tie = tiedCount > 0 ? ` (${tiedCount} also with ${points})` : '';
  const rest = others.length > 0 ? `and ${others.length} more${tie}` : undefined;
  return buildMarkedRows(board, top, services, { rest });
}

/**
 * Builds a finished week's board for a public message: a summary that starts with `label`, up to ten rows and the legend.
 * It needs no request, and neither names nor counts hidden members.
 *
 * @returns Only text and footnote blocks, or none if nobody is on the board.
 */
export async function buildWeekBoardBlocks(
  workspace: WorkspaceIdentity,
  week: Week,
  services: LeaderboardViewServices,
  label = 'Last week',
): Promise<MessageBlock[]> {
  const { store, now, messenger } = services;
  const board = { scope: getWorkspaceScope(workspace), ...week };
  const ranking = await loadRanking(board, { store, now, messenger, channelRef: workspace });
  if (ranking.rows.length === 0) return [];
  const { played, wrote, interviewed } = await store.leaderboards.countTurnout(board);
  const streakDays = await store.leaderboards.countGroupStreak(board.scope, week.to);
  const counts = Object.entries({ played, 'shared an answer': wrote, interviewed })
    .filter(([, count]) => count > 0)
    .map(([verb, count]) => `${count} ${verb}`)
    .join(', ');
  const streak = streakDays > 1 ? ` Group streak: ${formatCountWithNoun(streakDays, 'day')}.` : '';
  return [
    text(`**${label}:** ${counts || `${ranking.standings.length} practiced`}.${streak}`),
    ...(await buildTopRows(board, ranking, services)),
  ];
}

/** Builds the button that privately shows a member's rank and neighbors in this week, however much later it is pressed. */
export const createWeekRankButton = ({ from, to }: Week, of: 'all' | 'channel' = 'all'): Button => ({
  // The middle of a week stays in it if the group changes its time zone.
  action: leaderboardActions['week-rank'].id({ at: Math.floor((from + to) / 2), of }),
  label: 'My rank',
});
