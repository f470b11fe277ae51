import type { RequestContext } from '../../bot/command.ts';
import type { Outbox } from '../../chat/adapter.ts';
import type { Platform } from '../../chat/index.ts';
import type { DraftRepository, LearnerRepository, TransactionalStore } from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type {
  DesignSubmissionRepository,
  DesignTranslationRepository,
  OwnProblemRepository,
} from '../design/index.ts';
import type { InterviewServices } from '../interview/index.ts';
import type { PracticeServices } from '../practice/index.ts';
import type { WeekEntryRepository } from './store/entries.ts';
import type { WeekRepository } from './store/weeks.ts';

/** The repositories that this feature uses. */
interface WeekStore
  extends TransactionalStore,
    Pick<InterviewServices['store'], 'interviews' | 'meetings'>,
    Pick<PracticeServices['store'], 'answers' | 'leaderboards'> {
  readonly weeks: WeekRepository;
  readonly weekEntries: WeekEntryRepository;
  readonly designTranslations: DesignTranslationRepository;
  readonly designSubmissions: DesignSubmissionRepository;
  readonly ownProblems: OwnProblemRepository;
  readonly drafts: DraftRepository;
  readonly learners: LearnerRepository;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface WeekServices {
  readonly store: WeekStore;
  readonly workers: WorkerPool;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns the outbox of a platform, or `undefined` while it is not connected. */
  outbox(platform: Platform): Outbox | undefined;
}

/** What this feature's handlers receive: the request and the services. */
export type WeekContext = RequestContext & WeekServices;
