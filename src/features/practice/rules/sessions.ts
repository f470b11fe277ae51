/** A session, the questions in it, and what a learner may still do with each. */

import * as z from 'zod';
import { UserError } from '../../../bot/command.ts';
import {
  type AnswerOutcome,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type LearnerResponse,
  type Question,
} from '../../../content/questions/index.ts';
import type { OpenPost } from '../../leaderboard/index.ts';
import type { QuizItemArgs } from '../actions.ts';
import type { FsrsGrade, Review } from './answer-log.ts';

/** `plan` is a quiz in the study plan. */
export type PracticeMode = 'quiz' | 'review' | 'drill' | 'plan' | 'daily';

/** The criteria of a session. They are stored so that the learner can ask for more of the same. */
export interface QuizFilter {
  readonly topic?: string;
  readonly level?: number;
  readonly count?: number;
  /** The run that the learner just saw, or the id of a lesson without one. Questions about it come first. */
  readonly focusRun?: { readonly scenario: string; readonly preset?: string };
  /** Where questions come from. By default, both sources are used. */
  readonly source?: 'bank' | 'runs';
  /** The seed that ordered the options of a question posted to a channel. */
  readonly shuffleSeed?: string;
  /** Set if that post had closed, so that the answer is only practice. */
  readonly isLate?: boolean;
  /** Present for a daily question that isn't late. */
  readonly post?: OpenPost;
  /** Set for the prediction that a story asks, which `nextButton` also skips. */
  readonly isInStory?: true;
  /** The button that ends the session, instead of a plain Continue and the offer of more questions. */
  readonly nextButton?: { readonly action: string; readonly label: string };
  /** Takes the place of “I don’t know”, where going on without an answer must not record a miss. */
  readonly skipButton?: { readonly action: string; readonly label: string };
  /** Set if the session's one question is a topic that this interview never reached. */
  readonly interviewId?: number;
}

export interface PracticeSession {
  readonly id: number;
  readonly learner: number;
  readonly mode: PracticeMode;
  readonly questions: readonly string[];
  readonly filter: QuizFilter;
  readonly at: number;
}

/** A question within a session, once it has been shown. */
export interface PracticeSessionItem {
  readonly session: PracticeSession;
  readonly position: number;
  readonly question: string;
  readonly at: number;
  readonly hinted: boolean;
  readonly draft?: string;
}

/** A question as it is presented to a learner. */
export interface PresentedQuestion {
  readonly sessionItem: PracticeSessionItem;
  readonly question: Question;
  /** The indexes of the options or items, in the order in which they are shown. */
  readonly displayOrder: readonly number[];
}

/** A presented question together with what the answer log knows about it. */
export interface QuizItem extends PresentedQuestion {
  /** The recorded answer, once there is one. */
  readonly review?: Review;
}

export const toPresentedQuestion = (
  sessionItem: PracticeSessionItem,
  question: Question,
): PresentedQuestion => ({
  sessionItem,
  question,
  displayOrder: getShuffledOptionOrder(
    question,
    sessionItem.session.filter.shuffleSeed ?? `${sessionItem.session.id}.${sessionItem.position}`,
  ),
});

export interface AnsweredQuizItem extends QuizItem {
  readonly review: Review;
  readonly response: LearnerResponse;
  readonly outcome: AnswerOutcome;
  /** The next due time for each grade, in epoch milliseconds. The review's own grade is the one in effect. */
  readonly dueAtByGrade: Readonly<Record<FsrsGrade, number>>;
  readonly isLastInSession: boolean;
  /** Says that this answer reached the weekly limit. It is set only when the answer is first recorded. */
  readonly pointsNotice?: string;
}

/** Returns the action arguments that identify a question within its session. */
export const toQuizItemArgs = ({ sessionItem }: Pick<QuizItem, 'sessionItem'>): QuizItemArgs => ({
  sessionId: sessionItem.session.id,
  position: sessionItem.position,
});

/**
 * In a review, a question that takes more than one tap can be recalled mentally and self-graded instead. A deep dive
 * can't, because putting it into words is the practice.
 */
export const isFlashcard = ({ question, sessionItem }: QuizItem): boolean =>
  sessionItem.session.mode === 'review' &&
  !question.deepDive &&
  getQuestionKindHandler(question).selectionMode !== 'one';

/** The first answer to a channel's daily question is final. */
export const isFinalAnswer = ({ sessionItem }: QuizItem): boolean => sessionItem.session.mode === 'daily';

/** A real draft is never empty, so an empty one records that a flashcard was turned over. */
export const REVEALED_FLASHCARD_DRAFT = '';

export const isRevealed = ({ sessionItem }: QuizItem): boolean =>
  sessionItem.draft === REVEALED_FLASHCARD_DRAFT;

export const ALREADY_ANSWERED_MESSAGE = 'You already answered this question. Only your first answer counts.';

export const createQuestionNotFoundError = () =>
  new UserError('That question is no longer available. Use `/quiz` to get a new one.');

export function assertDraftIsEditable(item: QuizItem): void {
  if (isFinalAnswer(item)) throw new UserError(ALREADY_ANSWERED_MESSAGE);
}

/**
 * The most questions in a review, and in one that goes beyond the daily limit. A review is long enough for a whole day, so
 * that it asks as many as its button said.
 */
export const REVIEW_LENGTHS = { standard: 100, extra: 10 };

export const quizOptionsSchema = z.object({
  topic: z
    .string()
    .optional()
    .describe('A topic or lesson, in your own words (default: all topics)')
    .meta({ hasAutocomplete: true, takesFollowingWords: true, takesPhrase: true }),
  level: z.coerce
    .number()
    .int()
    .min(1)
    .max(5)
    .optional()
    .describe('Difficulty: 1 (recall), 2 (understand), 3 (apply), 4 (analyze) or 5 (design judgment)'),
  count: z.coerce.number().int().min(1).max(20).default(5).describe('Number of questions'),
  from: z
    .enum(['all', 'bank', 'runs'])
    .default('all')
    .describe('Use the question bank, questions generated from simulation runs, or both'),
});

/** The options that remain once the topic has been resolved. */
export type QuizOptions = Omit<z.output<typeof quizOptionsSchema>, 'topic'>;
