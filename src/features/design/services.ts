import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ClusterCoordination } from '../../chat/cluster.ts';
import type {
  DeliveryRepository,
  DraftRepository,
  LearnerRepository,
  TransactionalStore,
} from '../../infra/db/index.ts';
import type { InterviewerModel } from '../../infra/llm/interviewer-model.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { AnswerRepository } from '../practice/index.ts';
import type { PuzzleServices } from '../puzzles/index.ts';
import type { ExposureServices, ExposureStore, SeasonRepository } from '../season/index.ts';
import type { DesignTestRepository } from './store/design-tests.ts';
import type { DesignRepository } from './store/designs.ts';
import type { OwnProblemRepository } from './store/own-problems.ts';
import type { DesignSubmissionRepository } from './store/submissions.ts';
import type { DesignTranslationRepository } from './store/translations.ts';

/** The repositories that this feature uses. */
interface DesignStore extends TransactionalStore {
  readonly answers: AnswerRepository;
  readonly seasons: SeasonRepository;
  readonly deliveries: DeliveryRepository;
  readonly designs: DesignRepository;
  readonly drafts: DraftRepository;
  readonly learners: LearnerRepository;
  readonly designSubmissions: DesignSubmissionRepository;
  readonly designTests: DesignTestRepository;
  readonly designTranslations: DesignTranslationRepository;
  readonly ownProblems: OwnProblemRepository;
  /** Interviews and exams build on this feature, so these describe the few queries that are needed from them. */
  readonly interviews: {
    findActive(learner: number): Promise<{ readonly state: { readonly problem: string } } | undefined>;
  };
  readonly exams: { isTakingExam(learner: number, now: number): Promise<boolean> };
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface DesignServices extends PuzzleServices {
  readonly learning: PuzzleServices['learning'] & ExposureServices['learning'];
  readonly store: DesignStore & ExposureStore & PuzzleServices['store'];
  readonly workers: WorkerPool;
  /** Writes down a design that a learner describes. It is absent unless the operator has set up a language model. */
  readonly translatorModel?: InterviewerModel;
  /** The other processes. It is absent when this is the only one. */
  readonly cluster?: ClusterCoordination;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
}

/** What this feature's handlers receive: the request and the services. */
export type DesignContext = RequestContext & DesignServices;

/** What submitting to the judge needs, which another feature's handlers can provide too. */
export type JudgeContext = Pick<
  DesignContext,
  'learner' | 'user' | 'channelRef' | 'eventKey' | 'workers' | 'now' | 'translatorModel'
> & {
  readonly store: Omit<DesignStore, 'deliveries' | 'designs' | 'exams'>;
};

/** What Test my design needs, which another feature's handlers can provide too. */
export type DesignTestContext = JudgeContext &
  Pick<DesignContext, 'guestSessions' | 'cluster'> & { readonly store: Pick<DesignStore, 'exams'> };

export type DesignViewServices = ReadOnly<DesignServices>;
export type DesignViewContext = ReadOnly<DesignContext>;
export type JudgeViewContext = ReadOnly<JudgeContext>;
export type DesignTestViewContext = ReadOnly<DesignTestContext>;
