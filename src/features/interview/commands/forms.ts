import { extractDesign, MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { capitalize } from '@quorum/util';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { getFormDraft, hashDraftText, refreshFormDraft } from '../../../bot/form-drafts.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import {
  appendBlocks,
  buttons,
  type ChatUser,
  code,
  type Form,
  privateReply,
  type Reply,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { findInterviewProblem, findTopic } from '../../../content/problems/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { buildBriefBlocks, buildBriefSummaryBlocks, buildFullReadbackBlocks } from '../../design/index.ts';
import type { InterviewIdArgs, MockPress } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { MAX_INTERVIEW_ANSWER_LENGTH, type RequestedMove } from '../flows/design-turn.ts';
import { describeFigureFormat } from '../parsing/figures.ts';
import { listEstimates, SECTIONS } from '../rules/agenda.ts';
import { CLOSED_READBACK_MESSAGE } from '../rules/design-machine.ts';
import { formatList } from '../rules/facts.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterview } from '../store/rounds.ts';
import { createQuestionField } from '../views/controls.ts';
import { findOwnDesign, loadDesignDraft, saveEnteredDesign, saveOwnDesign } from '../whiteboard/draft.ts';
import {
  getLoadedTask,
  isVerdictHeld,
  NOTATION_BUTTON,
  requireRevealedTask,
} from '../whiteboard/submission.ts';
import { playMove } from './design-moves.ts';

const MAX_QUESTION_LENGTH = 500;
const MAX_FIGURE_LENGTH = 60;
/** A Discord form has five parts, one of which lists the given figures. */
const MAX_FIGURES = 4;

/** The form repeats the question, because it covers the chat. */
export function buildInterviewAnswerForm({
  args: { interviewId, problemId, position },
}: MockPress<'answer'>): Form {
  const problem = findInterviewProblem({ problem: problemId });
  const [topicId = '', ...step] = position.split('.');
  const topic = problem && findTopic(problem, topicId);
  const questions = new Map([
    ['', topic?.question],
    ['pushback', topic?.pushback],
  ]);
  return {
    action: mockInterviewActions.said.id({ interviewId }),
    title: topic ? SECTIONS[topic.section].title : 'Mock interview',
    about: questions.get(step.join('.')),
    fields: [
      {
        kind: 'paragraph',
        name: 'words',
        label: 'Your answer',
        hint: 'This adds to what you’ve already said. Explain your reasoning, as in a real interview.',
        required: true,
        maxLength: MAX_INTERVIEW_ANSWER_LENGTH,
      },
    ],
  };
}

/** Returns undefined if the problem has no estimates. The form repeats the given figures, because it covers the chat. */
export function buildFiguresForm({
  args: { interviewId, problemId },
}: MockPress<'figures'>): Form | undefined {
  const problem = findInterviewProblem({ problem: problemId });
  if (!problem || problem.general) return undefined;
  return {
    action: mockInterviewActions.figured.id({ interviewId }),
    title: 'Your figures',
    submit: 'Check',
    about: formatList(Object.values(problem.factSheet.figures).map(({ text }) => text)),
    fields: listEstimates(problem)
      .slice(0, MAX_FIGURES)
      .map(({ name, unit }, index) => ({
        kind: 'line',
        name: `figure${index}`,
        label: capitalize(name),
        hint: describeFigureFormat(unit),
        required: false,
        maxLength: MAX_FIGURE_LENGTH,
      })),
  };
}

export function toFiguresMove({ fields }: MockPress<'figured'>): RequestedMove {
  const entries = Array.from({ length: MAX_FIGURES }, (_, index) => String(fields[`figure${index}`] ?? ''));
  return { type: 'figures', entries };
}

export const buildQuestionForm = ({ args }: ActionInteraction<InterviewIdArgs>): Form => ({
  action: mockInterviewActions.asked.id(args),
  title: 'Ask the interviewer',
  submit: 'Ask',
  fields: [createQuestionField(MAX_QUESTION_LENGTH, 'Ask about the users, the features or the scale.')],
});

/**
 * Builds the design form, prefilled with the user's draft from the room, their own cached design or the problem's starter.
 * Returns undefined if what it needs is not in memory.
 */
export function buildInterviewDesignForm(
  { args: { interviewId, designId = '-', problemId = '' } }: MockPress<'draw'>,
  _services: unknown,
  user: ChatUser,
): Form | undefined {
  const draft = getFormDraft(user, getInterviewDraftName(interviewId));
  const value =
    draft?.text ?? (designId === '-' ? getLoadedTask(problemId)?.starter : findOwnDesign(designId, user));
  if (value === undefined) return undefined;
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
        hint: 'Indent each flow’s statements below its “on” line. More has the design brief.',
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
          { value: 'check', label: 'Only check the text for mistakes' },
        ],
        value: ['submit'],
        required: true,
      },
    ],
  };
}

export async function handleInterviewDesignForm(
  interaction: MockPress<'drawn'>,
  context: InterviewContext,
): Promise<Reply> {
  const { interviewId, draftHash } = interaction.args;
  const text = extractDesign(getFormFieldValue(interaction, 'text'));
  const shouldSubmit = getFormFieldValue(interaction, 'next') !== 'check';
  const response = await playMove(interviewId, { type: 'enter-design', text, shouldSubmit }, context);
  const warning = await saveEnteredDesign(interviewId, text, draftHash, context);
  // The warning has the text, which the thread must not see before it is submitted.
  return appendBlocks(
    warning.length > 0 && !shouldSubmit ? { ...response, private: true } : response,
    warning,
  );
}

export async function applyAdvisedSizes(
  { args: { interviewId, submissionId } }: MockPress<'resize'>,
  context: InterviewContext,
): Promise<Reply> {
  const { learner, state } = await loadInterview(interviewId, context);
  const submission = await context.store.designSubmissions.get(learner, submissionId);
  const text = submission?.verdict.resizedDesign;
  // An earlier attempt at this request may have entered the new text already.
  if (!text || isVerdictHeld(state) || ![submission.text, text].includes(state.design.latest?.text ?? ''))
    throw new UserError('Those sizes were for an earlier design. Press Edit design to change this one.');
  const response = await playMove(interviewId, { type: 'enter-design', text, shouldSubmit: true }, context);
  const warning = await saveEnteredDesign(interviewId, text, hashDraftText(submission.text), context);
  return appendBlocks(response, warning);
}

export async function confirmReadback(
  { args: { interviewId, readbackId } }: MockPress<'adopt'>,
  context: InterviewContext,
): Promise<Reply> {
  const { awaiting, latest } = (await loadInterview(interviewId, context)).state.design;
  // If an earlier attempt at this request entered the design, the readback is gone. Otherwise the move checks its id.
  const text = awaiting.kind === 'confirmation' ? awaiting.text : (latest?.text ?? '');
  const response = await playMove(
    interviewId,
    { type: 'enter-design', text, shouldSubmit: true, readbackId },
    context,
  );
  return appendBlocks(response, await saveEnteredDesign(interviewId, text, undefined, context));
}

/**
 * A form must open without a database query. This shows and caches the design first, so that the next button
 * can open the form.
 */
export async function offerInterviewDesign(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<Reply> {
  const fallback = record.state.design.latest?.text ?? (await requireRevealedTask(record)).starter;
  const { text: designText } = await loadDesignDraft(record, fallback, context);
  await refreshFormDraft(record.learner, getInterviewDraftName(record.id), context);
  const editAction = mockInterviewActions.draw.id({
    interviewId: record.id,
    unused: '-',
    designId: await saveOwnDesign(designText, context),
  });
  return privateReply(
    code(designText),
    buttons({ action: editAction, label: 'Edit design', style: 'primary' }),
  );
}

export async function showDesignBrief(
  { args }: MockPress<'brief'>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  const { brief, starter } = await requireRevealedTask(record);
  const details = {
    action: mockInterviewActions.brief.id({ interviewId: record.id, view: 'details' }),
    label: 'Details',
  };
  return privateReply(
    ...(args.view || PLATFORM_TRAITS[context.channelRef.platform].isReadByModel
      ? [...buildBriefBlocks(brief), code(starter), buttons(NOTATION_BUTTON)]
      : [...buildBriefSummaryBlocks(brief), buttons(details, NOTATION_BUTTON)]),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

export async function showFullReadback(
  { args }: MockPress<'readback'>,
  context: InterviewContext,
): Promise<Reply> {
  const { awaiting } = (await loadInterview(args.interviewId, context)).state.design;
  if (awaiting.kind !== 'confirmation' || awaiting.id !== args.readbackId)
    throw new UserError(CLOSED_READBACK_MESSAGE);
  return privateReply(...buildFullReadbackBlocks(awaiting.review, context.channelRef.platform));
}
