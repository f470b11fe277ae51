import { createFollowUpStarter, extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getFormDraft, refreshFormDraft } from '../../../bot/form-drafts.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { buttons, type ChatUser, code, type Form, privateReply, type Reply } from '../../../chat/index.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { createDesignRunConfig, getCachedDesign, saveDesign } from '../../design/index.ts';
import { loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { formatOpenQuestion } from '../conversation/questions.ts';
import { loadDesignDraft, saveEnteredDesign } from '../design/draft.ts';
import {
  buildDesignTaskBlocks,
  buildTaskSummaryBlocks,
  type DesignTask,
  findRevealedTask,
  getLoadedTask,
  getTaskId,
} from '../design/task.ts';
import type { InterviewContext } from '../services.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH, requireInterviewProblem } from '../turn.ts';
import { decodeQuestionSubject } from '../views/interview.ts';
import { playMove } from './moves.ts';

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
 * Builds the design form, prefilled with the user's draft from the room, the cached design or the problem's starter.
 * A follow-up adds an empty flow for each new operation. Returns undefined if what it needs is not in memory.
 */
export function buildInterviewDesignForm(
  {
    args: { interviewId, designId = '-', problemId = '' },
  }: ActionInteraction<MockInterviewActionArgs<'draw'>>,
  _services: unknown,
  user: ChatUser,
): Form | undefined {
  const draft = getFormDraft(user, getInterviewDraftName(interviewId));
  const task = getLoadedTask(problemId);
  const designText = draft?.text ?? (designId === '-' ? task?.starter : getCachedDesign(designId)?.text);
  if (designText === undefined || (problemId && !task)) return undefined;
  const value = task ? createFollowUpStarter(task.brief, designText) : designText;
  return {
    action: mockInterviewActions.drawn.id({
      interviewId,
      draftHash: draft?.hash,
    }),
    title: 'Your design',
    submit: 'Continue',
    fields: [
      {
        kind: 'paragraph',
        name: 'text',
        label: 'Components, tables and flows',
        hint: 'Indent each flow’s statements below its “on” line.',
        required: true,
        maxLength: MAX_DESIGN_LENGTH,
        value,
      },
      {
        kind: 'one',
        name: 'next',
        label: 'Action',
        options: [
          { value: 'submit', label: 'Submit to the judge' },
          { value: 'check', label: 'Only check the text for mistakes (free)' },
        ],
        value: ['submit'],
        required: true,
      },
    ],
  };
}

export async function handleInterviewDesignForm(
  interaction: ActionInteraction<MockInterviewActionArgs<'drawn'>>,
  context: InterviewContext,
): Promise<Reply> {
  const { interviewId, draftHash } = interaction.args;
  const text = extractDesign(getFormFieldValue(interaction, 'text'));
  const shouldSubmit = getFormFieldValue(interaction, 'next') !== 'check';
  const response = await playMove(interviewId, { type: 'enter-design', text, shouldSubmit }, context);
  await saveEnteredDesign(interviewId, text, draftHash, context);
  return response;
}

export async function confirmReadback(
  { args: { interviewId, readbackId } }: ActionInteraction<MockInterviewActionArgs<'adopt'>>,
  context: InterviewContext,
): Promise<Reply> {
  const { readback, design = '' } = (await loadInterview(interviewId, context)).state;
  // If an earlier attempt at this request entered the design, the readback is gone. Otherwise the move checks its id.
  const text = readback?.design ?? design;
  const response = await playMove(
    interviewId,
    { type: 'enter-design', text, shouldSubmit: true, readbackId },
    context,
  );
  await saveEnteredDesign(interviewId, text, undefined, context);
  return response;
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
  const fallback = record.state.design ?? (await requireRevealedTask(record)).starter;
  const { text: designText } = await loadDesignDraft(record, fallback, context);
  await refreshFormDraft(record.learner, getInterviewDraftName(record.id), context);
  const problem = requireInterviewProblem(record);
  const task = await findRevealedTask(record.state, problem);
  const editAction = mockInterviewActions.draw.id({
    interviewId: record.id,
    unused: '-',
    designId: await saveDesign(createDesignRunConfig(designText), context),
    problemId: task?.brief.original && getTaskId(record.state, problem),
  });
  return privateReply(
    code(designText),
    buttons({ action: editAction, label: 'Edit design', style: 'primary' }),
  );
}

export async function showDesignBrief(
  { args }: ActionInteraction<MockInterviewActionArgs<'brief'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  const task = await requireRevealedTask(record);
  return privateReply(
    ...(args.view ? buildDesignTaskBlocks(task) : buildTaskSummaryBlocks(task, record.id, context)),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

async function requireRevealedTask(record: InterviewRecord): Promise<DesignTask> {
  const task = await findRevealedTask(record.state, requireInterviewProblem(record));
  if (task) return task;
  throw new UserError('There is no brief at this point of the interview, so describe your design in words.');
}
