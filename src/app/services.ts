import type { ScenarioRegistry } from '@quorum/sim';
import type { ProcessServices } from '../bot/services.ts';
import type { SubjectResolver } from '../bot/subjects.ts';
import type { Allowlist } from '../chat/adapter.ts';
import type { AssistantTokens } from '../chat/assistant-tokens.ts';
import type { GuestSessions } from '../chat/guest-sessions.ts';
import type { AccountServices } from '../features/account/index.ts';
import type { CourseServices } from '../features/course/index.ts';
import type {
  DailyServices,
  ReminderPlanSource,
  UnitCostSource,
  UnitQuestionSource,
} from '../features/daily/index.ts';
import type { DesignServices } from '../features/design/index.ts';
import type { CertificateKeyStore, ExamServices } from '../features/exam/index.ts';
import type { ExerciseServices } from '../features/exercises/index.ts';
import type { HelpServices } from '../features/help/index.ts';
import type { InterviewServices, InterviewUnitSource } from '../features/interview/index.ts';
import type { LeaderboardServices } from '../features/leaderboard/index.ts';
import type { PlanServices } from '../features/plan/index.ts';
import type {
  LearningService,
  PracticeServices,
  QuestionGuide,
  StudyPlanAdvisor,
} from '../features/practice/index.ts';
import type { PuzzleServices } from '../features/puzzles/index.ts';
import type { SetupServices } from '../features/setup/index.ts';
import type { SimulateServices } from '../features/simulate/index.ts';
import type { GradingService } from '../grader/index.ts';
import type { EmbeddingModel } from '../infra/embeddings/index.ts';
import type { LanguageModel } from '../infra/llm/index.ts';
import type { InterviewerModel } from '../infra/llm/interviewer-model.ts';
import type { WorkerPool } from '../infra/workers/pool.ts';
import type { BotServices } from '../pipeline/services.ts';
import type { Store } from './store/index.ts';

/** Everything that any command may ask for. A new feature adds its services interface here. */
export type FeatureServices = AccountServices &
  CourseServices &
  DailyServices &
  DesignServices &
  ExamServices &
  ExerciseServices &
  HelpServices &
  InterviewServices &
  LeaderboardServices &
  PlanServices &
  PracticeServices &
  PuzzleServices &
  SetupServices &
  SimulateServices;

/**
 * The services that the composition root creates. The compiler checks them against `FeatureServices` where they are
 * passed to `createBot`.
 */
export interface AppServices extends ProcessServices {
  readonly store: Store;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly grading: GradingService;
  readonly learning: LearningService;
  readonly questionGuide: QuestionGuide;
  readonly subjects: SubjectResolver;
  readonly followGroupTimezone: BotServices['followGroupTimezone'];
  readonly reminders: BotServices['reminders'];
  readonly planAdvisor: StudyPlanAdvisor &
    ReminderPlanSource &
    InterviewUnitSource &
    UnitQuestionSource &
    UnitCostSource;
  /** An optional language model. Its judgments are always shown apart from verified results. */
  readonly model?: LanguageModel;
  /** The same model, with the time and tools to write down a design that a learner describes. */
  readonly translatorModel?: InterviewerModel;
  /** The language model that conducts solo interviews. It is absent unless the operator has turned that on. */
  readonly interviewerModel?: InterviewerModel;
  /** The local model that matches text by meaning. It is absent unless the operator has installed it. */
  readonly embeddings?: EmbeddingModel;
  /** It is absent unless `ALLOWED_WORKSPACES` is set. */
  readonly allowlist?: Allowlist;
  /** Signs people in to the web app from chat. It is absent unless `PUBLIC_URL` and `WEB_TOKEN` are set. */
  readonly guestSessions?: GuestSessions;
  /** Admits AI assistants over HTTP. It is absent in a process that has no web server. */
  readonly assistantTokens?: AssistantTokens;
  /** Signs certificates. Without it, none can be issued. */
  readonly issuer?: CertificateKeyStore;
}
