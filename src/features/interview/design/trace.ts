/** Shows the steps behind a rejection. */
import type { Verdict } from '@quorum/judge/verdict';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { buildCounterexampleBlocks, buildJudgeText } from '../../design/index.ts';
import { formatList } from '../conversation/facts.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findLatestSubmission } from './task.ts';

/** Builds the diagram of a race, or else a list of steps, such as the arithmetic of a bottleneck. */
export async function buildTraceBlocks(verdict: Verdict, context: InterviewContext): Promise<MessageBlock[]> {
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
