import type { ActionInteraction } from '../../../bot/command.ts';
import { buttons, code, type Form, privateReply, type Reply } from '../../../chat/index.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { createDesignRunConfig, getCachedDesign, saveDesign } from '../../design/index.ts';
import { loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { formatOpenQuestion } from '../conversation/questions.ts';
import { getReferenceDesign } from '../lab/design-check.ts';
import { draftDesignFromComponents } from '../lab/design-draft.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH, requireInterviewProblem } from '../turn.ts';
import { decodeQuestionSubject } from '../views/interview.ts';

/** The form repeats the question, because it covers the chat. */
export function buildInterviewAnswerForm({
  args: { interviewId, problemId, subject },
}: ActionInteraction<MockInterviewActionArgs<'answer'>>): Form {
  const problem = getProblemCatalog().find(problemId);
  const question = decodeQuestionSubject(subject, problem);
  return {
    action: mockInterviewActions.said.id({ interviewId }),
    title: INTERVIEW_STAGES[question.stage].title,
    about: problem && formatOpenQuestion(question, problem),
    fields: [
      {
        kind: 'paragraph',
        name: 'words',
        label: 'Your answer',
        hint: 'Answer as you would in a real interview, and explain your reasoning.',
        required: true,
        maxLength: MAX_INTERVIEW_ANSWER_LENGTH,
      },
    ],
  };
}

/**
 * Builds the design form, prefilled with the cached design or with a draft based on the candidate's answers.
 * Returns undefined if neither is available without a database query.
 */
export function buildInterviewDesignForm(
  {
    args: { interviewId: id, componentCodes, designId, problemId },
  }: ActionInteraction<MockInterviewActionArgs<'draw'>>,
  { designs }: InterviewServices,
): Form | undefined {
  const reference = designs.get(problemId ?? '')?.working.design;
  const value = reference
    ? draftDesignFromComponents(componentCodes, reference)
    : getCachedDesign(designId ?? '')?.text;
  if (value === undefined) return undefined;
  return {
    action: mockInterviewActions.drawn.id({ interviewId: id }),
    title: 'Your design',
    submit: 'Submit',
    fields: [
      {
        kind: 'paragraph',
        name: 'text',
        label: 'Components, calls and SLOs (one per line)',
        hint: 'The sizes are placeholders. A service handles instances × concurrency ÷ latency requests.',
        required: true,
        maxLength: MAX_DESIGN_TEXT_LENGTH,
        value,
      },
    ],
  };
}

/**
 * A form must open without a database query. This shows and caches the design first, so that the next button
 * can open the form.
 */
export async function showAndCacheInterviewDesign(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const { id, state } = record;
  const designText =
    state.design ??
    draftDesignFromComponents(
      state.componentCodes ?? '',
      getReferenceDesign(requireInterviewProblem(record), context),
    );
  const editAction = mockInterviewActions.draw.id({
    interviewId: id,
    componentCodes: '-',
    designId: await saveDesign(createDesignRunConfig(designText), context),
  });
  return privateReply(
    code(designText),
    buttons({ action: editAction, label: 'Edit design', style: 'primary' }),
  );
}
