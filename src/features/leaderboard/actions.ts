import * as z from 'zod';
import { defineActions, integerArg, noArgs } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';

export const periodSchema = z.enum(['week', 'season', 'all']);

const boardArgs = z.object({
  period: z.enum([...periodSchema.options, 'last-week']),
  of: z.enum(['all', 'channel']),
});
export interface BoardArgs extends z.output<typeof boardArgs> {
  /** A time in the season to show, in epoch milliseconds. The default is the latest season. */
  readonly seasonAt?: number;
}

export const leaderboardActions = {
  ...crossFeatureActions.leaderboard,
  ...defineActions('leaderboard', {
    period: boardArgs,
    rank: boardArgs,
    /** `at` is a time in the week, in epoch milliseconds. */
    'week-rank': z.object({ at: integerArg.max(Date.UTC(9999, 0)), of: boardArgs.shape.of }),
    rules: noArgs,
  }),
};
