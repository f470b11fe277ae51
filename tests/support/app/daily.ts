import type { ScenarioRegistry } from '@quorum/sim';
import type { Store } from '../../../src/app/store/index.ts';
import type { AppLogger } from '../../../src/chat/adapter.ts';
import type { ChannelRef } from '../../../src/chat/index.ts';
import type { QuestionBank } from '../../../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { createWorkerQuestionGenerator } from '../../../src/content/questions/jobs.ts';
import { createDailyScheduler, type DailyScheduler } from '../../../src/features/daily/scheduler.ts';
import type { ScheduleSettings } from '../../../src/features/daily/store/schedules.ts';
import { createLearningService, type LearningService } from '../../../src/features/practice/learning.ts';
import type { WorkerPool } from '../../../src/infra/workers/pool.ts';
import { ALL_DAYS_OF_WEEK } from '../../../src/lib/time/parse-and-format.ts';
import type { FakePlatform } from '../group/chat.ts';
import { createFakeWorkers } from './workers.ts';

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
    planAdvisor: { listOpenTasks: async () => undefined },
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
  workspaceId: 'page',
  channel,
});

export const createDailySchedule = (
  channel: string,
  minuteOfDay: number,
  timezone: string,
  updatedAt: number,
  overrides: Partial<ScheduleSettings> = {},
): ScheduleSettings => ({
  kind: 'channel',
  channelRef: createWebChannelRef(channel),
  minuteOfDay,
  timezone,
  weekdays: ALL_DAYS_OF_WEEK,
  holidays: [],
  minLevel: 1,
  maxLevel: 5,
  isDifficultyRising: false,
  generatedPercent: 0,
  updatedAt,
  ...overrides,
});
