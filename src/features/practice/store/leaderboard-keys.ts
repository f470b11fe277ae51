import { DAY_MS } from '@quorum/util';

export const getChannelLeaderboardScope = (scope: string, channel: string): string => `${scope}/${channel}`;

/** Returns the scope of the workspace that a workspace's or a channel's board belongs to. */
export const getBoardWorkspaceScope = (scope: string): string => scope.replace(/\/.*/, '');

export interface LeaderboardKey {
  /** A workspace's scope, or a channel's from `getChannelLeaderboardScope`. */
  readonly scope: string;
  /** A key from `getLeaderboardPeriodKey`. */
  readonly period: string;
  readonly topic?: string;
}

/**
 * Period boundaries use UTC because a workspace's members live in many time zones. A season is a calendar
 * quarter.
 */
export const LEADERBOARD_PERIODS = ['day', 'week', 'season', 'all'] as const;

export type LeaderboardPeriod = (typeof LEADERBOARD_PERIODS)[number];

/** Returns a key such as `2026-11-22`, `2026-W47` (ISO 8601), `2026-Q4` or `all`. */
export function getLeaderboardPeriodKey(period: LeaderboardPeriod, at: number): string {
  const date = new Date(at);
  switch (period) {
    case 'day':
      return date.toISOString().slice(0, 10);
    case 'week': {
      // ISO 8601: a week belongs to the year of its Thursday.
      const midnight = Math.floor(at / DAY_MS) * DAY_MS;
      const weekday = (date.getUTCDay() + 6) % 7;
      const thursday = new Date(midnight + (3 - weekday) * DAY_MS);
      const year = thursday.getUTCFullYear();
      const week = Math.floor((thursday.getTime() - Date.UTC(year, 0, 1)) / DAY_MS / 7) + 1;
      return `${year}-W${String(week).padStart(2, '0')}`;
    }
    case 'season':
      return `${date.getUTCFullYear()}-Q${Math.floor(date.getUTCMonth() / 3) + 1}`;
    case 'all':
      return 'all';
  }
}
