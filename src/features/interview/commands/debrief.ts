/** Shows a finished interview to its candidate, and exports its transcript. */

import { stripMarkdown } from '@quorum/util';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import { footnote, formatUtcDateTime, privateReply, type Reply, toPlainText } from '../../../chat/index.ts';
import { findTopic } from '../../../content/problems/index.ts';
import { USAGE_LIMIT_TEXT } from '../../../infra/llm/token-budget.ts';
import { describeDrawing } from '../../../lib/drawing.ts';
import { assertNotInterviewedOn } from '../../design/index.ts';
import {
  getDebriefInterviewId,
  loadFinishedInterview,
  loadInterview,
  requireInterviewProblem,
} from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { requestStoryFeedback } from '../amazon/debrief.ts';
import { listAskedTopics } from '../debrief/results.ts';
import {
  buildDebriefBlocks,
  buildDesignReviewQuestion,
  buildPointReview,
  buildResultBlocks,
  buildTopicReview,
} from '../debrief/view.ts';
import { buildReviewTrace } from '../design/review.ts';
import { loadInterviewDrawing } from '../drawing/load.ts';
import { listFeedbackEntries } from '../feedback/view.ts';
import { computeModelReview } from '../interviewer/reply.ts';
import { getModelReview, isInterviewOver } from '../running/interview.ts';
import { listPointResults } from '../running/ticks.ts';
import { saveMove, saveSlowUpdate } from '../running/turn.ts';
import type { InterviewContext } from '../services.ts';
import { getInterviewTitle, loadInterviewDisplayNames } from '../views/display-names.ts';
import { buildComparison } from '../views/effects.ts';

/** The operator's model writes its assessment when the debrief is first opened, however the interview ended. */
export async function showDebrief(
  interaction: ActionInteraction<MockInterviewActionArgs<'card'>>,
  context: InterviewContext,
): Promise<Reply> {
  const finished = await loadFinishedInterview(getDebriefInterviewId(interaction), context);
  await requestStoryFeedback(finished, context);
  const { interviewer, messageCount } = finished.state;
  if (interviewer.kind !== 'model' || messageCount === 0)
    return privateReply(...(await buildDebriefBlocks(finished, context)));
  let failureText = 'The language model gave no assessment. Open the debrief again to retry.';
  const { record } = await saveSlowUpdate(finished.id, 'review', context, async (latest) => {
    const review = await computeModelReview(latest, requireInterviewProblem(latest), context);
    if (review !== 'over-budget') return review;
    failureText = `${USAGE_LIMIT_TEXT}, so it gave no assessment.`;
    return undefined;
  });
  return privateReply(
    ...(await buildDebriefBlocks(record, context)),
    ...(getModelReview(record.state) ? [] : [footnote(failureText)]),
  );
}

export async function showTopicReview(
  { args, selectedValues }: ActionInteraction<MockInterviewActionArgs<'review'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const problem = requireInterviewProblem(record);
  // A point can have a result although its topic wasn't asked.
  const topic = [
    ...listAskedTopics(record.state, problem),
    ...listPointResults(record.state, problem).map((one) => one.topic),
  ].find(({ id }) => id === (selectedValues[0] ?? args.topic));
  return privateReply(
    ...(topic ? buildTopicReview(record, topic) : await buildDebriefBlocks(record, context)),
  );
}

/** Asks what goes wrong in the colleague's design, and shows the trace on a second press. */
export async function showColleagueDesign(
  { args: { interviewId, view } }: ActionInteraction<MockInterviewActionArgs<'colleague'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(interviewId, context);
  const problem = requireInterviewProblem(record);
  await assertNotInterviewedOn(problem.id, context);
  const topic = findTopic(problem, 'design-review');
  if (!topic) throw new UserError('This problem has no design to review.');
  return view === 'trace'
    ? privateReply(
        ...(await buildReviewTrace(problem, context)),
        ...buildComparison(record.state, topic),
        ...buildPointReview(record, topic),
      )
    : privateReply(...buildDesignReviewQuestion(interviewId, topic));
}

export async function assessFromDebrief(
  { args: { interviewId, topic }, selectedValues }: ActionInteraction<MockInterviewActionArgs<'reassess'>>,
  context: InterviewContext,
): Promise<Reply> {
  await loadFinishedInterview(interviewId, context);
  const { record } = await saveMove(
    interviewId,
    { type: 'assess', topic, indexes: selectedValues.map(Number) },
    context,
  );
  return privateReply(...(await buildDebriefBlocks(record, context)));
}

export async function saveInterviewStarRating(
  { args }: ActionInteraction<MockInterviewActionArgs<'rate'>>,
  context: InterviewContext,
): Promise<Reply> {
  const { id, state } = await loadFinishedInterview(args.interviewId, context);
  return recordFeedbackRating(
    { kind: 'interview', activityId: String(id), description: state.problem },
    args.stars,
    context,
  );
}

/** Returns the full transcript as a text file. */
export async function exportInterviewTranscript(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const interview = await loadInterview(interaction.args.interviewId, context);
  const { id, at, state } = interview;
  const { candidate, participants } = await loadInterviewDisplayNames(interview, context, {
    includesFormer: true,
  });
  const names = new Map(participants.map((participant) => [participant.learner, participant.name]));
  const lines = await context.store.interviews.getTranscript(id);
  let messageNumber = 0;
  const entries = lines.map((line) => {
    const speaker =
      line.speaker === 'candidate'
        ? `${candidate}, message ${++messageNumber}`
        : (names.get(line.learner ?? 0) ?? 'Interviewer');
    // A line that starts with a bracket is quoted, so that a message cannot impersonate a speaker label.
    return `[${formatUtcDateTime(line.at).slice(11, 16)}] ${speaker}\n${line.text.replace(/^\[/gm, '> [')}\n`;
  });
  const { latest } = state.design;
  if (latest)
    entries.push(`Latest design${latest.isTranslated ? ' (translated from words)' : ''}\n${latest.text}\n`);
  const drawingText = describeDrawing((await loadInterviewDrawing(interview, context)).drawing);
  if (drawingText) entries.push(`Whiteboard\n${drawingText}\n`);
  entries.push(...(await listFeedbackEntries(interview, context)));
  // Other participants can export the transcript too, but the debrief is the candidate's alone.
  if (isInterviewOver(state) && interview.learner === context.learner.id) {
    const results = (await buildResultBlocks(interview, context)).filter(
      ({ kind, role }) => kind === 'text' && role !== 'chat-only',
    );
    entries.push(`Debrief: ${getInterviewTitle(interview)}\n${stripMarkdown(toPlainText(results))}\n`);
  }
  const day = formatUtcDateTime(at).slice(0, 10);
  return privateReply({
    kind: 'file',
    name: `interview-${state.problem}-${day}.txt`,
    bytes: new TextEncoder().encode(entries.join('\n')),
    title: 'Transcript',
  });
}
