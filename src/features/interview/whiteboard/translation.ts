/** Prepares what a translator needs to write down the candidate's design, and the move that offers the result. */

import { InvalidInputError } from '@quorum/util';
import { hashDraftText } from '../../../bot/form-drafts.ts';
import type { Problem } from '../../../content/problems/index.ts';
import {
  formatTranslationQuestions,
  type ReviewedTranslation,
  requireBuiltInTarget,
} from '../../design/index.ts';
import { isTeamInterview } from '../rules/design.ts';
import { assertCanEnterDesign, type InterviewMove } from '../rules/design-machine.ts';
import type { InterviewContext } from '../services.ts';
import { type InterviewRecord, listCandidateMessages } from '../store/interviews.ts';
import { describeDrawingForModel } from './drawing.ts';
import { findLatestSubmission, loadDesignTask } from './submission.ts';

/** @throws InvalidInputError if the interview takes no translation now. */
export async function loadTranslationSource(
  record: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
) {
  const { id, state: interview } = record;
  if (isTeamInterview(interview))
    throw new InvalidInputError('A design can be translated only in a solo interview.');
  assertCanEnterDesign(interview, problem);
  const { latest, submissions, awaiting } = interview.design;
  const { drawing } = await describeDrawingForModel(record, context);
  // The drawing comes first, because nothing says when it was drawn. It therefore can't pass for a repair after a verdict.
  const drawn = drawing ? [`My whiteboard:\n${drawing}`] : [];
  const source = {
    brief: (await loadDesignTask(problem)).brief,
    messages: [...drawn, ...listCandidateMessages(await context.store.interviews.getTranscript(id))],
    startsWithDrawing: drawn.length > 0,
    previousDesign: latest?.text,
    previousWords: (await findLatestSubmission(record, context))?.translation,
    shownDesign: awaiting.kind === 'confirmation' ? awaiting.text : undefined,
    judgedMessageCount: latest && submissions.length > 0 ? drawn.length + latest.messageCount : undefined,
  };
  return { source, target: await requireBuiltInTarget({ problem: problem.id, followUp: 0 }) };
}

/** Until every decision has a quote, the move carries only the questions, so the translator's guess is never stored. */
export const createTranslationMove = (
  { design, review }: ReviewedTranslation,
  eventKey: string,
): Extract<InterviewMove, { type: 'translate' }> =>
  review.kind === 'questions'
    ? { type: 'translate', prompt: formatTranslationQuestions(review.questions) }
    : {
        type: 'translate',
        prompt: 'Let me read that back to you.',
        readback: { id: hashDraftText(`${eventKey} ${design}`), text: design, review },
      };
