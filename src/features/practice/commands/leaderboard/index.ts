import { DAY_MS } from '@quorum/util';
import * as z from 'zod';
import type { Command } from '../../../../bot/command.ts';
import { allowAll, defineCommand, UserError } from '../../../../bot/command.ts';
import { defineEndpoints } from '../../../../bot/endpoints.ts';
import { disambiguateNames } from '../../../../chat/display-names.ts';
import { buttons, footnote, type Reply, reply, text } from '../../../../chat/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { chartRenderJob } from '../../../../infra/render/jobs.ts';
import { quizActions } from '../../actions.ts';
import type { ProgressApi } from '../../api.ts';
import { MAX_FORMER_MEMBERS, takeCurrentMembers } from '../../current-members.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import {
  getChannelLeaderboardScope,
  getLeaderboardPeriodKey,
  LEADERBOARD_PERIODS,
  type LeaderboardPeriod,
} from '../../store/leaderboard-keys.ts';
import { loadCurrentStreak } from '../../streak.ts';

const MAX_ROWS = 10;
const PERIOD_TITLES: Record<LeaderboardPeriod, string> = {
  day: 'today',
  week: 'this week',
  season: 'this season',
  all: 'all time',
};

const leaderboardCommand: Command<PracticeServices> = defineCommand({
  name: 'leaderboard',
  readOnly: true,
  summary: 'See who has earned the most points from quizzes, reviews and puzzles.',
  policy: allowAll,
  input: z.object({
    period: z
      .enum(LEADERBOARD_PERIODS)
      .default('week')
      .describe('The time period (a season is three months, and days start at 00:00 UTC)'),
    topic: z
      .string()
      .optional()
      .describe('Filter by topic (default: all topics)')
      .meta({ hasAutocomplete: true }),
    of: z
      .enum(['all', 'channel'])
      .default('all')
      .describe('Rank everyone in the server or workspace, or only this channel'),
  }),
  examples: ['/leaderboard', '/leaderboard all consensus', '/leaderboard week of=channel'],
  run: ({ period, topic, of }, context) =>
    showLeaderboard(
      period,
      topic === undefined ? undefined : context.learning.bank.resolveTopic(topic).id,
      of === 'channel',
      context,
    ),
  endpoints: defineEndpoints<Pick<ProgressApi, 'leaderboard/rows'>, PracticeServices>({
    'leaderboard/rows': {
      input: z.object({ period: z.enum(LEADERBOARD_PERIODS) }),
      policy: allowAll,
      async run({ period }, context) {
        const { subtitle, rows } = await loadLeaderboard(period, undefined, false, context);
        return { subtitle, rows };
      },
    },
  }),
  complete(option, prefix, { learning }) {
    if (option !== 'topic') return [];
    return learning.bank.topics
      .filter((t) => `${t.id} ${t.title}`.toLowerCase().includes(prefix.toLowerCase()))
      .map((t) => ({ value: t.id, label: t.id, description: t.title }));
  },
});

export default leaderboardCommand;

async function loadLeaderboard(
  period: LeaderboardPeriod,
  topic: string | undefined,
  isChannelOnly: boolean,
  context: PracticeContext,
) {
  const { store, learner, now, channelRef } = context;
  if (channelRef.isDirect === true && channelRef.workspaceId === channelRef.channel)
    throw new UserError(
      'Leaderboards aren’t available in direct messages. Run this command in your study group’s server, or use `/progress` to see your own progress.',
    );
  if (isChannelOnly && channelRef.isDirect === true)
    throw new UserError(
      'You can’t use `of=channel` in a direct message. Run the command in a channel, or omit `of`.',
    );
  const at = now();
  const scope = isChannelOnly
    ? getChannelLeaderboardScope(getWorkspaceScope(channelRef), channelRef.channel)
    : getWorkspaceScope(channelRef);
  const board = { scope, period: getLeaderboardPeriodKey(period, at), topic };
  const [candidates, ownRow, rankedCount] = await Promise.all([
    store.leaderboards.listTop(board, MAX_ROWS + MAX_FORMER_MEMBERS),
    store.leaderboards.findRow(board, learner.id),
    store.leaderboards.countLearners(board),
  ]);
  const { members: top, formerMembers } = await takeCurrentMembers(
    candidates,
    MAX_ROWS,
    channelRef,
    context,
    learner.id,
  );
  const boardLabel = `${PERIOD_TITLES[period]}${topic === undefined ? '' : ` in ${topic}`}${isChannelOnly ? ', this channel' : ''}`;
  const visibleRows =
    ownRow === undefined || top.length === 0 || top.some((row) => row.learner === ownRow.learner)
      ? top
      : [...top, ownRow];
  const rows = await Promise.all(
    disambiguateNames(visibleRows).map(async (row) => {
      const owner = await store.learners.get(row.learner);
      const { lengthDays: days } = await loadCurrentStreak(store, owner ?? { id: row.learner }, at);
      return {
        rank: row.rank - formerMembers.filter(({ points }) => points > row.points).length,
        name: row.name,
        points: row.points,
        ...(days > 1 && { note: `${days}-day streak` }),
        ...(row.learner === learner.id && { isViewer: true }),
      };
    }),
  );
  const size = rankedCount - formerMembers.length;
  const subtitle = `${formatPeriodRange(period, at)} · ${size} ${size === 1 ? 'learner' : 'learners'} with points`;
  return { board, boardLabel, subtitle, rows };
}

async function showLeaderboard(
  period: LeaderboardPeriod,
  topic: string | undefined,
  isChannelOnly: boolean,
  context: PracticeContext,
): Promise<Reply> {
  const { board, boardLabel, subtitle, rows } = await loadLeaderboard(period, topic, isChannelOnly, context);
  if (rows.length === 0)
    return reply(
      text(`No one is on the leaderboard yet (${boardLabel}).`),
      buttons({ action: quizActions.start.id(), label: 'Start a quiz', style: 'primary' }),
    );
  const title = `Leaderboard: ${boardLabel}`;
  const picture = await context.workers.run(chartRenderJob, {
    name: 'ranking',
    view: { title, subtitle, rows },
  });
  const alt = [
    `${title}.`,
    ...rows.map((r) => `${r.rank}. ${r.name}, ${r.points} points${r.note ? `, ${r.note}` : ''}.`),
  ].join(' ');
  return reply(
    {
      kind: 'image',
      name: `leaderboard-${board.period}${topic === undefined ? '' : `-${topic}`}.png`,
      bytes: picture.bytes,
      mime: picture.mime,
      alt: alt.slice(0, 1000),
      title,
    },
    footnote(
      'A correct first attempt earns 10 points per difficulty level, and a due review earns 5 per level. A puzzle earns up to 60, and solving a design problem up to 200. Answers that appear to be copied from another account earn no points.',
    ),
    buttons({ action: quizActions.start.id(), label: 'Start a quiz', style: 'primary' }),
  );
}

/**
 * Returns text such as `November 24, 2026`, `November 23 to 29, 2026` or `October to December 2026`. Periods
 * use UTC.
 */
function formatPeriodRange(period: LeaderboardPeriod, at: number): string {
  const date = new Date(at);
  const monday = at - ((date.getUTCDay() + 6) % 7) * DAY_MS;
  const quarter = Math.floor(date.getUTCMonth() / 3) * 3;
  const createDateFormat = (fields: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat('en-US', { ...fields, timeZone: 'UTC' });
  const formatRange = (format: Intl.DateTimeFormat, from: number, to: number) =>
    format.formatRange(from, to).replace(/\s*–\s*/, ' to ');
  const day = createDateFormat({ day: 'numeric', month: 'long', year: 'numeric' });
  switch (period) {
    case 'day':
      return day.format(at);
    case 'week':
      return formatRange(day, monday, monday + 6 * DAY_MS);
    case 'season': {
      const getMonthStart = (monthIndex: number) => Date.UTC(date.getUTCFullYear(), monthIndex, 1);
      return formatRange(
        createDateFormat({ month: 'long', year: 'numeric' }),
        getMonthStart(quarter),
        getMonthStart(quarter + 2),
      );
    }
    case 'all':
      return 'All dates';
  }
}
