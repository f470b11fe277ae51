import type { RequestContext } from '../../bot/command.ts';
import type { OutboxStore } from '../../bot/outbox.ts';
import type { ReadOnly, ReadOnlyStore } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { Allowlist } from '../../chat/adapter.ts';
import type { AssistantTokens } from '../../chat/assistant-tokens.ts';
import type { WebChatStore } from '../../chat/web-store.ts';
import type {
  DeliveryRepository,
  DraftRepository,
  LearnerRepository,
  SharingStopRepository,
  WorkspaceMembershipRepository,
} from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type {
  DailyAnswerRepository,
  DailyPostRepository,
  DiscussionRepository,
  ScheduleRepository,
} from '../daily/index.ts';
import type { InterviewServices } from '../interview/index.ts';
import type {
  AnswerRepository,
  CardRepository,
  LearningService,
  QuestionReportRepository,
} from '../practice/index.ts';
import type { SeasonRepository } from '../season/index.ts';
import type { AccountLinkRepository } from './store/account-links.ts';
import type { AssistantTokenRepository } from './store/assistant-tokens.ts';
import type { GuestSessionRepository } from './store/guest-sessions.ts';
import type { PrivacyRepository } from './store/privacy.ts';
import type { WorkspaceExpiryRepository } from './store/workspace-expiry.ts';

/** The repositories that this feature uses. */
interface AccountStore extends OutboxStore {
  readonly deliveries: DeliveryRepository;
  readonly learners: LearnerRepository & PrivacyRepository;
  readonly sharingStops: SharingStopRepository;
  readonly workspaces: WorkspaceMembershipRepository & WorkspaceExpiryRepository;
  readonly accountLinks: AccountLinkRepository;
  readonly guestSessions: GuestSessionRepository;
  readonly assistantTokens: AssistantTokenRepository;
  readonly drafts: DraftRepository;
  readonly webChat: WebChatStore;
  readonly answers: AnswerRepository;
  readonly cards: CardRepository;
  readonly questionReports: QuestionReportRepository;
  readonly schedules: ScheduleRepository;
  readonly seasons: SeasonRepository;
  readonly pairs: InterviewServices['store']['pairs'];
  readonly dailyPosts: DailyPostRepository & DailyAnswerRepository;
  readonly discussions: DiscussionRepository;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface AccountServices extends ProcessServices {
  readonly store: AccountStore;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  /** Admits AI assistants over HTTP. It is absent in a process that has no web server. */
  readonly assistantTokens?: AssistantTokens;
  readonly allowlist?: Allowlist;
}

/** What this feature's handlers receive: the request and the services. */
export type AccountContext = RequestContext & AccountServices;

export type AccountViewStore = ReadOnlyStore<AccountStore>;
export type AccountViewContext = ReadOnly<AccountContext>;
