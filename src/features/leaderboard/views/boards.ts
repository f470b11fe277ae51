/** The boards of the week, the season and all time, in the group's time zone. */

import { formatCountWithNoun } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { TODAYS_QUESTION_BUTTON } from '../../../bot/links.ts';
import { buttons, footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { toLocalTimeMs } from '../../../lib/time/index.ts';
import { findSeasonSpan, getWeekSpan } from '../../season/index.ts';
import { type BoardArgs, leaderboardActions, periodSchema } from '../actions.ts';
import type { LeaderboardApi } from '../api.ts';
import { POINT_RULES } from '../rules/points.ts';
import type { LeaderboardViewContext } from '../services.ts';
import type { Board } from '../store/leaderboards.ts';
import {
  appendNeighbors,
  buildRankingTable,
  describeAccuracy,
  describeStanding,
  loadNeighbors,
  loadRanking,
} from './ranking.ts';
import { loadStreakDays } from './streak.ts';
import { buildMarkedRows, buildTopRows, createWeekRankButton, loadMarks } from './week-board.ts';

/** A `phrase` names the period in a sentence. */
const PERIODS = {
  week: { label: 'This week', phrase: 'this week' },
  'last-week': { label: 'Last week', phrase: 'for last week' },
  season: { label: 'This season', phrase: 'this season' },
  all: { label: 'All time', phrase: 'overall' },
};

const NO_SEASON_NOTICE = 'No season has started here. An organizer can start one with `/setup`.';

/** @throws UserError if there is no such board where the request comes from. */
export async function resolveBoard(args: BoardArgs, { channelRef, store, now }: LeaderboardViewContext) {
  const isChannelOnly = args.of === 'channel';
  if (channelRef.isDirect === true && channelRef.workspaceId === channelRef.channel)
    throw new UserError(
      'Leaderboards aren’t available in direct messages. Run this command in your study group’s server, or use `/progress` to see your own progress.',
    );
  if (isChannelOnly && channelRef.isDirect === true)
    throw new UserError(
      'You can’t use `of=channel` in a direct message. Run the command in a channel, or omit `of`.',
    );
  const scope = getWorkspaceScope(channelRef);
  const { timezone, season } = await store.seasons.getGroup(scope);
  const week = getWeekSpan(timezone, now());
  const lastWeek = getWeekSpan(timezone, week.from - 1);
  const seasonSpan = season && findSeasonSpan(season, args.seasonAt);
  const hasSeason = seasonSpan !== undefined;
  const span = {
    week,
    'last-week': lastWeek,
    season: seasonSpan ?? { to: 0 },
    all: {},
  }[args.period];
  const board: Board = { scope, ...span, ...(isChannelOnly && { channel: channelRef.channel }) };
  const { label, phrase } = PERIODS[args.period];
  const filter = isChannelOnly ? ' in this channel' : '';
  const isFinal = args.period === 'season' && seasonSpan?.to !== undefined;
  return {
    args,
    board,
    hasSeason,
    timezone,
    /** It is undefined for a longer period. */
    week: args.period === 'week' ? week : args.period === 'last-week' ? lastWeek : undefined,
    title: `${isFinal ? 'Final season leaderboard' : `Leaderboard: ${label.toLowerCase()}`}${filter}`,
    phrase: (isFinal ? 'for that season' : phrase) + filter,
    dates: args.period === 'season' && !hasSeason ? 'No season yet' : formatDates(board, timezone),
  };
}

type BoardView = Pick<Awaited<ReturnType<typeof resolveBoard>>, 'board' | 'phrase' | 'week'>;

/**
 * Resolves the board of the week that includes `at`, in epoch milliseconds.
 * @throws UserError like `resolveBoard`.
 */
export async function resolveWeekBoard(
  at: number,
  of: BoardArgs['of'],
  context: LeaderboardViewContext,
): Promise<BoardView> {
  const current = await resolveBoard({ period: 'week', of }, context);
  const week = getWeekSpan(current.timezone, at);
  if (week.from === current.board.from) return current;
  if (week.to === current.board.from) return resolveBoard({ period: 'last-week', of }, context);
  const board = { ...current.board, ...week };
  return { board, week, phrase: `for ${formatDates(board, current.timezone)}` };
}

async function buildOwnStanding(view: BoardView, context: LeaderboardViewContext): Promise<MessageBlock> {
  const accuracy = await describeAccuracy(view.board, context.learner.id, context.store);
  return text(`${await describeStanding(context, view)} ${accuracy}`.trim());
}

/** Builds a member's rank with their neighbors, for a private reply. */
export async function buildOwnRankBlocks(
  view: BoardView,
  context: LeaderboardViewContext,
): Promise<MessageBlock[]> {
  const standing = await buildOwnStanding(view, context);
  const rows = await loadNeighbors(await loadRanking(view.board, context), context);
  if (rows.length === 0) return [standing];
  return view.week
    ? [standing, ...(await buildMarkedRows(view.board, rows, context, { viewer: context.learner.id }))]
    : [standing, await buildRankingTable(rows, context.now(), context.store)];
}

/** Returns text such as `November 23 to 29, 2026`. */
function formatDates({ from, to }: Board, timezone: string): string {
  if (from === undefined) return 'All dates';
  const format = new Intl.DateTimeFormat('en-US', { dateStyle: 'long', timeZone: 'UTC' });
  const start = toLocalTimeMs(timezone, from);
  if (to === undefined) return `Since ${format.format(start)}`;
  return format.formatRange(start, toLocalTimeMs(timezone, to - 1)).replace(/\s*–\s*/, ' to ');
}

/** @throws UserError like `resolveBoard`. */
async function loadBoard(args: BoardArgs, context: LeaderboardViewContext) {
  const view = await resolveBoard(args, context);
  const ranking = await loadRanking(view.board, context);
  return {
    ...view,
    ...ranking,
    subtitle: `${view.dates} · ${formatCountWithNoun(ranking.standings.length, 'learner')} with points`,
  };
}

/** Builds a board. Unless it is private, it reads the same for everyone. */
export async function buildBoardBlocks(
  args: BoardArgs,
  context: LeaderboardViewContext,
  { isPrivate = false } = {},
): Promise<MessageBlock[]> {
  const requested = await loadBoard(args, context);
  const links = [
    ...periodSchema.options
      .filter((period) => period !== args.period && (period !== 'season' || requested.hasSeason))
      .map((period) => ({
        action: leaderboardActions.period.id({ of: args.of, period }),
        label: PERIODS[period].label,
      })),
    { action: leaderboardActions.rules.id(), label: 'How points work' },
  ];
  if (args.period === 'season' && !requested.hasSeason) return [text(NO_SEASON_NOTICE), buttons(...links)];
  // A week that has just begun has no points yet, so the one that has just ended stands in for it.
  const isFallback = args.period === 'week' && requested.rows.length === 0;
  const shown = isFallback ? await loadBoard({ ...args, period: 'last-week' }, context) : requested;
  if (shown.rows.length === 0)
    return [
      text(
        `No one is on the leaderboard ${requested.phrase}. The daily question is the quickest way to earn points.`,
      ),
      buttons(TODAYS_QUESTION_BUTTON, ...links),
    ];
  const ownRank = shown.week
    ? createWeekRankButton(shown.week, args.of)
    : { action: leaderboardActions.rank.id(shown.args), label: 'My rank' };
  return [
    heading(shown.title),
    ...(isFallback ? [text(`No one has earned points ${requested.phrase} yet.`)] : []),
    ...(shown.week
      ? await buildTopRows(shown.board, shown, context)
      : [await buildRankingTable(shown.rows, context.now(), context.store)]),
    footnote(shown.subtitle),
    ...(isPrivate
      ? [await buildOwnStanding(shown, context), buttons(...links)]
      : [buttons({ ...ownRank, style: 'primary' }, ...links)]),
  ];
}

/** Describes a board for the web app, followed by the requester and their neighbors if its top doesn't name them. */
export async function loadWebBoard(
  period: BoardArgs['period'],
  context: LeaderboardViewContext,
): Promise<LeaderboardApi['leaderboard/rows']['output']> {
  const { store, learner, now } = context;
  const view = await loadBoard({ period, of: 'all' }, context);
  const { subtitle, hasSeason } = view;
  const listed = await appendNeighbors(view, context);
  const { days, rows } = view.week ? await loadMarks(view.board, listed, store) : { days: [], rows: listed };
  const described = rows.map(async (row) => {
    const { learner: owner, ...shown } = row;
    const streakDays = await loadStreakDays(row, now(), store);
    return {
      ...shown,
      ...(streakDays > 1 && { note: `${streakDays}-day streak` }),
      ...(owner === learner.id && { isViewer: true }),
    };
  });
  const accuracy = await describeAccuracy(view.board, learner.id, store);
  return { subtitle, accuracy, hasSeason, rules: POINT_RULES, days, rows: await Promise.all(described) };
}
