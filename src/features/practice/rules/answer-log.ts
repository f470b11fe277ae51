/** The records of the answer log and the review cards that are derived from it. Times are epoch milliseconds. */

import type { Bug } from '@quorum/judge/bugs';
import type { QuestionTopic } from '../../../content/questions/index.ts';
import type { Credit, StudyStreak } from '../../leaderboard/index.ts';

/** The FSRS ratings are 1 (again), 2 (hard), 3 (good) and 4 (easy). */
export type FsrsGrade = 1 | 2 | 3 | 4;

/** The FSRS state of one learner's memory of one question. */
export interface FsrsCardState {
  readonly due: number;
  readonly stability: number;
  readonly difficulty: number;
  readonly elapsedDays: number;
  readonly scheduledDays: number;
  readonly learningSteps: number;
  readonly reps: number;
  readonly lapses: number;
  /** The states are 0 (new), 1 (learning), 2 (review) and 3 (relearning). */
  readonly state: 0 | 1 | 2 | 3;
  readonly lastReview: number | null;
}

export interface ReviewCard extends FsrsCardState {
  readonly question: string;
  readonly topic: string;
}

/** The mode of a row that only says that its learner practiced at that time. It is not counted or listed as an answer. */
export const STREAK_MODE = 'streak';

export interface NewAnswer {
  readonly learner: number;
  readonly question: string;
  readonly topic: string;
  readonly level: number;
  /** The key of the event that delivered the answer. */
  readonly eventKey: string;
  /** Together with `position`, this identifies the session item. Each item has at most one answer. */
  readonly session?: number;
  readonly position?: number;
  readonly mode: string;
  /** The workspace whose leaderboard the answer counts for. */
  readonly scope: string;
  /** The channel, which has its own leaderboard. It is absent in a direct message. */
  readonly channel?: string;
  /** The date in the learner's own time zone. */
  readonly day: string;
  readonly at: number;
  readonly responseTimeMs?: number;
  readonly hinted: boolean;
  readonly response: unknown;
  readonly score: number;
}

export interface Review extends NewAnswer, Credit {
  readonly id: number;
  readonly grade: FsrsGrade;
  readonly derivedGrade: FsrsGrade;
  readonly cardBefore?: FsrsCardState;
  /** When the answer was undone. */
  readonly undoneAt?: number;
}

/** The state of one question after two learners' histories have been merged. */
export interface ReplayedCardHistory {
  readonly card?: FsrsCardState;
  /** Every review that has not been undone. */
  readonly reviews: readonly Pick<Review, 'id' | 'points' | 'cardBefore'>[];
}

/** The history that grading depends on. It is read in the same transaction that records the answer. */
export interface PriorAnswerState {
  readonly card?: FsrsCardState;
  /** True if the learner has never answered the question, counting answers that were undone. */
  readonly isFirstAttempt: boolean;
  /** True if the last answer to the question was undone. */
  readonly wasUndone: boolean;
}

export interface AnswerGradeAndPoints extends Credit {
  readonly grade: FsrsGrade;
  /** This is absent for something that earns points but is never reviewed, such as an exercise stage. */
  readonly card?: FsrsCardState;
}

/** An achievement's ID starts with one of these and a colon. */
export const ACHIEVEMENT_TYPES = [
  'exercise',
  'puzzle',
  'bug',
  'design',
  'interview',
  'shared',
  'streak',
] as const;

export const isAchievementId = (id: string): boolean =>
  ACHIEVEMENT_TYPES.some((type) => id.startsWith(`${type}:`));

/** A kind of bug has a card, which is reviewed by playing a design review puzzle that the learner hasn't seen. */
export const toBugCardId = ({ id }: Bug) => `bug:${id}` as const;

export const isBugCardId = (id: string): boolean => id.startsWith('bug:');

/** How well a learner knows a question that they were asked. */
export interface QuestionRecall {
  /** The ID of its card, which for a generated question is the generator's. */
  readonly id: string;
  readonly topic: string;
  /** The chance that they would recall it now, from 0 to 1. It is 0 for a missed question. */
  readonly recall: number;
  readonly isMissed: boolean;
}

/** How much of the bank a learner has seen, with their streak and points. */
export interface LearnerProgress {
  readonly topics: readonly {
    readonly topic: QuestionTopic;
    readonly questionCount: number;
    readonly seenCount: number;
  }[];
  readonly streak: StudyStreak;
  /** The learner's local date of their latest practice. */
  readonly lastPracticedOn?: string;
  readonly points: { readonly week: number; readonly all: number };
}
