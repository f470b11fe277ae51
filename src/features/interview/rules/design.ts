/**
 * The state of an interview, which is enough to resume it after a restart. It is stored as JSON, so changing a
 * field requires a migration.
 */

import type { InterviewLevel } from '../../../content/problems/index.ts';
import type { TranslationReview } from '../../design/index.ts';
import type { PushbackDismissal } from '../api.ts';
import type { ClarifyingQuestion } from '../parsing/clarifying-questions.ts';
import type { InterviewMinutes } from './agenda.ts';
import type { CardPosts } from './card-posts.ts';
import { type Clock, createClock } from './clock.ts';
import type { FocusResult, SharedFocus } from './focus.ts';

export interface InterviewState {
  readonly problem: string;
  /** The candidate's own question, which only a general problem has. */
  readonly question?: string;
  readonly level: InterviewLevel;
  readonly interviewer: Interviewer;
  readonly clock: Clock;
  /** The ids of the deep dives on offer, starting with the central question. See `chooseDeepDives`. */
  readonly deepDives: readonly string[];
  /** The id of the current topic. See `listTopicIds`. */
  readonly topic: string;
  readonly step: Step;
  /** The topics that have been asked, by id. */
  readonly discussions: Readonly<Record<string, Discussion>>;
  /** The interviewers' ticks, by topic, whether or not it was asked. See `point-results.ts`. */
  readonly peerTicks?: Readonly<Record<string, Ticks & { readonly revisionCount?: number }>>;
  /** The candidate's tick for the colleague's design, if they reviewed it only after the interview. */
  readonly lateReview?: Pick<Discussion, 'assessment' | 'revisionCount'>;
  /** Where each topic was last left, and whether it was interrupted rather than finished or skipped. */
  readonly bookmarks?: Readonly<Record<string, { readonly step: Step; readonly isOpen: boolean }>>;
  /** The ids of the facts that the candidate has asked for. */
  readonly askedFacts: readonly string[];
  /** What human interviewers have posted from their guides, in order. See `cues.ts`. */
  readonly postedCues?: readonly { readonly id: string; readonly text: string }[];
  readonly estimates: readonly EstimateResult[];
  readonly hasSeenWorkedFigures?: true;
  readonly design: WrittenDesign;
  /** See `test-offer.ts`. */
  readonly wasTestOffered?: true;
  /** Whether the candidate has been shown the trace of the colleague's design. */
  readonly hasSeenReviewTrace?: boolean;
  /** The number of messages that the candidate has sent. */
  readonly messageCount: number;
  /** The messages that a model has yet to answer. See `language-model/debounce.ts`. */
  readonly pending?: PendingMessages;
  /** Present if this is the design of an Amazon round, whose stories are in that behavioral round. */
  readonly stories?: { readonly roundId: number; readonly areAllTold: boolean };
  readonly feedbackStage?: FeedbackStage;
  /** Show it only through `findSharedFocus`, except to the candidate. */
  readonly focus?: SharedFocus;
}

/** How far the wait for a team's feedback has come. See `flows/feedback-reminder.ts`. */
export type FeedbackStage = 'reminded' | 'closed';

export type Interviewer =
  /** Quorum reads from the agenda, and the candidate assesses their own answers. */
  | {
      readonly kind: 'quorum';
      /** Present if it took over from people, so that their card can be retired. */
      readonly cardPosts?: CardPosts;
    }
  /** The operator's language model. Quorum takes any turn that it fails to take. */
  | {
      readonly kind: 'model';
      readonly name: string;
      /** Where the candidate was told that their words go. An older interview may not have recorded it. */
      readonly destination?: string;
      /** Whether it failed to take its latest turn. */
      readonly hasFailed: boolean;
      readonly review?: ModelReview;
    }
  /** The candidate's own assistant, over MCP. */
  | { readonly kind: 'assistant'; readonly review?: ModelReview }
  | { readonly kind: 'pair' | 'panel'; readonly cardPosts: CardPosts };

/** What Quorum is waiting for within a topic. A model or a person keeps track of that without Quorum. */
export interface Step {
  readonly kind: 'question' | 'pushback' | 'self-assessment' | 'topic-choice';
}

export interface Discussion {
  /** What the candidate wrote on the topic, up to a limit. The transcript has all of it. */
  readonly answer: string;
  /** What they wrote while the strong answer was shown. */
  readonly afterthought?: string;
  readonly pushback?: PushbackDismissal;
  /** A model may have asked the pushback in its own words, so Quorum leaves it out if it takes over. */
  readonly wasLedByModel?: true;
  readonly hintCount: number;
  readonly assessment?: Assessment;
  /** How often the ticks have changed the topic's result since the interview ended. */
  readonly revisionCount?: number;
}

/**
 * An opinion on a topic's points, by their ids. A point that is in neither list is not rated. That differs from missed,
 * because it may have been made in a call or an attachment, which Quorum can't follow.
 */
interface Ticks {
  readonly made: readonly string[];
  readonly missed: readonly string[];
}

type Assessment = Ticks &
  (
    | { readonly assessor: 'candidate' }
    /** Each point that was made has a quote, which was found in the transcript. `prompted` are those that took a hint. */
    | {
        readonly assessor: 'model';
        readonly prompted: readonly string[];
        readonly quotes: Readonly<Record<string, string>>;
      }
  );

/** What a model says about the whole interview. */
export interface ModelReview {
  readonly summary: string;
  readonly strengths: readonly { readonly quote: string; readonly comment: string }[];
  readonly errors: readonly { readonly quote: string; readonly correction: string }[];
  readonly nextStep: string;
  /** The ID of the topic that `nextStep` is about, if the model named one. */
  readonly nextTopic?: string;
  readonly focusResult?: FocusResult;
}

export interface EstimateResult {
  /** Such as `storage per year`. */
  readonly name: string;
  readonly outcome: 'right' | 'wrong';
}

interface WrittenDesign {
  /** The text that was entered last, whether or not it was submitted. */
  readonly latest?: {
    readonly text: string;
    /** The id under which the text is cached, so that the form opens without a database query. */
    readonly cacheId?: string;
    /** The interview's `messageCount` at the time. */
    readonly messageCount: number;
    /** True if it is a translation of the candidate's words, or builds on one. */
    readonly isTranslated: boolean;
  };
  /** The design feature keeps each submission's text and verdict under its id. */
  readonly submissions: readonly { readonly id: number; readonly topic: string }[];
  readonly awaiting:
    | { readonly kind: 'nothing' }
    | ({ readonly kind: 'confirmation' } & Readback)
    /** The last submission was rejected, and its trace waits for an answer to `question`. */
    | { readonly kind: 'prediction'; readonly question: string };
}

export interface Readback {
  /** The Confirm button carries this, so that it can submit no other text. */
  readonly id: string;
  readonly text: string;
  readonly review: TranslationReview;
}

interface PendingMessages {
  readonly text: string;
  readonly questions: readonly ClarifyingQuestion[];
  /** The key of the latest message. `at` is its arrival time in epoch milliseconds. */
  readonly lastEventKey: string;
  readonly at: number;
}

export const createInterviewState = (
  setup: Pick<
    InterviewState,
    'problem' | 'question' | 'level' | 'interviewer' | 'deepDives' | 'stories' | 'focus'
  >,
  now: number,
  minutes?: InterviewMinutes,
): InterviewState => ({
  ...setup,
  clock: createClock(now, minutes),
  topic: 'clarify',
  step: { kind: 'question' },
  discussions: { clarify: NEW_DISCUSSION },
  askedFacts: [],
  estimates: [],
  design: { submissions: [], awaiting: { kind: 'nothing' } },
  messageCount: 0,
});

export const NEW_DISCUSSION: Discussion = { answer: '', hintCount: 0 };

export const getDiscussion = (interview: InterviewState, topic = interview.topic): Discussion =>
  interview.discussions[topic] ?? NEW_DISCUSSION;

export const updateDiscussion = (
  interview: InterviewState,
  changes: Partial<Discussion>,
  topic = interview.topic,
): InterviewState => ({
  ...interview,
  discussions: { ...interview.discussions, [topic]: { ...getDiscussion(interview, topic), ...changes } },
});

export const setAwaiting = (
  interview: InterviewState,
  awaiting: WrittenDesign['awaiting'],
): InterviewState => ({
  ...interview,
  design: { ...interview.design, awaiting },
});

type HasInterviewer = Pick<InterviewState, 'interviewer'>;

export const getFormat = ({ interviewer: { kind } }: HasInterviewer) =>
  kind === 'pair' || kind === 'panel' ? kind : 'solo';

export const isTeamInterview = (interview: HasInterviewer): boolean => getFormat(interview) !== 'solo';

/** This stays true after the candidate continues alone. */
export const beganAsTeam = ({ interviewer }: HasInterviewer): boolean => 'cardPosts' in interviewer;

/** Quorum also leads for as long as it stands in for a model. */
export const isLedByQuorum = ({ interviewer }: HasInterviewer): boolean =>
  interviewer.kind === 'quorum' || (interviewer.kind === 'model' && interviewer.hasFailed);

export const getCardPosts = ({ interviewer }: HasInterviewer): CardPosts =>
  ('cardPosts' in interviewer && interviewer.cardPosts) || {};

export const setCardPosts = (interview: InterviewState, cardPosts: CardPosts): InterviewState =>
  'cardPosts' in interview.interviewer
    ? { ...interview, interviewer: { ...interview.interviewer, cardPosts } }
    : interview;

export const getModelReview = ({ interviewer }: HasInterviewer): ModelReview | undefined =>
  'review' in interviewer ? interviewer.review : undefined;

export const isInterviewOver = ({ clock }: InterviewState): boolean => clock.status === 'over';

/** Identifies what is being asked, such as `api.pushback`, so that a button can act on nothing else. */
export function getPosition({ topic, step, design }: InterviewState): string {
  if (design.awaiting.kind === 'prediction') return `${topic}.prediction`;
  if (step.kind === 'question') return topic;
  return `${topic}.${step.kind}`;
}

/** Merely visiting a topic, or ticking one's own points, is no discussion. */
export function wasDiscussed(interview: InterviewState, topic: string): boolean {
  const { made = [], missed = [] } = interview.peerTicks?.[topic] ?? {};
  const isTicked = topic in interview.discussions && made.length + missed.length > 0;
  return isTicked || getDiscussion(interview, topic).answer !== '';
}
