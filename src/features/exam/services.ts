import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { OutboxStore } from '../../bot/outbox.ts';
import type { ReadOnly, ReadOnlyStore, Reads } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type {
  DeliveryRepository,
  DraftRepository,
  LearnerRepository,
  RatingRepository,
} from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { CourseServices } from '../course/index.ts';
import type { BugHuntSolutionRepository, ExerciseAttemptRepository } from '../exercises/index.ts';
import type { AnswerRepository, LearningService } from '../practice/index.ts';
import type { PuzzlePlayRepository } from '../puzzles/index.ts';
import type { ExposureStore } from '../season/index.ts';
import type { CertificateRepository } from './store/certificates.ts';
import type { ExamRepository } from './store/exams.ts';
import type { CertificateKeyStore } from './store/key-store.ts';

/** The repositories that this feature uses. */
export interface ExamStore extends OutboxStore, ExposureStore {
  readonly deliveries: DeliveryRepository;
  readonly exams: ExamRepository;
  readonly certificates: CertificateRepository;
  readonly learners: LearnerRepository;
  readonly ratings: RatingRepository;
  readonly answers: AnswerRepository;
  readonly exerciseAttempts: ExerciseAttemptRepository;
  readonly bugHuntSolutions: BugHuntSolutionRepository;
  readonly puzzlePlays: PuzzlePlayRepository;
  readonly drafts: DraftRepository;
  readonly pageViews: CourseServices['store']['pageViews'];
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface ExamServices extends ProcessServices {
  readonly store: ExamStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  /** Signs certificates. Without it, none can be issued. */
  readonly issuer?: CertificateKeyStore;
}

/** What this feature's handlers receive: the request and the services. */
export type ExamContext = RequestContext & ExamServices;

export type ExamViewServices = ReadOnly<ExamServices>;
export type ExamViewContext = ReadOnly<ExamContext>;
export type ExamViewStore = ReadOnlyStore<ExamStore>;
export type CertificateKeyViewStore = Reads<CertificateKeyStore>;
