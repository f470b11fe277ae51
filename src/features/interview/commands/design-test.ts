/** Handles Test my design on a sketch and in a debrief. */

import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { buildTestOffer, cacheDescriptionForm, runTestInChat } from '../../design/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import type { Debrief, DebriefRef } from '../api.ts';
import { findInterviewWords, startInterviewTest, startSketchTest } from '../flows/design-test.ts';
import { hasDesignTask } from '../rules/design-transitions.ts';
import type { InterviewContext } from '../services.ts';
import { loadFinishedInterview, requireInterviewProblem } from '../store/rounds.ts';

export const testSketch = async (
  { args }: MockPress<'test-notes'>,
  context: InterviewContext,
): Promise<Reply> => runTestInChat(await startSketchTest(args.problemId, context), args.noticeId, context);

/** Returns undefined if the debrief has no design, or is for an assistant. */
export function buildDebriefTestOffer(ref: DebriefRef, { designTest }: Debrief, context: InterviewContext) {
  if (!designTest || !('interviewId' in ref)) return undefined;
  const offer = buildTestOffer(
    (noticeId) => mockInterviewActions['test-words'].id({ ...ref, noticeId }),
    context,
  );
  return offer.buttons.length > 0 ? offer : undefined;
}

export async function testInterview(
  { args }: MockPress<'test-words'>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const words = await findInterviewWords(record, context);
  return typeof words === 'string'
    ? offerDescription(requireInterviewProblem(record), words, context)
    : runTestInChat(await startInterviewTest(record.id, context), args.noticeId, context);
}

/** A team may have talked on a call. A problem that the judge doesn't have is tested from its sketch. */
async function offerDescription(problem: Problem, reason: string, context: InterviewContext): Promise<Reply> {
  if (problem.general) return privateReply(text(reason));
  const offered = hasDesignTask(problem)
    ? await cacheDescriptionForm({ problem: problem.id, followUp: 0 }, context)
    : [{ action: mockInterviewActions.sketch.id({ problemId: problem.id }), label: 'Sketch it' }];
  return privateReply(
    text(`${reason} Describe your design now, and have that tested.`),
    ...offered.map((button) => buttons({ ...button, style: 'primary' })),
  );
}
