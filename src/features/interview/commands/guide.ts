/**
 * Handles the buttons of the interviewer's guide. A private message can be edited only in reply to a press, so a guide
 * falls behind when someone else changes the topic. Any press brings it up to date, and says what became of that press.
 */

import type { ActionInteraction } from '../../../bot/command.ts';
import { buttons, type Reply, text } from '../../../chat/index.ts';
import { type InterviewIdArgs, type MockPress, mockInterviewActions } from '../actions.ts';
import { syncRoundCard } from '../card/sync.ts';
import { postInInterviewThread } from '../card/thread.ts';
import { saveMove } from '../flows/design-turn.ts';
import { revealGuideInChat } from '../flows/guide.ts';
import { REVIEW_TRACE_CUE_ID } from '../rules/cues.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewMove } from '../rules/design-machine.ts';
import { formatReplyText } from '../rules/effects.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { createGuideReply, type GuideView, loadInterviewerGuide } from '../views/guide.ts';
import { buildReviewTrace } from '../whiteboard/colleague-design.ts';
import { assertCanReadAnswer } from '../whiteboard/sketch.ts';
import { playMove, revealGuideOrOfferFeedback } from './design-moves.ts';

/** Once the interview is over, a topic's points come with the way to give feedback. */
const replyWithGuide = async (
  record: InterviewRecord,
  context: InterviewContext,
  view: GuideView,
): Promise<Reply> =>
  createGuideReply(
    record,
    ...(await revealGuideInChat(record, context, view)),
    ...(isInterviewOver(record.state) ? await revealGuideOrOfferFeedback(record, context) : []),
  );

/** @throws UserError if the interviewer is being interviewed on the same problem. Nothing is saved then. */
export async function saveGuideMove(
  id: number,
  move: Extract<InterviewMove, { type: 'tick' | 'cue' }>,
  context: InterviewContext,
) {
  await assertCanReadAnswer(requireInterviewProblem(await loadInterview(id, context)), context);
  return saveMove(id, move, context);
}

/** Privately shows the guide, the full guide to a topic, or a page of facts. */
export async function revealRequestedGuide(
  { args, selectedValues }: ActionInteraction<InterviewIdArgs & GuideView>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  return replyWithGuide(record, context, { page: args.page, topic: selectedValues[0] ?? args.topic });
}

export async function goToTopicFromGuide(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const { id, state } = record;
  const [topic = ''] = interaction.selectedValues;
  if (topic !== state.topic) return playMove(id, { type: 'go-to', topic }, context);
  // Another interviewer got there first, or an earlier attempt at this request did and has left the card behind.
  await syncRoundCard(record, context);
  return replyWithGuide(await loadInterview(id, context), context, {});
}

/** A tick counts for the topic whose points the interviewer was reading, even if the interview has left it. */
export async function tickPoint(
  { args: { interviewId, topic, index, mark, view } }: MockPress<'tick'>,
  context: InterviewContext,
): Promise<Reply> {
  const move = { type: 'tick', topic, index, isHeard: mark === 'on' } as const;
  const { record } = await saveGuideMove(interviewId, move, context);
  if (topic === record.state.topic || view === 'earlier' || isInterviewOver(record.state))
    return replyWithGuide(record, context, { topic });
  const { title } = await loadInterviewerGuide(record, context, topic);
  return createGuideReply(
    record,
    text(`I saved that for **${title}**. The interview has since moved on to the topic below.`),
    buttons({
      action: mockInterviewActions.guide.id({ interviewId, page: 0, tag: 'back', topic }),
      label: 'Finish those ticks',
    }),
    ...(await revealGuideInChat(record, context)),
  );
}

/**
 * Posts a cue in the interview's thread.
 *
 * @returns A `notice` for the interviewer if it wasn't posted now.
 * @throws InvalidInputError if the interview is over.
 */
export async function postCue(
  interviewId: number,
  cueId: string,
  context: InterviewContext,
): Promise<{ record: InterviewRecord; notice?: string }> {
  // The judge runs first, so that the cue can be tried again if the workers are busy.
  const trace =
    cueId === REVIEW_TRACE_CUE_ID
      ? await buildReviewTrace(requireInterviewProblem(await loadInterview(interviewId, context)), context)
      : [];
  const { record, effects } = await saveGuideMove(interviewId, { type: 'cue', cueId }, context);
  // A card is stored as JSON, so it can't carry the diagram.
  if (trace.length > 0 && effects.length > 0)
    await postInInterviewThread(record, { blocks: trace, dedupeKey: `trace-${interviewId}` }, context);
  const unposted = await syncRoundCard(record, context);
  if (effects.length === 0) {
    const notice = record.state.postedCues?.some(({ id }) => id === cueId)
      ? 'That is already in the thread. Your guide is now up to date.'
      : 'The interview has moved past that, so I posted nothing. Your guide is now up to date.';
    return { record, notice };
  }
  return unposted.length > 0
    ? { record, notice: `I can’t post in the thread, so please pass this on: ${formatReplyText(effects)}` }
    : { record };
}

export async function postCueFromGuide(
  { args: { interviewId, page, cueId }, selectedValues }: MockPress<'cue'>,
  context: InterviewContext,
): Promise<Reply> {
  const { record, notice } = await postCue(interviewId, selectedValues[0] ?? cueId, context);
  return createGuideReply(
    record,
    ...(notice ? [text(notice)] : []),
    ...(await revealGuideInChat(record, context, { page })),
  );
}
