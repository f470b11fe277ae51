/** Starts the questions about a run. They are ordinary questions, so `practice` takes over from here. */

import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import type { SimulationRef } from '../../../content/syllabus.ts';
import type { QuizItem } from '../../practice/index.ts';
import { findStoryPrediction, simulateActions } from '../../run-view/index.ts';
import type { SimulateContext } from '../services.ts';

export const SAVED_PREDICTION_TEXT =
  'Your group’s season is saving this prediction for its post, or you have hidden it. The takeaway and the other changes may give its answer away.';

/** Returns `undefined` if the story has nothing to ask of the requester. */
export async function startPrediction(
  story: SimulationRef,
  context: SimulateContext,
): Promise<QuizItem | undefined> {
  const { learning, learner, now } = context;
  const question = await findStoryPrediction(story, context);
  const nextButton = { action: simulateActions.takeaway.id(story), label: 'Takeaway' };
  return question && learning.startDrill(learner, [question.id], now(), { isInStory: true, nextButton });
}

/** @throws UserError if the scenario's topic has no questions. */
export async function startRunQuiz(
  { scenarioId, preset }: ActionArgs<typeof simulateActions.quiz>,
  { scenarios, learning, learner, now, random }: SimulateContext,
): Promise<QuizItem> {
  const { id: scenario, topic } = scenarios.get(scenarioId);
  const filter = { focusRun: { scenario, preset }, topic, count: 5 };
  const item = await learning.startQuiz(learner, filter, now(), random);
  if (item) return item;
  throw new UserError('There are no questions on this topic yet.');
}
