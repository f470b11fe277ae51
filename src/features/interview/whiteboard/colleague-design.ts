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
  buildCounterexampleBlocks,
  buildJudgeText,
  encodeCounterexample,
  judgeListedDesign,
} from '../../design/index.ts';
import { formatList } from '../rules/facts.ts';
import type { InterviewContext, InterviewViewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadFinishedInterview, requireInterviewProblem } from '../store/rounds.ts';
import { findLatestSubmission } from './submission.ts';

/**
 * Builds the finding, with the diagram of a race or the arithmetic of a bottleneck. Nothing is stored. The design's text
 * stays hidden, because it is often one line away from a solution to a problem that the candidate may have yet to solve.
 *
 * @throws InvalidInputError if the workers' queue is full.
 */
export async function buildReviewTrace(
  { id, rubric }: Problem,
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  if (!rubric.designReview) return [];
  const verdict = await judgeListedDesign(id, rubric.designReview.design, context);
  return [text(formatFinding(verdict)), ...(await buildTraceBlocks(verdict, context))];
}

/** Does for the browser what `buildReviewTrace` does for chat. */
export async function describeReviewTrace({ id, rubric }: Problem, context: InterviewViewContext) {
  const { design } = requireDefined(rubric.designReview, 'the design review');
  const verdict = await judgeListedDesign(id, design, context);
  const diagram = await encodeCounterexample(verdict, context);
  const steps = diagram ? '' : formatList(verdict.counterexample.map((step) => step.text));
  return { text: `${formatFinding(verdict)}\n${steps}`, diagram };
}

const formatFinding = (verdict: Verdict): string =>
  breakLinks(`**The judge ran your colleague’s design**\n${formatOpening(verdict)}`);

/** @throws UserError unless the interview is over and has a design to review, or while the problem is being taken again. */
export async function loadReviewedProblem(
  interviewId: number,
  context: InterviewViewContext,
): Promise<Problem> {
  const problem = requireInterviewProblem(await loadFinishedInterview(interviewId, context));
  await assertNotInterviewedOn(problem.id, context);
  if (!problem.rubric.designReview) throw new UserError('This problem has no design to review.');
  return problem;
}

/** Builds the diagram of a race, or else a list of steps, such as the arithmetic of a bottleneck. */
async function buildTraceBlocks(verdict: Verdict, context: InterviewViewContext): Promise<MessageBlock[]> {
  const diagram = await buildCounterexampleBlocks(verdict, context);
  const steps = verdict.counterexample.map((step) => step.text);
  return diagram.length > 0 || steps.length === 0 ? diagram : [buildJudgeText(formatList(steps))];
}

/**
 * Posts the trace of a team's latest design, if that was rejected. The card has the verdict, but it is stored and edited,
 * so it can't hold a picture. Call this first, so that the card's controls stay at the bottom.
 *
 * It is tried only once, because Discord would display the deduplication key of a message without buttons. If it is
 * lost, the card's Design and verdict button still has the trace.
 */
export async function postRejectionTrace(record: InterviewRecord, context: InterviewContext): Promise<void> {
  if (context.chatEvent.crashedAttemptCount) return;
  const submission = await findLatestSubmission(record, context);
  if (submission?.verdict.verdict !== 'rejected') return;
  const trace = await buildTraceBlocks(submission.verdict, context);
  if (trace.length === 0) return;
  const { channelRef } = record;
  const blocks = [text('Here is what the judge found.'), ...trace];
  await context
    .messenger(channelRef.platform)
    ?.post(channelRef, { blocks })
    .catch(() => undefined);
}
