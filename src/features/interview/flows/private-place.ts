/** Holds a round in a direct message, whether it starts there or moves from a channel. */

import { UserError } from '../../../bot/command.ts';
import { type ChannelRef, type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import { syncRoundCard } from '../card/sync.ts';
import { assignThread, ownsThread, postInInterviewThread } from '../card/thread.ts';
import { isRoundOver, nameRound } from '../rules/behavioral.ts';
import { describeEnd, formatCurrentPrompt } from '../rules/behavioral-machine.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { buildOpeningBlocks, buildRoundButtons } from '../views/behavioral.ts';
import { saveMove } from './behavioral-turn.ts';

const MOVED_TEXT =
  'The round continues in your direct messages with me. Anything that you already wrote here stays here.';
const LEFT_TEXT =
  'The candidate is taking the rest of this round alone, in private. Thank you for interviewing.';

/**
 * Sends the greeting as a direct message, and returns the conversation that a round can use.
 *
 * @throws UserError if direct messages are blocked, or if an interview is using them.
 */
export async function openPrivatePlace(greeting: Reply, context: InterviewContext): Promise<ChannelRef> {
  const { store, learner, user, chatEvent, messenger } = context;
  // The web app's room shows a thread, whereas Discord's direct messages have none.
  const hasOwnThread = user.platform === 'page';
  if (!hasOwnThread && (await store.interviews.findActive(learner.id))?.channelRef.isDirect)
    throw new UserError(
      'Your system design interview is still running in our direct messages. End it first.',
    );
  const posted = await messenger(user.platform)?.sendDirect(
    user,
    greeting,
    Boolean(chatEvent.crashedAttemptCount),
  );
  if (!posted)
    throw new UserError('I can’t send you a direct message. Allow them from me, and press the button again.');
  return { ...posted.channelRef, isDirect: true, ...(hasOwnThread && { thread: posted.messageId }) };
}

export async function postPrivateOpening(
  round: BehavioralRound,
  context: InterviewContext,
  notice: readonly MessageBlock[] = [],
): Promise<void> {
  const blocks = [
    ...buildOpeningBlocks(round, undefined),
    ...notice,
    text(formatCurrentPrompt(round.state)),
    ...buildRoundButtons(round),
  ];
  await postInInterviewThread(round, { blocks, dedupeKey: `private-${round.id}-opening` }, context);
}

/** @throws UserError if the round is over or no direct message can be used. The round then stays where it is. */
export async function moveRoundToPrivate(before: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { store, chatEvent, now } = context;
  const { id, state } = before;
  const isRetry = Boolean(chatEvent.crashedAttemptCount);
  if (isRoundOver(state, now())) throw new UserError(describeEnd(state));
  if (before.channelRef.isDirect && !isRetry) return privateReply(text(MOVED_TEXT));

  const greeting = {
    blocks: [text(`Your ${nameRound(state).noun} continues here.`)],
    dedupeKey: `private-${id}`,
  };
  const channelRef = await openPrivatePlace(greeting, context);
  // This comes before the move, after which a retry would know neither the interviewers nor their thread.
  if (before.partner)
    await postInInterviewThread(
      before,
      { blocks: [text(LEFT_TEXT)], dedupeKey: `private-${id}-left` },
      context,
    );
  const { round } = await store.transaction(async () => {
    if (await ownsThread(before, context)) await store.threads.release(before.channelRef);
    await assignThread(before, channelRef, context);
    await store.behavioralRounds.setChannel(id, channelRef);
    return saveMove(id, { type: 'solo' }, context);
  });
  await postPrivateOpening(round, context);
  await syncRoundCard(round, context);
  return privateReply(
    text(before.partner ? `I’m your only interviewer from here on. ${MOVED_TEXT}` : MOVED_TEXT),
  );
}
