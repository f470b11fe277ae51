/** Opens the interviewer's guide. It has the strong answers, so that counts as a look at the model answer. */

import type { MessageBlock } from '../../../chat/index.ts';
import type { InterviewerGuide } from '../api.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';
import { buildInterviewerGuide, type GuideView, loadInterviewerGuide } from '../views/guide.ts';
import { revealModelAnswer } from '../whiteboard/sketch.ts';

/**
 * Returns the guide to a topic, by default the current one. Callers must check `interviewerGuidePolicy` first.
 *
 * @throws UserError if the reader is being interviewed on the same problem.
 */
export async function revealGuide(
  record: InterviewRecord,
  context: InterviewContext,
  topic?: string,
): Promise<InterviewerGuide> {
  await revealModelAnswer(requireInterviewProblem(record), context);
  return loadInterviewerGuide(record, context, topic);
}

/** Does for chat what `revealGuide` does for the browser. */
export async function revealGuideInChat(
  record: InterviewRecord,
  context: InterviewContext,
  view: GuideView = {},
): Promise<MessageBlock[]> {
  return buildInterviewerGuide(record, await revealGuide(record, context, view.topic), view, context.now());
}
