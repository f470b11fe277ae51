/** Handles joining and leaving an interview that people conduct. */

import { listUserIds } from '../../../bot/access.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { InterviewIdArgs, MockPress } from '../actions.ts';
import { countInterviewerSeats, loadTeamInterview } from '../card/design-card.ts';
import { confirmJoin, syncRoundCard } from '../card/sync.ts';
import { hashRequest, postInInterviewThread } from '../card/thread.ts';
import { recordJoin } from '../flows/attendance.ts';
import { offerFeedbackForm } from '../flows/feedback.ts';
import { getFormat, isInterviewOver } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findOwnParticipant, loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { createButtonFactory } from '../views/design.ts';
import { buildMentionBlocks, formatBoldName } from '../views/names.ts';
import { playMove } from './design-moves.ts';

const MAX_OBSERVERS = 20;

export async function handleJoinInterview(
  interaction: MockPress<'join'>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const format = getFormat(record.state);
  const { role } = interaction.args;
  if (format === 'solo') throw new UserError('This is a solo interview, so others can’t join.');

  if (isInterviewOver(record.state)) throw new UserError('This interview is over.');
  if (role === 'interviewer') await freeSeatsOfDeparted(record, context);
  const { interviews } = context.store;
  const capacity = role === 'observer' ? MAX_OBSERVERS : countInterviewerSeats(record.state);
  const joinResult = await interviews.addParticipant(
    record.id,
    context.learner.id,
    role,
    capacity,
    context.now(),
  );
  if (joinResult === 'full')
    throw new UserError('That role is full. If there is room, you can join as an observer.');
  const participant = await findOwnParticipant(record.id, context);
  if (participant?.role !== role)
    throw new UserError(
      `You already joined as an ${role === 'observer' ? 'interviewer' : 'observer'}. To change roles, press *More* and *Leave* first.`,
    );
  await recordJoin(record, context);
  return confirmJoin(record, context);
}

/** Whoever has left the channel can't press Leave. They keep their seat if the platform gives no answer. */
async function freeSeatsOfDeparted(
  { id, state, channelRef }: InterviewRecord,
  { store, messenger }: InterviewContext,
): Promise<void> {
  const seated = (await store.interviews.listParticipants(id)).filter(({ role }) => role === 'interviewer');
  if (seated.length < countInterviewerSeats(state)) return;
  const { platform, workspaceId } = channelRef;
  for (const { learner, name } of seated) {
    const answers = await Promise.all(
      (await listUserIds(learner, channelRef, store)).map((userId) =>
        messenger(platform)
          ?.getChannelAccess?.({ platform, workspaceId, id: userId, name }, channelRef)
          .catch(() => undefined),
      ),
    );
    if (answers.length > 0 && answers.every((access) => access === 'departed' || access === 'denied'))
      await store.interviews.removeParticipant(id, learner);
  }
}

/** Frees the requester's seat. An interviewer's ticks stay, and they are asked for their feedback. */
export async function leaveInterview(record: InterviewRecord, context: InterviewContext): Promise<Reply> {
  const { store, learner } = context;
  if (isInterviewOver(record.state)) throw new UserError('This interview is over.');
  const { id, candidate, interviewers } = await loadTeamInterview(
    record,
    requireInterviewProblem(record),
    context,
  );
  const own = interviewers.find((one) => one.learner === learner.id);
  // The notice comes first, because a request that is retried after a crash is refused once the seat is gone.
  if (own) {
    const blocks = [
      ...(await buildMentionBlocks([candidate], record.channelRef, context)),
      text(`${formatBoldName(own)} has left the interview, so someone else can take their seat.`),
      ...(interviewers.length === 1
        ? [buttons({ ...createButtonFactory(id)('alone', 'Continue alone'), role: 'chat-only' })]
        : []),
    ];
    const dedupeKey = `left-${hashRequest(context)}`;
    await postInInterviewThread(record, { blocks, dedupeKey }, context);
    await store.interviews.saveFormerInterviewer(id, learner.id, context.now());
  } else await store.interviews.removeParticipant(id, learner.id);
  await syncRoundCard(record, context);
  return privateReply(text('You have left the interview.'), ...(await offerFeedbackForm(record, context)));
}

export async function continueAlone(
  { args: { interviewId } }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const response = await playMove(interviewId, { type: 'continue-alone' }, context);
  await syncRoundCard(await loadInterview(interviewId, context), context);
  return response;
}
