import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { SubjectResolver } from '../../bot/subjects.ts';
import type { LearnerRepository } from '../../infra/db/index.ts';
import type { EmbeddingModel } from '../../infra/embeddings/index.ts';
import type { LanguageModel } from '../../infra/llm/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { ExerciseAttemptRepository } from '../exercises/index.ts';
import type { AnswerRepository, LearningService, PracticeSessionRepository } from '../practice/index.ts';
import type { PuzzleServices } from '../puzzles/index.ts';
import type { RunStore } from '../run-view/index.ts';
import type { SeasonRepository } from '../season/index.ts';
import type { PageViewRepository } from './store/page-views.ts';

/** The repositories that this feature uses. */
interface CourseStore extends RunStore {
  readonly learners: LearnerRepository;
  readonly answers: AnswerRepository;
  readonly pageViews: PageViewRepository;
  readonly exerciseAttempts: ExerciseAttemptRepository;
  readonly seasons: SeasonRepository;
  readonly practiceSessions: PracticeSessionRepository;
  /** The features that own these build on this one. */
  readonly exams: {
    isTakingExam(learner: number, now: number): Promise<boolean>;
  };
  readonly interviews: {
    findActive(learner: number): Promise<{ readonly state: { readonly problem: string } } | undefined>;
  };
  readonly dailyPosts: { listOpenQuestions(now: number): Promise<readonly string[]> };
}

/** What decides whether an answer is withheld. */
export type AnswerPolicyViewStore = Pick<
  CourseViewContext['store'],
  'exams' | 'interviews' | 'dailyPosts' | 'practiceSessions'
>;

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface CourseServices extends ProcessServices {
  readonly store: CourseStore & PuzzleServices['store'];
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  readonly subjects: SubjectResolver;
  readonly embeddings?: EmbeddingModel;
  readonly model?: LanguageModel;
}

/** What this feature's handlers receive: the request and the services. */
export type CourseContext = RequestContext & CourseServices;
export type CourseViewContext = ReadOnly<CourseContext>;
