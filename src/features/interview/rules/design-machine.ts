/**
 * Applies what a person does in an interview. It is pure and fast, so it runs in a transaction that may be retried. A
 * model's reply to a message comes later, from `language-model/`.
 */

import { InvalidInputError } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { findInterviewProblem, findTopic } from '../../../content/problems/index.ts';
import type { PushbackDismissal } from '../api.ts';
import type { MessageReading } from '../jobs.ts';
import { getTopic } from './agenda.ts';
import { extendClock, REFUND_TEXT, recordActivity, refundDowntime, setClockStatus } from './clock.ts';
import { sayCue } from './cues.ts';
import {
  getCardPosts,
  getDiscussion,
  getPosition,
  type InterviewState,
  isInterviewOver,
  isLedByQuorum,
  isTeamInterview,
  type Readback,
  setAwaiting,
} from './design.ts';
import {
  askNextTopic,
  askTopic,
  endInterview,
  formatPrompt,
  isBriefRevealed,
  moveOn,
  revealTrace,
} from './design-transitions.ts';
import { type InterviewEffect, prependEffects, say, type Transition } from './effects.ts';
import { canEnterFigures, checkEstimates, hasFiguresToCheck } from './estimates.ts';
import { answerQuestions } from './facts.ts';
import { recordOwnTicks, recordPeerTick } from './point-results.ts';
import {
  dismissPushback,
  finishAnswer,
  giveHint,
  recordAnswer,
  recordPending,
  respond,
} from './scripted-interviewer.ts';
import { addTestOffer } from './test-offer.ts';

/** Whatever is slow is computed beforehand and carried by the move. */
export type InterviewMove =
  | {
      readonly type: 'message';
      readonly text: string;
      readonly eventKey: string;
      readonly reading: MessageReading;
      /** It arrived before the end, which may have come while it was being read. */
      readonly wasInTime?: boolean;
    }
  /** A question for the fact sheet, which is no part of the answer. */
  | { readonly type: 'ask'; readonly text: string; readonly reading: MessageReading }
  /** The candidate's figures, in the order of `listEstimates`. */
  | { readonly type: 'figures'; readonly entries: readonly string[] }
  /** The candidate has finished answering Quorum. */
  | { readonly type: 'done'; readonly position?: string }
  | { readonly type: 'dismiss-pushback'; readonly reason: PushbackDismissal; readonly position?: string }
  /** A human interviewer's message, which is only recorded. */
  | { readonly type: 'interviewer-message' }
  /** A human interviewer posts a line of their guide. */
  | { readonly type: 'cue'; readonly cueId: string }
  | { readonly type: 'continue-alone' }
  | EnterDesignMove
  | { readonly type: 'go-to'; readonly topic: string }
  /** Replaces the open readback with another, or with none. */
  | { readonly type: 'translate'; readonly prompt: string; readonly readback?: Readback }
  /** Asks the candidate what is wrong with the readback, which stays open until another replaces it. */
  | { readonly type: 'correct'; readonly prompt: string; readonly readbackId: string }
  /** The candidate made the points at these positions in the topic, and no others. With `hasMore`, they are still ticking. */
  | {
      readonly type: 'assess';
      readonly topic: string;
      readonly indexes: readonly number[];
      readonly hasMore?: boolean;
    }
  /** An interviewer ticks or unticks one point. Without an index, they mark the rest as missed. */
  | { readonly type: 'tick'; readonly topic: string; readonly index?: number; readonly isHeard: boolean }
  /** `position` is set if the move came from a button, which leaves only that question. See `getPosition`. */
  | { readonly type: 'next'; readonly position?: string }
  | { readonly type: Exclude<InterviewControlAction, 'next'> };

export interface EnterDesignMove {
  readonly type: 'enter-design';
  readonly text: string;
  readonly cacheId: string;
  /** Present if the design is a translation that the candidate has confirmed. */
  readonly readbackId?: string;
  readonly outcome:
    | { readonly kind: 'saved' }
    | { readonly kind: 'mistakes'; readonly text: string }
    /** `challenge` is the question that a rejection raises. */
    | { readonly kind: 'judged'; readonly submissionId: number; readonly challenge?: string };
}

/** A move that a button triggers and that carries no text. */
export type InterviewControlAction = 'hint' | 'next' | 'pause' | 'resume' | 'extend' | 'forgive' | 'end';

/** A reply responds to at most this much, however many messages are waiting. The transcript has them all. */
const MAX_BURST = { characters: 20_000, questions: 30 };
const MAX_SUBMISSIONS = 20;
export const CLOSED_READBACK_MESSAGE =
  'That readback is no longer open. Use the latest one, or describe your design again.';

/**
 * Applies one move at `now`, in epoch milliseconds, and returns the new state and the effects for the caller to show.
 * @throws InvalidInputError if the move is not allowed in the current state.
 * @example
 * const { interview, effects } = applyInterviewMove(state, problem, { type: 'hint' }, Date.now());
 */
export function applyInterviewMove(
  before: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
): Transition {
  if (move.type === 'message' && move.wasInTime && isInterviewOver(before))
    return { interview: recordAnswer(before, move.text), effects: [] };
  assertCanMove(before, move.type);
  // A double click, or a press that is repeated because the platform reported a failure, must not skip a question.
  const isStale = 'position' in move && move.position !== undefined && move.position !== getPosition(before);
  const interview = { ...before, clock: recordActivity(before.clock, now) };
  if (isStale) return { interview, effects: [] };
  if (move.type === 'tick' || (move.type === 'assess' && (move.hasMore || !isAssessing(before, move.topic))))
    return { interview: applyTicks(interview, problem, move), effects: [] };
  if (['message', 'extend', 'forgive'].includes(move.type))
    return dispatchMove(interview, problem, move, now);
  // If the candidate presses a button before a model has replied, their words still count.
  const flushed = recordPending(interview, problem);
  return prependEffects(flushed.effects, dispatchMove(flushed.interview, problem, move, now));
}

export const isAssessing = (interview: InterviewState, topic: string): boolean =>
  !isInterviewOver(interview) && getPosition(interview) === `${topic}.self-assessment`;

/** @throws InvalidInputError if the interview is over, unless the move only ticks points. */
export function assertCanMove(interview: InterviewState, type: InterviewMove['type']): void {
  if (isInterviewOver(interview) && type !== 'assess' && type !== 'tick')
    throw new InvalidInputError(
      'This interview is over. Use `/mock history` to see its debrief or `/mock start` to start another.',
    );
}

/** @throws InvalidInputError if no design can be entered now, or if `readbackId` isn't that of the open readback. */
export function assertCanEnterDesign(interview: InterviewState, problem: Problem, readbackId?: string): void {
  assertCanMove(interview, 'enter-design');
  const { awaiting, submissions } = interview.design;
  if (!isBriefRevealed(interview, problem))
    throw new InvalidInputError(
      'The judge takes a design from the Design section on. For now, answer in words.',
    );
  if (submissions.length >= MAX_SUBMISSIONS)
    throw new InvalidInputError(
      `An interview takes up to ${MAX_SUBMISSIONS} submissions. You can go on with the design afterward.`,
    );
  if (readbackId !== undefined && (awaiting.kind !== 'confirmation' || awaiting.id !== readbackId))
    throw new InvalidInputError(CLOSED_READBACK_MESSAGE);
}

function dispatchMove(
  before: InterviewState,
  problem: Problem,
  move: Exclude<InterviewMove, { readonly type: 'tick' }>,
  now: number,
): Transition {
  const { clock } = before;
  // Taking part in a paused interview resumes it.
  const interview = { ...before, clock: setClockStatus(clock, 'running', now) };
  switch (move.type) {
    case 'message': {
      const heard = recordMessage(interview, move, now);
      if (heard.interviewer.kind === 'assistant') return addTestOffer(revealTrace(heard), problem);
      const isForModel = heard.interviewer.kind === 'model' && heard.step.kind !== 'self-assessment';
      return isForModel ? { interview: heard, effects: [] } : respond(heard, problem, now);
    }
    case 'ask': {
      if (isTeamInterview(interview)) throw new InvalidInputError('Ask your interviewer in the thread.');
      // Whatever comes through Ask is a question, however it is worded.
      const questions = move.reading.questions.map(({ isRemark: _, ...question }) => question);
      return answerQuestions(
        interview,
        problem,
        questions.length > 0 ? questions : [{ quote: move.text, factIds: [] }],
      );
    }
    case 'figures':
      if (!canEnterFigures(interview, problem))
        throw new InvalidInputError(
          'I check figures only when I lead Estimation, before the worked ones are shown.',
        );
      return checkEstimates(interview, problem, now, move.entries);
    case 'done':
      return finishAnswer(interview, problem, now);
    case 'dismiss-pushback':
      return dismissPushback(interview, problem, move.reason, now);
    case 'continue-alone':
      if (!isTeamInterview(interview)) throw new InvalidInputError('You are already on your own.');
      return {
        // A model never takes over, because nobody was told that it would read the conversation.
        interview: { ...interview, interviewer: { kind: 'quorum', cardPosts: getCardPosts(interview) } },
        effects: say(
          'I’ll ask the questions from here on. **Done** finishes an answer.',
          formatPrompt(interview, problem),
        ),
      };
    case 'interviewer-message':
      return { interview, effects: [] };
    case 'cue':
      return sayCue(interview, problem, move.cueId);
    case 'enter-design':
      return enterDesign(interview, problem, move);
    case 'translate':
      return {
        interview: setAwaiting(
          interview,
          move.readback ? { kind: 'confirmation', ...move.readback } : { kind: 'nothing' },
        ),
        effects: [...say(move.prompt), ...(move.readback ? [{ type: 'show-readback' as const }] : [])],
      };
    case 'correct':
      assertCanEnterDesign(interview, problem, move.readbackId);
      return { interview, effects: say(move.prompt) };
    case 'assess':
      return askNextTopic(applyTicks(interview, problem, move), problem, now);
    case 'hint':
      if (isTeamInterview(interview)) throw new InvalidInputError('Ask your interviewer if you need a hint.');
      return giveHint(interview, problem);
    case 'next':
      if (hasFiguresToCheck(interview)) return checkEstimates(interview, problem, now);
      return moveOn(interview, problem, now);
    case 'go-to':
      return askTopic(interview, problem, move.topic, now);
    case 'pause':
      if (clock.status === 'paused') throw new InvalidInputError('The interview is already paused.');
      return {
        interview: { ...before, clock: setClockStatus(clock, 'paused', now) },
        effects: say(
          'The interview is paused. Send a message or press Resume to pick up where you left off.',
        ),
      };
    case 'resume':
      if (clock.status === 'running') throw new InvalidInputError('The interview is not paused.');
      return {
        interview,
        effects: say('Let’s continue.', isLedByQuorum(interview) ? formatPrompt(interview, problem) : ''),
      };
    case 'extend':
      return {
        interview: { ...before, clock: extendClock(clock, now) },
        effects: say('I added five minutes to this section.'),
      };
    case 'forgive':
      return {
        interview: { ...before, clock: refundDowntime(clock, now) },
        effects: say(REFUND_TEXT),
      };
    case 'end':
      return endInterview(before, 'ended', now);
  }
}

function recordMessage(
  before: InterviewState,
  { text, eventKey, reading }: Extract<InterviewMove, { readonly type: 'message' }>,
  now: number,
): InterviewState {
  const { pending, messageCount } = before;
  const interview = { ...before, messageCount: messageCount + 1 };
  // People and assistants give their own replies, so nothing is left pending.
  if (isTeamInterview(interview) || interview.interviewer.kind === 'assistant')
    return recordAnswer(interview, text);
  return {
    ...interview,
    pending: {
      text: pending ? `${pending.text}\n${text}`.slice(-MAX_BURST.characters) : text,
      questions: [...(pending?.questions ?? []), ...reading.questions].slice(-MAX_BURST.questions),
      lastEventKey: eventKey,
      at: now,
    },
  };
}

/** Checks whether the candidate may tick a topic's points, which they can't once someone else has assessed them all. */
export function canSelfAssess(interview: InterviewState, topic: string): boolean {
  const { interviewer, discussions, peerTicks } = interview;
  const wasAsked = Object.hasOwn(discussions, topic);
  if (getDiscussion(interview, topic).assessment?.assessor === 'model') return false;
  if (!isInterviewOver(interview))
    return wasAsked && (interviewer.kind === 'quorum' || interviewer.kind === 'model');
  // The debrief offers the colleague's design to whoever didn't reach it.
  if (!wasAsked && topic !== 'design-review') return false;
  const problem = findInterviewProblem(interview);
  const { points = [] } = (problem && findTopic(problem, topic)) ?? {};
  const { made = [], missed = [] } = peerTicks?.[topic] ?? {};
  return points.some(
    ({ id, level }) => level <= interview.level && !made.includes(id) && !missed.includes(id),
  );
}

function applyTicks(
  interview: InterviewState,
  problem: Problem,
  move: Extract<InterviewMove, { readonly type: 'assess' | 'tick' }>,
): InterviewState {
  if (move.type === 'tick') return recordPeerTick(interview, problem, move);
  const { topic, indexes } = move;
  if (!canSelfAssess(interview, topic))
    throw new InvalidInputError(
      Object.hasOwn(interview.discussions, topic)
        ? 'Your interviewer assesses this question.'
        : 'That question wasn’t asked in this interview.',
    );
  const ids = getTopic(problem, topic).points.flatMap(({ id }, index) => (indexes.includes(index) ? id : []));
  return recordOwnTicks(interview, problem, topic, ids);
}

/** A submission interrupts the topic, and doesn't end it. */
function enterDesign(
  before: InterviewState,
  problem: Problem,
  { text, cacheId, readbackId, outcome }: EnterDesignMove,
): Transition {
  assertCanEnterDesign(before, problem, readbackId);
  const { design, topic, messageCount } = before;
  const isTranslated = readbackId !== undefined || design.latest?.isTranslated === true;
  const latest = { text, cacheId, messageCount, isTranslated };
  if (outcome.kind !== 'judged') {
    // Any text that is entered makes an open readback obsolete.
    const awaiting = design.awaiting.kind === 'prediction' ? design.awaiting : ({ kind: 'nothing' } as const);
    const effects: InterviewEffect[] =
      outcome.kind === 'saved'
        ? say('The text has no mistakes. I saved it, but it hasn’t been submitted.')
        : [
            ...say('I saved the text, but the judge can’t read it yet.'),
            { type: 'show-mistakes', text: outcome.text },
          ];
    return { interview: { ...before, design: { ...design, latest, awaiting } }, effects };
  }
  const { submissionId, challenge } = outcome;
  const submissions = [...design.submissions, { id: submissionId, topic }];
  const interview: InterviewState = {
    ...before,
    design: { latest, submissions, awaiting: { kind: 'nothing' } },
  };
  if (challenge !== undefined)
    return {
      interview: setAwaiting(interview, { kind: 'prediction', question: challenge }),
      effects: say('I have your design, and a question about it.', challenge),
    };
  const question = isLedByQuorum(interview)
    ? formatPrompt(interview, problem)
    : 'What does this design give up, and what did you consider instead?';
  return { interview, effects: [{ type: 'show-verdict', submissionId }, ...say(question)] };
}
