import type { Question } from '../../content/questions/index.ts';
import type { SimulationRef } from '../../content/syllabus.ts';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { loadExposure } from '../season/index.ts';
import type { RunContext } from './services.ts';

/** Returns the prediction that a story asks of the requester. It asks none that their season reserves or they have hidden. */
export async function findStoryPrediction(
  story: SimulationRef,
  context: RunContext,
): Promise<Question | undefined> {
  const { learning, store, learner, channelRef, now } = context;
  const question = learning.bank.getPrediction(story);
  if (!question) return undefined;
  const [{ reservedQuestionIds }, hiddenIds] = await Promise.all([
    loadExposure({ learner, scope: getWorkspaceScope(channelRef) }, context, now()),
    store.questionReports.listSetAside(learner.id),
  ]);
  return reservedQuestionIds.has(question.id) || hiddenIds.has(question.id) ? undefined : question;
}
