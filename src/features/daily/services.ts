import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { OutboxStore } from '../../bot/outbox.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { AppLogger } from '../../chat/adapter.ts';
import type { Question } from '../../content/questions/index.ts';
import type {
  DeliveryRepository,
  Learner,
  LearnerRepository,
  SharingStopRepository,
} from '../../infra/db/index.ts';
import type { LanguageModel } from '../../infra/llm/index.ts';
import type { JobRunner } from '../../infra/workers/job.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { AnswerPolicyViewStore, CourseServices } from '../course/index.ts';
import type { LeaderboardRepository } from '../leaderboard/index.ts';
import type {
  AnswerRepository,
  CardRepository,
  LearningService,
  QuestionReportRepository,
  ReviewPuzzleSource,
} from '../practice/index.ts';
import type { PuzzlePlayRepository, PuzzleServices } from '../puzzles/index.ts';
import type { RunConfigRepository } from '../run-view/index.ts';
import type { ExposureStore } from '../season/index.ts';
import type { OpenPlan } from './rules/reminder.ts';
import type { DailyAnswerRepository } from './store/daily-answers.ts';
import type { DailyPostRepository } from './store/daily-posts.ts';
import type { DiscussionRepository } from './store/discussions.ts';
import type { ScheduleRepository } from './store/schedules.ts';
import type { TeamQuestionRepository } from './store/team-questions.ts';

/** The repositories that this feature uses. */
export interface DailyStore extends OutboxStore, ExposureStore {
  readonly deliveries: DeliveryRepository;
  readonly schedules: ScheduleRepository;
  readonly dailyPosts: DailyPostRepository & DailyAnswerRepository;
  readonly discussions: DiscussionRepository;
  readonly teamQuestions: TeamQuestionRepository;
  readonly sharingStops: SharingStopRepository;
  readonly learners: LearnerRepository;
  readonly answers: AnswerRepository;
  readonly puzzlePlays: PuzzlePlayRepository;
  readonly bugHuntSolutions: PuzzleServices['store']['bugHuntSolutions'];
  readonly leaderboards: LeaderboardRepository;
  readonly cards: CardRepository;
  readonly questionReports: QuestionReportRepository;
  readonly runs: RunConfigRepository;
  /** Moves rows that a clock running ahead dated in the future back to `now`. */
  repairFutureTimestamps(now: number): Promise<void>;
}

/** The study plan builds on this feature, so what a reminder reads from it is described here. */
export interface ReminderPlanSource {
  /** Saves today's plan, and returns what is left of it, in order, or `undefined` if the learner has no plan. */
  savePlanAndListTasks(learner: Learner, now: number): Promise<OpenPlan | undefined>;
}

/** What the personal daily question reads from the study plan. */
export interface UnitQuestionSource {
  /**
   * Saves today's plan, if the learner has one, and lists the unanswered questions of their own unit, in order. There are
   * none while their season runs.
   */
  savePlanAndListQuestions(learner: Learner, now: number): Promise<readonly Question[]>;
}

/** What setup reads from the study plan. */
export interface UnitCostSource {
  /** Returns the minutes that a unit's five marks take, on average. */
  getUnitMinutes(learner: Learner, now: number): Promise<number>;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface DailyServices extends ProcessServices {
  readonly store: DailyStore &
    AnswerPolicyViewStore &
    Pick<CourseServices['store'], 'pageViews' | 'practiceSessions'>;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  /** The language model, if one is configured. A written answer offers its feedback. */
  readonly model?: LanguageModel;
  readonly planAdvisor: ReminderPlanSource & UnitQuestionSource & UnitCostSource & ReviewPuzzleSource;
}

/** What this feature's handlers receive: the request and the services. */
export type DailyContext = RequestContext & DailyServices;

/** What the scheduler needs to send a post. */
export interface DailyPostingServices
  extends Pick<DailyServices, 'scenarios' | 'learning' | 'planAdvisor' | 'cluster' | 'now' | 'messenger'> {
  readonly store: DailyStore;
  readonly workers: JobRunner;
  readonly log?: AppLogger;
  /** Whether so many posts are due that the messenger doesn't look up who has left. */
  readonly isRushed?: boolean;
}

/** What a view of a post gets, whether a request or the scheduler asks for it. */
export type DailyViewServices = ReadOnly<DailyPostingServices>;
export type DailyViewContext = ReadOnly<DailyContext>;
export type DailyViewStore = DailyViewServices['store'];
