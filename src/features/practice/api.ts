/** The JSON API of quizzes. See `src/chat/endpoints.ts`. Prompts, options and feedback are Markdown. */
import type { ColorTheme } from '../../infra/render/palette.ts';

/** Identifies a question by its place in a session. Positions start at 0. */
export interface QuizItemRef {
  readonly sessionId: number;
  readonly position: number;
}

type QuizOutcome = 'right' | 'partial' | 'wrong';

/** The grades are 1 (forgot), 2 (hard), 3 (good) and 4 (easy). */
export type RecallGrade = 1 | 2 | 3 | 4;

export interface QuizOption {
  /** A hash of the text, which reveals nothing about the answer. */
  readonly key: string;
  readonly text: string;
}

/** How a question is answered: by choosing `one` or `several` options, by ordering `each` of them, or by typing. */
export type QuestionInput =
  | { readonly type: 'one' | 'several' | 'each'; readonly options: readonly QuizOption[] }
  | {
      readonly type: 'text';
      readonly isMultiline: boolean;
      readonly label: string;
      readonly hint?: string;
      readonly maxLength?: number;
    };

export type QuizResponse =
  | { readonly type: 'options'; readonly keys: readonly string[] }
  /** Free text is saved as a draft, and is recorded by the `covered` response that follows. */
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'covered'; readonly keys: readonly string[] }
  /** `reveal` turns a flashcard over, after which only `recalled` is accepted. */
  | { readonly type: 'reveal' }
  | { readonly type: 'recalled'; readonly grade: RecallGrade }
  | { readonly type: 'skip' };

export interface MarkedOption extends QuizOption {
  readonly verdict?: 'right' | 'wrong' | 'missed';
  readonly label?: string;
  readonly explanation?: string;
}

export interface QuestionSolution {
  /** A question with options has `options`, and any other has `feedback`. */
  readonly options: readonly MarkedOption[];
  readonly feedback: readonly string[];
  readonly explanation: string;
  readonly followUp?: string;
  /** Whether `quiz/strong-answer` answers the follow-up. */
  readonly hasStrongAnswer: boolean;
  readonly sources: readonly string[];
  /** The lesson section that explains a missed question. */
  readonly section?: { readonly label: string; readonly path: string };
  /** The second step of a design review, which `quiz/fix` answers. */
  readonly fix?: { readonly prompt: string; readonly options: readonly QuizOption[] };
  /** The app path of a simulation that demonstrates the answer. */
  readonly runPath?: string;
  /** `interval` is the time until the next review with that grade, such as `3 days`. */
  readonly grades: readonly {
    readonly grade: RecallGrade;
    readonly label: string;
    readonly interval: string;
  }[];
}

export interface QuestionView {
  readonly topic: string;
  readonly level: number;
  readonly prompt: string;
  readonly input: QuestionInput;
  readonly hasDiagram: boolean;
  readonly isFlashcard: boolean;
  readonly isDeepDive: boolean;
  /** The outcome of each of the session's questions, or null if it has no answer. */
  readonly outcomes: readonly (QuizOutcome | null)[];
  /** `ruledOut` is the key of an option that the hint eliminates. */
  readonly hint?: { readonly text: string; readonly ruledOut?: string };
  /** A saved free-text answer. Until it is graded, `rubric` lists the points to grade it by. */
  readonly written?: {
    readonly text: string;
    readonly rubric?: readonly QuizOption[];
    /** An answer to a channel's question can't be edited. */
    readonly isFinal?: boolean;
    /** Only a deep dive has one. */
    readonly strongAnswer?: string;
    readonly followUp?: string;
  };
  /** Present only once the answer is recorded, or the flashcard has been turned over. */
  readonly solution?: QuestionSolution;
  readonly result?: {
    readonly outcome: QuizOutcome;
    readonly points: number;
    readonly grade: RecallGrade;
    readonly isSkipped: boolean;
    readonly isUndone: boolean;
  };
  readonly notice?: string;
  /** Says that the answer that was just recorded reached the weekly limit. */
  readonly pointsNotice?: string;
}

export interface QuizRequest {
  /** `extra` reviews beyond the daily limit, and `weak` asks the missed questions, or else those most likely to be forgotten. */
  readonly mode?: 'quiz' | 'review' | 'extra' | 'weak';
  readonly topic?: string;
  readonly level?: number;
  readonly count?: number;
  readonly from?: 'all' | 'bank' | 'runs';
}

export interface QuestionReportInput {
  readonly reason: string;
  readonly note: string;
  /** Whether to hide the question from the learner's future quizzes and reviews. */
  readonly isSetAside: boolean;
}

interface QuizSummary {
  readonly markdown: string;
  readonly dueCount: number;
  /** Whether more reviews are due than the daily limit allows. */
  readonly hasBacklog: boolean;
  readonly answers: readonly {
    readonly position: number;
    readonly excerpt: string;
    readonly outcome: QuizOutcome;
    readonly points: number;
  }[];
}

export type QuizApi = {
  /** If there is nothing to ask, `message` says why. */
  'quiz/start': {
    input: QuizRequest;
    output: { item: QuizItemRef } | { message: string; hasBacklog?: boolean; duePuzzleId?: string };
  };
  'quiz/question': { input: QuizItemRef; output: QuestionView };
  /**
   * Returns a Base64 PNG of the run. Until the question is answered, it stops at the moment in question. A prediction
   * shows its story until then, and both runs afterward.
   */
  'quiz/diagram': {
    input: QuizItemRef & { theme: ColorTheme };
    output: { image?: { png: string; alt: string } };
  };
  'quiz/hint': { input: QuizItemRef; output: QuestionView };
  /** Only the first answer to an item counts. A later one returns the first result. */
  'quiz/answer': { input: QuizItemRef & { response: QuizResponse }; output: QuestionView };
  /** Explains one fix of an answered design review, and records nothing. */
  'quiz/fix': {
    input: QuizItemRef & { optionKey: string };
    output: { markdown: string; hasStrongAnswer: boolean };
  };
  /** Answers the follow-up of an answered question or, given its key, of the right fix. It is refused during an exam. */
  'quiz/strong-answer': { input: QuizItemRef & { fixKey?: string }; output: { markdown: string } };
  'quiz/grade': { input: QuizItemRef & { grade: RecallGrade }; output: QuestionView };
  'quiz/undo': { input: QuizItemRef; output: QuestionView };
  'quiz/report': { input: QuizItemRef & QuestionReportInput; output: { confirmation: string } };
  /** There is no item after the last question. */
  'quiz/next': { input: QuizItemRef; output: { item?: QuizItemRef } };
  'quiz/summary': { input: QuizItemRef; output: QuizSummary };
};
