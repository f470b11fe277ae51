/** Converts the interviews and behavioral rounds that earlier versions stored. Current values stay as they are. */

import { renameLegacyFields } from '@quorum/util';
import { getProblemCatalog, INTERVIEW_STAGE_IDS } from '../../../content/problems/index.ts';
import type { BehavioralRoundState } from '../behavioral/round.ts';
import { type InterviewEffect, say } from '../effects.ts';
import { createInterviewState, type InterviewState, type OpenInterviewQuestion } from '../interview.ts';
import type { InterviewerBallot } from '../participants.ts';
import type { Scorecard } from '../score.ts';

const STATE_FIELDS = {
  by: 'format',
  from: 'stageStartMs',
  for: 'stageDurationMs',
  added: 'extensionMs',
  seen: 'lastSeenAt',
  away: 'downtimeMs',
  called: 'announcedTimeLimit',
  messages: 'messageCount',
  burst: 'pendingMessages',
  open: 'openQuestion',
  asked: 'askedQuestionKeys',
  touched: 'possiblyCoveredPoints',
  story: 'behavioralAnswer',
};

const upgradeQuestion = (stored: OpenInterviewQuestion) => renameLegacyFields(stored, { about: 'kind' });
const upgradeQuote = <Quote extends object>(stored: Quote) =>
  renameLegacyFields(stored, { message: 'messageNumber' });

export function upgradeInterviewState(stored: InterviewState): InterviewState {
  if ('submissions' in stored) return stored;
  return upgradeLoadTestEraState('lastSeenAt' in stored ? stored : upgradeFieldNames(stored));
}

/** The state of an interview that began when designs were load-tested instead of judged. */
interface LoadTestEraState extends InterviewState {
  /** The design as the candidate wrote it. `design` and `designId` had the problem's load and SLOs added. */
  readonly designSource?: string;
  /** The components that the candidate had mentioned, under the field's two names. */
  readonly componentCodes?: string;
  readonly parts?: string;
}

/** The candidate keeps their text and the result of their load test. A fault in that design can no longer be shown. */
function upgradeLoadTestEraState(stored: LoadTestEraState): InterviewState {
  const { designSource, designId: _designId, componentCodes: _codes, parts: _parts, ...kept } = stored;
  const state = { ...kept, ...(designSource !== undefined && { design: designSource }), submissions: [] };
  const wasDesignRun = state.checks.some(
    ({ kind, outcome }) => kind === 'design' && outcome !== 'undetermined',
  );
  if (!wasDesignRun) return state;
  const { faultRun: _faultRun, openQuestion, ...rest } = state;
  return openQuestion && openQuestion.kind !== 'prediction' ? { ...rest, openQuestion } : rest;
}

function upgradeFieldNames(stored: InterviewState): InterviewState {
  const renamed = renameLegacyFields<InterviewState>(stored, STATE_FIELDS);
  const { clock, openQuestion, pendingMessages } = renamed;
  const state = {
    ...renamed,
    clock: renameLegacyFields(clock, { is: 'status', used: 'elapsedMs', why: 'endReason' }),
    ...(openQuestion && { openQuestion: upgradeQuestion(openQuestion) }),
    ...(pendingMessages && {
      pendingMessages: renameLegacyFields(pendingMessages, { words: 'text', last: 'lastEventKey' }),
    }),
  };
  return 'made' in state ? upgradeKeywordEraState(state as KeywordEraState) : upgradeNestedFields(state);
}

function upgradeNestedFields(state: InterviewState): InterviewState {
  const { deferred, mentions, modelReview, faultRun } = state;
  const prediction = faultRun?.question && {
    ...faultRun.question,
    options: faultRun.question.options.map((option) => renameLegacyFields(option, { why: 'explanation' })),
  };
  return {
    ...state,
    deferred: deferred.map((stored) => {
      const { stage, openQuestion } = renameLegacyFields(stored, STATE_FIELDS);
      return { stage, ...(openQuestion && { openQuestion: upgradeQuestion(openQuestion) }) };
    }),
    mentions: mentions.map(upgradeQuote),
    ...(modelReview && {
      modelReview: { ...modelReview, judgments: modelReview.judgments.map(upgradeQuote) },
    }),
    ...(faultRun && prediction && { faultRun: { ...faultRun, question: prediction } }),
  };
}

/** The state of an interview that began when points were identified by position and earned by keywords. */
interface KeywordEraState extends Omit<InterviewState, 'level' | 'pendingMessages' | 'openQuestion'> {
  readonly made: readonly { readonly point: string; readonly message: number; readonly quote: string }[];
  readonly pendingMessages?: { readonly text: string; readonly lastEventKey: string; readonly at: number };
  readonly openQuestion?: { readonly kind: string; readonly point?: string };
}

/** Points that were earned by keywords become mentions. */
function upgradeKeywordEraState(stored: KeywordEraState): InterviewState {
  const { made, pendingMessages, openQuestion, ...kept } = stored;
  const problem = getProblemCatalog().find(stored.problem);
  const findId = (position: string | undefined) =>
    problem?.rubric.points.find(({ formerId }) => formerId !== undefined && formerId === position)?.id;
  const mentions = made.flatMap(({ point: position, message, quote }) => {
    const point = findId(position);
    return point === undefined ? [] : [{ point, messageNumber: message, quote }];
  });
  const openPoint = findId(openQuestion?.point);
  const openKind = openQuestion?.kind;
  return {
    ...createInterviewState(
      { problem: stored.problem, level: problem?.level ?? 3, seed: 0 },
      stored.lastSeenAt,
    ),
    ...kept,
    mentions,
    possiblyCoveredPoints: mentions.map(({ point }) => point),
    hints: Object.fromEntries(
      Object.entries(stored.hints).map(([position, count]) => [findId(position) ?? position, count]),
    ),
    uncheckedStages:
      stored.clock.status === 'over'
        ? INTERVIEW_STAGE_IDS
        : INTERVIEW_STAGE_IDS.slice(0, Math.max(1, INTERVIEW_STAGE_IDS.indexOf(stored.stage))),
    ...(pendingMessages && { pendingMessages: { ...pendingMessages, answers: [], isOnlyQuestions: false } }),
    ...(openPoint !== undefined && { openQuestion: { kind: 'point', point: openPoint } }),
    ...((openKind === 'principle' || openKind === 'twist') && { openQuestion: { kind: openKind } }),
  };
}

/** Earlier versions stored only a reply's text, in which each of these sentences stood for the effect that follows it. */
const EFFECT_SENTENCES: Readonly<Record<string, InterviewEffect>> = {
  'Now let’s see what the judge says.': { type: 'judge-design' },
  'Here is what the judge will require of the design.': { type: 'show-design-brief' },
  'Now I’m going to inject a fault.': { type: 'show-fault-run', stopAtFault: true },
  'Here is what happened.': { type: 'show-fault-run', stopAtFault: false },
};

/** Recovers the effects of a reply that an earlier version saved, but was stopped before it could send. */
export function upgradeReplyText(text: string): InterviewEffect[] {
  for (const [sentence, effect] of Object.entries(EFFECT_SENTENCES)) {
    const end = text.indexOf(sentence) + sentence.length;
    const rest = text.slice(end).trim();
    if (text.includes(sentence) && (effect.type !== 'judge-design' || rest === ''))
      return [...say(text.slice(0, end)), effect, ...say(rest)];
  }
  return say(text);
}

export const upgradeScorecard = (stored: Scorecard): Scorecard =>
  renameLegacyFields(stored, { estimate: 'score', reviewed: 'reviewedScores', next: 'nextSteps' });

export const upgradeBallot = (stored: InterviewerBallot): InterviewerBallot =>
  renameLegacyFields(stored, { because: 'evidence' });

export const upgradeBehavioralState = (stored: BehavioralRoundState): BehavioralRoundState => ({
  ...renameLegacyFields(stored, { handled: 'handledEvents' }),
  stories: stored.stories.map((story) => renameLegacyFields(story, { asked: 'askedFollowUps' })),
});
