/** Hands the words of a sketch or of a finished interview to Test my design. */

import { formatThousands } from '@quorum/util';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { getDrawing } from '../../../lib/drawing.ts';
import { findLatestDescription, MAX_WORDS_LENGTH, startTest } from '../../design/index.ts';
import type { InterviewTestStart } from '../api.ts';
import type { InterviewContext } from '../services.ts';
import { listCandidateMessages } from '../store/interviews.ts';
import { loadFinishedInterview } from '../store/rounds.ts';
import { describeDrawingForModel, formatDrawingForModel } from '../whiteboard/drawing.ts';
import { requireProblem } from './start-design.ts';

/**
 * Returns the test's ID.
 *
 * @throws UserError like `startTest`.
 */
export async function startSketchTest(problemId: string, context: InterviewContext): Promise<number> {
  const { id } = requireProblem(problemId);
  const [draft] = await context.store.drafts.listVersions(context.learner.id, getSketchDraftName(id));
  const notes = { texts: [draft?.text ?? ''], drawing: formatDrawingForModel(getDrawing(draft?.whiteboard)) };
  return startTest({ problem: id, followUp: 0 }, notes, context);
}

/**
 * Saves what the candidate wrote and drew, and nothing that an interviewer said. The caller checks that the member was
 * the candidate.
 *
 * @throws UserError if the interview isn't over, or like `startTest`.
 */
export async function startInterviewTest(
  interviewId: number,
  context: InterviewContext,
): Promise<InterviewTestStart> {
  const record = await loadFinishedInterview(interviewId, context);
  const { problem, question } = record.state;
  const { drawing } = await describeDrawingForModel(record, context);
  const texts = listCandidateMessages(await context.store.interviews.getTranscript(record.id));
  const whole = [drawing, ...texts].join('');
  const target = { problem, followUp: 0 };
  const askForDescription = async (reason: string) => ({
    prompt: `${reason} Describe your design now, and have that tested.`,
    description: await findLatestDescription(target, context),
  });
  // A team may have talked on a call.
  if (whole.trim() === '') return askForDescription('You wrote and drew nothing in this interview.');
  if (whole.length > MAX_WORDS_LENGTH)
    return askForDescription(
      `You wrote more in this interview than the ${formatThousands(MAX_WORDS_LENGTH)} characters that a test holds.`,
    );
  return { id: await startTest(target, { texts, drawing, question }, context) };
}

/**
 * Saves a description in place of an interview's words, and returns the test's ID.
 *
 * @throws UserError like `startInterviewTest`.
 */
export async function startDescriptionTest(
  interviewId: number,
  description: string,
  context: InterviewContext,
): Promise<number> {
  const { problem, question } = (await loadFinishedInterview(interviewId, context)).state;
  return startTest({ problem, followUp: 0 }, { texts: [description], question }, context);
}
