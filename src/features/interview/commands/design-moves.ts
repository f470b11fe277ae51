/** Handles a move from a button, form, command or message, and shows its result to everyone who takes part. */

import { formatThousands, truncateAtWord } from '@quorum/util';
import { type ThreadMessage, UserError } from '../../../bot/command.ts';
import { refreshFormDraft } from '../../../bot/form-drafts.ts';
import {
  buttons,
  EMPTY_REPLY,
  footnote,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { formatQuotation } from '../../practice/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import { assertCanShowDesign } from '../card/publishing.ts';
import { syncRoundCard } from '../card/sync.ts';
import {
  isCommandOutsideThread,
  isStillInChannel,
  shareMoveInThread,
  UNREAD_TEXT_NOTICE,
} from '../card/thread.ts';
import { recordAction } from '../flows/attendance.ts';
import {
  MAX_INTERVIEW_ANSWER_LENGTH,
  type RequestedMove,
  saveMove,
  takeMessage,
  takeQuestion,
} from '../flows/design-turn.ts';
import { cacheFeedbackForms, offerFeedbackForm } from '../flows/feedback.ts';
import { revealGuideInChat } from '../flows/guide.ts';
import { receiveDrawing } from '../flows/receive-drawing.ts';
import { keepsThreadAfterEnd } from '../flows/timekeeper.ts';
import { publishEndOnCard } from '../lobby/advance.ts';
import { parseTypedControl, type TypedControl } from '../parsing/typed-controls.ts';
import { hasHandledEvent } from '../rules/behavioral.ts';
import {
  getPosition,
  type InterviewState,
  isInterviewOver,
  isLedByQuorum,
  isTeamInterview,
} from '../rules/design.ts';
import { assertCanMove } from '../rules/design-machine.ts';
import { canRequestTest, TEST_REQUEST } from '../rules/test-offer.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord, TurnResult } from '../store/interviews.ts';
import { findOwnParticipant, isDesign, loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { buildEndQuestion } from '../views/controls.ts';
import {
  buildInterviewEndBlocks,
  buildInterviewStatusBlocks,
  buildReminder,
  createButtonFactory,
  createDesignButton,
  isReminderDue,
} from '../views/design.ts';
import { buildEffectBlocks } from '../views/effects.ts';
import { createGuideReply } from '../views/guide.ts';
import { postRejectionTrace } from '../whiteboard/colleague-design.ts';
import { canReadAnswer } from '../whiteboard/sketch.ts';
import { findRevealedTask } from '../whiteboard/submission.ts';
import { playRoundMove } from './behavioral-moves.ts';
import { offerRoundControls, requirePartToEnd } from './status.ts';

/** At most this many characters of a form answer are repeated in the thread. */
const MAX_ECHO_LENGTH = 600;
const STALE_BUTTON_TEXT = 'We’ve already moved on from that question.';

/** Shows the result of a move. The card shows it to a team, unless it is only about the candidate's unsubmitted text. */
async function publishTurn(result: TurnResult, context: InterviewContext, isDraft = false): Promise<Reply> {
  const { record, effects } = result;
  const { id, learner, state } = record;
  const problem = requireInterviewProblem(record);
  if (isInterviewOver(state)) await publishEndOnCard(record, context);
  // The design form opens from memory.
  if (await findRevealedTask(state, problem))
    await refreshFormDraft(learner, getInterviewDraftName(id), context);
  if (isTeamInterview(state)) {
    if (isInterviewOver(state)) await cacheFeedbackForms(record, context);
    if (effects.some(({ type }) => type === 'show-verdict')) await postRejectionTrace(record, context);
    const unposted = await syncRoundCard(record, context);
    return isDraft || effects.some(({ type }) => type === 'show-mistakes')
      ? privateReply(
          ...(await buildEffectBlocks(result, context)),
          buttons(createDesignButton(record, problem)),
        )
      : reply(...unposted);
  }
  if (effects.length === 0) return EMPTY_REPLY;
  return reply(
    ...(await buildEffectBlocks(result, context)),
    ...(isInterviewOver(state)
      ? buildInterviewEndBlocks(id)
      : buildInterviewStatusBlocks(record, problem, context.now())),
  );
}

/** Builds what an interviewer needs next in private: the guide or, once it is over, the way to give feedback. */
export async function revealGuideOrOfferFeedback(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const participant = isTeamInterview(record.state) && (await findOwnParticipant(record.id, context));
  if (!participant || participant.role === 'observer') return [];
  if (isInterviewOver(record.state)) return offerFeedbackForm(record, context);
  return (await canReadAnswer(requireInterviewProblem(record), context))
    ? revealGuideInChat(record, context)
    : [];
}

/** Applies a move from a button, form or command. An interviewer who moves on gets the next question in private. */
export async function playMove(id: number, move: RequestedMove, context: InterviewContext): Promise<Reply> {
  if (move.type === 'enter-design' && move.shouldSubmit) await assertCanShowDesign(id, context);
  const result = await saveMove(id, move, context);
  const { record, effects } = result;
  const guide = await revealGuideOrOfferFeedback(record, context);
  if (effects.length === 0) {
    if (move.type === 'assess') return privateReply(text('Your ticks are saved.'));
    // The press that moved on may have failed to post its question.
    if (isTeamInterview(record.state)) await syncRoundCard(record, context);
    if (guide.length > 0) return createGuideReply(record, text(STALE_BUTTON_TEXT), ...guide);
    const controls = isTeamInterview(record.state)
      ? []
      : buildInterviewStatusBlocks(record, requireInterviewProblem(record), context.now());
    return privateReply(text(STALE_BUTTON_TEXT), ...controls);
  }
  const response = await publishTurn(result, context, move.type === 'enter-design' && !move.shouldSubmit);
  const changesGuide = ['next', 'go-to', 'dismiss-pushback', 'end'].includes(move.type);
  if (guide.length > 0 && changesGuide && response.blocks.length === 0)
    return createGuideReply(record, ...guide);
  return shareResponse(record, response, context, guide);
}

export async function leaveQuestion(
  { args: { interviewId, position } }: MockPress<'next'>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interviewId, context);
  // If someone else finished first, an interviewer's next step is still their feedback.
  const isLate = isInterviewOver(record.state) && !(await wasSavedBefore(record, context));
  const prompt = isLate ? await revealGuideOrOfferFeedback(record, context) : [];
  return prompt.length > 0
    ? createGuideReply(record, ...prompt)
    : playMove(interviewId, { type: 'next', position }, context);
}

export async function playAnswer(id: number, answer: string, context: InterviewContext): Promise<Reply> {
  const notice = await receiveDrawing(await loadInterview(id, context), answer, context);
  return publishFormTurn(await takeMessage(id, answer, context), answer, context, notice);
}

export const playQuestion = async (id: number, question: string, context: InterviewContext): Promise<Reply> =>
  publishFormTurn(await takeQuestion(id, question, context), question, context);

/** Handles Test my design. Nothing is judged until the candidate confirms the readback. */
export async function requestDesignTest(record: InterviewRecord, context: InterviewContext): Promise<Reply> {
  const isOpen = canRequestTest(record.state, requireInterviewProblem(record));
  if (!isOpen && !(await wasSavedBefore(record, context)))
    throw new UserError('That offer is no longer open. Use the buttons on the latest message.');
  const result = await takeMessage(record.id, TEST_REQUEST, context, { wantsTest: true });
  return publishFormTurn(result, TEST_REQUEST, context);
}

export function toFactRequest({ args: { factId } }: MockPress<'fact'>): RequestedMove {
  return { type: 'ask', text: factId, reading: { questions: [{ quote: factId, factIds: [factId] }] } };
}

export function toDismissal({ args: { reason, position } }: MockPress<'dismiss'>): RequestedMove {
  return { type: 'dismiss-pushback', reason, position };
}

/** Checks whether Quorum took a message without a word, because the answer continues. */
const isListening = ({ record: { state }, effects }: TurnResult): boolean =>
  effects.length === 0 && isLedByQuorum(state) && !state.pending && !isInterviewOver(state);

/** Only the sender saw what was in the form, so the reply repeats it. */
async function publishFormTurn(
  result: TurnResult,
  message: string,
  context: InterviewContext,
  notice: readonly MessageBlock[] = [],
): Promise<Reply> {
  const response = isListening(result)
    ? reply(...buildReminder(result.record, context.now()))
    : await publishTurn(result, context);
  const echo = text(formatQuotation(truncateAtWord(message.trim(), MAX_ECHO_LENGTH)));
  // The echo comes below a team's card, so it keeps the guide within reach.
  const rest =
    isTeamInterview(result.record.state) && response.blocks.length === 0
      ? [buttons(createButtonFactory(result.record.id)('guide', 'Interviewer guide'))]
      : response.blocks;
  return shareResponse(result.record, { ...response, blocks: [echo, ...notice, ...rest] }, context, []);
}

/** A move can come from a private copy of the controls, but its result continues the interview in its thread. */
async function shareResponse(
  record: InterviewRecord,
  response: Reply,
  context: InterviewContext,
  guide: readonly MessageBlock[],
): Promise<Reply> {
  const isShared =
    isTeamInterview(record.state) ||
    (context.chatEvent.private && (await isStillInChannel(record.channelRef, context)));
  return isShared ? shareMoveInThread(record, response, context, guide) : response;
}

/** Ending can't be undone, so it takes a second press. */
export async function askBeforeEnding(id: number, context: InterviewContext): Promise<Reply> {
  const record = await loadInterview(id, context);
  if (await wasSavedBefore(record, context)) return playMove(id, { type: 'end' }, context);
  assertCanMove(record.state, 'end');
  return (isTeamInterview(record.state) || context.chatEvent.private ? privateReply : reply)(
    ...buildEndQuestion(
      'End the interview now?',
      mockInterviewActions.quit.id({ interviewId: id }),
      record.learner === context.learner.id,
    ),
  );
}

const wasSavedBefore = async (
  { id }: InterviewRecord,
  { store, eventKey }: InterviewContext,
): Promise<boolean> => (await store.interviews.listLinesOfEvent(id, eventKey)).length > 0;

/** Handles `/mock end`. It ends only the requester's own round, and shows an interviewer the controls instead. */
export async function endCurrentRound(context: InterviewContext): Promise<Reply> {
  const { store, learner, eventKey } = context;
  // If an earlier attempt has ended a round, the request must not go on to end another.
  const [design] = await store.interviews.listByLearner(learner.id, 1);
  if (design && (await wasSavedBefore(design, context))) return endByCommand(design, context);
  const [stories] = await store.behavioralRounds.listByLearner(learner.id, 1);
  const wasEnded = stories && hasHandledEvent(stories.state, eventKey);
  const part = wasEnded ? stories : await requirePartToEnd(context);
  if (part.learner !== learner.id) return offerRoundControls(part, context);
  return isDesign(part) ? endByCommand(part, context) : playRoundMove(part, { type: 'end' }, context);
}

async function endByCommand(record: InterviewRecord, context: InterviewContext): Promise<Reply> {
  const response = await playMove(record.id, { type: 'end' }, context);
  if (response.private || !isCommandOutsideThread(record, context)) return response;
  if (!(await isStillInChannel(record.channelRef, context))) return privateReply(...response.blocks);
  return shareMoveInThread(record, response, context, [
    buttons(createButtonFactory(record.id)('card', 'My debrief')),
  ]);
}

/** Handles a message in an interview's thread. Others may chat there, but the bot answers only the candidate. */
export async function handleInterviewThreadMessage(
  message: ThreadMessage,
  context: InterviewContext,
): Promise<Reply | undefined> {
  const { store, learner, chatEvent } = context;
  const record = await store.interviews.get(Number(message.threadSubject));
  if (!record) return undefined;
  // After a crash, the message that ended the interview needs its reply again. Any later one is left to other handlers.
  if (isInterviewOver(record.state) && !(await wasSavedBefore(record, context))) {
    if (!keepsThreadAfterEnd(record)) await store.threads.release(chatEvent.channelRef);
    return undefined;
  }
  const isTeam = isTeamInterview(record.state);
  if (record.learner !== learner.id && !(isTeam && (await findOwnParticipant(record.id, context))))
    return undefined;
  if (message.text.length > MAX_INTERVIEW_ANSWER_LENGTH)
    throw new UserError(
      `A message can have up to ${formatThousands(MAX_INTERVIEW_ANSWER_LENGTH)} characters, so I didn’t save that one. Please split it up.`,
    );
  const { ignoredContent } = message;
  // A message that the bot can't read is no move, but its author is still taking part.
  if (ignoredContent) await recordAction(record, context);
  const notice = ignoredContent !== 'edit' ? await receiveDrawing(record, message.text, context) : [];
  // People read each other's messages, so a team loses nothing when the bot can't.
  if (ignoredContent && !isTeam && notice.length === 0)
    notice.push(...(await reportUnreadContent(record, ignoredContent, context)));
  const response =
    ignoredContent && message.text === ''
      ? EMPTY_REPLY
      : await handleParticipantText(record, message, context);
  return { ...response, blocks: [...notice, ...response.blocks] };
}

const UNREAD_NOTICES: Readonly<Record<NonNullable<ThreadMessage['ignoredContent']>, string>> = {
  attachment:
    'I can’t read that attachment, so it isn’t in your transcript. Describe it in a message, or paste its text.',
  text: UNREAD_TEXT_NOTICE,
  edit: 'I don’t read edits, so your transcript keeps what you first sent. Send the correction as a new message.',
};

/** If the platform withholds every message, the candidate is told once for each question. */
async function reportUnreadContent(
  { id, state }: InterviewRecord,
  content: keyof typeof UNREAD_NOTICES,
  { store, chatEvent, now }: InterviewContext,
): Promise<MessageBlock[]> {
  const notice = UNREAD_NOTICES[content];
  if (content !== 'text') return [text(notice)];
  const event = `unread ${getPosition(state)}`;
  const wasTold = (await store.interviews.listLinesOfEvent(id, event)).length > 0;
  await store.interviews.applyUpdate(id, event, (stored) => ({
    state: stored.state,
    lines: [{ speaker: 'interviewer', text: notice, at: now() }],
  }));
  return wasTold && !chatEvent.crashedAttemptCount ? [] : [text(notice)];
}

function findTypedControl(message: string, interview: InterviewState): TypedControl | undefined {
  const control = isTeamInterview(interview) ? undefined : parseTypedControl(message);
  if (control !== 'done') return control;
  if (interview.clock.status === 'paused') return 'resume';
  // A model has no Done button, and understands the word itself.
  return isLedByQuorum(interview) ? control : undefined;
}

async function handleParticipantText(
  { id, learner: candidate, state }: InterviewRecord,
  { text: message, isMention }: ThreadMessage,
  context: InterviewContext,
): Promise<Reply> {
  const { learner, now, store } = context;
  const type = findTypedControl(message, state);
  if (type === 'end') return askBeforeEnding(id, context);
  if (type) return publishTurn(await saveMove(id, { type }, context), context);
  const result = await (learner.id === candidate
    ? takeMessage(id, message, context, { waitsForMore: true })
    : saveMove(id, { type: 'interviewer-message' }, context, [
        { speaker: 'interviewer', text: message, at: now(), learner: learner.id },
      ]));
  if (isListening(result))
    return isReminderDue(await store.interviews.getTranscript(id))
      ? reply(...buildReminder(result.record, now()))
      : EMPTY_REPLY;
  // A message resumes a paused interview, which its card has to show.
  if (result.effects.length > 0 || state.clock.status === 'paused') return publishTurn(result, context);
  if (!isMention || !isTeamInterview(state)) return EMPTY_REPLY;
  // When people conduct the interview the bot stays silent, except to acknowledge a mention in someone's first message.
  const ownLines = (await store.interviews.getTranscript(id)).filter((line) => line.learner === learner.id);
  if (ownLines.filter(({ speaker }) => speaker === ownLines.at(-1)?.speaker).length !== 1) return EMPTY_REPLY;
  // Discord delivers this notice as a direct message, where "this thread" would point to the wrong place.
  const { platform, thread } = context.channelRef;
  const place = platform === 'discord' && thread ? formatChannelTag(thread) : 'this thread';
  return privateReply(footnote(`Got it. Everything you send me in ${place} is added to the transcript.`));
}
