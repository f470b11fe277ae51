/** Recognizes a design that the candidate already had, which earns nothing from their third attempt on. */

import type { Verdict } from '@quorum/judge/verdict';
import { requireJudgedTarget } from '../../../content/problems/judged-targets.ts';
import type { DesignSubmission } from '../../design/index.ts';
import type { InterviewContext } from '../services.ts';
import { detectCopyJob } from './jobs.ts';

/**
 * Compares an unsaved design with the learner's earlier solutions to the same task, and with its listed answers. Right designs
 * often have the same steps, so an answer that the learner never opened counts only if it is repeated word for word.
 */
export async function isCopiedDesign(
  { problem, followUp, text }: Pick<DesignSubmission, 'problem' | 'followUp' | 'text'>,
  hasPassed: (verdict: Verdict) => boolean,
  { store, learner, workers }: InterviewContext,
): Promise<boolean> {
  const target = { problem, followUp };
  const { answers } = await requireJudgedTarget(problem, followUp);
  if (answers.some((answer) => answer.text.trim() === text.trim())) return true;
  const submissions = await store.designSubmissions.list(learner.id, target);
  const answerViewedAt = await store.designSubmissions.findLastAnswerView(learner.id, target);
  const originals = [
    ...submissions.filter((earlier) => hasPassed(earlier.verdict)),
    ...(answerViewedAt === undefined ? [] : answers),
  ].map((original) => original.text);
  return workers.run(detectCopyJob, {
    problemId: problem,
    followUp,
    text,
    originals: [...new Set(originals)],
  });
}
