/** Prepares what a translator needs to write down the candidate's design, and the move that offers the result. */
import { InvalidInputError } from '@quorum/util';
import { hashDraftText } from '../../../bot/form-drafts.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { formatTranslationQuestions, type ReviewedTranslation } from '../../design/index.ts';
import type { InterviewState } from '../interview.ts';
import type { InterviewMove } from '../state-machine.ts';
import type { TranscriptLine } from '../store/interviews.ts';
import { assertCanEnterDesign, getDesignTaskKey } from '../submissions.ts';
import { loadDesignTask } from './task.ts';

/** @throws InvalidInputError if the interview takes no translation now. */
export async function loadTranslationSource(
  interview: InterviewState,
  problem: Problem,
  transcript: readonly TranscriptLine[],
) {
  if (interview.format) throw new InvalidInputError('A design can be translated only in a solo interview.');
  assertCanEnterDesign(interview, problem);
  return {
    brief: (await loadDesignTask(interview, problem)).brief,
    messages: transcript.flatMap(({ speaker, text }) => (speaker === 'candidate' ? text : [])),
    previousDesign: interview.design,
    judgedMessageCount: interview.submissions.length > 0 ? interview.designMessageCount : undefined,
    isDataModel: interview.stage === 'data',
  };
}

/** Until every decision has a quote, the move carries only the questions, so the translator's guess is never stored. */
export const createTranslationMove = (
  { design, review }: ReviewedTranslation,
  interview: InterviewState,
  eventKey: string,
): Extract<InterviewMove, { type: 'translate' }> =>
  review.kind === 'questions'
    ? { type: 'translate', prompt: formatTranslationQuestions(review.questions) }
    : {
        type: 'translate',
        prompt: 'Let me read that back to you.',
        readback: {
          id: hashDraftText(`${eventKey} ${design}`),
          taskKey: getDesignTaskKey(interview),
          design,
          review,
        },
      };
