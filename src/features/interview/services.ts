import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { OutboxStore } from '../../bot/outbox.ts';
import type { ReadOnly, ReadOnlyStore } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { TimezoneStore } from '../../bot/timezone-prompt.ts';
import type { ChannelRef } from '../../chat/index.ts';
import type { WebChatStore } from '../../chat/web-store.ts';
import type {
  DeliveryRepository,
  DraftRepository,
  Learner,
  LearnerRepository,
  RatingRepository,
  SharingStopRepository,
  ThreadBindingRepository,
} from '../../infra/db/index.ts';
import type { EmbeddingModel } from '../../infra/embeddings/index.ts';
import type { InterviewerModel } from '../../infra/llm/interviewer-model.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { DesignRepository, DesignServices, DesignSubmissionRepository } from '../design/index.ts';
import type { LeaderboardRepository } from '../leaderboard/index.ts';
import type { LearningService, PracticeSessionRepository } from '../practice/index.ts';
import type { RunStore } from '../run-view/index.ts';
import type { Attendance, AttendanceRepository } from './store/attendance.ts';
import type { BehavioralRoundRepository } from './store/behavioral-rounds.ts';
import type { InterviewRepository } from './store/interviews.ts';
import type { LobbyRepository } from './store/lobbies.ts';
import type { PairRepository } from './store/pairs.ts';
import type { SavedStoryRepository } from './store/saved-stories.ts';
import type { SketchRepository } from './store/sketches.ts';

/** One of a workspace's own questions, which the daily feature stores. It is plain text. */
export interface TeamQuestion {
  readonly id: number;
  readonly scope: string;
  readonly prompt: string;
  readonly strongAnswer: string;
  readonly choices: readonly string[];
  readonly rightChoice: string | null;
}

/** The repositories that this feature uses. */
interface InterviewStore
  extends RunStore,
    OutboxStore,
    Omit<TimezoneStore, 'answers'>,
    Pick<
      DesignServices['store'],
      'answers' | 'designTests' | 'designTranslations' | 'exams' | 'ownProblems'
    > {
  readonly deliveries: DeliveryRepository;
  readonly interviews: InterviewRepository;
  readonly behavioralRounds: BehavioralRoundRepository;
  readonly savedStories: SavedStoryRepository;
  readonly attendance: AttendanceRepository;
  readonly lobbies: LobbyRepository;
  readonly sketches: SketchRepository;
  readonly learners: LearnerRepository;
  readonly sharingStops: SharingStopRepository;
  readonly leaderboards: LeaderboardRepository;
  readonly schedules: { findByChannel(channelRef: ChannelRef): Promise<object | undefined> };
  readonly pairs: PairRepository;
  readonly teamQuestions: {
    get(id: number): Promise<TeamQuestion | undefined>;
    list(scope: string): Promise<readonly TeamQuestion[]>;
  };
  readonly threads: ThreadBindingRepository;
  readonly webChat: Pick<WebChatStore, 'exportUserMessages' | 'delete'>;
  readonly ratings: RatingRepository;
  readonly drafts: DraftRepository;
  readonly designs: DesignRepository;
  readonly practiceSessions: PracticeSessionRepository;
  readonly designSubmissions: DesignSubmissionRepository;
}

/** The marks belong to a feature that builds on this one. */
export interface InterviewUnitSource {
  /** Returns the ID of the unit whose Interview mark a round fills, unless every unit has one. */
  findInterviewUnit(learner: Learner, round: Attendance): Promise<string | undefined>;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface InterviewServices extends ProcessServices, Pick<DesignServices, 'translatorModel'> {
  readonly store: InterviewStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  readonly planAdvisor: InterviewUnitSource;
  /** The optional local model, which matches messages by meaning. */
  readonly embeddings?: EmbeddingModel;
  /** The language model that conducts solo interviews. It is absent unless the operator has turned that on. */
  readonly interviewerModel?: InterviewerModel;
}

/** What this feature's handlers receive: the request and the services. */
export type InterviewContext = RequestContext & InterviewServices;

export type InterviewViewStore = ReadOnlyStore<InterviewStore>;
export type InterviewViewServices = ReadOnly<InterviewServices>;
export type InterviewViewContext = ReadOnly<InterviewContext>;
