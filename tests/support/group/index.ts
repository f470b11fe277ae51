/** A study group that plays against the whole bot. docs/contributing/testing.md shows how to use it. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRandomStream } from '@quorum/sim';
import { DAY_MS, HOUR_MS, MINUTE_MS, requireDefined } from '@quorum/util';
import { onTestFinished } from 'vitest';
import type { AppCore, AppCoreOptions } from '../../../src/app/create-core.ts';
import type { FeatureServices } from '../../../src/app/services.ts';
import type { Store } from '../../../src/app/store/index.ts';
import type { Command } from '../../../src/bot/command.ts';
import { clearFormDrafts } from '../../../src/bot/form-drafts.ts';
import type { ChannelRef, ChatUser, Platform } from '../../../src/chat/index.ts';
import { loadQuestionBank } from '../../../src/content/questions/index.ts';
import type { DailyScheduler } from '../../../src/features/daily/index.ts';
import { FEEDBACK_FOLLOW_UP } from '../../../src/features/interview/flows/conclude.ts';
import { getClosingTime } from '../../../src/features/interview/rules/lobby-rules.ts';
import { loadCommands, loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import { toPlatformIdentity } from '../../../src/infra/db/index.ts';
import { createTestCore, SAMPLE_CONTENT } from '../app/test-app.ts';
import { createFakeWorkers } from '../app/workers.ts';
import { openStore } from '../database/engine.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { FakePlatform } from './chat.ts';
import { Member } from './member.ts';

export type { Member };

export const [allCommands, allScenarios, fullBank] = await Promise.all([
  loadCommands<Command<FeatureServices>>(),
  loadScenarios(),
  loadQuestionBank(`${projectRoot}/questions`),
]);

export interface GroupOptions extends Partial<Omit<AppCoreOptions, 'now'>> {
  /** Keeps the database in a file, which `restart` closes and opens again as a new `store`. */
  readonly isOnDisk?: boolean;
  /** Where members are by default. It is Discord unless this says otherwise. */
  readonly platform?: Platform;
  /** An ISO 8601 time. The default is 08:00 UTC on Monday, March 1, 2027. */
  readonly startsAt?: string;
  /** The members' time zone, which every platform but Discord reports. The default is UTC. */
  readonly timezone?: string;
  readonly seed?: number;
  readonly ticksEveryMinute?: boolean;
}

/** Opens a Slack group with only the five sample questions, at 18:00 in Lisbon on Thursday, December 17, 2026. */
export const openSampleGroup = (options: GroupOptions = {}): Promise<TestGroup> =>
  TestGroup.open({
    ...SAMPLE_CONTENT,
    platform: 'slack',
    startsAt: '2026-12-17T18:00Z',
    timezone: 'Europe/Lisbon',
    ...options,
  });

const getNextMinute = (time: number) => time - (time % MINUTE_MS) + MINUTE_MS;

export class TestGroup {
  /** In epoch milliseconds. Setting it skips the ticks in between, as an outage would. */
  now: number;
  readonly timezone: string;
  readonly chats: Readonly<Record<Platform, FakePlatform>>;
  /** The chat of the group's own platform. */
  readonly chat: FakePlatform;
  store!: Store;
  /** Holds the database if the group is on disk. */
  readonly folder: string | undefined;
  readonly workers = createFakeWorkers(allScenarios);
  /** The internal errors that were logged. Any that a test leaves here fails it. */
  readonly errors = createErrorList();
  /** Runs after each action of a member and each `advance`, for a property that must always hold. */
  afterStep = async () => {};
  bot!: AppCore['bot'];
  services!: AppCore['services'];
  #scheduler!: DailyScheduler;
  #options: AppCoreOptions & GroupOptions;
  #eventCount = 0;
  #eventCountAtTick = -1;

  /** Starts the bot on an empty database, which is closed when the test finishes. */
  static async open(options: GroupOptions = {}): Promise<TestGroup> {
    const group = new TestGroup(options);
    onTestFinished(async () => {
      // This cache belongs to the process, which the next test shares.
      await clearFormDrafts(
        Object.values(group.chats).flatMap(({ users }) => users.map(toPlatformIdentity)),
        {},
      );
      await Promise.all([group.services.grading.close(), group.store.close()]);
      if (group.folder) rmSync(group.folder, { recursive: true });
    });
    await group.restart();
    return group;
  }

  private constructor({ platform, startsAt, timezone, seed, ...options }: GroupOptions) {
    const now = () => this.now;
    const open = (name: Platform) => new FakePlatform(now, name);
    this.now = Date.parse(startsAt ?? '2027-03-01T08:00:00Z');
    this.timezone = timezone ?? 'UTC';
    this.folder = options.isOnDisk ? mkdtempSync(join(tmpdir(), 'quorum-group-')) : undefined;
    this.chats = { discord: open('discord'), slack: open('slack'), page: open('page'), mcp: open('mcp') };
    this.chat = this.chats[platform ?? 'discord'];
    this.#options = {
      now,
      sleep: async (ms) => (this.now += ms),
      random: createRandomStream(seed ?? 1, 'group'),
      messenger: (name) => this.chats[name],
      workers: this.workers,
      commands: allCommands,
      bank: fullBank,
      publicUrl: 'https://quorum.example',
      accessToken: 'the access token',
      ...options,
    };
  }

  get databaseUrl(): string {
    return `file:${join(requireDefined(this.folder, 'a group on disk'), 'quorum.db')}`;
  }

  /** Starts the bot again on the same database and chat, with any changes to its configuration. */
  async restart(changes: Partial<AppCoreOptions> = {}): Promise<void> {
    await this.services?.grading.close();
    this.#options = { ...this.#options, ...changes };
    if (this.folder) {
      await this.store?.close();
      this.store = await openStore(this.databaseUrl);
    } else this.store ??= this.#options.store ?? (await openStore('file::memory:'));
    const core = await createTestCore({ store: this.store, ...this.#options }, this.errors);
    this.bot = core.bot;
    this.services = core.services;
    this.#scheduler = core.createScheduler(() =>
      Object.values(this.chats).flatMap(({ platform, users }) =>
        users.length > 0 || platform === this.chat.platform ? platform : [],
      ),
    );
  }

  /** Adds a member, whose ID is their name, to #general in the workspace `T1`. An organizer has `isManager`. */
  join(name: string, user: Partial<ChatUser> = {}, place: Partial<ChannelRef> = {}): Member {
    const { platform = this.chat.platform, workspaceId = platform === 'page' ? 'page' : 'T1' } = place;
    const workspace = { platform, workspaceId };
    return new Member(
      this,
      { ...workspace, id: name, name, ...user },
      { ...workspace, channel: 'general', ...place },
    );
  }

  /**
   * Lets time pass, and ticks at the start of every minute, as the server does. While no interview, round or exam is
   * running, it skips to the next minute in which something is due, and always ticks in the last one.
   */
  async advance({ minutes = 0, hours = 0, days = 0 }): Promise<void> {
    const end = this.now + minutes * MINUTE_MS + hours * HOUR_MS + days * DAY_MS;
    const lastTick = end - (end % MINUTE_MS);
    while (this.now < lastTick) {
      this.now = Math.min(getNextMinute((await this.#findDueTime()) - 1), lastTick);
      await this.tick();
    }
    this.now = end;
    await this.afterStep();
  }

  /** Ticks once without moving the clock, as the server does when it starts. */
  tick(): Promise<void> {
    this.#eventCountAtTick = this.#eventCount;
    return this.#scheduler.tick();
  }

  createEventId(): string {
    return `e${++this.#eventCount}`;
  }

  /** Returns a time after now, and at most a day away, so that a job that is missing here is only late. */
  async #findDueTime(): Promise<number> {
    const { store, now } = this;
    const isBusy =
      this.#options.ticksEveryMinute ||
      this.#eventCount !== this.#eventCountAtTick ||
      (await store.interviews.listActive()).length > 0 ||
      (await store.behavioralRounds.listActive()).some(({ state }) => state.activeAt >= now - HOUR_MS) ||
      (await store.exams.listUnfinished()).length > 0;
    if (isBusy) return now + 1;
    const limit = now + DAY_MS;
    const dueTimes = [
      ...(await store.schedules.listActive()).map(({ nextDueAt }) => nextDueAt),
      ...(await store.dailyPosts.listDueToClose(this.chat.platform, limit, 100)).map(
        ({ closesAt }) => closesAt,
      ),
      ...(await store.lobbies.listOpen()).flatMap((lobby) => [
        (lobby.startsAt ?? 0) - HOUR_MS,
        lobby.startsAt,
        getClosingTime(lobby),
      ]),
      ...(await store.outbox.listDue([FEEDBACK_FOLLOW_UP], limit)).map(({ dueAt }) =>
        Math.max(dueAt!, now + 1),
      ),
    ];
    return Math.min(limit, ...dueTimes.map(Number).filter((time) => time > now));
  }
}
