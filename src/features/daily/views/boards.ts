/** What a channel is told about its group: last week's board, and a season's top three. */

import { escapeMarkdown, formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { shortenDisplayName } from '../../../chat/display-names.ts';
import { buttons, type ChannelRef, type MessageBlock } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { buildWeekBoardBlocks, createWeekRankButton, loadRanking } from '../../leaderboard/index.ts';
import { getWeekSpan } from '../../season/index.ts';
import type { DailyPost } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';

/** What an announcement keeps of the post that it comes before. */
export type Announcement = Pick<DailyPost, 'schedule' | 'day' | 'at' | 'season'>;

/** A tie that would need more rows is cut short. */
const TOP_THREE = { lastRank: 3, maxRows: 5 };

const RECENT_POST_COUNT = 7;

/** Whether at least two members have played lately. One person has no use for rankings or threads. */
export const hasGroup = async (
  { schedule, day }: Pick<DailyPost, 'schedule' | 'day'>,
  { store }: Pick<DailyViewServices, 'store'>,
): Promise<boolean> => (await store.dailyPosts.countPlayers(schedule, day, RECENT_POST_COUNT)) > 1;

const formatNames = (members: readonly { readonly name: string }[]): string =>
  members.map(({ name }) => escapeMarkdown(shortenDisplayName(name))).join(', ');

/**
 * Returns the workspace's `leaders` in a span of epoch milliseconds, and `topThree`, such as
 * `Ana (40 points) · Ben, Cem (25 each)`, which is empty if nobody has points.
 */
export async function loadTopThree(
  span: { readonly from: number; readonly to: number },
  channelRef: ChannelRef,
  { store, now, messenger }: DailyViewServices,
) {
  const board = { scope: getWorkspaceScope(channelRef), ...span };
  const { rows } = await loadRanking(board, { store, now, messenger, channelRef }, TOP_THREE);
  const leaders = rows.flatMap(({ learner, name }) => (learner === undefined ? [] : [{ learner, name }]));
  const topThree = [...Map.groupBy(rows, (row) => row.rank).values()]
    .map((tied, index) => {
      const { points } = getElementOrThrow(tied, 0);
      const isTie = tied.length > 1;
      return `${formatNames(tied)} (${index === 0 ? formatCountWithNoun(points, 'point') : points}${isTie ? ' each' : ''})`;
    })
    .join(' · ');
  return { leaders, topThree };
}

/** Returns the week of `at` in the group's time zone, which may differ from the schedule's. All are epoch milliseconds. */
export const loadWeek = async (at: number, { channelRef }: DailySchedule, { store }: DailyViewServices) =>
  getWeekSpan((await store.seasons.getGroup(getWorkspaceScope(channelRef))).timezone, at);

/**
 * Returns the board of the week before an announcement, or after a break, of the last week that had a post. The result
 * is `undefined` if nobody is on it.
 */
export async function loadLastBoard(
  { day, at }: Announcement,
  schedule: DailySchedule,
  services: DailyViewServices,
) {
  const { from } = await loadWeek(at, schedule, services);
  const previous = await services.store.dailyPosts.findPrevious(schedule.id, day);
  const week = await loadWeek(Math.min(previous?.at ?? from, from - 1), schedule, services);
  const label = week.to === from ? 'Last week' : 'Before the break';
  const blocks = await buildWeekBoardBlocks(schedule.channelRef, week, services, label);
  return blocks.length > 0 ? { blocks, rankButton: createWeekRankButton(week) } : undefined;
}

/** Builds the message that starts the week in a channel without a season, or no blocks if nobody is on the board. */
export async function buildWeeklyBoard(
  announcement: Announcement,
  schedule: DailySchedule,
  services: DailyViewServices,
): Promise<MessageBlock[]> {
  const board = await loadLastBoard(announcement, schedule, services);
  return board ? [...board.blocks, buttons(board.rankButton)] : [];
}
