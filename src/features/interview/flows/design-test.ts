/** Hands the words of a sketch or of a finished interview to Test my design. Each function returns the test's ID. */

import { UserError } from '../../../bot/command.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { getDrawing } from '../../../lib/drawing.ts';
import { startTest } from '../../design/index.ts';
import type { InterviewContext } from '../services.ts';
import { type InterviewRecord, listCandidateMessages } from '../store/interviews.ts';
import { loadFinishedInterview } from '../store/rounds.ts';
import { describeDrawingForModel, formatDrawingForModel } from '../whiteboard/drawing.ts';
import { requireProblem } from './start-design.ts';

/** @throws UserError like `startTest`. */
export async function startSketchTest(problemId: string, context: InterviewContext): Promise<number> {
  const { id } = requireProblem(problemId);
  const [draft] = await context.store.drafts.listVersions(context.learner.id, getSketchDraftName(id));
  const notes = { texts: [draft?.text ?? ''], drawing: formatDrawingForModel(getDrawing(draft?.whiteboard)) };
  return startTest({ problem: id, followUp: 0 }, notes, context);
}

export const NO_INTERVIEW_WORDS_TEXT =
  'You wrote and drew nothing in this interview, so there is nothing to test.';

/** Returns what the candidate wrote and drew, if anything. Nothing that an interviewer said is included. */
export async function findInterviewWords(record: InterviewRecord, context: InterviewContext) {
  const { drawing } = await describeDrawingForModel(record, context);
  const texts = listCandidateMessages(await context.store.interviews.getTranscript(record.id));
  return drawing || texts.some((text) => text.trim() !== '') ? { texts, drawing } : undefined;
}

/**
 * The caller checks that the member was the candidate.
 *
 * @throws UserError if the interview isn't over or has no words, or like `startTest`.
 */
export async function startInterviewTest(interviewId: number, context: InterviewContext): Promise<number> {
  const record = await loadFinishedInterview(interviewId, context);
  const { problem, question } = record.state;
  const words = await findInterviewWords(record, context);
  if (!words) throw new UserError(NO_INTERVIEW_WORDS_TEXT);
  return startTest({ problem, followUp: 0 }, { ...words, question }, context);
}
