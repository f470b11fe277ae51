import { openStore, type Store } from '../../../src/app/store/index.ts';
import type { ChatEvent, ChatUser } from '../../../src/chat/index.ts';
import type { NewDailyPost } from '../../../src/features/daily/rules/post.ts';
import type { ScheduleSettings } from '../../../src/features/daily/rules/schedule.ts';
import type {
  AnswerGradeAndPoints,
  FsrsCardState,
  NewAnswer,
} from '../../../src/features/practice/rules/answer-log.ts';
import { createDailySchedule } from '../app/daily.ts';

/** A database engine to run the store contract against. */

export interface StoreUnderTest {
  readonly name: string;
  /** Opens an empty store. */
  createFixture(): Promise<StoreFixture>;
}

export interface StoreFixture {
  readonly store: Store;
  /** Closes all stores and opens the database again, as a restart of the bot would. */
  reopen(): Promise<Store>;
  /** Opens the same database again, as a second process would. */
  openAnother(): Promise<Store>;
  close(): Promise<void>;
}

/**
 * Opens a fixture on the database at `url`.
 *
 * @param cleanUp Runs after the fixture's stores are closed.
 */
export async function openStoreFixture(url: string, cleanUp?: () => Promise<unknown>): Promise<StoreFixture> {
  const opened: Store[] = [];
  const openAnother = async () => {
    const store = await openStore(url);
    opened.push(store);
    return store;
  };
  const closeAll = () => Promise.all(opened.splice(0).map((store) => store.close()));
  return {
    store: await openAnother(),
    openAnother,
    reopen: () => closeAll().then(openAnother),
    close: async () => void (await closeAll().then(cleanUp)),
  };
}

/** The reference time of store tests: 2026-11-22 12:00 UTC, a Sunday in ISO week 47. */
export const TEST_NOON_MS = Date.UTC(2026, 10, 22, 12);
export const DAY_MS = 86_400_000;

export const createChatUser = (name: string, overrides: Partial<ChatUser> = {}): ChatUser => ({
  platform: 'page',
  workspaceId: 'page',
  id: name.toLowerCase(),
  name,
  ...overrides,
});

export const buildCommandEvent = (
  userName: string,
  name: string,
  argumentText: string,
): Extract<ChatEvent, { kind: 'command' }> => ({
  kind: 'command',
  id: crypto.randomUUID(),
  channelRef: { platform: 'page', workspaceId: 'page', channel: 'general' },
  user: { platform: 'page', workspaceId: 'page', id: userName, name: userName },
  name,
  argumentText,
});

export const createCardState = (overrides: Partial<FsrsCardState> = {}): FsrsCardState => ({
  due: TEST_NOON_MS + 3 * DAY_MS,
  stability: 3.25,
  difficulty: 5.5,
  elapsedDays: 0,
  scheduledDays: 3,
  learningSteps: 0,
  reps: 1,
  lapses: 0,
  state: 2,
  lastReview: TEST_NOON_MS,
  ...overrides,
});

export const createAnswer = (
  learner: number,
  eventKey: string,
  overrides: Partial<NewAnswer> = {},
): NewAnswer => ({
  learner,
  eventKey,
  question: 'q1',
  topic: 'consensus',
  level: 2,
  mode: 'quiz',
  scope: 'page:page',
  day: '2026-11-22',
  at: TEST_NOON_MS,
  hinted: false,
  response: ['a'],
  score: 1,
  ...overrides,
});

export const createFixedDecider =
  (points: number, overrides: Partial<AnswerGradeAndPoints> = {}) =>
  (): AnswerGradeAndPoints => ({ grade: 3, card: createCardState(), points, ...overrides });

export const createScheduleSettings = (overrides: Partial<ScheduleSettings> = {}): ScheduleSettings =>
  createDailySchedule('general', 540, 'Europe/Lisbon', TEST_NOON_MS, {
    weekdays: [1, 2, 3],
    holidays: ['12-25'],
    generatedPercent: 25,
    ...overrides,
  });

export const createDailyPostClaim = (
  schedule: number,
  day: string,
  overrides: Partial<NewDailyPost> = {},
) => ({
  post: {
    schedule,
    day,
    at: TEST_NOON_MS,
    closesAt: TEST_NOON_MS + DAY_MS,
    question: 'q1',
    usageId: 'q1',
    leaseExpiresAt: TEST_NOON_MS + 5,
    ...overrides,
  },
  nextDueAt: TEST_NOON_MS + DAY_MS,
});

/** Reads the learners' daily activity, and the boards of two workspaces. */
export async function readLeaderboardsAndActivity(store: Store, learners: readonly number[]) {
  const boards = await Promise.all(
    ['discord:g1', 'page:page'].map((scope) => store.leaderboards.list({ scope })),
  );
  const activity = await Promise.all(learners.map((l) => store.answers.listActivity(l, 999)));
  return { boards, activity };
}
