import type { ThreadMessage } from '../../../bot/command.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findAskNotice, wasLedByModel } from '../debrief/model.ts';
import { loadDebriefParts } from '../debrief/parts.ts';
import { createAskButton } from '../debrief/view.ts';
import { formatThreadSubject, hasHandledEvent, parseThreadSubject } from '../rules/behavioral.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import { getPartRef, isDesign, loadPart } from '../store/rounds.ts';
import { handleBehavioralThreadMessage } from './behavioral-moves.ts';
import { replyToQuestion } from './debrief.ts';
import { handleInterviewThreadMessage } from './design-moves.ts';

/** Passes a message to the interview or the behavioral round that has its thread. */
export async function handleThreadMessage(
  message: ThreadMessage,
  context: InterviewContext,
): Promise<Reply | undefined> {
  const { store, learner, chatEvent, eventKey } = context;
  const answer = await answerAfterEnd(message, context);
  if (answer) return answer;
  if (parseThreadSubject(message.threadSubject) !== undefined)
    return handleBehavioralThreadMessage(message, context);
  // A message that is redelivered after a crash may be the one that handed the thread from the stories to the design.
  const [round] = chatEvent.crashedAttemptCount
    ? await store.behavioralRounds.listByLearner(learner.id, 1)
    : [];
  return round && hasHandledEvent(round.state, eventKey)
    ? handleBehavioralThreadMessage({ ...message, threadSubject: formatThreadSubject(round.id) }, context)
    : handleInterviewThreadMessage(message, context);
}

/**
 * Takes what a candidate says to the bot in their finished round's thread as a question about that round. A direct message
 * without a thread is left alone, because it may be about anything.
 */
async function answerAfterEnd(message: ThreadMessage, context: InterviewContext): Promise<Reply | undefined> {
  const { learner, channelRef, chatEvent, interviewerModel } = context;
  // Nobody mentions the bot in the browser's room.
  const isAddressed =
    channelRef.thread !== undefined && (message.isMention || channelRef.platform === 'page');
  // A message that is redelivered after a crash may be the one that ended the round.
  if (!interviewerModel || !isAddressed || chatEvent.crashedAttemptCount) return undefined;
  const part = await loadPart(message.threadSubject, context);
  if (part?.learner !== learner.id) return undefined;
  const isOver = isDesign(part)
    ? isInterviewOver(part.state)
    : part.state.isEnded && !part.state.amazon?.hasReachedDesign;
  if (!isOver) return undefined;
  const ref = getPartRef(part);
  const parts = await loadDebriefParts(ref, context);
  const notice = findAskNotice(parts, context);
  if (!notice) return undefined;
  if (wasLedByModel(parts, context)) return replyToQuestion(ref, message.text, context);
  if (!message.isMention) return undefined;
  return privateReply(
    text(`This interview is over, but you can ask about it. ${notice}`),
    buttons(createAskButton(ref)),
  );
}
