/**
 * Protocol puzzles (`/exercise break`): the learner finds the faults that expose a hidden bug. The rules are in
 * `../../break-game.ts` and the messages in `../../break-view.ts`.
 */

import { findViolationCausedByMutant } from '@quorum/sim/exploration';
import * as z from 'zod';
import type { ActionHandlers } from '../../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../../bot/action-id.ts';
import { canSender } from '../../../../bot/assistant-policy.ts';
import type { Subcommand } from '../../../../bot/command.ts';
import { type ActionInteraction, allowAll, defineSubcommand } from '../../../../bot/command.ts';
import {
  footnote,
  type MessageBlock,
  privateReply,
  reply,
  type SelectOption,
  text,
} from '../../../../chat/index.ts';
import {
  formatBreakItMoves,
  getBreakItTask,
  getScoreOffsetUs,
  listBreakItTasks,
} from '../../../../grader/break-tasks.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { describeAward } from '../../../leaderboard/index.ts';
import { recordAchievement, recordPractice } from '../../../practice/index.ts';
import { getSelectedFault } from '../../../run-view/index.ts';
import { exerciseActions } from '../../actions.ts';
import { applyBreakItMove, listAvailableFaultMoves, restoreBreakItGame } from '../../break-game.ts';
import {
  getOwnVariant,
  renderBreakItGame,
  renderBreakItLeaderboard,
  renderBreakItTaskList,
  renderProtocolPuzzle,
  renderSolvedBreakItGame,
} from '../../break-view.ts';
import type { ExerciseContext, ExerciseServices } from '../../services.ts';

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
  run: async ({ id }, context) => privateReply(...(await openTask(id, context))),
});

/** This button appears below the list of coding exercises. */
export const breakItInvitationButton = { action: exerciseActions.break.id(), label: 'Protocol puzzles' };

export const autocompleteBreakItTask = (
  typed: string,
  { scenarios }: Pick<ExerciseServices, 'scenarios'>,
): SelectOption[] =>
  listBreakItTasks(scenarios)
    .filter(({ id, title }) => `${id} ${title}`.toLowerCase().includes(typed.toLowerCase()))
    .map(({ id, title }) => ({ value: id, label: id, description: title }));

export const breakItActionHandlers = {
  break: {
    policy: allowAll,
    ackMode: 'private',
    run: async ({ selectedValues, args }, context) =>
      privateReply(...(await openTask(selectedValues[0] ?? args.taskId, context))),
  },
  moment: {
    policy: allowAll,
    ackMode: 'update',
    run: async ({ selectedValues, args }, context) =>
      reply(
        ...(await renderBreakItGame(
          restoreBreakItGame(getOwnVariant(args.taskId, context), args.encodedMoves),
          Number(selectedValues[0] ?? args.atUs),
          context,
        )),
      ),
  },
  move: {
    policy: allowAll,
    ackMode: 'update',
    run: async (interaction, context) => reply(...(await handleMove(interaction, context))),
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

const openTask = (id: string | undefined, context: ExerciseContext): Promise<MessageBlock[]> =>
  id === undefined ? renderBreakItTaskList(context) : renderProtocolPuzzle(id, context);

async function handleMove(
  interaction: ActionInteraction<ActionArgs<typeof exerciseActions.move>>,
  context: ExerciseContext,
): Promise<MessageBlock[]> {
  const { taskId, encodedMoves, atUs } = interaction.args;
  const previous = restoreBreakItGame(getOwnVariant(taskId, context), encodedMoves);
  const game = applyBreakItMove(
    previous,
    getSelectedFault(interaction, listAvailableFaultMoves(previous, atUs)),
  );
  await recordPractice(context, context.now());
  const violation = findViolationCausedByMutant(game.task, game.run);
  if (!violation) return renderBreakItGame(game, atUs, context);
  const score = { moveCount: game.moves.length, failsAtUs: violation.at };
  const award = await context.store.transaction(async () => {
    const credited = await creditProtocolPuzzle(game.task.id, context);
    await context.store.bugHuntSolutions.saveIfBetter({
      moveCount: score.moveCount,
      failsAtUs: score.failsAtUs + getScoreOffsetUs(game.task),
      learner: context.learner.id,
      scope: getWorkspaceScope(context.channelRef),
      task: game.task.id,
      encodedMoves: formatBreakItMoves(game.moves),
      at: context.now(),
    });
    return credited;
  });
  return [
    ...(await renderSolvedBreakItGame(game, violation.detail, score, context)),
    ...(award?.points ? [footnote(describeAward(award))] : []),
  ];
}

async function creditProtocolPuzzle(taskId: string, context: ExerciseContext) {
  const { store, learner, channelRef, eventKey, now } = context;
  const solved = await store.bugHuntSolutions.listSolved(learner.id);
  if (solved.some(({ task }) => task === taskId) || !canSender('compete', context)) return undefined;
  const row = { detail: taskId, topic: 'protocol-puzzle', mode: 'puzzle', level: 1, score: 1 };
  return recordAchievement(
    { ...row, id: `puzzle:${taskId}`, eventKey, learner, channelRef, at: now() },
    { kind: 'task' },
    store,
  );
}
