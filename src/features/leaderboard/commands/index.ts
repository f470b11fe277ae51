import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommand, defineEndpoints } from '../../../bot/command.ts';
import { privateReply, reply, text } from '../../../chat/index.ts';
import { leaderboardActions, periodSchema } from '../actions.ts';
import type { LeaderboardApi } from '../api.ts';
import { POINT_RULES } from '../rules/points.ts';
import type { LeaderboardServices } from '../services.ts';
import {
  buildBoardBlocks,
  buildOwnRankBlocks,
  loadWebBoard,
  resolveBoard,
  resolveWeekBoard,
} from '../views/boards.ts';

const leaderboardCommand: Command<LeaderboardServices> = defineCommand({
  name: 'leaderboard',
  readOnly: true,
  summary: 'See who has earned the most points, and where you stand.',
  policy: allowAll,
  input: z.object({
    period: periodSchema.default('week').describe('This week, your group’s season, or all time'),
    of: z
      .enum(['all', 'channel'])
      .default('all')
      .describe('Rank everyone in the server or workspace, or only this channel'),
  }),
  examples: ['/leaderboard', '/leaderboard season', '/leaderboard week of=channel'],
  run: async (args, context) => reply(...(await buildBoardBlocks(args, context))),
  actions: bindActionHandlers(leaderboardActions, {
    period: {
      policy: allowAll,
      ackMode: 'update',
      async run({ args }, context) {
        // One member's press must not change the board that the others are reading.
        const toReply = context.chatEvent.private || context.channelRef.isDirect ? reply : privateReply;
        return toReply(...(await buildBoardBlocks(args, context)));
      },
    },
    season: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const board = { period: 'season', of: 'all', seasonAt: args.from } as const;
        return privateReply(...(await buildBoardBlocks(board, context, { isPrivate: true })));
      },
    },
    rank: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(...(await buildOwnRankBlocks(await resolveBoard(args, context), context))),
    },
    'week-rank': {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(
          ...(await buildOwnRankBlocks(await resolveWeekBoard(args.at, args.of, context), context)),
        ),
    },
    rules: {
      policy: allowAll,
      ackMode: 'private',
      run: async () => privateReply(text(POINT_RULES.map((rule) => `- ${rule}`).join('\n'))),
    },
  }),
  endpoints: defineEndpoints<LeaderboardApi, LeaderboardServices>({
    'leaderboard/rows': {
      input: z.object({ period: periodSchema }),
      policy: allowAll,
      run: ({ period }, context) => loadWebBoard(period, context),
    },
  }),
});

export default leaderboardCommand;
