import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { SubjectResolver } from '../../bot/subjects.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import type { GradingService } from '../../grader/index.ts';
import type {
  DraftRepository,
  LearnerRepository,
  RatingRepository,
  TransactionalStore,
} from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { AnswerRepository, CardRepository } from '../practice/index.ts';
import type { RunStore } from '../run-view/index.ts';
import type { BugHuntSolutionRepository } from './store/bug-hunt-solutions.ts';
import type { ExerciseAttemptRepository } from './store/exercise-attempts.ts';

/** The repositories that this feature uses. */
interface ExerciseStore extends TransactionalStore, RunStore {
  readonly exerciseAttempts: ExerciseAttemptRepository;
  readonly drafts: DraftRepository;
  readonly bugHuntSolutions: BugHuntSolutionRepository;
  readonly learners: LearnerRepository;
  readonly ratings: RatingRepository;
  readonly answers: Pick<AnswerRepository, 'findCreditedWorkspace' | 'record'>;
  readonly cards: CardRepository;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface ExerciseServices extends ProcessServices {
  readonly store: ExerciseStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly grading: GradingService;
  readonly learning: { readonly bank: QuestionBank };
  readonly subjects: SubjectResolver;
}

/** What this feature's handlers receive: the request and the services. */
export type ExerciseContext = RequestContext & ExerciseServices;

export type ExerciseViewServices = ReadOnly<ExerciseServices>;
export type ExerciseViewContext = ReadOnly<ExerciseContext>;
