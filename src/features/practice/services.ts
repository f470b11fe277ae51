import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly, ReadOnlyStore } from '../../bot/read-only.ts';
import type { SubjectResolver } from '../../bot/subjects.ts';
import type { Messenger } from '../../chat/adapter.ts';
import type { Button, Platform } from '../../chat/index.ts';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import type { Question } from '../../content/questions/index.ts';
import type { Learner, RatingRepository } from '../../infra/db/index.ts';
import type { LanguageModel } from '../../infra/llm/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { RunConfigRepository } from '../run-view/index.ts';
import type { BugCardRepositories } from './bug-cards.ts';
import type { LearningService } from './learning.ts';
import type { LearningStore } from './learning-store.ts';
import type { QuizOutcomeSource, SessionSummaryStore } from './session-summary.ts';
import type { QuizFilter } from './store/sessions.ts';

/** The repositories that this feature uses. */
interface PracticeStore extends LearningStore, SessionSummaryStore, BugCardRepositories {
  readonly ratings: RatingRepository;
  readonly runs: RunConfigRepository;
  readonly exams: { isTakingExam(learner: number, now: number): Promise<boolean> };
}

export interface ReviewPuzzleSource {
  /** Returns the button that replaces **Continue** if this is a design review that leads to a puzzle. */
  findReviewPuzzleButton(questionId: string, learner: Learner, now: number): Promise<Button | undefined>;
}

/** The plan feature provides this, because it builds on the course and on this feature. */
export type StudyPlanAdvisor = QuizOutcomeSource & ReviewPuzzleSource;

export interface LessonQuiz {
  readonly filter: QuizFilter;
  /** Whether a question or a generator is the lesson's own. */
  isPreferred(questionId: string): boolean;
}

/** What a quiz needs from the course and the judge, which both build on this feature. */
export interface QuestionGuide {
  getLessonQuiz(lesson: Lesson, context: Pick<PracticeViewServices, 'scenarios' | 'learning'>): LessonQuiz;
  /** Returns a button for the lesson section that explains a question, with the section's path in the web app. */
  findSectionLink(
    question: Question,
    context: Pick<PracticeViewServices, 'scenarios' | 'learning'>,
  ): { button: Button; path: string } | undefined;
  /** Returns the judge's finding as Markdown. */
  describeFixVerdict(
    problem: string,
    path: string,
    context: Pick<PracticeViewServices, 'workers'>,
  ): Promise<string>;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface PracticeServices {
  readonly store: PracticeStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  readonly planAdvisor: StudyPlanAdvisor;
  readonly questionGuide: QuestionGuide;
  readonly subjects: SubjectResolver;
  /** An optional language model. It gives opinions on written answers, but never grades them. */
  readonly model?: LanguageModel;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Returns the messenger of a platform, or `undefined` while it is not connected. */
  messenger(platform: Platform): Messenger | undefined;
}

/** What this feature's handlers receive: the request and the services. */
export type PracticeContext = RequestContext & PracticeServices;

/** What `views/` receives: the same, without any method that writes. */
export type PracticeViewServices = ReadOnly<PracticeServices>;
export type PracticeViewContext = ReadOnly<PracticeContext>;
export type PracticeViewStore = ReadOnlyStore<PracticeStore>;
