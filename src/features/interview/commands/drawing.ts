/** Handles the buttons that show a drawing, compare it with the model answer or take it to the judge. */

import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { privateReply, type Reply, text } from '../../../chat/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import type { Drawing } from '../../../lib/drawing.ts';
import { importDrawingIntoDraft, refreshUnlockedTarget } from '../../design/index.ts';
import { type InterviewIdArgs, type MockPress, mockInterviewActions } from '../actions.ts';
import { findListeningLimit, NO_THREAD_LIMIT } from '../card/thread.ts';
import { requireProblem } from '../flows/start-design.ts';
import { isInterviewOver, isTeamInterview } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findOwnParticipant, loadFinishedInterview, requireInterviewProblem } from '../store/rounds.ts';
import {
  buildAttachmentLinks,
  buildDrawingAdvice,
  buildDrawingBlocks,
  buildDrawingComparison,
} from '../views/drawing.ts';
import { NO_VETTED_ANSWER_TEXT } from '../views/general-problems.ts';
import { loadDraftDrawing, loadInterviewDrawing } from '../whiteboard/drawing.ts';
import { revealModelAnswer } from '../whiteboard/sketch.ts';

/** Everyone who can open the room sees this, so it has nothing else from the debrief. */
export async function showWhiteboard(record: InterviewRecord, context: InterviewContext): Promise<Reply> {
  const isOver = isInterviewOver(record.state);
  const { drawing, attachmentUrls } = await loadInterviewDrawing(record, context);
  const picture = await buildDrawingBlocks(
    isOver ? 'The whiteboard at the end' : 'The whiteboard so far',
    drawing,
    context,
  );
  const isCandidate = record.learner === context.learner.id;
  const hasJoined = isCandidate || (await findOwnParticipant(record.id, context));
  return privateReply(
    ...(picture.length > 0 ? picture : [text('The whiteboard is empty.')]),
    ...buildAttachmentLinks(attachmentUrls),
    ...(!isOver && isCandidate ? [await loadDrawingAdvice(record, context)] : []),
    ...(hasJoined ? buildBrowserBlocks(`interviews/${record.id}`, context) : []),
  );
}

async function loadDrawingAdvice({ channelRef, state }: InterviewRecord, context: InterviewContext) {
  const lacksThread = channelRef.thread === undefined && !channelRef.isDirect;
  const limit = lacksThread ? NO_THREAD_LIMIT : await findListeningLimit({ ...context, channelRef });
  // Open in browser comes right below, and needs no directions.
  return buildDrawingAdvice({ isTeam: isTeamInterview(state), limit }, { channelRef, hasBrowserLink: false });
}

export async function revealDrawingComparison(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const problem = requireInterviewProblem(record);
  if (problem.general) throw new UserError(NO_VETTED_ANSWER_TEXT);
  await revealModelAnswer(problem, context);
  const { drawing, attachmentUrls } = await loadInterviewDrawing(record, context);
  const testAction = mockInterviewActions['test-drawing'].id(args);
  return privateReply(
    ...buildAttachmentLinks(attachmentUrls),
    ...(await buildDrawingComparison(drawing, problem, testAction, context)),
  );
}

export async function testInterviewDrawing(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const { drawing } = await loadInterviewDrawing(record, context);
  return startDesign(requireInterviewProblem(record).id, drawing, context);
}

export async function testSketchDrawing(
  { args }: MockPress<'test-sketch'>,
  context: InterviewContext,
): Promise<Reply> {
  const { id } = requireProblem(args.problemId);
  const drawing = await loadDraftDrawing(context.learner.id, getSketchDraftName(id), context);
  return startDesign(id, drawing, context);
}

async function startDesign(problem: string, drawing: Drawing, context: InterviewContext): Promise<Reply> {
  const target = await refreshUnlockedTarget({ problem, followUp: 0 }, context);
  if (drawing.boxes.length === 0)
    return privateReply(text('Your drawing has no boxes to start a design from.'));
  return importDrawingIntoDraft(target, drawing, context);
}
