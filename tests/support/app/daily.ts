import { createWebChannelRef } from '../../../adapters/web/message-writer.ts';
import type { AppLogger } from '../../../src/chat/adapter.ts';
import type { ScheduleSettings } from '../../../src/features/daily/rules/schedule.ts';
import { ALL_DAYS_OF_WEEK } from '../../../src/lib/time/format.ts';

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
