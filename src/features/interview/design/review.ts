/** Has the judge run the listed wrong design that an interview presents as a colleague's. */

import { formatOpening } from '@quorum/judge/report';
import type { MessageBlock } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { buildJudgeText, judgeListedDesign } from '../../design/index.ts';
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
  return [
    buildJudgeText(`**The judge ran your colleague’s design**\n${formatOpening(verdict)}`),
    ...(await buildTraceBlocks(verdict, context)),
  ];
}
