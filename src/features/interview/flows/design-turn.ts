/**
 * Saves what happens in an interview. A message and a model's reply are saved separately, so that a slow or failed reply
 * loses no words. A redelivered request changes nothing and returns the same effects.
 */

import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../../bot/command.ts';
import { getRemainingReplyDelayMs } from '../language-model/debounce.ts';
import { computeReply } from '../language-model/reply.ts';
import { type InterviewState, isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { applyInterviewMove, type InterviewMove } from '../rules/design-machine.ts';
import type { Transition } from '../rules/effects.ts';
import type { InterviewContext } from '../services.ts';
import {
  type InterviewRecord,
  listReplyEffects,
  type TranscriptLine,
  type TurnResult,
  toReplyLines,
} from '../store/interviews.ts';
import { createInterviewNotFoundError, loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { saveEnteredDesign } from '../whiteboard/draft.ts';
import { type DesignEntry, findDesignInMessage, saveAndJudgeDesign } from '../whiteboard/submission.ts';
import { recordAction, recordAnswer, recordPresence } from './attendance.ts';
import { applyUpdateAndConclude, concludeIfOver } from './conclude.ts';
import { readCandidateMessage } from './read-message.ts';

/** A move as the user makes it, before their design has been judged. */
export type RequestedMove = DesignEntry | Exclude<InterviewMove, { readonly type: 'enter-design' }>;

/** The limit for an answer or message, on platforms that allow this much. */
export const MAX_INTERVIEW_ANSWER_LENGTH = 10_000;
const ANSWER_MOVES: readonly InterviewMove['type'][] = [
  'message',
  'interviewer-message',
  'figures',
  'enter-design',
];

/**
 * Applies a move and saves it.
 *
 * @param spoken What people said, which goes into the transcript before the reply.
 * @throws InvalidInputError if the move is not allowed. Nothing is saved then.
 */
export async function saveMove(
  id: number,
  requested: RequestedMove,
  context: InterviewContext,
  spoken: readonly TranscriptLine[] = [],
): Promise<TurnResult> {
  const { store, eventKey } = context;
  const before = await loadInterview(id, context);
  const problem = requireInterviewProblem(before);
  // A move that is already saved can't be prepared again, because the state that it led to may not allow it.
  const savedLines = await store.interviews.listLinesOfEvent(id, eventKey);
  if (savedLines.length > 0) return { record: before, effects: listReplyEffects(savedLines) };
  const now = context.now();
  const commit =
    requested.type === 'enter-design'
      ? await saveAndJudgeDesign(requested, before.state, problem, context)
      : async () => requested;
  const { record, lines } = await store.transaction(async () => {
    const move = await commit();
    const saved = await store.interviews.applyUpdate(id, eventKey, ({ state }) => {
      const { interview, effects } = applyInterviewMove(state, problem, move, now);
      return { state: interview, lines: [...spoken, ...toReplyLines(effects, now)] };
    });
    if (!saved) throw createInterviewNotFoundError();
    if (ANSWER_MOVES.includes(move.type)) await recordAnswer(before, context);
    // An interviewer's ticks are feedback, which still counts after the end.
    await (move.type === 'tick' ? recordPresence : recordAction)(before, context);
    await concludeIfOver(saved.record, context);
    return saved;
  });
  return { record, effects: listReplyEffects(lines) };
}

/**
 * Saves the candidate's message, or submits the design in it, and returns the interviewer's reply. There are no effects if
 * people conduct the interview, if Quorum waits for Done, or if a later request has taken over the reply.
 *
 * @param options.waitsForMore Set for a typed message, which others may follow before a model replies.
 * @param options.wantsTest Set if the message stands for a press of Test my design.
 * @param options.previousTurn What an assistant said before it, for the transcript.
 */
export async function takeMessage(
  id: number,
  text: string,
  context: InterviewContext,
  { waitsForMore = false, previousTurn = '', wantsTest = false } = {},
): Promise<TurnResult> {
  const { eventKey, now } = context;
  if (text.trim() === '') throw new UserError('Your answer was empty. Write a few sentences and try again.');
  const before = await loadInterview(id, context);
  const problem = requireInterviewProblem(before);
  const spoken: TranscriptLine[] = [
    ...(previousTurn === '' ? [] : [{ speaker: 'interviewer' as const, text: previousTurn, at: now() }]),
    { speaker: 'candidate', text, at: now() },
  ];
  const design = await findDesignInMessage(text, before.state, problem);
  const move: RequestedMove =
    design === undefined
      ? {
          type: 'message',
          text,
          eventKey,
          reading: await readCandidateMessage(text, before.state, problem, context),
          wasInTime: !isInterviewOver(before.state),
        }
      : { type: 'enter-design', text: design, shouldSubmit: true };
  const saved = await saveMove(id, move, context, spoken);
  if (design !== undefined) await saveEnteredDesign(id, design, undefined, context);
  if (saved.effects.length > 0 || isTeamInterview(before.state)) return saved;

  const delayMs = waitsForMore ? getRemainingReplyDelayMs(saved.record.state, eventKey, now()) : undefined;
  if (delayMs !== undefined) await context.sleep(delayMs);
  return saveSlowUpdate(id, `${eventKey} answered`, context, async (record) =>
    record.state.pending?.lastEventKey === eventKey && record.state.clock.status !== 'over'
      ? computeReply(record, problem, context, wantsTest)
      : undefined,
  );
}

/** Answers a question from the fact sheet. In every section, it is read as it would be in Requirements. */
export async function takeQuestion(id: number, text: string, context: InterviewContext): Promise<TurnResult> {
  if (text.trim() === '') throw new UserError('Your question was empty. Write it and try again.');
  const record = await loadInterview(id, context);
  const problem = requireInterviewProblem(record);
  // Without its mark, a question could be read as a remark, which gets no nearby facts.
  const asked = text.trim().replace(/[.?]?$/, '?');
  const reading = await readCandidateMessage(asked, { ...record.state, topic: 'clarify' }, problem, context);
  return saveMove(id, { type: 'ask', text, reading }, context, [
    { speaker: 'candidate', text, at: context.now() },
  ]);
}

/**
 * Computes a change outside the transaction, so that the database never waits for a worker or a model. If someone else
 * changes the interview meanwhile, it is computed again.
 *
 * @param compute Returns undefined if there is nothing to do.
 */
export async function saveSlowUpdate(
  id: number,
  event: string,
  context: InterviewContext,
  compute: (record: InterviewRecord) => Promise<Transition | undefined>,
): Promise<TurnResult> {
  const savedLines = await context.store.interviews.listLinesOfEvent(id, event);
  const before = await loadInterview(id, context);
  const transition = savedLines.length > 0 ? undefined : await compute(before);
  if (!transition) return { record: before, effects: listReplyEffects(savedLines) };
  let isStale = false;
  const saved = await applyUpdateAndConclude(context, id, event, ({ state: stored }) => {
    const state = rebase(transition.interview, before.state, stored);
    isStale = state === undefined;
    return state ? { state, lines: toReplyLines(transition.effects, context.now()) } : { state: stored };
  });
  if (!saved) throw createInterviewNotFoundError();
  return isStale
    ? saveSlowUpdate(id, event, context, compute)
    : { record: saved.record, effects: listReplyEffects(saved.lines) };
}

/** Keeps what the timekeeper has done since `before`. Returns undefined if anything else has changed. */
function rebase(
  after: InterviewState,
  before: InterviewState,
  stored: InterviewState,
): InterviewState | undefined {
  const { lastSeenAt, lastActiveAt, downtimeMs, announcedLimit } = stored.clock;
  const kept = { lastSeenAt, downtimeMs, ...(lastActiveAt !== undefined && { lastActiveAt }) };
  const ticked = { ...before, clock: { ...before.clock, ...kept, announcedLimit } };
  if (!isDeepStrictEqual(ticked, stored)) return undefined;
  const isNewSection = after.clock.sectionEndMs !== before.clock.sectionEndMs;
  const limit = isNewSection && announcedLimit === 'section' ? 'none' : announcedLimit;
  return { ...after, clock: { ...after.clock, ...kept, announcedLimit: limit } };
}
