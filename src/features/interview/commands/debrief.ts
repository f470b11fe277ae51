/** Handles the buttons of a debrief in chat. */

import { canSender } from '../../../bot/assistant-policy.ts';
import { type ActionHandler, type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import { buttons, footnote, type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { buildDraftAnswerBlocks, buildQuestionBlocks, formatQuotation } from '../../practice/index.ts';
import { type InterviewIdArgs, type MockPress, mockInterviewActions } from '../actions.ts';
import type { DebriefRef } from '../api.ts';
import { loadRow, saveOwnTicks } from '../debrief/assess.ts';
import { openLateQuestion } from '../debrief/late-answers.ts';
import { loadDebrief } from '../debrief/load.ts';
import {
  askAboutInterview,
  formatAskNotice,
  MAX_QUESTION_LENGTH,
  requestModelReview,
} from '../debrief/model.ts';
import { formatStoryRowId } from '../debrief/rows.ts';
import { exportTranscript } from '../debrief/transcript.ts';
import {
  buildDebriefBlocks,
  buildDetailBlocks,
  buildRowBlocks,
  createAskButton,
  listSecondaryButtons,
  toButton,
} from '../debrief/view.ts';
import { cacheFocusForm } from '../flows/focus.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { loadFinishedInterview } from '../store/rounds.ts';
import { createQuestionField } from '../views/controls.ts';
import { createButtonFactory } from '../views/design.ts';
import { buildDebriefDrawingBlocks } from '../views/drawing.ts';
import { createFocusButton } from '../views/focus.ts';
import { buildReviewTrace, loadReviewedProblem } from '../whiteboard/colleague-design.ts';
import { buildDebriefTestOffer } from './design-test.ts';

async function offerDebrief(ref: DebriefRef, context: InterviewContext): Promise<MessageBlock[]> {
  const debrief = await loadDebrief(ref, context);
  const testOffer = buildDebriefTestOffer(ref, debrief, context);
  if (!canSender('use-focus', context)) return buildDebriefBlocks(ref, debrief, undefined, testOffer);
  await cacheFocusForm(context.learner, context, ref);
  return buildDebriefBlocks(ref, debrief, createFocusButton(context.learner, ref), testOffer);
}

export async function reviewAndOfferDebrief(ref: DebriefRef, context: InterviewContext): Promise<Reply> {
  const failure = await requestModelReview(ref, context);
  return privateReply(...(await offerDebrief(ref, context)), ...(failure ? [footnote(failure)] : []));
}

export async function showDebriefDetails(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const problem = findInterviewProblem(record.state);
  const debrief = await loadDebrief(args, context);
  const { resource } = debrief.nextStep;
  const create = createButtonFactory(record.id);
  return privateReply(
    ...buildDetailBlocks(debrief),
    ...(problem ? await buildDebriefDrawingBlocks(record, problem, context) : []),
    buttons(
      ...(resource ? [toButton(resource)] : []),
      ...(debrief.problemId ? [create('quiz', 'Optional quiz'), create('reference', 'Model answer')] : []),
      create('transcript', 'Download transcript'),
      ...(buildDebriefTestOffer(args, debrief, context) ? listSecondaryButtons(args, debrief) : []),
    ),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

async function offerLateQuestion(
  interviewId: number,
  topic: string,
  context: InterviewContext,
): Promise<Reply> {
  const item = await openLateQuestion(await loadFinishedInterview(interviewId, context), topic, context);
  if (item.sessionItem.draft !== undefined) return privateReply(...buildDraftAnswerBlocks(item, undefined));
  return privateReply(
    text(
      'This topic wasn’t asked. Answer it now as practice, or skip to the strong answer, which counts as no miss.',
    ),
    ...buildQuestionBlocks(item),
  );
}

/** The colleague's design and a topic that wasn't asked first show only their question, so that the candidate can try it. */
export async function openDebriefRow(
  ref: DebriefRef,
  rowId: string | undefined,
  context: InterviewContext,
  view?: 'answer',
): Promise<Reply> {
  if (rowId === undefined) return reviewAndOfferDebrief(ref, context);
  const row = await loadRow(ref, rowId, context);
  if (row.canAnswer && !view && 'interviewId' in ref)
    return offerLateQuestion(ref.interviewId, rowId, context);
  if (!row.trace || 'roundId' in ref) return privateReply(...buildRowBlocks(ref, row));
  const action = mockInterviewActions.colleague.id({ ...ref, view: 'trace' });
  return privateReply(
    text(row.exchanges[0]?.question ?? row.title),
    buttons({ action, label: 'Show the trace', style: 'primary' }),
  );
}

export function openStoryDebrief(
  { args: { roundId, page, view }, selectedValues: [value] }: MockPress<'star-summary'>,
  context: InterviewContext,
): Promise<Reply> {
  if (roundId === undefined) return reviewAndOfferDebrief({ roundId: Number(value) }, context);
  return openDebriefRow({ roundId }, view || page > 0 ? formatStoryRowId(page) : value, context);
}

export async function openColleagueDesign(
  { args: { view, ...ref } }: MockPress<'colleague'>,
  context: InterviewContext,
): Promise<Reply> {
  const problem = await loadReviewedProblem(ref.interviewId, context);
  if (!view) return openDebriefRow(ref, 'design-review', context);
  const row = await loadRow(ref, 'design-review', context);
  // The message before this one has the question.
  const exchanges = row.exchanges.map((one, i) => (i === 0 ? { ...one, question: '**You said**' } : one));
  return privateReply(
    ...(await buildReviewTrace(problem, context)),
    ...buildRowBlocks(ref, { ...row, exchanges }),
  );
}

export async function assessFromDebrief(
  ref: DebriefRef,
  rowId: string,
  ticked: readonly string[],
  context: InterviewContext,
): Promise<Reply> {
  await saveOwnTicks(ref, rowId, ticked, context);
  return privateReply(footnote('Your ticks are saved.'), ...(await offerDebrief(ref, context)));
}

export async function replyToQuestion(
  ref: DebriefRef,
  question: string,
  context: InterviewContext,
): Promise<Reply> {
  const answer = await askAboutInterview(ref, question, context);
  // A typed question is already in the conversation, but a form's is not.
  const isTyped = context.chatEvent.kind === 'message';
  return privateReply(
    ...(isTyped ? [] : [text(formatQuotation(question.trim()))]),
    text(answer.text),
    footnote(answer.label),
    buttons(createAskButton(ref)),
  );
}

/** The form says what goes to the model before anything does. */
export const createAskHandler = <Ref extends DebriefRef>(
  policy: ActionHandler<InterviewServices, Ref>['policy'],
): ActionHandler<InterviewServices, Ref> => ({
  policy,
  ackMode: 'form',
  form: ({ args }, { interviewerModel }) =>
    interviewerModel && {
      action: createAskButton(args).action,
      title: 'Ask about this interview',
      about: formatAskNotice(interviewerModel),
      submit: 'Ask',
      fields: [createQuestionField(MAX_QUESTION_LENGTH)],
    },
  run: (interaction, context) =>
    replyToQuestion(interaction.args, getFormFieldValue(interaction, 'question'), context),
});

export async function saveInterviewStarRating(
  { args }: MockPress<'rate'>,
  context: InterviewContext,
): Promise<Reply> {
  const { id, state } = await loadFinishedInterview(args.interviewId, context);
  return recordFeedbackRating(
    { kind: 'interview', activityId: String(id), description: state.problem },
    args.stars,
    context,
  );
}

export async function exportInterviewTranscript(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const file = await exportTranscript(args.interviewId, context);
  return privateReply({
    kind: 'file',
    name: file.name,
    bytes: new TextEncoder().encode(file.text),
    title: 'Transcript',
  });
}
