/** Has the judge run the listed wrong design that an interview presents as a colleague's. */

import { formatOpening } from '@quorum/judge/report';
import type { Verdict } from '@quorum/judge/verdict';
import { requireDefined } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { type MessageBlock, text } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import {
  assertNotInterviewedOn,
  breakLinks,
  encodeCounterexample,
  judgeListedDesign,
} from '../../design/index.ts';
import { loadFinishedInterview, requireInterviewProblem } from '../access.ts';
import { formatList } from '../conversation/facts.ts';
import type { InterviewContext } from '../services.ts';
import { buildTraceBlocks } from './trace.ts';

/**
 * Builds the finding, with the diagram of a race or the arithmetic of a bottleneck. Nothing is stored. The design's text
 * stays hidden, because it is often one line away from a solution to a problem that the candidate may have yet to solve.
 *
 * @throws InvalidInputError if the workers' queue is full.
 */
export async function buildReviewTrace(
  { id, rubric }: Problem,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  if (!rubric.designReview) return [];
  const verdict = await judgeListedDesign(id, rubric.designReview.design, context);
  return [text(formatFinding(verdict)), ...(await buildTraceBlocks(verdict, context))];
}

/** Does for the browser what `buildReviewTrace` does for chat. */
export async function describeReviewTrace({ id, rubric }: Problem, context: InterviewContext) {
  const { design } = requireDefined(rubric.designReview, 'the design review');
  const verdict = await judgeListedDesign(id, design, context);
  const diagram = await encodeCounterexample(verdict, context);
  const steps = diagram ? '' : formatList(verdict.counterexample.map((step) => step.text));
  return { text: `${formatFinding(verdict)}\n${steps}`, diagram };
}

const formatFinding = (verdict: Verdict): string =>
  breakLinks(`**The judge ran your colleague’s design**\n${formatOpening(verdict)}`);

/** @throws UserError unless the interview is over and has a design to review, or while the problem is being taken again. */
export async function loadReviewedProblem(interviewId: number, context: InterviewContext): Promise<Problem> {
  const problem = requireInterviewProblem(await loadFinishedInterview(interviewId, context));
  await assertNotInterviewedOn(problem.id, context);
  if (!problem.rubric.designReview) throw new UserError('This problem has no design to review.');
  return problem;
}
