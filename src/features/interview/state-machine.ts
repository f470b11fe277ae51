/**
 * The interview state machine. It is pure: the same state, move and time always produce the same result, so a
 * stored move never needs to be applied again.
 */

import type { Problem } from '../../content/problems/index.ts';
import { InvalidInputError } from '../../lib/errors.ts';
import { giveHint } from './conversation/hints.ts';
import { formatOpenQuestion } from './conversation/questions.ts';
import { type CandidateMessage, recordCandidateMessage } from './conversation/record-message.ts';
import {
  askNextQuestion,
  formatFactAnswers,
  REVISE_DESIGN_TEXT,
  respondToCandidateMessages,
} from './conversation/respond.ts';
import {
  getInterviewElapsedMs,
  hasUnhandledBotDowntime,
  type InterviewState,
  isInterviewOver,
  recordCheck,
} from './interview.ts';
import type { DesignCheck } from './lab/design-check.ts';
import { formatStageHeading } from './stages.ts';
import {
  advanceStage,
  continueWith,
  type InterviewTransition,
  isFaultRunHidden,
  markInterviewOver,
  revealFaultRun,
  startFaultRun,
} from './transitions.ts';

/** Whatever needs a model or a simulation is computed beforehand and carried by the move. */
export type InterviewMove =
  /** A complete answer. `questionNumber` is set if it came from a button, which answers only that question. */
  | ({ readonly type: 'answer'; readonly questionNumber?: number } & CandidateMessage)
  /** A message that more messages may follow. See `conversation/debounce.ts`. */
  | ({ readonly type: 'partial-answer' } & CandidateMessage)
  /** The candidate has stopped typing, so the pending messages are answered. */
  | { readonly type: 'reply' }
  /** A human interviewer's message, which is only recorded. */
  | { readonly type: 'interviewer-message'; readonly message: string }
  /** The candidate has submitted a design, and the lab has run it. */
  | { readonly type: 'submit-design'; readonly check: DesignCheck }
  | { readonly type: InterviewControlAction };

/** A move that a button triggers and that carries no text. */
export type InterviewControlAction =
  | 'begin'
  | 'hint'
  | 'next'
  | 'reveal'
  | 'pause'
  | 'resume'
  | 'extend'
  | 'forgive'
  | 'end';

/** Each extension adds this much time to both the stage and the interview. */
const EXTENSION_MS = 5 * 60_000;
const WAITING_MESSAGE =
  'The interview hasn’t started yet. Someone else needs to press *Join as interviewer*.';
const OVER_MESSAGE =
  'This interview is over. Use `/mock history` to see its scorecard or `/mock start` to start another.';

/**
 * Applies one move at `now`, in epoch milliseconds, and returns the new state and the interviewer's reply.
 * @throws InvalidInputError if the move is not allowed in the current state.
 * @example
 * const { interview, replyText } = applyInterviewMove(state, problem, { type: 'hint' }, Date.now());
 */
export function applyInterviewMove(
  interview: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
): InterviewTransition {
  assertCanMove(interview, move.type);
  // The first move after downtime must not hide the gap from the next tick, which offers to refund the time.
  const current = {
    ...interview,
    lastSeenAt: hasUnhandledBotDowntime(interview, now) ? interview.lastSeenAt : now,
  };
  const isOptionButton = move.type === 'answer' && move.questionNumber !== undefined;
  if (!interview.pendingMessages || (MOVES_KEEPING_PENDING_MESSAGES.includes(move.type) && !isOptionButton))
    return dispatchMove(current, problem, move, now);
  // The candidate pressed a button before the reply arrived, but should still get the facts that they asked for.
  return continueWith(
    {
      interview: { ...current, pendingMessages: undefined },
      replyText: formatFactAnswers(interview.pendingMessages),
    },
    (state) => dispatchMove(state, problem, move, now),
  );
}

/** @throws InvalidInputError if the interview is over, or has not started and the move needs it to have. */
export function assertCanMove(interview: InterviewState, type: InterviewMove['type']): void {
  if (isInterviewOver(interview)) throw new InvalidInputError(OVER_MESSAGE);
  if (interview.clock.status === 'waiting' && type !== 'begin' && type !== 'end')
    throw new InvalidInputError(WAITING_MESSAGE);
}

/** These moves either answer the pending messages or leave them waiting for an answer. */
const MOVES_KEEPING_PENDING_MESSAGES: readonly InterviewMove['type'][] = [
  'answer',
  'partial-answer',
  'reply',
  'extend',
  'forgive',
];

function dispatchMove(
  interview: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
): InterviewTransition {
  switch (move.type) {
    case 'begin':
      if (interview.clock.status !== 'waiting')
        throw new InvalidInputError('This interview has already started.');
      return {
        interview: { ...interview, clock: { status: 'running', elapsedMs: 0, since: now } },
        replyText: formatStageHeading(interview.stage),
      };
    case 'submit-design':
      return submitDesign(resumeIfPaused(interview, now), problem, move.check, now);
    case 'interviewer-message':
      return { interview: resumeIfPaused(interview, now), replyText: '' };
    case 'answer':
      if (
        move.questionNumber !== undefined &&
        (move.questionNumber !== interview.askedQuestionKeys.length || !interview.openQuestion)
      )
        throw new InvalidInputError('That question is closed. Use `/mock status` to see the current one.');
      return respondToCandidateMessages(
        recordCandidateMessage(resumeIfPaused(interview, now), problem, move, now),
        problem,
        now,
      );
    case 'partial-answer':
      return {
        interview: recordCandidateMessage(resumeIfPaused(interview, now), problem, move, now),
        replyText: '',
      };
    case 'reply':
      return respondToCandidateMessages(interview, problem, now);
    case 'hint':
      return giveHint(resumeIfPaused(interview, now), problem);
    case 'next':
      return advanceStage(resumeIfPaused(interview, now), problem, now);
    case 'reveal':
      if (!interview.format || !isFaultRunHidden(interview))
        throw new InvalidInputError('There is no simulation result to reveal.');
      return revealFaultRun(interview);
    case 'pause':
      if (interview.clock.status === 'paused')
        throw new InvalidInputError('The interview is already paused.');
      return {
        interview: {
          ...interview,
          clock: { status: 'paused', elapsedMs: getInterviewElapsedMs(interview, now), since: now },
        },
        replyText: 'The interview is paused. Send a message or press Resume to pick up where you left off.',
      };
    case 'resume':
      if (interview.clock.status === 'running') throw new InvalidInputError('The interview is not paused.');
      return {
        interview: resumeIfPaused(interview, now),
        replyText: `Let’s continue. ${formatOpenQuestion(interview, problem)}`,
      };
    case 'extend':
      return {
        interview: {
          ...interview,
          stageDurationMs: interview.stageDurationMs + EXTENSION_MS,
          extensionMs: interview.extensionMs + EXTENSION_MS,
          announcedTimeLimit: undefined,
        },
        replyText: 'I added five minutes to this section.',
      };
    case 'forgive':
      return refundDowntime(interview, now);
    case 'end':
      return markInterviewOver(interview, now, 'ended');
  }
}

function resumeIfPaused(interview: InterviewState, now: number): InterviewState {
  const { clock } = interview;
  return clock.status === 'paused'
    ? { ...interview, clock: { status: 'running', elapsedMs: clock.elapsedMs, since: now } }
    : interview;
}

/** The latest design counts, because revising a design after a load test is what an engineer should do. */
function submitDesign(
  before: InterviewState,
  problem: Problem,
  { text, source, designId, outcome, feedback }: DesignCheck,
  now: number,
): InterviewTransition {
  const interview = recordCheck(
    {
      ...before,
      design: text,
      designSource: source,
      designId,
      deferred: before.deferred.filter(({ openQuestion }) => openQuestion?.kind !== 'design'),
    },
    { key: 'design', kind: 'design', stage: 'design', title: 'load test', outcome, feedback },
  );
  return continueWith({ interview, replyText: feedback }, (): InterviewTransition => {
    const { stage, openQuestion, format, faultRun } = interview;
    const prediction = stage === 'failure' && !faultRun?.isRevealed && startFaultRun(interview, problem);
    if (prediction) return prediction;
    if (isFaultRunHidden(interview))
      return { interview: { ...interview, openQuestion: undefined, faultRun: undefined }, replyText: '' };
    if (format) return { interview, replyText: '' };
    if (openQuestion?.kind !== 'design')
      return { interview, replyText: formatOpenQuestion(interview, problem) };
    if (outcome === 'right') return askNextQuestion(interview, problem, now);
    return { interview, replyText: REVISE_DESIGN_TEXT };
  });
}

function refundDowntime(interview: InterviewState, now: number): InterviewTransition {
  const { downtimeMs = 0, clock, stageStartMs, ...rest } = interview;
  if (downtimeMs === 0) throw new InvalidInputError('There is no lost time to restore.');
  // If the stage began after the downtime, its start shifts by the same amount, so that the refund does not
  // lengthen it.
  const stageShiftMs = getInterviewElapsedMs(interview, now) - downtimeMs < stageStartMs ? downtimeMs : 0;
  return {
    interview: {
      ...rest,
      stageStartMs: stageStartMs - stageShiftMs,
      clock: { ...clock, elapsedMs: clock.elapsedMs - downtimeMs },
    },
    replyText: 'I restored the time you lost while I was offline.',
  };
}
