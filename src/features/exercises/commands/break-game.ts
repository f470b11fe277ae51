/** Protocol puzzles (`/exercise break`): the learner finds the faults that expose a hidden bug. */
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, defineSubcommand, type Subcommand } from '../../../bot/command.ts';
import { privateReply, type Reply, reply, text } from '../../../chat/index.ts';
import { getBreakItTask } from '../../../grader/break-tasks.ts';
import type { exerciseActions } from '../actions.ts';
import { playBreakItMove } from '../flows/break-game.ts';
import { restoreBreakItGame } from '../rules/break-game.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import {
  getOwnVariant,
  renderBreakItGame,
  renderBreakItLeaderboard,
  renderBreakItTaskList,
  renderProtocolPuzzle,
} from '../views/break-game.ts';

export const breakItSubcommand: Subcommand<ExerciseServices> = defineSubcommand({
  summary: 'Play a protocol puzzle: inject faults to expose a hidden bug',
  private: true,
  policy: allowAll,
  input: z.object({
    id: z
      .string()
      .max(80)
      .optional()
      .describe('The puzzle to open. Leave this blank to list all puzzles.')
      .meta({ hasAutocomplete: true, takesFollowingWords: true }),
  }),
  run: ({ id }, context) => openTask(id, context),
});

export const breakItActionHandlers = {
  break: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ selectedValues, args }, context) => openTask(selectedValues[0] ?? args.taskId, context),
  },
  moment: {
    policy: allowAll,
    ackMode: 'update',
    async run({ selectedValues, args }, context) {
      const game = restoreBreakItGame(getOwnVariant(args.taskId, context), args.encodedMoves);
      return reply(...(await renderBreakItGame(game, Number(selectedValues[0] ?? args.atUs), context)));
    },
  },
  move: {
    policy: allowAll,
    ackMode: 'update',
    run: async (interaction, context) => reply(...(await playBreakItMove(interaction, context))),
  },
  clue: {
    policy: allowAll,
    ackMode: 'private',
    run: ({ args }, { scenarios }) => privateReply(text(getBreakItTask(scenarios, args.taskId).hint)),
  },
  breakers: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ args }, context) =>
      privateReply(await renderBreakItLeaderboard(getOwnVariant(args.taskId, context), context)),
  },
} satisfies Partial<ActionHandlers<typeof exerciseActions, ExerciseServices>>;

const openTask = async (id: string | undefined, context: ExerciseContext): Promise<Reply> =>
  privateReply(
    ...(await (id === undefined ? renderBreakItTaskList(context) : renderProtocolPuzzle(id, context))),
  );
