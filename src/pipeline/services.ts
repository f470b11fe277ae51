import type { ProcessServices } from '../bot/services.ts';
import type { TimezoneStore } from '../bot/timezone-prompt.ts';
import type { Allowlist } from '../chat/adapter.ts';
import type { ChannelRef, ChatUser, Reply } from '../chat/index.ts';
import type {
  DeliveryRepository,
  Learner,
  LearnerRepository,
  SavedReplyRepository,
  SharingStopRepository,
  ThreadBindingRepository,
  WorkspaceMembershipRepository,
} from '../infra/db/index.ts';

/** The repositories that the bot framework itself uses. */
export interface BotStore extends TimezoneStore {
  readonly learners: LearnerRepository;
  readonly deliveries: DeliveryRepository;
  readonly savedReplies: SavedReplyRepository;
  readonly sharingStops: SharingStopRepository;
  readonly threads: ThreadBindingRepository;
  readonly workspaces: WorkspaceMembershipRepository;
}

/** What the bot framework needs. Each feature declares its own needs in its `services.ts`. */
export interface BotServices extends ProcessServices {
  readonly store: BotStore;
  readonly allowlist?: Allowlist;
  /** Returns the learner with their group's time zone, which applies if they have none of their own. */
  followGroupTimezone?(member: {
    learner: Learner;
    user: ChatUser;
    channelRef: ChannelRef;
  }): Promise<Learner>;
  readonly reminders?: {
    /** Notes that the learner has made a request. */
    markAnswered(learner: Learner): Promise<void>;
    /** Adds to a private reply, once, that the learner's last reminder was refused. */
    takeUndeliveredNotice(reply: Reply, learner: Learner): Promise<Reply>;
  };
}
