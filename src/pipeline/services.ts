import type { TimezoneStore } from '../bot/timezone-prompt.ts';
import type { Allowlist, Messenger } from '../chat/adapter.ts';
import type { ClusterCoordination } from '../chat/cluster.ts';
import type { ChannelRef, ChatUser, Platform, Reply } from '../chat/index.ts';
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
export interface BotServices {
  readonly store: BotStore;
  readonly allowlist?: Allowlist;
  /** The other processes. It is absent when this is the only one. */
  readonly cluster?: ClusterCoordination;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Returns the messenger of a platform, or `undefined` while it is not connected. */
  messenger(platform: Platform): Messenger | undefined;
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
