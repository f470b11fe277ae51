/** Turns a button press, form or thread message into a move, saves it, and builds the reply. */

import { isDeepStrictEqual } from 'node:util';
import { formatThousands, InvalidInputError, truncateAtWord } from '@quorum/util';
import { type ThreadMessage, UserError } from '../../bot/command.ts';
import { refreshFormDraft } from '../../bot/form-drafts.ts';
import { buildBrowserBlocks } from '../../bot/links.ts';
import {
  buildTextIfNotEmpty,
  buttons,
  EMPTY_REPLY,
  footnote,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../chat/index.ts';
import { getProblemCatalog, type Problem } from '../../content/problems/index.ts';
import { getInterviewDraftName } from '../../lib/drafts.ts';
import { buildNotationReply, buildTranslationBlocks } from '../design/index.ts';
import { formatBlockquote } from '../practice/index.ts';
import {
  createInterviewNotFoundError,
  findOwnParticipant,
  interviewTimerControlPolicy,
  loadInterview,
} from './access.ts';
import { createInterviewCardSource } from './card/interview-card.ts';
import { syncCard } from './card/live-card.ts';
import { getRemainingReplyDelayMs } from './conversation/debounce.ts';
import { saveEnteredDesign } from './design/draft.ts';
import {
  buildTaskSummaryBlocks,
  checkCandidateDesign,
  type DesignEntry,
  findDesignInMessage,
  findRevealedTask,
  NOTATION_BUTTON,
  type PreparedMove,
  rebuildDesignBlocks,
  UNSAVED_SUBMISSION_ID,
} from './design/task.ts';
import { formatReplyText, type InterviewEffect, shouldJudgeDesign } from './effects.ts';
import { showFaultRun } from './fault-run.ts';
import { type InterviewState, isInterviewOver } from './interview.ts';
import { rebaseTurn } from './interviewer/handover.ts';
import { addDebrief, conductTurn } from './interviewer/model-turn.ts';
import { applyMoveJob } from './jobs.ts';
import { creditInterviewMove } from './points.ts';
import { readCandidateMessage } from './reading/index.ts';
import { scoreInterview } from './score.ts';
import type { InterviewContext } from './services.ts';
import {
  applyInterviewMove,
  assertCanMove,
  type InterviewControlAction,
  type InterviewMove,
} from './state-machine.ts';
import {
  type InterviewRecord,
  listReplyEffects,
  type TranscriptLine,
  toReplyLines,
} from './store/interviews.ts';
import { assertCanEnterDesign, assertReadbackIsOpen, canEnterDesign } from './submissions.ts';
import { UNREAD_TEXT_NOTICE } from './thread.ts';
import type { InterviewTransition } from './transitions.ts';
import {
  buildInterviewEndBlocks,
  buildInterviewStatusBlocks,
  createDesignButton,
} from './views/interview.ts';

/** A move as the user makes it, before their message has been read or their design has been judged. */
export type RequestedInterviewMove =
  | {
      readonly type: 'answer' | 'partial-answer';
      readonly message: string;
      readonly debounceKey?: string;
      readonly questionNumber?: number;
    }
  | ({ readonly type: 'enter-design' } & DesignEntry)
  | Exclude<InterviewMove, { readonly type: 'answer' | 'partial-answer' | 'enter-design' }>;

/** The limit for an answer or message, on platforms that allow this much. */
export const MAX_INTERVIEW_ANSWER_LENGTH = 10_000;
/** At most this many characters of a form answer are repeated in the thread. */
const MAX_ECHO_LENGTH = 600;

/**
 * Handles a move from a button or form. Only the sender sees what they entered or pressed, so the reply repeats
 * it.
 */
export async function handleInterviewMove(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
): Promise<Reply> {
  const design = await findDesignInAnswer(id, move, context);
  const result = await (design === undefined
    ? applyAndSaveMove(id, move, context)
    : submitPastedDesign(id, design, context));
  const echoBlocks = result.candidateMessage
    ? [text(formatBlockquote(truncateAtWord(result.candidateMessage.trim(), MAX_ECHO_LENGTH)))]
    : [];
  const response = await presentMove(result, context);
  return { ...response, blocks: [...echoBlocks, ...response.blocks] };
}

/**
 * Returns the lines that an earlier attempt at this request saved, which are none on the first attempt. The request may
 * have changed the interview since, so these lines say what it was, and the current state doesn't.
 */
export const listLinesOfEarlierAttempt = async (
  id: number,
  { store, chatEvent, eventKey }: InterviewContext,
  event = eventKey,
): Promise<readonly TranscriptLine[]> =>
  chatEvent.crashedAttemptCount ? store.interviews.listLinesOfEvent(id, event) : [];

/** A design counts as one even if it comes through the Answer form. */
async function findDesignInAnswer(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
): Promise<string | undefined> {
  if (move.type !== 'answer' || move.questionNumber !== undefined) return undefined;
  return findPastedDesign(await loadInterview(id, context), move.message, context);
}

/** Returns the design in the candidate's message. A message that is already saved remains what it was taken for. */
async function findPastedDesign(
  record: InterviewRecord,
  message: string,
  context: InterviewContext,
): Promise<string | undefined> {
  const [savedLine] = await listLinesOfEarlierAttempt(record.id, context);
  if (!savedLine) return findDesignInMessage(message, record.state, requireInterviewProblem(record));
  // Prose goes into the transcript, whereas a design leaves only the interviewer's reply there.
  return savedLine.speaker === 'candidate' ? undefined : record.state.design;
}

async function submitPastedDesign(
  id: number,
  design: string,
  context: InterviewContext,
): Promise<InterviewMoveResult> {
  const result = await applyAndSaveMove(
    id,
    { type: 'enter-design', text: design, shouldSubmit: true },
    context,
  );
  await saveEnteredDesign(id, design, undefined, context);
  return result;
}

async function presentMove(result: InterviewMoveResult, context: InterviewContext): Promise<Reply> {
  const { id, learner, state } = result.record;
  const problem = requireInterviewProblem(result.record);
  if (canEnterDesign(state, problem) && !isInterviewOver(state)) {
    // The design form opens from memory.
    await findRevealedTask(state, problem);
    await refreshFormDraft(learner, getInterviewDraftName(id), context);
  }
  if (state.format) return presentTeamMove(result, context);
  if (isInterviewOver(state))
    return reply(...buildInterviewEndBlocks(result.record, formatReplyText(result.effects)));
  const { blocks, record } = await buildReplyContent(result, context);
  return reply(...blocks, ...buildInterviewStatusBlocks(record, problem, context.now()));
}

/** The card shows a team what a move did. A move that has nothing to show there is answered in private. */
async function presentTeamMove(result: InterviewMoveResult, context: InterviewContext): Promise<Reply> {
  const { record, effects, moveType } = result;
  const unposted = await syncCard(createInterviewCardSource(record.id, context), context);
  const isStalePress =
    moveType === 'next' &&
    !isInterviewOver(record.state) &&
    !effects.some(({ type }) => type === 'start-stage');
  const isDraft =
    moveType === 'enter-design' && !(await context.store.designSubmissions.findByEvent(context.eventKey));
  if (!isStalePress && !isDraft && moveType !== 'translate') return reply(...unposted);
  return privateReply(
    ...(await buildReplyContent(result, context)).blocks,
    ...(isDraft ? [buttons(createDesignButton(record, requireInterviewProblem(record)))] : []),
  );
}

/** Builds a reply without its clock and controls. Showing a simulation changes the record, so the latest is returned. */
export async function buildReplyContent(
  {
    record,
    effects,
    textBeforeVerdict,
    buildDesignBlocks,
  }: Omit<InterviewMoveResult, 'candidateMessage' | 'moveType'>,
  context: InterviewContext,
): Promise<ReplyContent> {
  const { blocks, record: latest } = await showEffects(record, effects, context);
  const designBlocks = (await buildDesignBlocks?.()) ?? [];
  // A design whose verdict was held was shown when it was submitted.
  const leadingBlocks =
    textBeforeVerdict === undefined
      ? designBlocks
      : [text(textBeforeVerdict), ...designBlocks.filter(({ kind }) => kind !== 'code')];
  return { record: latest, blocks: [...leadingBlocks, ...blocks] };
}

interface ReplyContent {
  readonly record: InterviewRecord;
  readonly blocks: readonly MessageBlock[];
}

/** Converts effects to blocks. What the interviewer says is one block, unless a brief or a simulation interrupts it. */
async function showEffects(
  before: InterviewRecord,
  effects: readonly InterviewEffect[],
  context: InterviewContext,
): Promise<ReplyContent> {
  let record = before;
  const blocks: MessageBlock[] = [];
  let shownCount = 0;
  for (const [index, effect] of effects.entries()) {
    const exhibit = await showExhibit(record, effect, context);
    record = exhibit.record;
    if (exhibit.blocks.length === 0) continue;
    blocks.push(...buildTextIfNotEmpty(formatReplyText(effects.slice(shownCount, index))), ...exhibit.blocks);
    shownCount = index + 1;
  }
  return { record, blocks: [...blocks, ...buildTextIfNotEmpty(formatReplyText(effects.slice(shownCount)))] };
}

/** Returns what an effect shows besides words. */
async function showExhibit(
  record: InterviewRecord,
  effect: InterviewEffect,
  context: InterviewContext,
): Promise<ReplyContent> {
  const problem = requireInterviewProblem(record);
  switch (effect.type) {
    case 'show-design-brief': {
      const task = await findRevealedTask(record.state, problem);
      return { record, blocks: task ? buildTaskSummaryBlocks(task, record.id, context) : [] };
    }
    case 'show-notation-help':
      return { record, blocks: buildNotationReply().blocks };
    case 'offer-design-help': {
      const roomLinks = buildBrowserBlocks(`interviews/${record.id}`, context).map(markChatOnly);
      return { record, blocks: [buttons(NOTATION_BUTTON), ...roomLinks] };
    }
    case 'show-readback': {
      const { readback } = record.state;
      return {
        record,
        blocks: readback ? buildTranslationBlocks(readback.review, context.channelRef.platform) : [],
      };
    }
    case 'show-fault-run':
      return showFaultRun(record, problem, effect.stopAtFault, context);
    case 'say':
    case 'start-stage':
    case 'judge-design':
      return { record, blocks: [] };
  }
}

interface InterviewMoveResult {
  readonly record: InterviewRecord;
  readonly effects: readonly InterviewEffect[];
  readonly moveType: InterviewMove['type'];
  readonly candidateMessage: string | undefined;
  /** The reply to the last prediction, if the design was judged right after it. */
  readonly textBeforeVerdict?: string;
  /** Shows a design that was entered, with its mistakes or its verdict. */
  readonly buildDesignBlocks?: () => Promise<MessageBlock[]>;
}

/** Does the slow part of a move before the transaction, so that the database is never kept waiting. */
async function prepareMove(
  move: RequestedInterviewMove,
  { state }: InterviewRecord,
  problem: Problem,
  context: InterviewContext,
): Promise<PreparedMove> {
  if ('message' in move && move.message.trim() === '')
    throw new UserError('Your answer was empty. Write a few sentences and try again.');
  switch (move.type) {
    case 'answer':
    case 'partial-answer':
      return {
        move: { ...move, reading: await readCandidateMessage(move.message, state, problem, context) },
      };
    case 'enter-design':
      assertCanMove(state, move.type);
      assertReadbackIsOpen(state, problem, move.readbackId);
      assertCanEnterDesign(state, problem);
      return checkCandidateDesign(move, state, problem, context);
    default:
      return { move };
  }
}

/** Rolls back a request's moves because one of them has no plan yet, or has one for a state that has changed since. */
class UnplannedMoveError extends Error {
  readonly createPlan: () => Promise<void>;

  constructor(createPlan: () => Promise<void>) {
    super('A move has to be planned outside the transaction.');
    this.createPlan = createPlan;
  }
}

/** The results of a move's slow work. */
interface MovePlan extends PreparedMove {
  readonly now: number;
  getTransition(state: InterviewState): InterviewTransition | undefined;
}

/** One attempt at saving a request's moves. */
interface MoveBatch {
  /** The plans by event, which carry over to the next attempt. */
  readonly plans: Map<string, MovePlan>;
  /** The transcript lines that this attempt has written. */
  readonly lines: TranscriptLine[];
  readonly afterCommit: (() => Promise<unknown>)[];
}

/** These moves read the candidate's text, which can take long. */
const READING_MOVES: readonly InterviewMove['type'][] = ['answer', 'partial-answer', 'reply'];

/**
 * Returns a function that applies a move within the transaction. A move that reads text is applied beforehand in a
 * worker, as is a language model's turn, so the function returns `undefined` if the state is no longer the expected one.
 */
async function computeTransition(
  id: number,
  expected: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
  context: InterviewContext,
): Promise<(state: InterviewState) => InterviewTransition | undefined> {
  // A move that is not allowed is left to the code below, which knows when to report that.
  const conducted = await conductTurn({ id, state: expected }, problem, move, now, context).catch((error) =>
    error instanceof InvalidInputError ? undefined : Promise.reject(error),
  );
  if (conducted) return (state) => rebaseTurn(conducted, expected, state);
  if (!READING_MOVES.includes(move.type)) return (state) => applyInterviewMove(state, problem, move, now);
  const [outcome] = await Promise.allSettled([
    context.workers.run(applyMoveJob, { state: expected, problemId: problem.id, move, now }),
  ]);
  return (state) => {
    if (!isDeepStrictEqual(state, expected)) return undefined;
    // The error waits until here, because it doesn't apply if the move is already saved or the state has changed.
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  };
}

/**
 * Applies a move and saves it. If the move ends the predictions about a design, this also submits that design, in the
 * same transaction. Whenever that reaches a move whose slow work has yet to be done, it rolls back, does the work and
 * starts over. A redelivered `event` changes nothing and returns the same reply.
 *
 * @param options.relayedLines Lines to add to the transcript before the move's own.
 */
export async function applyAndSaveMove(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
  {
    event = context.eventKey,
    relayedLines = [],
  }: { event?: string; relayedLines?: readonly TranscriptLine[] } = {},
): Promise<InterviewMoveResult> {
  const { store } = context;
  const plans = new Map<string, MovePlan>();
  for (;;) {
    try {
      const { result, batch } = await store.transaction(async () => {
        const batch: MoveBatch = { plans, lines: [...relayedLines], afterCommit: [] };
        if (relayedLines.length > 0)
          await store.interviews.applyUpdate(id, `${event} relayed`, ({ state }) => ({
            state,
            lines: relayedLines,
          }));
        return { result: await applyMoves(id, move, context, event, batch), batch };
      });
      for (const task of batch.afterCommit) await task();
      return result;
    } catch (error) {
      if (!(error instanceof UnplannedMoveError)) throw error;
      await error.createPlan();
    }
  }
}

async function applyMoves(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
  event: string,
  batch: MoveBatch,
): Promise<InterviewMoveResult> {
  // Ending the interview must not cost the candidate a design that they have submitted.
  if (move.type === 'end') {
    const releaseEvent = `${event} released`;
    // An earlier version may have stopped between releasing the verdict and judging the design.
    if (
      (await loadInterview(id, context)).state.isVerdictHeld ||
      (await listLinesOfEarlierAttempt(id, context, releaseEvent)).length > 0
    )
      await applyMoves(id, { type: 'next' }, context, releaseEvent, batch);
  }
  const result = await applyOneMove(id, move, context, event, batch);
  const { design } = result.record.state;
  if (!shouldJudgeDesign(result.effects) || design === undefined) return result;
  const submission = { type: 'enter-design', text: design, shouldSubmit: true } as const;
  const judged = await applyOneMove(id, submission, context, `${event} judged`, batch);
  return {
    ...judged,
    candidateMessage: result.candidateMessage,
    textBeforeVerdict: formatReplyText(result.effects),
  };
}

interface SavedMove extends Pick<InterviewMoveResult, 'record' | 'buildDesignBlocks'> {
  readonly lines: readonly TranscriptLine[];
}

async function applyOneMove(
  id: number,
  move: RequestedInterviewMove,
  context: InterviewContext,
  event: string,
  batch: MoveBatch,
): Promise<InterviewMoveResult> {
  const before = await loadInterview(id, context);
  const { record, lines, buildDesignBlocks } =
    (await findSavedMove(before, move, context, event)) ??
    (await saveNewMove(before, move, context, event, batch));
  if (lines.length > 0)
    batch.afterCommit.push(() => addDebrief(record, requireInterviewProblem(record), context));
  const ownLineCount = move.type === 'interviewer-message' ? 1 : 0;
  return {
    record,
    moveType: move.type,
    buildDesignBlocks,
    effects: listReplyEffects(lines.filter(({ speaker }) => speaker === 'interviewer').slice(ownLineCount)),
    candidateMessage: lines.find(({ speaker }) => speaker === 'candidate')?.text,
  };
}

/** A move that is already saved can't be prepared again, because the state that it led to may not allow it. */
async function findSavedMove(
  record: InterviewRecord,
  move: RequestedInterviewMove,
  context: InterviewContext,
  event: string,
): Promise<SavedMove | undefined> {
  const lines = await listLinesOfEarlierAttempt(record.id, context, event);
  if (lines.length === 0) return undefined;
  if (move.type !== 'enter-design') return { record, lines };
  const problem = requireInterviewProblem(record);
  return {
    record,
    lines,
    buildDesignBlocks: () => rebuildDesignBlocks(move, record.state, problem, context),
  };
}

async function saveNewMove(
  before: InterviewRecord,
  requestedMove: RequestedInterviewMove,
  context: InterviewContext,
  event: string,
  batch: MoveBatch,
): Promise<SavedMove> {
  const { id } = before;
  const problem = requireInterviewProblem(before);
  const plan = batch.plans.get(event);
  // Skip the reply if a newer message has arrived or it was already sent.
  const isSkipped = ({ pendingMessages }: InterviewState) =>
    requestedMove.type === 'reply' && pendingMessages?.lastEventKey !== context.eventKey;
  const createPlan = async (expected: InterviewState) => {
    const now = plan?.now ?? context.now();
    const prepared = plan ?? (await prepareMove(requestedMove, before, problem, context));
    const unsaved = { lines: batch.lines, verdict: prepared.submission?.unsaved.verdict };
    const getTransition = isSkipped(expected)
      ? () => undefined
      : await computeTransition(id, expected, problem, prepared.move, now, { ...context, unsaved });
    batch.plans.set(event, { ...prepared, now, getTransition });
  };
  if (!plan) throw new UnplannedMoveError(() => createPlan(before.state));

  const saved = await plan.submission?.save();
  if (saved?.afterCommit) batch.afterCommit.push(saved.afterCommit);
  const result = await context.store.interviews.applyUpdate(id, event, ({ state }) => {
    if (isSkipped(state)) return { state, lines: [] };
    const transition = plan.getTransition(state);
    if (!transition) throw new UnplannedMoveError(() => createPlan(state));
    const interview = saved
      ? setSubmissionId(transition.interview, saved.submission.id)
      : transition.interview;
    return {
      state: interview,
      ...(isInterviewOver(interview) && { scorecard: scoreInterview(interview, problem) }),
      lines: [...toTranscriptLines(plan.move, context), ...toReplyLines(transition.effects, plan.now)],
    };
  });
  if (!result) throw createInterviewNotFoundError();
  await creditInterviewMove(result.record, plan.move, context);
  batch.lines.push(...result.lines);
  return { ...result, buildDesignBlocks: plan.buildDesignBlocks };
}

const setSubmissionId = (interview: InterviewState, id: number): InterviewState => ({
  ...interview,
  submissions: interview.submissions.map((one) => (one.id === UNSAVED_SUBMISSION_ID ? { ...one, id } : one)),
});

function toTranscriptLines(move: InterviewMove, { learner, now }: InterviewContext): TranscriptLine[] {
  if (move.type === 'interviewer-message')
    return [{ speaker: 'interviewer', text: move.message, at: now(), learner: learner.id }];
  return move.type === 'answer' || move.type === 'partial-answer'
    ? [{ speaker: 'candidate', text: move.message, at: now() }]
    : [];
}

/**
 * A message consisting of one of these words acts as a command, because some platforms have no slash commands
 * in threads.
 */
const TYPED_COMMANDS: Readonly<Record<string, InterviewControlAction>> = {
  hint: 'hint',
  next: 'next',
  pause: 'pause',
  resume: 'resume',
  continue: 'resume',
  end: 'end',
  stop: 'end',
};
/** A request such as "Can I get a hint?" means the same as the command. */
const HINT_REQUEST =
  /^(?:(?:can|could|may) (?:i|you) (?:get|have|give me)|give me|i need) (?:a|another) hint(?:,? please)?\??$/;

/**
 * Handles a message in an interview's thread. Others may chat there, but the bot answers only the candidate.
 */
export async function handleInterviewThreadMessage(
  threadMessage: ThreadMessage,
  context: InterviewContext,
): Promise<Reply | undefined> {
  const { text: message, threadSubject, ignoredContent } = threadMessage;
  const { store, learner, chatEvent } = context;
  const before = await store.interviews.get(Number(threadSubject));
  if (!before || before.state.clock.status === 'waiting') return undefined;
  const isCandidate = before.learner === learner.id;
  // After a crash, the message that ended the interview needs its reply again. Any later message is left to other
  // handlers.
  if (isInterviewOver(before.state) && (await listLinesOfEarlierAttempt(before.id, context)).length === 0) {
    await store.threads.release(chatEvent.channelRef);
    return undefined;
  }
  if (!isCandidate && !(before.state.format && (await findOwnParticipant(before.id, context))))
    return undefined;
  if (!ignoredContent) return handleParticipantText(before, threadMessage, context);
  // People read each other's messages, so a team loses nothing when the bot can't.
  const notice = before.state.format ? [] : await recordUnreadContent(before, ignoredContent, context);
  const response = message === '' ? EMPTY_REPLY : await handleParticipantText(before, threadMessage, context);
  return { ...response, blocks: [...notice, ...response.blocks] };
}

/** Keeps the scorecard from holding unread content against the candidate, and returns what to tell them. */
async function recordUnreadContent(
  { id, state: before }: InterviewRecord,
  content: keyof typeof UNREAD_NOTICES,
  { store, chatEvent }: InterviewContext,
): Promise<MessageBlock[]> {
  if (content !== 'edit' && !isInterviewOver(before))
    await store.interviews.applyUpdate(id, 'unread', ({ state }) => ({
      state: { ...state, unreadStages: [...new Set([...(state.unreadStages ?? []), state.stage])] },
      lines: [],
    }));
  const wasTold = before.unreadStages?.includes(before.stage) && !chatEvent.crashedAttemptCount;
  return content === 'text' && wasTold ? [] : [text(UNREAD_NOTICES[content])];
}

const UNREAD_NOTICES: Readonly<Record<NonNullable<ThreadMessage['ignoredContent']>, string>> = {
  attachment:
    'I can’t read attachments, so that one isn’t in your transcript or your automatic score. Describe it in a message, or paste its text.',
  text: UNREAD_TEXT_NOTICE,
  edit: 'I don’t read edits, so your transcript keeps what you first sent. Send the correction as a new message.',
};

async function handleParticipantText(
  before: InterviewRecord,
  { text: message, isMention }: ThreadMessage,
  context: InterviewContext,
): Promise<Reply> {
  const { learner, eventKey } = context;
  const isCandidate = before.learner === learner.id;
  if (message.length > MAX_INTERVIEW_ANSWER_LENGTH)
    throw new UserError(
      `A message can have up to ${formatThousands(MAX_INTERVIEW_ANSWER_LENGTH)} characters, so I didn’t save that one. Please split it up.`,
    );
  const typed = message.trim().toLowerCase().replace(/[.!]$/, '');
  const keyword = isCandidate && !before.state.format && HINT_REQUEST.test(typed) ? 'hint' : typed;
  const controlAction = Object.hasOwn(TYPED_COMMANDS, keyword) ? TYPED_COMMANDS[keyword] : undefined;
  if (controlAction) {
    await interviewTimerControlPolicy.check({ args: { interviewId: before.id } }, context);
    return toReply(await applyAndSaveMove(before.id, { type: controlAction }, context), context);
  }
  const designText = isCandidate ? await findPastedDesign(before, message, context) : undefined;
  if (designText !== undefined)
    return toReply(await submitPastedDesign(before.id, designText, context), context);
  if (isCandidate && !before.state.format) return recordAndDebounceReply(before.id, message, context);
  const move: RequestedInterviewMove = isCandidate
    ? { type: 'partial-answer', message, debounceKey: eventKey }
    : { type: 'interviewer-message', message };
  const result = await applyAndSaveMove(before.id, move, context);
  // A message resumes a paused interview.
  if (before.state.clock.status === 'paused') return presentMove(result, context);
  // When people conduct the interview the bot stays silent, except to acknowledge a mention in someone's
  // first message.
  return isMention && (await isFirstMessage(before.id, context))
    ? privateReply(footnote('Got it. Everything you send me here is added to the transcript.'))
    : EMPTY_REPLY;
}

/** Saves the message as soon as it has been read, and replies once the candidate has stopped typing. */
async function recordAndDebounceReply(
  id: number,
  message: string,
  context: InterviewContext,
): Promise<Reply> {
  const { eventKey, now } = context;
  await applyAndSaveMove(id, { type: 'partial-answer', message, debounceKey: eventKey }, context);
  const delayMs = getRemainingReplyDelayMs((await loadInterview(id, context)).state, eventKey, now());
  if (delayMs !== undefined) await context.sleep(delayMs);
  return toReply(
    await applyAndSaveMove(id, { type: 'reply' }, context, { event: `${eventKey} answered` }),
    context,
  );
}

const toReply = async (result: InterviewMoveResult, context: InterviewContext): Promise<Reply> =>
  result.effects.length === 0 ? EMPTY_REPLY : presentMove(result, context);

async function isFirstMessage(id: number, { store, learner }: InterviewContext): Promise<boolean> {
  const ownLines = (await store.interviews.getTranscript(id)).filter((line) => line.learner === learner.id);
  return ownLines.filter(({ speaker }) => speaker === ownLines.at(-1)?.speaker).length === 1;
}

/**
 * Returns the learner's unfinished interview.
 * @throws UserError if there is none.
 */
export async function requireActiveInterview({ store, learner }: InterviewContext): Promise<InterviewRecord> {
  const record = await store.interviews.findActive(learner.id);
  if (record) return record;
  throw new UserError(
    'You don’t have an interview in progress. Use `/mock start` to start one or `/mock history` to see past interviews.',
  );
}

export function requireInterviewProblem({ state }: InterviewRecord): Problem {
  const problem = getProblemCatalog().find(state.problem);
  if (problem) return problem;
  throw new UserError(
    'This interview can’t continue because its problem is no longer available. Your answers are saved in `/mock history`.',
  );
}
