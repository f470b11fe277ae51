import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import type { Reply } from '../../../chat/index.ts';
import type { exerciseActions } from '../actions.ts';
import type { ExerciseContext } from '../services.ts';

export async function rateExercise(
  interaction: ActionInteraction<ActionArgs<typeof exerciseActions.rate>>,
  context: ExerciseContext,
): Promise<Reply> {
  const { exerciseId: id, stars } = interaction.args;
  const attempts = (await context.store.exerciseAttempts.listByLearner(context.learner.id)).filter(
    (attempt) => attempt.exercise === id,
  );
  if (attempts.length === 0) throw new UserError('Submit a solution before you rate this exercise.');
  const description = `${id}, ${attempts.some(({ verdict }) => verdict === 'pass') ? 'solved' : 'not solved yet'}`;
  return recordFeedbackRating({ kind: 'exercise', activityId: id, description }, stars, context);
}
