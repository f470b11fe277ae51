import type { Store } from '../../src/app/store/index.ts';
import type { AppLogger, Outbox, PostedMessage } from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatUser, Platform, Reply } from '../../src/chat/index.ts';
import type { QuestionBank } from '../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../src/content/questions/generated.ts';
import { createWorkerQuestionGenerator } from '../../src/content/questions/jobs.ts';
import { createDailyScheduler, type DailyScheduler } from '../../src/features/daily/scheduler.ts';
import type { ScheduleSettings } from '../../src/features/daily/store/schedules.ts';
import { createLearningService, type LearningService } from '../../src/features/practice/learning.ts';
import type { WorkerPool } from '../../src/infra/workers/pool.ts';
import { ALL_DAYS_OF_WEEK } from '../../src/lib/time/parse-and-format.ts';
import type { ScenarioRegistry } from '../../src/sim/run.ts';
import { createFakeWorkers } from './workers.ts';

/** A fake outbox that records every post and outlives restarts of the bot. */
export class FakePlatform implements Outbox {
  readonly platform: Platform;
  readonly posts: { place: ChannelRef; reply: Reply; at: number; id: string; edits: Reply[] }[] = [];
  readonly #byId = new Map<string, FakePlatform['posts'][number]>();
  readonly directMessages: { person: ChatUser; reply: Reply }[] = [];
  /** The reason that posting is impossible, by channel id. */
  readonly blockedChannels = new Map<string, string>();
  /** The ids of users who do not accept direct messages. */
  readonly usersBlockingDms = new Set<string>();
  now: () => number;
  pace?: number;
  getChannelAccess?: Outbox['getChannelAccess'];

  constructor(now: () => number, platform: Platform = 'page') {
    this.now = now;
    this.platform = platform;
  }

  async post(place: ChannelRef, reply: Reply): Promise<PostedMessage> {
    if (this.blockedChannels.has(place.channel)) throw new Error('Missing Permissions');
    const id = `m${this.posts.length + 1}`;
    const post = { place, reply, at: this.now(), id, edits: [] };
    this.posts.push(post);
    this.#byId.set(id, post);
    await this.#openThread(place, id, reply);
    return { place, message: id };
  }

  async edit({ place, message }: PostedMessage, reply: Reply): Promise<void> {
    const post = this.#byId.get(message);
    if (!post) throw new Error('Unknown Message');
    post.edits.push(reply);
    await this.#openThread(place, message, reply);
  }

  async #openThread(place: ChannelRef, message: string, { thread }: Reply): Promise<void> {
    if (!thread) return;
    const threadRef = { ...place, thread: `under ${message}` };
    await thread.onOpened?.(threadRef);
    if (thread.first.length > 0) await this.post(threadRef, { blocks: thread.first });
  }

  async sendDirect(person: ChatUser, reply: Reply, isRetry = false): Promise<PostedMessage | undefined> {
    if (this.usersBlockingDms.has(person.id)) return undefined;
    const place = {
      platform: this.platform,
      space: person.space,
      channel: `@${person.id}`,
      direct: true,
    } as const;
    const existing =
      isRetry && reply.marker !== undefined ? await this.findByDedupeKey(place, reply.marker) : undefined;
    if (existing) return existing;
    this.directMessages.push({ person, reply });
    return this.post(place, reply);
  }

  async findByDedupeKey({ channel, thread }: ChannelRef, marker: string): Promise<PostedMessage | undefined> {
    if (this.blockedChannels.has(channel)) throw new Error('Missing Access');
    const post = this.posts.find(
      (p) => p.place.channel === channel && p.place.thread === thread && p.reply.marker === marker,
    );
    return post && { place: post.place, message: post.id };
  }

  async checkCanPost({ channel }: ChannelRef): Promise<string | undefined> {
    return this.blockedChannels.get(channel);
  }
}

/** Creates a log that records warnings and errors for a test to assert on. */
export function createRecordingLog(): AppLogger & { readonly errors: string[]; readonly warnings: string[] } {
  const errors: string[] = [];
  const warnings: string[] = [];
  const formatEntry = (details: object, message: string) =>
    `${message}: ${String((details as { err?: Error }).err?.stack ?? JSON.stringify(details))}`;
  return {
    errors,
    warnings,
    debug() {},
    info() {},
    warn: (details, message) => void warnings.push(formatEntry(details, message)),
    error: (details, message) => void errors.push(formatEntry(details, message)),
  };
}

/** Creates the scheduler on a store and a fake platform, as one start of the bot would. */
export function createTestScheduler(dependencies: {
  readonly store: Store;
  readonly platform: FakePlatform;
  readonly bank: QuestionBank;
  readonly scenarios: ScenarioRegistry;
  readonly log: AppLogger;
  readonly workers?: WorkerPool;
  now(): number;
}): { readonly clock: DailyScheduler; readonly learning: LearningService; readonly workers: WorkerPool } {
  const { store, platform, bank, scenarios, log, now } = dependencies;
  const workers = dependencies.workers ?? createFakeWorkers(scenarios);
  const learning = createLearningService({
    store,
    bank,
    // A test without scenarios expects only the bank's questions, and a registry always has estimation drills.
    ...(scenarios.ids.length > 0 && {
      generators: createQuestionGeneratorRegistry(scenarios, createWorkerQuestionGenerator(workers)),
    }),
  });
  const clock = createDailyScheduler({
    store,
    learning,
    workers,
    scenarios,
    log,
    now,
    outbox: (name) => (name === platform.platform ? platform : undefined),
    getPlatforms: () => [platform.platform],
  });
  return { clock, learning, workers };
}

export const createWebChannelRef = (channel: string): ChannelRef => ({
  platform: 'page',
  space: 'page',
  channel,
});

export const createDailySchedule = (
  channel: string,
  minute: number,
  timezone: string,
  since: number,
  overrides: Partial<ScheduleSettings> = {},
): ScheduleSettings => ({
  kind: 'channel',
  place: createWebChannelRef(channel),
  minute,
  timezone,
  weekdays: ALL_DAYS_OF_WEEK,
  holidays: [],
  lowest: 1,
  highest: 5,
  rising: false,
  runs: 0,
  since,
  ...overrides,
});
