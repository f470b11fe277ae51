import { describeAward } from '../../leaderboard/index.ts';
import { recordFinishedProblem, recordPractice } from '../../practice/index.ts';
import type { DesignSubmission } from '../api.ts';
import type { JudgeContext } from '../services.ts';
import type { ResolvedTarget } from './targets.ts';

/**
 * Credits a learner's first accepted design for a problem, and returns a sentence about any points. Any other new
 * design only keeps the streak. Calling it again changes nothing.
 */
export async function creditSolution(
  target: ResolvedTarget,
  submission: DesignSubmission,
  context: JudgeContext,
): Promise<string | undefined> {
  const { id, problem, followUp, origin, at } = submission;
  const earlier = (await context.store.designSubmissions.listTexts(context.learner.id, target)).filter(
    (one) => one.id < id,
  );
  const isFirstSolution = submission.verdict.verdict === 'accepted' && !earlier.some((one) => one.isAccepted);
  // A tutorial guides you to the answer, and anyone can write a problem that takes no work to solve.
  const isProblem = !target.own && !target.isTutorial && followUp === 0;
  if (isProblem && origin !== 'assistant' && isFirstSolution)
    return describeAward(await recordFinishedProblem(problem, context, at)) || undefined;
  if (!earlier.some(({ text }) => text.trim() === submission.text.trim())) await recordPractice(context, at);
  return undefined;
}
