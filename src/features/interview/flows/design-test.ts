/** Hands the words of a sketch or of a finished interview to Test my design. Each function returns the test's ID. */

import { formatThousands } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { getDrawing } from '../../../lib/drawing.ts';
import { MAX_WORDS_LENGTH, startTest } from '../../design/index.ts';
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

/** Returns what the candidate wrote and drew, or says why that can't be tested. Nothing that an interviewer said is included. */
export async function findInterviewWords(record: InterviewRecord, context: InterviewContext) {
  const { drawing } = await describeDrawingForModel(record, context);
  const texts = listCandidateMessages(await context.store.interviews.getTranscript(record.id));
  const whole = [drawing, ...texts].join('');
  if (whole.trim() === '')
    return 'You wrote and drew nothing in this interview, so there is nothing to test.';
  return whole.length > MAX_WORDS_LENGTH
    ? `You wrote more in this interview than the ${formatThousands(MAX_WORDS_LENGTH)} characters that a test holds, so it needs a shorter description.`
    : { texts, drawing };
}

/**
 * The caller checks that the member was the candidate.
 *
 * @throws UserError if the interview isn't over or has no words or too many, or like `startTest`.
 */
export async function startInterviewTest(interviewId: number, context: InterviewContext): Promise<number> {
  const record = await loadFinishedInterview(interviewId, context);
  const { problem, question } = record.state;
  const words = await findInterviewWords(record, context);
  if (typeof words === 'string') throw new UserError(words);
  return startTest({ problem, followUp: 0 }, { ...words, question }, context);
}
