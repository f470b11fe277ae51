/**
 * The interview state machine. It is pure: the same state, move and time always produce the same result, so it
 * can run in a worker or in a transaction that is retried.
 */

import type { Probe } from '@quorum/judge/probes';
import { InvalidInputError } from '@quorum/util';
import { partition } from 'es-toolkit';
import type { InterviewStageId, Problem } from '../../content/problems/index.ts';
import { giveHint } from './conversation/hints.ts';
import { formatOpenQuestion } from './conversation/questions.ts';
import { type CandidateMessage, recordCandidateMessage } from './conversation/record-message.ts';
import {
  askNextQuestion,
  formatFactAnswers,
  formatPendingQuestion,
  formatRevisionRequest,
  respondToCandidateMessages,
} from './conversation/respond.ts';
import type { DesignFeature } from './design/features.ts';
import { say } from './effects.ts';
import {
  asksForDesign,
  getInterviewElapsedMs,
  getQuestionKey,
  hasUnhandledBotDowntime,
  type InterviewReadback,
  type InterviewState,
  type InterviewSubmission,
  isInterviewOver,
  isNewQuestion,
} from './interview.ts';
import { INTERVIEW_STAGES } from './stages.ts';
import {
  assertReadbackIsOpen,
  describeSubmissions,
  hasPassedDesign,
  recordSubmission,
} from './submissions.ts';
import {
  advanceStage,
  continueWith,
  type InterviewTransition,
  isFaultRunHidden,
  markInterviewOver,
  releaseVerdict,
  revealFaultRun,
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
  | ({ readonly type: 'enter-design' } & EnteredDesign)
  /** Replaces the open readback with another, or with none. `readbackId` is set if the candidate withdraws that one. */
  | {
      readonly type: 'translate';
      readonly prompt: string;
      readonly readback?: InterviewReadback;
      readonly readbackId?: string;
    }
  /** `stage` is set if the move came from a button, which leaves only that stage. */
  | { readonly type: 'next'; readonly stage?: InterviewStageId }
  | { readonly type: Exclude<InterviewControlAction, 'next'> };

interface EnteredDesign {
  readonly design: string;
  readonly designId: string;
  /** Present if the design is a translation that the candidate has confirmed. */
  readonly readbackId?: string;
  /** Summarizes the verdict, or says why there is none. */
  readonly note: string;
  /** Present if the judge has tested the design. */
  readonly submission?: Omit<InterviewSubmission, 'designId'>;
  /** Present if the text has no mistakes. */
  readonly features?: readonly DesignFeature[];
  /** True if the candidate has finished the tables that the data model stage asks for. */
  readonly completesTables?: boolean;
  /** The questions about this design. Without a submission, the verdict waits for the candidate's predictions. */
  readonly probes?: readonly Probe[];
  /** Present if the design passed. Meeting the changed requirement widens what the interview has judged. */
  readonly scope?: InterviewState['scope'];
  /** The changed requirement to ask for if this design passes. */
  readonly followUpChange?: string;
}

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
  'The interview hasn’t started yet. Press *Start interview* once the interviewers have joined.';
const OVER_MESSAGE =
  'This interview is over. Use `/mock history` to see its scorecard or `/mock start` to start another.';

/**
 * Applies one move at `now`, in epoch milliseconds, and returns the new state and the effects for the caller to perform.
 * @throws InvalidInputError if the move is not allowed in the current state.
 * @example
 * const { interview, effects } = applyInterviewMove(state, problem, { type: 'hint' }, Date.now());
 */
export function applyInterviewMove(
  interview: InterviewState,
  problem: Problem,
  move: InterviewMove,
  now: number,
): InterviewTransition {
  assertCanMove(interview, move.type);
  // A double click, or a press that is repeated because the platform reported a failure, must not skip a stage.
  if (move.type === 'next' && move.stage !== undefined && move.stage !== interview.stage)
    return { interview, effects: say(formatCurrentStage(interview, problem)) };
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
      effects: say(formatFactAnswers(interview.pendingMessages)),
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

function formatCurrentStage(interview: InterviewState, problem: Problem): string {
  const notice = `That button belongs to another section. We’re now in **${INTERVIEW_STAGES[interview.stage].title}**.`;
  return interview.format ? notice : `${notice}\n${formatOpenQuestion(interview, problem)}`;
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
        effects: [{ type: 'start-stage', stage: interview.stage }],
      };
    case 'enter-design':
      assertReadbackIsOpen(interview, problem, move.readbackId);
      return enterDesign(closeReadback(resumeIfPaused(interview, now), move), problem, move, now);
    case 'translate':
      assertReadbackIsOpen(interview, problem, move.readbackId);
      return {
        interview: { ...resumeIfPaused(interview, now), readback: move.readback },
        effects: [...say(move.prompt), ...(move.readback ? [{ type: 'show-readback' as const }] : [])],
      };
    case 'interviewer-message':
      return { interview: resumeIfPaused(interview, now), effects: [] };
    case 'answer':
      if (
        move.questionNumber !== undefined &&
        (move.questionNumber !== interview.askedQuestionKeys.length ||
          !(interview.openQuestion || interview.reminderCount))
      )
        throw new InvalidInputError('That question is closed. Use the buttons on my latest message.');
      return respondToCandidateMessages(
        recordCandidateMessage(resumeIfPaused(interview, now), problem, move, now),
        problem,
        now,
      );
    case 'partial-answer':
      return {
        interview: recordCandidateMessage(resumeIfPaused(interview, now), problem, move, now),
        effects: [],
      };
    case 'reply':
      return respondToCandidateMessages(interview, problem, now);
    case 'hint':
      return giveHint(resumeIfPaused(interview, now), problem);
    case 'next':
      return interview.isVerdictHeld
        ? releaseVerdict(resumeIfPaused(interview, now))
        : advanceStage(resumeIfPaused(interview, now), problem, now);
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
        effects: say(
          'The interview is paused. Send a message or press Resume to pick up where you left off.',
        ),
      };
    case 'resume':
      if (interview.clock.status === 'running') throw new InvalidInputError('The interview is not paused.');
      return {
        interview: resumeIfPaused(interview, now),
        effects: say(`Let’s continue. ${formatOpenQuestion(interview, problem)}`),
      };
    case 'extend':
      return {
        interview: {
          ...interview,
          stageDurationMs: interview.stageDurationMs + EXTENSION_MS,
          extensionMs: interview.extensionMs + EXTENSION_MS,
          announcedTimeLimit: undefined,
        },
        effects: say('I added five minutes to this section.'),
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

/** Any design that is entered makes an open readback obsolete. */
const closeReadback = (
  { readback: _closed, ...interview }: InterviewState,
  { design, readbackId }: EnteredDesign,
): InterviewState => ({
  ...interview,
  ...(readbackId !== undefined && { isTranslated: true }),
  ...(design !== interview.design && { designMessageCount: interview.messageCount }),
});

function enterDesign(
  before: InterviewState,
  problem: Problem,
  {
    design,
    designId,
    note,
    submission,
    features,
    completesTables,
    probes,
    followUpChange,
    scope,
  }: EnteredDesign,
  now: number,
): InterviewTransition {
  const saved = { ...before, design, designId, ...(features && { designFeatures: features }) };
  if (completesTables && before.openQuestion?.kind === 'tables')
    return continueWith({ interview: saved, effects: say(note) }, (state) =>
      askNextQuestion(state, problem, now),
    );
  if (!submission && !probes) return { interview: saved, effects: say(note) };
  const handedIn = {
    ...saved,
    deferred: before.deferred.filter(({ openQuestion }) => openQuestion?.kind !== 'design'),
    reminderCount: undefined,
    ...(scope && { scope }),
  };
  if (!submission)
    return continueWith({ interview: { ...handedIn, probes }, effects: say(note) }, (state) =>
      holdVerdict(state, problem, now),
    );

  const recorded = replaceWhatIfs(recordSubmission(handedIn, { ...submission, designId }, note), probes);
  const interview = hasPassedDesign(recorded) && followUpChange ? { ...recorded, followUpChange } : recorded;
  const replyText =
    submission.result === 'not-judged' && !hasPassedDesign(interview)
      ? 'The judge couldn’t decide, so this submission costs nothing and earns nothing. A simpler design may get a verdict.'
      : describeSubmissions(interview);
  return continueWith({ interview, effects: say(replyText) }, (): InterviewTransition => {
    const { format, openQuestion, checks } = interview;
    if (format) return { interview, effects: [] };
    if (openQuestion?.kind === 'probe' && !interview.probes?.some(({ id }) => id === openQuestion.probe))
      return askNextQuestion(interview, problem, now);
    if (!openQuestion || !asksForDesign(openQuestion))
      return { interview, effects: say(formatPendingQuestion(interview, problem)) };
    if (checks.some(({ kind, outcome }) => kind === openQuestion.kind && outcome === 'right'))
      return askNextQuestion(interview, problem, now);
    return { interview, effects: say(formatRevisionRequest(interview)) };
  });
}

/** Starts the predictions that come before the verdict. They open the deep dive, unless that has already begun. */
function holdVerdict(before: InterviewState, problem: Problem, now: number): InterviewTransition {
  const { stage, openQuestion, deferred, isRevisiting } = before;
  const interview: InterviewState = { ...before, isVerdictHeld: true };
  if (stage === 'design' && !isRevisiting) return advanceStage(interview, problem, now);
  const interrupted = openQuestion?.kind === 'check' ? [{ stage, openQuestion }] : [];
  return askNextQuestion({ ...interview, deferred: [...deferred, ...interrupted] }, problem, now);
}

/** The what-ifs that are still to come must be about the repaired design. Each topic keeps its number of questions. */
function replaceWhatIfs(interview: InterviewState, probes: readonly Probe[] | undefined): InterviewState {
  if (!probes?.length) return interview;
  // A prediction that was skipped with the others stays, so that it counts as missed. Once a design passes, it replaces
  // even the what-ifs that were asked, because those didn't score.
  const [replaced, kept] = partition(
    interview.probes ?? [],
    ({ id, isWhatIf }) =>
      isWhatIf && (hasPassedDesign(interview) || isNewQuestion({ kind: 'probe', probe: id }, interview)),
  );
  const replacedKeys = replaced.map(({ id }) => getQuestionKey({ kind: 'probe', probe: id }));
  const added = (['race', 'fault'] as const).flatMap((topic) => {
    const isOnTopic = (probe: Probe) => probe.isWhatIf && probe.topic === topic;
    return probes.filter(isOnTopic).slice(kept.filter(isOnTopic).length);
  });
  const checks = interview.checks.filter(({ key }) => !replacedKeys.includes(key));
  const deferred = interview.deferred.filter(
    ({ openQuestion }) => !openQuestion || !replacedKeys.includes(getQuestionKey(openQuestion)),
  );
  return { ...interview, checks, deferred, probes: [...kept, ...added] };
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
    effects: say('I restored the time you lost while I was offline.'),
  };
}
