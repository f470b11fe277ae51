import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly, ReadOnlyStore } from '../../bot/read-only.ts';
import type { Messenger } from '../../chat/adapter.ts';
import type { Platform } from '../../chat/index.ts';
import type { LearnerRepository } from '../../infra/db/index.ts';
import type { SeasonRepository } from '../season/index.ts';
import type { GroupDaysOff, PracticeDay } from './rules/streak.ts';
import type { LeaderboardRepository } from './store/leaderboards.ts';

/** The repository of answers belongs to `practice`, which builds on this feature, so what is read from it is described here. */
interface StreakSource {
  listUngraded(learner: number): Promise<readonly { readonly day: string; readonly at: number }[]>;
  listGroupDaysOff(learner: number, now: number): Promise<readonly GroupDaysOff[]>;
  listActiveHours(learner: number): Promise<readonly number[]>;
  listActivity(learner: number, limit: number): Promise<readonly PracticeDay[]>;
}

/** The repositories that this feature uses. */
export interface LeaderboardStore {
  readonly leaderboards: LeaderboardRepository;
  readonly seasons: SeasonRepository;
  readonly learners: LearnerRepository;
  readonly answers: StreakSource;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface LeaderboardServices {
  readonly store: LeaderboardStore;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns the messenger of a platform, or `undefined` while it is not connected. */
  messenger(platform: Platform): Messenger | undefined;
}

/** What `views/` receives: the services without any method that writes, and for a request, who made it. */
export type LeaderboardViewServices = ReadOnly<LeaderboardServices>;
export type LeaderboardViewContext = ReadOnly<RequestContext & LeaderboardServices>;
export type LeaderboardViewStore = ReadOnlyStore<LeaderboardStore>;
