/** Decides which turns belong to the model, and applies the part of a move that comes before them. */
import { isDeepStrictEqual } from 'node:util';
import { omit, pick } from 'es-toolkit/object';
import type { Problem } from '../../../content/problems/index.ts';
import { getOpenCheck } from '../conversation/grade-answer.ts';
import { NOTATION_HELP_EFFECTS } from '../effects.ts';
import { asksForDesign, type InterviewState, isInterviewOver } from '../interview.ts';
import { applyMoveJob } from '../jobs.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewMove } from '../state-machine.ts';
import type { InterviewTransition } from '../transitions.ts';

/** The moves in which the candidate has finished saying or submitting something. */
export const isCandidateTurn = (move: InterviewMove): boolean =>
  move.type === 'answer' ||
  move.type === 'reply' ||
  (move.type === 'enter-design' && Boolean(move.submission || move.completesTables));

/**
 * Checks whether the interviewer may speak. While a check is open, only code talks to the candidate, because a model
 * that could discuss the question could be talked into answering it.
 */
export const canInterviewerSpeak = (interview: InterviewState, problem: Problem): boolean =>
  !isInterviewOver(interview) &&
  !getOpenCheck(interview, problem) &&
  interview.openQuestion?.kind !== 'principle';

/**
 * Records and grades the candidate's move, and stops where the bot would ask its next question.
 *
 * @returns The effects hold only what code has to say, such as a check's result. There are none after ordinary prose.
 */
export async function applyCandidateTurn(
  before: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
  { workers }: InterviewContext,
): Promise<InterviewTransition> {
  const apply = (state: InterviewState, one: InterviewMove) =>
    workers.run(applyMoveJob, { state, problemId: problem.id, move: one, now });
  const isProse = move.type === 'reply' || (move.type === 'answer' && move.questionNumber === undefined);
  if (isProse && canInterviewerSpeak(before, problem)) {
    const interview =
      move.type === 'answer' ? (await apply(before, { ...move, type: 'partial-answer' })).interview : before;
    const openQuestion = asksForDesign(interview.openQuestion) ? interview.openQuestion : undefined;
    return {
      interview: { ...interview, openQuestion, pendingMessages: undefined },
      effects: interview.pendingMessages?.asksAboutNotation ? NOTATION_HELP_EFFECTS : [],
    };
  }
  const result = await apply({ ...before, isHandingOver: true }, move);
  return { ...result, interview: omit(result.interview, ['isHandingOver']) };
}

/** The fields that the timekeeper changes, which it may do while a model is writing. */
const TICK_FIELDS = ['lastSeenAt', 'downtimeMs', 'announcedTimeLimit'] as const;

/**
 * Fits the result of a slow turn onto the state that is stored now.
 *
 * @param before The state that the turn started from.
 * @returns Undefined if anything but the timekeeper has changed the state since.
 */
export function rebaseTurn(
  turn: InterviewTransition,
  before: InterviewState,
  stored: InterviewState,
): InterviewTransition | undefined {
  if (isDeepStrictEqual(stored, before)) return turn;
  if (!isDeepStrictEqual(omit(stored, TICK_FIELDS), omit(before, TICK_FIELDS))) return undefined;
  return { ...turn, interview: { ...turn.interview, ...pick(stored, TICK_FIELDS) } };
}
