/** Hands the words of a sketch or of a finished interview to Test my design. Each function returns the test's ID. */

import { getSketchDraftName } from '../../../lib/drafts.ts';
import { getDrawing } from '../../../lib/drawing.ts';
import { startTest } from '../../design/index.ts';
import type { InterviewContext } from '../services.ts';
import { listCandidateMessages } from '../store/interviews.ts';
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

/**
 * The caller checks that the member was the candidate. Nothing that an interviewer said is included.
 *
 * @throws UserError if the interview isn't over, or like `startTest`.
 */
export async function startInterviewTest(interviewId: number, context: InterviewContext): Promise<number> {
  const record = await loadFinishedInterview(interviewId, context);
  const { problem, question } = record.state;
  const { drawing } = await describeDrawingForModel(record, context);
  const texts = listCandidateMessages(await context.store.interviews.getTranscript(interviewId));
  return startTest({ problem, followUp: 0 }, { texts, drawing, question }, context);
}
