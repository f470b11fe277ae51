/** Handles a move from a button, form or command, and shows its result to everyone who takes part. */

import { canReadChannel } from '../../../bot/access.ts';
import type { ActionInteraction } from '../../../bot/command.ts';
import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, type ChannelRef, type Reply, text } from '../../../chat/index.ts';
import { findOwnParticipant, loadInterview } from '../access.ts';
import { type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import { endBehavioralRound } from '../behavioral/commands.ts';
import { isInterviewOver } from '../interview.ts';
import { advanceMeetingAfterInterview } from '../scheduling/commands/session.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { shareMoveInThread } from '../thread.ts';
import {
  handleInterviewMove,
  listLinesOfEarlierAttempt,
  type RequestedInterviewMove,
  requireActiveInterview,
} from '../turn.ts';
import { buildInterviewerGuide } from './participants.ts';

/** Applies a move. If it ends the first interview of a pair's meeting, the reply also offers to swap roles. */
export async function playMove(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
): Promise<Reply> {
  const result = await handleInterviewMove(id, move, context);
  const response = {
    ...result,
    blocks: [...result.blocks, ...(await advanceMeetingAfterInterview(id, context))],
  };
  const record = await loadInterview(id, context);
  // A design can come from a private copy of the form's button, but its result continues the interview.
  const isPrivateDesign = move.type === 'enter-design' && context.chatEvent.private;
  if (!record.state.format && !(isPrivateDesign && (await isStillInChannel(record.channelRef, context))))
    return response;
  const needsGuide = !isInterviewOver(record.state) && (await findOwnParticipant(id, context));
  const guide = needsGuide ? buildInterviewerGuide(record, context.now()) : [];
  return shareMoveInThread(record, response, context, guide);
}

export const leaveStage = (
  { args: { interviewId, stage } }: ActionInteraction<MockInterviewActionArgs<'next'>>,
  context: InterviewContext,
): Promise<Reply> => playMove(interviewId, { type: 'next', stage }, context);

/** A candidate who has left the channel can finish a solo interview, but must not have their text posted there. */
const isStillInChannel = async (channelRef: ChannelRef, context: InterviewContext): Promise<boolean> =>
  channelRef.isDirect === true || canReadChannel(channelRef, context).catch(() => false);

/** Handles `/mock end`, which refers to either a system design interview or a behavioral round. */
export async function endCurrentInterview(context: InterviewContext): Promise<Reply> {
  const [latest] = await context.store.interviews.listByLearner(context.learner.id, 1);
  // An earlier attempt has ended this interview, so the request must not go on to end a behavioral round as well.
  if (latest && (await listLinesOfEarlierAttempt(latest.id, context)).length > 0)
    return endInterview(latest, context);
  return (await endBehavioralRound(context)) ?? endInterview(await requireActiveInterview(context), context);
}

/** The command can be typed outside the interview's thread, where the full closing message would intrude. */
async function endInterview({ id }: InterviewRecord, context: InterviewContext): Promise<Reply> {
  const response = await playMove(id, { type: 'end' }, context);
  if (response.private || response.blocks.length === 0 || context.channelRef.thread !== undefined)
    return response;
  return {
    ...response,
    summary: [
      text(`**${escapeDisplayName(disambiguateName(context.learner))}** ended their mock interview.`),
      buttons({ action: mockInterviewActions.card.id({ interviewId: id }), label: 'My scorecard' }),
    ],
  };
}
