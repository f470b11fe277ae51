/** The JSON API of the unit's card, progress and the study plan. See `src/chat/endpoints.ts`. */

import type { ProvedMistake } from '../design/api.ts';
import type { QuizApi } from '../practice/api.ts';

export interface PlanTask {
  readonly kind:
    | 'lesson'
    | 'reading'
    | 'quiz'
    | 'sketch'
    | 'simulation'
    | 'puzzles'
    | 'puzzle'
    | 'tutorial'
    | 'design'
    | 'follow-up'
    | 'exercise'
    | 'practice'
    | 'review'
    | 'reread'
    | 'mock'
    | 'behavioral';
  /** Identifies the task for `plan/skip`. */
  readonly key: string;
  /** The unit whose card offers the task. */
  readonly unitId?: string;
  readonly title: string;
  /** The time that is left, or the whole time once the task is completed. */
  readonly minutes: number;
  /** The app path of the view in which the task is done. */
  readonly path: string;
  /** A sentence that says why the task is there or how to approach it. */
  readonly note?: string;
  /** Replaces the word Continue on the link or button that leads to the task. */
  readonly label?: string;
  /** When a mock interview is booked for, in epoch milliseconds. */
  readonly bookedAt?: number;
}

interface StudyGoalInput {
  /** A date as `YYYY-MM-DD`, or any other form that `/plan setup` accepts. */
  readonly interviewDate: string;
  readonly level: number;
  readonly hoursPerWeek: number;
}

interface TodayPlan {
  readonly daysLeft: number;
  readonly completed: readonly PlanTask[];
  readonly open: readonly PlanTask[];
  readonly description: string;
  /** Greets a learner who has missed planned days. It belongs above everything else. */
  readonly welcome?: string;
  /** Offers `plan/trade` to a learner who has passed the knowledge exam. */
  readonly tradeOffer?: string;
  readonly note?: string;
}

export interface PlanOverview {
  /** There is no plan unless an interview is still ahead. */
  readonly plan?: TodayPlan;
  readonly isInterviewToday: boolean;
  /** Says when and where the daily reminder arrives. It is absent if the reminder is off. */
  readonly reminder?: string;
  /** The current goal, or the suggested one if there is no plan. */
  readonly goal: StudyGoalInput;
  readonly levels: readonly { readonly level: number; readonly name: string }[];
  readonly hoursRange: { readonly min: number; readonly max: number };
}

export interface PlanDay {
  /** The date, formatted as in `Sun, Mar 14`. */
  readonly label: string;
  readonly isToday: boolean;
  readonly completed: readonly PlanTask[];
  /** A past day has none, because its open tasks have moved to later days. */
  readonly open: readonly PlanTask[];
}

export interface WholePlan {
  /** Every day from the plan's start to the day before the interview. It is empty if there is no plan. */
  readonly weeks: readonly (readonly PlanDay[])[];
  readonly footnote?: string;
}

export type MarkKind = 'simulation' | 'reading' | 'questions' | 'problem' | 'interview';

export interface UnitMark {
  readonly kind: MarkKind;
  readonly label: string;
  /** From 0 to 1. Only questions count in part. */
  readonly share: number;
}

export interface UnitProgress {
  readonly id: string;
  /** The unit's position in the syllabus, from 1. */
  readonly number: number;
  readonly title: string;
  readonly isCurrent: boolean;
  /** Always five, in the order of `MarkKind`. */
  readonly marks: readonly UnitMark[];
}

interface UnitLink {
  readonly label: string;
  readonly path: string;
  readonly isDone?: boolean;
}

export interface UnitCard extends Omit<UnitProgress, 'marks'> {
  /** A mark has no path while it waits for the group. */
  readonly marks: readonly (UnitMark & { readonly detail: string; readonly path?: string })[];
  /** The second simulation, model answer, judged design, puzzle and exercises. */
  readonly extras: readonly UnitLink[];
  /** Says where the group's season is. */
  readonly seasonNote?: string;
  readonly next?: PlanTask;
}

/** All strings are plain text. */
export interface ProgressOverview {
  /** An integer from 0 to 100. */
  readonly percent: number;
  /** What follows the percentage, such as `of your plan`. */
  readonly caption: string;
  readonly units: readonly UnitProgress[];
  /** `seen` and `total` count questions. */
  readonly topics: readonly {
    readonly id: string;
    readonly name: string;
    readonly seen: number;
    readonly total: number;
  }[];
  /** The number of questions that a review would ask today. */
  readonly due: number;
  /** Whether the latest answer to any question was a miss. */
  readonly hasMissedQuestions: boolean;
  readonly hasPracticedToday: boolean;
  readonly streak: { readonly length: number; readonly freezes: number };
  readonly points: { readonly week: number; readonly all: number };
}

/** One of the things that matter most. All strings are plain text. */
export interface WeakSpot {
  readonly kind: 'advice' | 'mistake' | 'problem' | 'topics' | 'questions' | 'bugs' | 'stories';
  readonly problemId?: string;
  /** For a mistake, the app path at which to repair it. */
  readonly path?: string;
  readonly title: string;
  readonly text: string;
}

export interface WeakProblem {
  readonly id: string;
  readonly title: string;
  /** A sentence without its period, such as `You still miss 3 of 9 points`. */
  readonly result: string;
  /** They come first, and stay until a later run passes. */
  readonly mistakes: readonly ProvedMistake[];
  /** `text` is a point's goal, and `advice` is how to meet it. They are Markdown, as is the `summary` of the model answer. */
  readonly missedPoints: readonly { readonly term: string; readonly text: string; readonly advice: string }[];
  readonly summary?: string;
  /** Whether the learner has saved notes or a drawing in the problem's sketch. */
  readonly hasSketch: boolean;
  /** The notes of the learner's sketch, in plain text. */
  readonly notes?: string;
}

/** A question whose latest answer was a miss. Its wording is Markdown. */
export interface MissedQuestion {
  readonly id: string;
  /** The title of its lesson, in plain text. */
  readonly subject: string;
  readonly prompt: string;
  /** The right answer, with its label. It is empty if the question can no longer be generated. */
  readonly answer: string;
  /** The first paragraph of its explanation, which may be empty. */
  readonly explanation: string;
  /** The app path of the learner's own answer, with the question's diagram and whole explanation. */
  readonly path?: string;
}

/** A topic or a kind of bug, and the app path at which to work on it. */
interface WeakSubject {
  readonly name: string;
  readonly detail: string;
  readonly path: string;
}

/** Every list starts with the weakest. What people wrote is plain text. */
export interface WeakSpots {
  /** At most three. */
  readonly priorities: readonly WeakSpot[];
  readonly focus?: string;
  readonly latestAdvice?: {
    readonly title: string;
    readonly at: number;
    readonly advice: readonly { readonly author: string; readonly text: string }[];
  };
  readonly problems: readonly WeakProblem[];
  readonly topics: readonly WeakSubject[];
  /** All of them, lesson by lesson. There are none during an exam. */
  readonly missedQuestions: readonly MissedQuestion[];
  readonly bugs: readonly WeakSubject[];
  /** A sentence on how much the learner remembers, once they have been asked anything. */
  readonly memory?: string;
  /** The Leadership Principles that have no story. */
  readonly principles: readonly string[];
}

export type ProgressApi = {
  'progress/overview': { input: object; output: ProgressOverview };
  'progress/priorities': { input: object; output: Pick<WeakSpots, 'priorities'> };
  /** On a plan's last day, this completes the task to reread it. */
  'progress/weak-spots': { input: object; output: WeakSpots };
  /** Starts a session of the questions whose points are still missed, for the `quiz/…` endpoints. */
  'progress/practice': { input: { problem: string }; output: { sessionId: number } };
  /** Works like `quiz/start` in the `weak` mode, for one lesson. */
  'progress/practice-lesson': { input: { lesson: string }; output: QuizApi['quiz/start']['output'] };
};

export interface PlanList {
  readonly skipped: readonly PlanTask[];
}

export type PlanApi = {
  'plan/list': { input: object; output: PlanList };
  /** Skips a task, or brings it back if `isSkipped` is false. */
  'plan/skip': { input: { key: string; isSkipped?: boolean }; output: PlanOverview };
  'plan/today': { input: object; output: PlanOverview };
  'plan/all': { input: object; output: WholePlan };
  'plan/save': { input: StudyGoalInput; output: PlanOverview };
  /** Skips the lessons and readings that `tradeOffer` is about. */
  'plan/trade': { input: object; output: PlanOverview };
  /** The default is the learner's current unit. */
  'plan/card': { input: { unitId?: string }; output: UnitCard };
  /**
   * Returns the task that Continue leads to, from this unit if it has one. It is absent if nothing is left. It never leads
   * back to `afterStory`, which is `scenario/preset`.
   */
  'plan/next': { input: { unitId?: string; afterStory?: string }; output: { task?: PlanTask } };
  /** Starts a quiz on a lesson or a unit, and returns its first question for the `quiz/…` endpoints. */
  'plan/quiz': {
    input: { lesson: string } | { unit: string };
    output: { sessionId: number; position: number };
  };
};
