/** Makes a move in a protocol puzzle, and saves and credits a solution. */
import { findViolationCausedByMutant } from '@quorum/sim/exploration';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import type { ActionInteraction } from '../../../bot/command.ts';
import { footnote, type MessageBlock } from '../../../chat/index.ts';
import { formatBreakItMoves, getScoreOffsetUs } from '../../../grader/break-tasks.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { describeAward } from '../../leaderboard/index.ts';
import { recordAchievement, recordPractice } from '../../practice/index.ts';
import { getSelectedFault } from '../../run-view/index.ts';
import type { exerciseActions } from '../actions.ts';
import { applyBreakItMove, listAvailableFaultMoves, restoreBreakItGame } from '../rules/break-game.ts';
import type { ExerciseContext } from '../services.ts';
import { getOwnVariant, renderBreakItGame, renderSolvedBreakItGame } from '../views/break-game.ts';

export async function playBreakItMove(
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
  // Only now is the run saved under an id, through which `/simulate` reveals the bug.
  const { mutant: _, ...correctConfig } = game.run.runConfig;
  const runIds = {
    flawed: await context.store.runs.save(game.run.runConfig, context.now()),
    correct: await context.store.runs.save(correctConfig, context.now()),
  };
  return [
    ...(await renderSolvedBreakItGame(game, violation.detail, score, runIds, context)),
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
