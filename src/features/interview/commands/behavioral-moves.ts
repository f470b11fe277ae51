/** Handles a move in a behavioral round, from a button, form or typed message, and shows its result to everyone in it. */

import { type ThreadMessage, UserError } from '../../../bot/command.ts';
import {
  buttons,
  EMPTY_REPLY,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import { syncRoundCard } from '../card/sync.ts';
import {
  isCommandOutsideThread,
  isStillInChannel,
  postInInterviewThread,
  shareMoveInThread,
  UNREAD_TEXT_NOTICE,
} from '../card/thread.ts';
import { publishDesignOpening } from '../flows/amazon-handover.ts';
import { recordAction } from '../flows/attendance.ts';
import { saveMove, saveMoveAndRespond } from '../flows/behavioral-turn.ts';
import { revealGuideInChat } from '../flows/guide.ts';
import { findModel } from '../language-model/behavioral.ts';
import { publishEndOnCard } from '../lobby/advance.ts';
import { parseTypedControl } from '../parsing/typed-controls.ts';
import {
  findOpenModelFollowUp,
  getCurrentStory,
  hasHandledEvent,
  isRoundOver,
  parseThreadSubject,
} from '../rules/behavioral.ts';
import {
  type BehavioralRoundInput,
  describeEnd,
  formatCurrentPrompt,
  LISTENING_TEXT,
} from '../rules/behavioral-machine.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import {
  findOwnParticipant,
  getRoundRole,
  hasCard,
  loadInterview,
  requireInterviewProblem,
} from '../store/rounds.ts';
import {
  buildEndBlocks,
  buildEndConfirmation,
  buildPartnerGuide,
  buildRoundButtons,
  createStoryFeedbackButton,
} from '../views/behavioral.ts';
import { createGuideReply } from '../views/guide.ts';
import { formatRequesterName, mentionLearners } from '../views/names.ts';
import { canReadAnswer } from '../whiteboard/sketch.ts';

/** How long a language model waits for another message before it responds to a typed one. */
const REPLY_DELAY_MS = 6000;

const PAUSE_TEXT =
  'Take your time. The stories have no timer to pause, and I’ll keep this round open for a day.';
const TIMED_PAUSE_TEXT =
  'The time for the stories can’t be paused, but running late only means fewer follow-ups. The design keeps all of its time, and I’ll keep this round open for a day.';

/** Updates the cards, and returns what is left to say. With a partner, the card has the question. */
async function publishMove(
  round: BehavioralRound,
  replyText: string,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { state, partner } = round;
  if (state.isEnded) await publishEndOnCard(round, context);
  const isListening = replyText === LISTENING_TEXT;
  // The web app presses Done right after sending an answer, so the card must still have that button.
  const keepsCard = isListening && round.channelRef.platform === 'page';
  const unposted = hasCard(round) && !keepsCard ? await syncRoundCard(round, context) : [];
  const words = replyText === '' ? [] : [isListening ? markChatOnly(text(replyText)) : text(replyText)];
  if (state.amazon?.interviewId !== undefined)
    return [
      ...(partner ? unposted : words),
      ...(await publishDesignOpening(state.amazon.interviewId, context)),
    ];
  if (!partner) return [...words, ...(state.isEnded ? buildEndBlocks(round) : buildRoundButtons(round))];
  return state.isEnded || replyText === formatCurrentPrompt(state) ? unposted : [...words, ...unposted];
}

/** Applies a move and shows its result to everyone in the round. */
export async function playRoundMove(
  before: BehavioralRound,
  move: BehavioralRoundInput,
  context: InterviewContext,
): Promise<Reply> {
  const isPartner = getRoundRole(before, context) === 'partner';
  if (move.type === 'solo' && isPartner) throw new UserError('Only the candidate can do that.');
  const { round, replyText } = await saveMoveAndRespond(before.id, move, context);
  // A form's contents are visible only to the sender, so the reply repeats them.
  const echo = move.type === 'answer' ? [text(formatQuotation(move.text.trim()))] : [];
  const response = reply(...echo, ...(await publishMove(round, replyText, context)));
  // A round that has moved to a direct message must not be answered under the buttons that it left behind.
  const isElsewhere =
    context.chatEvent.private ||
    isCommandOutsideThread(round, context) ||
    (round.channelRef.isDirect && !context.channelRef.isDirect);
  if (!before.partner && !(isElsewhere && (await isStillInChannel(round.channelRef, context))))
    return response;
  const guide = isPartner ? await revealNextGuide(round, context) : [];
  if (guide.length > 0 && response.blocks.length === 0) return createGuideReply(round, ...guide);
  return shareMoveInThread(round, response, context, guide);
}

/** After an Amazon round's stories, the partner goes straight on to the design's guide. */
async function revealNextGuide(round: BehavioralRound, context: InterviewContext): Promise<MessageBlock[]> {
  const { isEnded, amazon } = round.state;
  if (amazon?.interviewId === undefined) return isEnded ? [] : buildPartnerGuide(round, context);
  const record = await loadInterview(amazon.interviewId, context);
  const canRead =
    (await findOwnParticipant(record.id, context)) &&
    (await canReadAnswer(requireInterviewProblem(record), context));
  return canRead ? revealGuideInChat(record, context) : [];
}

/** Frees a partner's seat. The rest of the panel goes on, or else Quorum does. */
export async function leaveRound(before: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { id, state } = before;
  if (isRoundOver(state, context.now())) throw new UserError(describeEnd(state));
  const blocks = [
    ...(await mentionLearners([before.learner], before, context)),
    text(`${formatRequesterName(context)} has left the round.`),
  ];
  const hasPanel = await context.store.behavioralRounds.leavePanel(id, context.learner.id);
  if (hasPanel) blocks.push(...(await syncRoundCard(before, context)));
  else {
    const { round, replyText } = await context.store.transaction(async () => {
      const saved = await saveMove(id, { type: 'solo' }, context);
      // Going solo removes the partner, but one who leaves by choice may still give feedback.
      await context.store.behavioralRounds.addPartner(id, context.learner.id, context.now());
      return saved;
    });
    blocks.push(...(await publishMove(round, replyText, context)));
  }
  await postInInterviewThread(before, { blocks, dedupeKey: `left-${id}-${context.learner.id}` }, context);
  return hasPanel
    ? privateReply(
        text('You have left the round. Once the design starts, `/mock history` has your feedback form.'),
      )
    : privateReply(
        text('You have left the round. How were the stories that you heard?'),
        buttons({ ...createStoryFeedbackButton(before), style: 'primary' }),
      );
}

export function askToEndRound(round: BehavioralRound, { now, chatEvent, learner }: InterviewContext): Reply {
  if (isRoundOver(round.state, now())) throw new UserError(describeEnd(round.state));
  return (round.partner || chatEvent.private ? privateReply : reply)(
    ...buildEndConfirmation(round, round.learner === learner.id),
  );
}

const UNREAD_NOTICES: Readonly<Record<NonNullable<ThreadMessage['ignoredContent']>, string>> = {
  attachment: 'I can’t read attachments, so that one isn’t part of your story. Paste its text instead.',
  text: UNREAD_TEXT_NOTICE,
  edit: 'I don’t read edits, so your story keeps what you first sent. Send the correction as a new message.',
};

/** Handles a message in a round's thread. Others may chat there, but only the candidate's words are stored. */
export async function handleBehavioralThreadMessage(
  { text: message, threadSubject, ignoredContent, isMention }: ThreadMessage,
  context: InterviewContext,
): Promise<Reply | undefined> {
  const { store, eventKey, channelRef, now } = context;
  const id = parseThreadSubject(threadSubject);
  const round = id === undefined ? undefined : await store.behavioralRounds.get(id);
  if (!round) return undefined;
  const role = getRoundRole(round, context);
  if (role !== 'candidate' && role !== 'partner') return undefined;
  const isRedelivery = hasHandledEvent(round.state, eventKey);
  if (isRoundOver(round.state, now()) && !isRedelivery) {
    // The design has taken over the thread in the meantime.
    if (round.state.amazon?.hasReachedDesign)
      throw new UserError(`${describeEnd(round.state)} I didn’t save that message.`);
    // A candidate can go on asking questions in the thread of a round that a model led.
    if (round.state.isEnded && round.channelRef.thread && findModel(round, context)) return undefined;
    await store.threads.release(channelRef);
    if (round.state.isEnded || isMention) return undefined;
    return reply(
      text('This round ended after a day without activity, so I didn’t save that message.'),
      ...buildEndBlocks(round),
    );
  }
  await recordAction(round, context);
  const response = message === '' ? EMPTY_REPLY : await handleText(round, message, context);
  // A partner reads what the bot can't, so only a candidate who is alone needs to know.
  if (!ignoredContent || round.partner) return response;
  if (ignoredContent === 'text') {
    if (round.state.hasUnreadText && !context.chatEvent.crashedAttemptCount) return response;
    await store.behavioralRounds.update(round.id, ({ state }) => ({
      state: { ...state, hasUnreadText: true as const },
    }));
  }
  return reply(text(UNREAD_NOTICES[ignoredContent]), ...response.blocks);
}

async function handleText(
  round: BehavioralRound,
  message: string,
  context: InterviewContext,
): Promise<Reply> {
  // Between people, "next" and "stop" are addressed to each other.
  const control = round.partner ? undefined : parseTypedControl(message);
  if (control === 'end') return askToEndRound(round, context);
  if (control === 'done' || control === 'next') return playRoundMove(round, { type: control }, context);
  if (control === 'pause') return reply(text(round.state.amazon ? TIMED_PAUSE_TEXT : PAUSE_TEXT));
  if (control === 'resume') return reply(text(formatCurrentPrompt(round.state)), ...buildRoundButtons(round));
  // Only the model can explain its own question.
  if (control === 'hint' && !findOpenModelFollowUp(getCurrentStory(round.state)))
    return playRoundMove(round, { type: 'rephrase' }, context);
  if (round.learner !== context.learner.id) return EMPTY_REPLY;

  const { eventKey } = context;
  const { round: heard, replyText: receipt } = await saveMove(
    round.id,
    { type: 'partial-answer', text: message },
    context,
  );
  if (receipt !== '') return reply(...(await publishMove(heard, receipt, context)));
  if (heard.state.pendingKey === eventKey) await context.sleep(REPLY_DELAY_MS);
  const pause = { type: 'pause', messageKey: eventKey } as const;
  const pauseContext = { ...context, eventKey: `${eventKey} answered` };
  const { round: updated, replyText } = await saveMoveAndRespond(round.id, pause, pauseContext);
  return replyText === '' ? EMPTY_REPLY : reply(...(await publishMove(updated, replyText, context)));
}
