/**
 * The state of an interview, which is enough to resume it after a restart. It is stored as JSON, so changing a
 * field requires an upgrade in `store/legacy-interviews.ts`. Nothing in this file reads the system clock.
 */

import type { Probe } from '@quorum/judge/probes';
import {
  INTERVIEW_STAGE_IDS,
  type InterviewLevel,
  type InterviewStageId,
} from '../../content/problems/index.ts';
import type { TranslationReview } from '../design/index.ts';
import type { SubmissionResult } from './api.ts';
import type { CardPosts } from './card/posts.ts';
import type { DesignFeature } from './design/features.ts';
import { INTERVIEW_DURATION_MS, INTERVIEW_STAGES } from './stages.ts';

export interface InterviewState {
  readonly problem: string;
  /** The level that the candidate is interviewing for, which sets the depth expected. */
  readonly level: InterviewLevel;
  /** Determines which checks are asked and the order of their options. */
  readonly seed: number;
  /**
   * The format, when people conduct the interview and the bot only keeps time. It is absent when the bot is
   * the interviewer.
   */
  readonly format?: 'pair' | 'panel';
  /** Set if the operator's language model or an MCP assistant conducts a solo interview. See `interviewer/`. */
  readonly conductor?: 'model' | 'assistant';
  /** Set only while a move is applied, so that the bot leaves the next question to the conductor. */
  readonly isHandingOver?: true;
  /**
   * True if the interviewer's questions come from the candidate's design, as they do in a solo interview on a judged
   * problem. Any other solo interview, including one that began before this existed, asks only stock checks.
   */
  readonly isDesignLed?: true;
  /** Present if this is a retake. */
  readonly history?: InterviewHistory;
  /** True if the design task is the problem's follow-up, because the learner has already had the original. */
  readonly isFollowUpTask?: true;
  /** Older interviews have none, so read a finished one's with `loadInterviewScope`. */
  readonly scope?: InterviewScope;
  /** The messages that show a pair or panel interview. The state machine never reads this. */
  readonly cardPosts?: CardPosts;

  readonly clock: InterviewTimer;
  readonly stage: InterviewStageId;
  /** The elapsed interview time at which the current stage began, in milliseconds. */
  readonly stageStartMs: number;
  /** The time allotted to the current stage, including extensions, in milliseconds. */
  readonly stageDurationMs: number;
  /** The total of all extensions, in milliseconds. */
  readonly extensionMs: number;
  /**
   * The time of the latest activity, including the bot's once-a-minute tick, in epoch milliseconds. A gap
   * means that the bot was offline.
   */
  readonly lastSeenAt: number;
  /** How long the timer ran while the bot was offline, in milliseconds. */
  readonly downtimeMs?: number;
  /** The stage whose time limit has already been announced, or `all` for the whole interview. */
  readonly announcedTimeLimit?: InterviewStageId | 'all';

  /** The number of messages that the candidate has sent. */
  readonly messageCount: number;
  /** The messages that the interviewer has not answered yet. See `conversation/debounce.ts`. */
  readonly pendingMessages?: UnansweredCandidateMessages;
  /** The interviewer's latest question. It is absent while that is the stage's opening question. */
  readonly openQuestion?: OpenInterviewQuestion;
  /** The number of messages that the interviewer has not understood since it asked the open question. */
  readonly reminderCount?: number;
  /** True once the interviewer has said that it scores only a written design, and how to write one. */
  readonly hasOfferedDesignHelp?: true;
  /** The ids of the facts that the interviewer has stated. */
  readonly statedFacts?: readonly string[];
  /** The stages in which the interviewer asked every question that it had. */
  readonly finishedStages?: readonly InterviewStageId[];
  /** The keys of the questions asked so far, in order. See `getQuestionKey`. */
  readonly askedQuestionKeys: readonly string[];
  /** The questions that the candidate wanted to come back to. */
  readonly deferred: readonly {
    readonly stage: InterviewStageId;
    readonly openQuestion?: OpenInterviewQuestion;
  }[];
  /** True while the interview has gone back to an earlier stage for a deferred question. */
  readonly isRevisiting?: true;
  /** The number of hints given (1 to 3), by rubric point id. */
  readonly hints: Readonly<Record<string, number>>;

  /** What code has verified. Nothing else counts toward the score. */
  readonly checks: readonly InterviewCheckResult[];
  /** The rubric points that the candidate seems to have mentioned, rightly or wrongly. */
  readonly mentions: readonly QuotedRubricPoint[];
  /** The ids of the points that they may have covered, which the feedback therefore doesn't call missing. */
  readonly possiblyCoveredPoints: readonly string[];
  /** How the latest message was matched against the rubric. */
  readonly matcher?: MatchingMethod;
  /** The assessment of the language model that conducts the interview. */
  readonly modelReview?: LlmRubricReview;
  /** The ids of the points that the candidate or a peer confirmed afterward. */
  readonly confirmed?: Readonly<Partial<Record<Reviewer, readonly string[]>>>;
  /**
   * The stages of a solo interview in which the candidate sent something that the bot couldn't read. It is empty,
   * rather than absent, if no message reaches the bot, which then can't tell.
   */
  readonly unreadStages?: readonly InterviewStageId[];
  /** The stages that were held before checks existed, which the score leaves out. */
  readonly uncheckedStages?: readonly InterviewStageId[];

  /** What the candidate wrote up to the end of the estimates, which may contain their assumptions. */
  readonly assumptions?: string;
  /** The design that the candidate entered last, whether or not they submitted it. */
  readonly design?: string;
  /** The id under which that design is saved, whose cache lets the form open without a database query. */
  readonly designId?: string;
  /** The `messageCount` when that design was first entered. */
  readonly designMessageCount?: number;
  /** A translation that the candidate has yet to confirm. Read it through `findOpenReadback`. */
  readonly readback?: InterviewReadback;
  /** True once the candidate has confirmed a translation. Later designs build on it, so they count as translated too. */
  readonly isTranslated?: true;
  /** What the last design without mistakes is made of, which decides whether a stock check fits. */
  readonly designFeatures?: readonly DesignFeature[];
  /** The questions that were computed from the design. They include their answers, so a candidate must not see this. */
  readonly probes?: readonly Probe[];
  /** True from the time that a design is submitted until the candidate has predicted how it behaves. */
  readonly isVerdictHeld?: true;
  /** The problem's changed requirement, which is set once the design has passed. */
  readonly followUpChange?: string;
  /** The designs that the judge has tested, in order. */
  readonly submissions: readonly InterviewSubmission[];
  /** Present once a fault has been injected. The question is added when the simulation has run. */
  readonly faultRun?: { readonly isRevealed: boolean; readonly question?: ChoiceQuestion };
  /** The Leadership Principle question and its answer, which the bot does not score. */
  readonly behavioralAnswer?: BehavioralAnswer;
}

export interface InterviewReadback {
  /** The Confirm button carries this, so that it can submit no other text. */
  readonly id: string;
  /** See `getDesignTaskKey`. */
  readonly taskKey: string;
  readonly design: string;
  readonly review: TranslationReview;
}

/** The parts of the problem that the judge tests. See `scope.ts`. */
export interface InterviewScope {
  readonly operations: readonly string[];
  readonly isSizingOnly?: true;
  /** Short noun phrases, such as `search`. */
  readonly notJudged: readonly string[];
  /** The share (0 to 1) of the problem's deep dives that are judged. */
  readonly deepDiveShare: number;
}

/** What the learner has seen of the problem in earlier interviews. See `retakes.ts`. */
export interface InterviewHistory {
  readonly attemptCount: number;
  /** The keys of the questions that they were asked. See `getQuestionKey`. */
  readonly seenKeys: readonly string[];
}

/**
 * `since` is when the timer entered its current state, in epoch milliseconds. `elapsedMs` is the interview time
 * that had elapsed by then, in milliseconds.
 */
type InterviewTimer =
  /** People are still joining. */
  | { readonly status: 'waiting'; readonly elapsedMs: number; readonly since: number }
  | { readonly status: 'running'; readonly elapsedMs: number; readonly since: number }
  | { readonly status: 'paused'; readonly elapsedMs: number; readonly since: number }
  | {
      readonly status: 'over';
      readonly elapsedMs: number;
      readonly since: number;
      readonly endReason: 'done' | 'ended' | 'left';
    };

export type MatchingMethod = 'embeddings' | 'keywords';
export type Reviewer = 'candidate' | 'peer';

interface QuotedRubricPoint {
  /** The rubric point's id. */
  readonly point: string;
  /** The number of the candidate's message, starting at 1. */
  readonly messageNumber: number;
  /** Whole sentences from that message. */
  readonly quote: string;
}

interface LlmRubricReview {
  readonly model: string;
  readonly judgments: readonly (QuotedRubricPoint & { readonly verdict: 'made' | 'contradicted' })[];
  /** The number of turns that the bot took because the model did not finish them. */
  readonly failures: number;
  readonly debrief?: string;
}

export interface InterviewSubmission {
  /** The id under which the design feature keeps its text, its verdict and any dispute. */
  readonly id: number;
  /** Equal texts have the same design id. */
  readonly designId: string;
  /** True if the design passed, but earns nothing because the learner already had it. See `design/copies.ts`. */
  readonly isCopy?: true;
  readonly result: SubmissionResult;
  /** In a pair or panel interview, the stage whose card shows the verdict. */
  readonly stage?: InterviewStageId;
}

/** The result of verifying one thing that the candidate did. */
export interface InterviewCheckResult {
  /** The key of the question that this answers, whether or not it had to be asked. */
  readonly key: string;
  readonly kind: 'requirement' | 'estimate' | 'question' | 'design' | 'prediction' | 'follow-up';
  readonly stage: InterviewStageId;
  /** The rubric point's id. A design and a prediction have none. */
  readonly point?: string;
  /** A few words on what was checked, such as `storage per year`. */
  readonly title: string;
  /** `undetermined` means that the check could not tell, so it counts neither for nor against the candidate. */
  readonly outcome: 'right' | 'wrong' | 'skipped' | 'undetermined';
  /** The candidate's words, or the option that they chose. */
  readonly answer?: string;
  /** Explains the outcome. */
  readonly feedback?: string;
  /** The number of hints given for the point beforehand. */
  readonly hints: number;
  /** For a wrong prediction about the design, the share (0 to 1) of a check's credit that it costs. */
  readonly penalty?: number;
  /** For a design that passed, the number of submissions that were rejected beforehand. */
  readonly rejections?: number;
  /** Set for a prediction that neither earns nor costs credit, because of the design that it is about. */
  readonly unscoredReason?: 'rejected' | 'copied';
  /** True if the candidate pushed back on the outcome. */
  readonly isDisputed?: true;
}

/** A multiple-choice question with its options in the order shown. */
export interface ChoiceQuestion {
  readonly prompt: string;
  readonly options: readonly {
    readonly text: string;
    readonly isCorrect: boolean;
    readonly explanation?: string;
  }[];
  /** The text of the correct option. */
  readonly solution: string;
  readonly explanation: string;
}

interface BehavioralAnswer {
  readonly principle: string;
  readonly question: string;
  readonly quote?: string;
}

/** The candidate's messages since the interviewer last replied. */
export interface UnansweredCandidateMessages {
  readonly text: string;
  /** The interviewer's answers to any clarifying questions in them. */
  readonly answers: readonly string[];
  /** True if they consist of clarifying questions and do not answer the open question. */
  readonly isOnlyQuestions: boolean;
  /** True if one of them asks how to write a design down. */
  readonly asksAboutNotation?: true;
  /** The key of the latest message. `at` is its arrival time in epoch milliseconds. */
  readonly lastEventKey: string;
  readonly at: number;
}

export type OpenInterviewQuestion =
  /** `point` is a rubric point that the candidate has had a hint for, and `check` is its keyed question. */
  | { readonly kind: 'point' | 'check'; readonly point: string }
  /** `index` is the position among the point's estimates. */
  | {
      readonly kind: 'estimate';
      readonly point: string;
      readonly index: number;
      /** Which what-if question is asked in place of the estimate. See `varyEstimate`. */
      readonly variant?: number;
      /** An answer that awaits confirmation, with the numbers in it as they were offered to the candidate. */
      readonly unclearAnswer?: {
        readonly message: string;
        readonly options: readonly { readonly text: string }[];
      };
    }
  /** `probe` is the id of a question that was computed from the design. */
  | { readonly kind: 'probe'; readonly probe: string }
  /** A `prediction` is about a protocol's run. Only an interview that began in an earlier version has a `twist`. */
  | { readonly kind: 'tables' | 'design' | 'follow-up' | 'prediction' | 'twist' | 'principle' };

/** Checks whether a question is answered by entering a design. */
export const asksForDesign = (question: OpenInterviewQuestion | undefined): boolean =>
  question?.kind === 'tables' || question?.kind === 'design' || question?.kind === 'follow-up';

/** Deferred questions come back before the wrap-up, so a question can wait only if nothing until then depends on it. */
export const canDeferQuestion = ({
  stage,
  openQuestion,
  isRevisiting,
  isVerdictHeld,
}: InterviewState): boolean =>
  !isRevisiting &&
  !isVerdictHeld &&
  !['clarify', 'wrap'].includes(stage) &&
  (openQuestion ? !['tables', 'follow-up', 'prediction'].includes(openQuestion.kind) : stage !== 'failure');

/** Returns a key such as `check:read-repair`, which identifies a question within an interview. */
export const getQuestionKey = (question: OpenInterviewQuestion): string =>
  [
    question.kind,
    'probe' in question ? question.probe : [],
    'point' in question ? question.point : [],
    'index' in question ? question.index : [],
  ]
    .flat()
    .join(':');

/** Returns the id of the rubric point that a question is about, if it is about one. */
export const getQuestionPointId = (question: OpenInterviewQuestion | undefined): string | undefined =>
  question && 'point' in question ? question.point : undefined;

/** Checks that a question has neither been asked nor been answered without being asked. */
export function isNewQuestion(
  question: OpenInterviewQuestion,
  { askedQuestionKeys, checks }: InterviewState,
): boolean {
  const key = getQuestionKey(question);
  return !askedQuestionKeys.includes(key) && !checks.some((check) => check.key === key);
}

/** Checks whether a rubric point has a result, whatever its outcome. */
export const isPointChecked = ({ checks }: InterviewState, pointId: string): boolean =>
  checks.some(({ point }) => point === pointId);

export const createInterviewState = (
  {
    format,
    ...setup
  }: Pick<
    InterviewState,
    'problem' | 'level' | 'seed' | 'format' | 'isDesignLed' | 'history' | 'isFollowUpTask'
  >,
  now: number,
): InterviewState => ({
  ...setup,
  ...(format && { format }),
  clock: { status: format ? 'waiting' : 'running', elapsedMs: 0, since: now },
  stage: INTERVIEW_STAGE_IDS[0],
  stageStartMs: 0,
  stageDurationMs: INTERVIEW_STAGES[INTERVIEW_STAGE_IDS[0]].durationMs,
  extensionMs: 0,
  lastSeenAt: now,
  messageCount: 0,
  askedQuestionKeys: [],
  deferred: [],
  hints: {},
  checks: [],
  submissions: [],
  mentions: [],
  possiblyCoveredPoints: [],
});

/** Stores a result, replacing any earlier one for the same question. */
export const recordCheck = (
  interview: InterviewState,
  result: Omit<InterviewCheckResult, 'hints'>,
): InterviewState => ({
  ...interview,
  checks: [
    ...interview.checks.filter(({ key }) => key !== result.key),
    { ...result, hints: interview.hints[result.point ?? ''] ?? 0 },
  ],
});

/** Returns the elapsed interview time, excluding pauses. */
export const getInterviewElapsedMs = ({ clock }: InterviewState, now: number): number =>
  clock.elapsedMs + (clock.status === 'running' ? Math.max(0, now - clock.since) : 0);

/**
 * Returns the time left in the stage and in the whole interview. A value is negative once its limit has
 * passed.
 */
export function getInterviewTimeLeft(
  interview: InterviewState,
  now: number,
): { readonly stageMs: number; readonly totalMs: number } {
  const elapsedMs = getInterviewElapsedMs(interview, now);
  return {
    stageMs: interview.stageStartMs + interview.stageDurationMs - elapsedMs,
    totalMs: INTERVIEW_DURATION_MS + interview.extensionMs - elapsedMs,
  };
}

/** A longer gap between ticks means that the bot was offline. */
const DOWNTIME_THRESHOLD_MS = 3 * 60_000;
export const hasUnhandledBotDowntime = ({ clock, lastSeenAt }: InterviewState, now: number): boolean =>
  clock.status === 'running' && now - lastSeenAt > DOWNTIME_THRESHOLD_MS;

export const isInterviewOver = ({ clock }: InterviewState): boolean => clock.status === 'over';

/** Checks whether an MCP assistant conducts the interview, which then has no verified score. */
export const isPractice = ({ conductor }: Pick<InterviewState, 'conductor'>): boolean =>
  conductor === 'assistant';

/** Checks whether the bot read all that the candidate said. People may be on a call, which it has no way to detect. */
export const isFullyRead = ({ format, unreadStages }: InterviewState): boolean => !format && !unreadStages;
