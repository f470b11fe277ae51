/** Handles the buttons that show a drawing, compare it with the model answer or take it to the judge. */

import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { buildBrowserBlocks, canOpenInBrowser } from '../../../bot/links.ts';
import { footnote, privateReply, type Reply, text } from '../../../chat/index.ts';
import { getSketchDraftName } from '../../../lib/drafts.ts';
import { type Drawing, isDrawingEmpty } from '../../../lib/drawing.ts';
import { buildImportReply, requireUnlockedTarget } from '../../design/index.ts';
import { loadFinishedInterview, loadInterview, requireInterviewProblem } from '../access.ts';
import { type InterviewIdArgs, type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import { loadDraftDrawing, loadInterviewDrawing } from '../drawing/load.ts';
import { buildAttachmentLinks, buildDrawingBlocks, buildDrawingComparison } from '../drawing/views.ts';
import { NO_VETTED_ANSWER_TEXT } from '../preparation/general-problems.ts';
import { requireProblem } from '../preparation/start.ts';
import { isInterviewOver } from '../running/interview.ts';
import type { InterviewContext } from '../services.ts';

const EMPTY_TEXT = 'The whiteboard is empty.';

/** Everyone who can open the room sees this, so it has nothing else from the debrief. */
export async function showWhiteboard(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  const isOver = isInterviewOver(record.state);
  const { drawing, attachmentUrls } = await loadInterviewDrawing(record, context);
  const picture = await buildDrawingBlocks(
    isOver ? 'The whiteboard at the end' : 'The whiteboard so far',
    drawing,
    context,
  );
  const advice = `${canOpenInBrowser(context) ? 'Draw in the browser, or send' : 'Send'} an Excalidraw, draw.io or Mermaid file in the interview. Mermaid in an answer works too. You can also post a photo for people to see, but I can’t read it.`;
  return privateReply(
    ...(picture.length > 0 ? picture : [text(EMPTY_TEXT)]),
    ...buildAttachmentLinks(attachmentUrls),
    ...(!isOver && record.learner === context.learner.id ? [footnote(advice)] : []),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

export async function compareInterviewDrawing(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(args.interviewId, context);
  const problem = requireInterviewProblem(record);
  if (problem.general) throw new UserError(NO_VETTED_ANSWER_TEXT);
  const { drawing } = await loadInterviewDrawing(record, context);
  if (isDrawingEmpty(drawing)) throw new UserError(EMPTY_TEXT);
  return privateReply(
    ...(await buildDrawingComparison(
      drawing,
      problem,
      mockInterviewActions['test-drawing'].id(args),
      context,
    )),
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
  { args }: ActionInteraction<MockInterviewActionArgs<'test-sketch'>>,
  context: InterviewContext,
): Promise<Reply> {
  const { id } = requireProblem(args.problemId);
  return startDesign(
    id,
    await loadDraftDrawing(context.learner.id, getSketchDraftName(id), context),
    context,
  );
}

async function startDesign(problem: string, drawing: Drawing, context: InterviewContext): Promise<Reply> {
  const target = await requireUnlockedTarget({ problem, followUp: 0 }, context);
  if (drawing.boxes.length === 0)
    return privateReply(text('Your drawing has no boxes to start a design from.'));
  return buildImportReply(target, drawing, context);
}
